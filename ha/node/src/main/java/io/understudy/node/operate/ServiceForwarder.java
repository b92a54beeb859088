package io.understudy.node.operate;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ServiceRequest;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Carries a request to start, stop or restart a service to the node that runs it. */
public final class ServiceForwarder {

    private static final PeerEndpoint<Request, Reply> ACT =
            PeerEndpoint.nodeCall("/service/act", Request.class, Reply.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** On the wire. */
    record Request(
            InstanceName instance,
            String service,
            ServiceRequest.Action action,
            boolean confirmed,
            String by) {}

    /** On the wire; all null if the action has begun. */
    record Reply(ErrorCode refusal, Phrase message, Phrase next) {}

    /** Executes a request on this node, and never forwards it again. */
    @FunctionalInterface
    public interface Handler {
        void execute(ServiceRequest request) throws RefusedException;
    }

    private final PeerClient client;

    public ServiceForwarder(PeerClient client) {
        this.client = client;
    }

    /** Passes the requests of other nodes to {@code handler} from now on. */
    public static void listen(PeerServer server, Handler handler) {
        server.handle(ACT, request -> answer(request.body(), handler));
    }

    private static Reply answer(Request body, Handler handler) {
        try {
            handler.execute(
                    new ServiceRequest(
                            body.instance(),
                            body.service(),
                            body.action(),
                            body.confirmed(),
                            body.by(),
                            Optional.empty()));
            return new Reply(null, null, null);
        } catch (RefusedException e) {
            return new Reply(e.code(), e.message(), e.next());
        }
    }

    /**
     * Returns when {@code node} has begun the action.
     *
     * @throws RefusedException with that node's own refusal, or if it does not answer
     */
    void send(NodeName node, ServiceRequest request) throws RefusedException {
        Request body =
                new Request(
                        request.instance(),
                        request.service(),
                        request.action(),
                        request.confirmed(),
                        request.by());
        try {
            Reply reply = client.ask(node, ACT, body, LIMIT);
            if (reply.refusal() != null) {
                throw new RefusedException(reply.refusal(), reply.message(), reply.next());
            }
        } catch (IOException e) {
            throw undelivered(node, request, e);
        }
    }

    private static RefusedException undelivered(
            NodeName node, ServiceRequest request, IOException error) {
        Phrase next =
                Phrase.of(
                        "service.run-there",
                        node,
                        request.action().word(),
                        request.instance(),
                        request.service());
        // A node that is still starting does not know the call.
        boolean notSent =
                PeerException.isUnknown(error.getCause(), ACT)
                        || (error.getCause() instanceof PeerException failure
                                && failure.kind() == PeerException.Kind.NOT_CONNECTED);
        return new RefusedException(
                notSent ? ErrorCode.PEER_NOT_READY : ErrorCode.OUTCOME_UNKNOWN,
                Phrase.of(
                        "service.not-forwarded",
                        node,
                        request.service(),
                        Trouble.describe(error).asClause()),
                next);
    }
}
