package io.understudy.node.service;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.host.process.LogTail;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ServiceLogView;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads a service's log on this node or fetches it from another one. */
public final class ServiceLogs {

    private static final PeerEndpoint<Request, ServiceLogView> READ =
            PeerEndpoint.call("/service/log", Request.class, ServiceLogView.class);
    private static final Duration LIMIT = Duration.ofSeconds(3);

    private final NodeName self;
    private final Path data;
    private final PeerClient client;

    /** On the wire. */
    record Request(String instance, String service, int lines, long from) {}

    /** Answers other nodes from now on. */
    public ServiceLogs(NodeName self, Path data, PeerServer server, PeerClient client) {
        this.self = self;
        this.data = data;
        this.client = client;
        server.handle(READ, request -> readHere(request.body()));
    }

    /**
     * Returns a piece of the log on {@code node}; waits a few seconds at most.
     *
     * @param from the offset from which to read; negative: the last {@code lines}
     * @throws RefusedException if the log cannot be read or the node does not deliver it
     */
    public ServiceLogView read(
            NodeName node, InstanceName instance, String service, int lines, long from)
            throws RefusedException {
        Request request = new Request(instance.value(), service, lines, from);
        try {
            return node.equals(self)
                    ? readHere(request)
                    : client.call(node, READ, request, LIMIT)
                            .toCompletableFuture()
                            .get(2 * LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of(
                            "log-cannot-be-read",
                            ServiceLog.file(data, instance, service),
                            Trouble.describe(e)));
        } catch (ExecutionException | TimeoutException e) {
            throw new RefusedException(
                    ErrorCode.PEER_NOT_READY,
                    Phrase.of("log-not-fetched", node, Trouble.describe(e)),
                    Phrase.of(
                            "log-read-there",
                            ServiceLog.file(Path.of(""), instance, service),
                            node));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN, Phrase.of("asking-was-cut-short", node));
        }
    }

    private ServiceLogView readHere(Request request) throws IOException {
        Path file = ServiceLog.file(data, InstanceName.of(request.instance()), request.service());
        LogTail tail =
                request.from() < 0
                        ? LogTail.last(file, request.lines())
                        : LogTail.since(file, request.from());
        return new ServiceLogView(
                request.instance(), request.service(), self.value(), tail.text(), tail.next());
    }
}
