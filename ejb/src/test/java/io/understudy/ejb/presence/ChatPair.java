package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.PresenceBench.until;

import io.understudy.ejb.management.SortOrder;
import io.understudy.part.store.PartPostgres;
import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Two real ejabberds with their database, and the devices that one test has connected. */
final class ChatPair implements AutoCloseable {

    static final String DOMAIN = ChatSite.DOMAIN;
    static final String PUSH_GATEWAY = PresenceBench.NETWORK + ".9";

    private static final long REPORT_AGE_MILLIS = 1100;

    final PartPostgres postgres;
    final PresenceBench bench;
    final Path directory;

    private final List<BareStream> streams = new ArrayList<>();

    ChatPair(Path directory, String settings) throws Exception {
        this.directory = directory;
        postgres = new PartPostgres();
        try {
            bench =
                    new PresenceBench(
                            postgres,
                            directory,
                            "presence.upload-max-mb=2\npresence.upload-total-mb=3\npresence.push-services="
                                    + PUSH_GATEWAY
                                    + "\n"
                                    + settings);
        } catch (Exception | AssertionError e) {
            postgres.close();
            throw e;
        }
    }

    /** Closes all devices, repairs the pair, and starts again with new users ann, bob and cy. */
    void reset() throws Exception {
        for (BareStream stream : streams) {
            stream.close();
        }
        streams.clear();
        bench.whole();
        for (PresenceUser user :
                bench.users().search("", "", SortOrder.of("name"), "", 50).users()) {
            bench.users().remove(user.name());
        }
        // A report may be a second old, and so from before the last test.
        Thread.sleep(REPORT_AGE_MILLIS);
        until(
                "no session is left",
                () ->
                        bench.state().servers().stream()
                                .allMatch(one -> one.report().sessions().active() == 0));
        for (String name : List.of("ann", "bob", "cy")) {
            bench.add(name, "");
        }
    }

    /** Returns an authenticated stream without a session. */
    ChatDevice connect(String user, String place) throws Exception {
        BareStream stream = bench.authenticated(user, place);
        streams.add(stream);
        return new ChatDevice(stream);
    }

    /** Returns an available session with carbon copies and priority 0. */
    ChatDevice online(String user, String resource, String place) throws Exception {
        return connect(user, place).open(resource).withCarbons().appear(0);
    }

    @Override
    public void close() throws IOException {
        try (postgres) {
            bench.close();
        }
    }
}
