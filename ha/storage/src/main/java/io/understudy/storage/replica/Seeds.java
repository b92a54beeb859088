package io.understudy.storage.replica;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Whole copies of databases over the peer protocol's checked streams. */
public final class Seeds {

    private static final PeerEndpoint<Wanted, InputStream> SEED =
            PeerEndpoint.stream("/seed", Wanted.class);
    private static final PeerEndpoint<Wanted, String> CERTIFICATE =
            PeerEndpoint.call("/database-certificate", Wanted.class, String.class);
    private static final Duration CERTIFICATE_LIMIT = Duration.ofSeconds(2);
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
                (request, out) ->
                        find(engineOf, request.body())
                                .seed(new Epoch(request.body().epoch()), out));
        server.handle(CERTIFICATE, request -> find(engineOf, request.body()).rootCertificate());
    }

    private static DatabaseReplica find(
            BiFunction<InstanceName, String, Optional<DatabaseReplica>> engineOf, Wanted wanted)
            throws PeerRefusal {
        return engineOf.apply(InstanceName.of(wanted.instance()), wanted.database())
                .orElseThrow(
                        () ->
                                new PeerRefusal(
                                        Phrase.of(
                                                "storage.no-such-database",
                                                wanted.database(),
                                                wanted.instance())));
    }

    /** Returns a source of copies of one database of whoever is the {@code peer} then. */
    public static SeedSource of(
            PeerClient client, Supplier<NodeName> peer, InstanceName instance, String database) {
        return new SeedSource() {
            @Override
            public InputStream open(Epoch epoch) throws IOException, InterruptedException {
                return client.open(
                        peer.get(),
                        SEED,
                        new Wanted(instance.value(), database, epoch.value()),
                        LIMIT);
            }

            @Override
            public Optional<String> rootCertificate() throws IOException {
                try {
                    return Optional.of(
                            client.call(
                                            peer.get(),
                                            CERTIFICATE,
                                            new Wanted(instance.value(), database, 0),
                                            CERTIFICATE_LIMIT)
                                    .toCompletableFuture()
                                    .join());
                } catch (CompletionException e) {
                    if (PeerException.isUnknown(e, CERTIFICATE)) {
                        return Optional.empty();
                    }
                    throw new IOException(e.getCause().getMessage(), e.getCause());
                }
            }
        };
    }
}
