package io.understudy.node.operate;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.FileSyncView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;

/** Starts a round of an instance's replicated directories, whichever node is asked. */
final class FileSyncRequests {

    private static final PeerEndpoint<Request, Reply> SYNC =
            PeerEndpoint.call("/files/sync", Request.class, Reply.class);
    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** On the wire. */
    record Request(String instance) {}

    /** On the wire; {@code started} is null if the node is not the active one. */
    record Reply(FileSyncView started) {}

    private final PeerClient client;

    FileSyncRequests(Recoveries recoveries, PeerServer server, PeerClient client) {
        this.client = client;
        server.handle(
                SYNC,
                request ->
                        new Reply(
                                recoveries
                                        .loop(InstanceName.of(request.body().instance()))
                                        .flatMap(FileSyncRequests::startHere)
                                        .orElse(null)));
    }

    FileSyncView start(InstanceLoop loop) throws RefusedException {
        InstanceName instance = loop.settings().instance();
        if (loop.parts().instance().files().isEmpty() || loop.settings().alone()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("files.none", instance),
                    Phrase.of("files.none.next"));
        }
        return startHere(loop)
                .or(() -> startOn(loop.settings().peer(), instance))
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.WRONG_STATE,
                                        Phrase.of("files.not-served", instance),
                                        Phrase.of("files.see-status")));
    }

    private static Optional<FileSyncView> startHere(InstanceLoop loop) {
        long epoch = loop.situation().epoch().value();
        String node = loop.settings().self().value();
        return Optional.of(loop)
                .filter(InstanceLoop::active)
                .map(active -> active.parts().files().requestRounds())
                .filter(rounds -> !rounds.isEmpty())
                .map(rounds -> new FileSyncView(node, epoch, rounds));
    }

    private Optional<FileSyncView> startOn(NodeName peer, InstanceName instance) {
        Request request = new Request(instance.value());
        return client.tryAsk(peer, SYNC, request, LIMIT).map(Reply::started);
    }
}
