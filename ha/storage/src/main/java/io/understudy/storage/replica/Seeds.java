package io.understudy.storage.replica;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Whole copies of databases over the peer protocol's checked streams. */
public final class Seeds {

    private static final PeerEndpoint<Wanted, InputStream> SEED =
            PeerEndpoint.stream("/seed", Wanted.class);
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** On the wire. */
    record Wanted(String instance, String database, long epoch) {}

    private Seeds() {}

    /** Answers peers that want a copy of what {@code engineOf} finds. */
    public static void serve(
            PeerServer server,
            BiFunction<InstanceName, String, Optional<DatabaseReplica>> engineOf) {
        server.handleStream(
                SEED,
                (request, out) -> {
                    Wanted wanted = request.body();
                    Optional<DatabaseReplica> engine =
                            engineOf.apply(InstanceName.of(wanted.instance()), wanted.database());
                    if (engine.isEmpty()) {
                        throw new PeerRefusal(
                                Phrase.of(
                                        "storage.no-such-database",
                                        wanted.database(),
                                        wanted.instance()));
                    }
                    engine.get().seed(new Epoch(wanted.epoch()), out);
                });
    }

    /** Returns a source of copies of one database of whoever is the {@code peer} then. */
    public static SeedSource of(
            PeerClient client, Supplier<NodeName> peer, InstanceName instance, String database) {
        return epoch ->
                client.open(
                        peer.get(),
                        SEED,
                        new Wanted(instance.value(), database, epoch.value()),
                        LIMIT);
    }
}
