package io.understudy.node.procedure;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Ends another node's server process without notice, for a rehearsal. Its guard does the rest. */
public record ServerCrash(PeerServer server, PeerClient client) {

    private static final PeerEndpoint<Void, Void> CRASH =
            PeerEndpoint.nodeCall("/rehearsal/crash", Void.class, Void.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final long DELAY_MILLIS = 200;

    /** The status of a process that SIGKILL has ended. */
    private static final int KILLED = 137;

    /** Answers for this node from now on. */
    public ServerCrash {
        server.handle(
                CRASH,
                request -> {
                    System.getLogger(ServerCrash.class.getName())
                            .log(
                                    System.Logger.Level.WARNING,
                                    "this server ends now, for a rehearsal by {0}",
                                    request.from());
                    // The answer must leave first.
                    CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS)
                            .execute(() -> Runtime.getRuntime().halt(KILLED));
                    return null;
                });
    }

    void crash(String node) throws IOException {
        client.ask(NodeName.of(node), CRASH, null, LIMIT);
    }
}
