package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.NodeApi;
import io.understudy.systemtests.PartServices;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Users on a host of their own, at addresses that the kernels move. */
@Tag("system")
@Tag("slow")
@Order(21)
@ExtendWith(LabExtension.class)
class ChatIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final String SECOND = "10.77.0.101";
    private static final int PORT = 5222;

    @AfterAll
    static void close(LabExtension.Shared shared) {
        shared.close();
    }

    @Test
    void aMessageComesOnceThoughItsRecipientsHostLosesItsPower(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    chatThroughALossOfPower(lab);
                    return null;
                });
    }

    private static void chatThroughALossOfPower(Lab lab) throws Exception {
        Cluster cluster = lab.cluster();
        cluster.bringHome();
        ChatSite site = new ChatSite(cluster.layout().directory().resolve("site"));
        String users = "      - { name: users, kind: users, delay: 30s }\n";
        cluster.apply(
                PartServices.with(
                                        lab.group("delay: 5s, restarts: 3"),
                                        "presence",
                                        site.settings(""))
                                .replace("active-standby", "balanced")
                                .replace("timers: fast", "timers: { start-limit: 2m }")
                                .replace("    databases:\n", users + "    databases:\n")
                        + "  - name: second\n    addresses: [\""
                        + SECOND
                        + "/24\"]\n    services:\n"
                        + users);
        NodeApi beta = cluster.node(Layout.BETA);
        PartServices.await(
                beta,
                "presence",
                LIMIT,
                state ->
                        state.findValuesAsText("linked").equals(List.of("true", "true"))
                                && state.findValues("serves").stream()
                                        .allMatch(homes -> homes.size() == 1));
        for (String name : List.of("reader", "writer")) {
            assertEquals(
                    200,
                    beta.part(
                                    "POST",
                                    "presence/users/" + name,
                                    "{\"password\":\"" + ChatSite.PASSWORD + "\"}")
                            .status());
        }
        try (BareStream writer = session(site, "writer", SECOND);
                BareStream reader = session(site, "reader", Lab.VIRTUAL_4)) {
            writer.open();
            String stream = reader.open();
            reader.say("<presence/>");
            writer.message("reader", "1", "before");
            assertEquals("before", reader.nextText());
            long began = System.nanoTime();
            lab.cutPower(Layout.ALPHA);
            writer.message("reader", "2", "during");
            cluster.awaitServing(Layout.BETA, LIMIT);
            try (BareStream again = session(site, "reader", Lab.VIRTUAL_4)) {
                again.ask(
                        "<resume xmlns='urn:xmpp:sm:3' previd='"
                                + stream
                                + "' h='"
                                + reader.handled()
                                + "'/>",
                        "<failed");
                again.open();
                again.say("<presence/>");
                assertEquals("during", again.nextText());
                System.out.println(
                        "presence: read again "
                                + Duration.ofNanos(System.nanoTime() - began).toMillis()
                                + " ms after the loss of power");
            }
        }
    }

    private static BareStream session(ChatSite site, String name, String address) throws Exception {
        BareStream stream = new BareStream(site, address, PORT);
        assertTrue(stream.authenticate(name, ChatSite.PASSWORD));
        return stream;
    }
}
