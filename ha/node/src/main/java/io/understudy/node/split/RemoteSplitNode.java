package io.understudy.node.split;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.SplitReport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;

/**
 * Reaches the other node's splits. Long work goes by streams, which have their own threads and are
 * closed to a witness.
 */
public record RemoteSplitNode(NodeName peer, PeerClient client) implements SplitNode {

    private static final PeerEndpoint<Void, Listing> LIST =
            PeerEndpoint.call("/split/list", Void.class, Listing.class);
    private static final PeerEndpoint<String, SplitReport> COMPARE =
            PeerEndpoint.nodeCall("/split/compare", String.class, SplitReport.class);
    private static final PeerEndpoint<String, InputStream> EXPORT =
            PeerEndpoint.stream("/split/export", String.class);
    private static final PeerEndpoint<String, Void> DROP =
            PeerEndpoint.nodeCall("/split/drop", String.class, Void.class);
    private static final Duration LIST_LIMIT = Duration.ofSeconds(5);
    private static final Duration WORK_LIMIT = Duration.ofHours(1);

    /** Answers the other node's requests. */
    public static void serve(PeerServer server, SplitNode local) {
        server.handle(LIST, request -> local.list());
        server.handle(COMPARE, request -> local.compare(request.body()));
        server.handleStream(EXPORT, (request, out) -> local.export(request.body(), out));
        server.handle(
                DROP,
                request -> {
                    local.drop(request.body());
                    return null;
                });
    }

    @Override
    public String name() {
        return peer.value();
    }

    @Override
    public Listing list() throws IOException {
        return client.ask(peer, LIST, null, LIST_LIMIT);
    }

    @Override
    public SplitReport compare(String id) throws IOException {
        return client.ask(peer, COMPARE, id, WORK_LIMIT);
    }

    @Override
    public void export(String id, OutputStream out) throws IOException {
        try (InputStream in = client.open(peer, EXPORT, id, WORK_LIMIT)) {
            in.transferTo(out);
        }
    }

    @Override
    public void drop(String id) throws IOException {
        client.ask(peer, DROP, id, WORK_LIMIT);
    }
}
