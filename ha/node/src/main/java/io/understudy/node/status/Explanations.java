package io.understudy.node.status;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.explain.Explainer;
import io.understudy.core.explain.NodeExplainer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.DecisionsView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Reasons;
import io.understudy.node.face.RefusedException;
import io.understudy.node.history.DecisionReader;
import io.understudy.node.history.DecisionRecorder;
import io.understudy.node.recovery.Recoveries;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** Why an instance is where it is: this node's word and its peers', put together by the core. */
public record Explanations(
        NodeConfiguration node,
        Recoveries recoveries,
        Configurations configurations,
        ClusterViews views,
        DecisionRecorder recorder,
        PeerServer server,
        PeerClient client)
        implements Reasons {

    private static final PeerEndpoint<Asked, NodePart> PART =
            PeerEndpoint.call("/explanation", Asked.class, NodePart.class);
    private static final PeerEndpoint<Span, DecisionsView.OfNode> DECISIONS =
            PeerEndpoint.call("/decisions", Span.class, DecisionsView.OfNode.class);
    private static final Duration LIMIT = Duration.ofMillis(800);

    /** On the wire. */
    record Asked(String instance) {}

    /** On the wire: times in ISO 8601. */
    record Span(String instance, String from, String to) {}

    /** Answers the other nodes from now on. */
    public Explanations {
        server.handle(PART, request -> own(InstanceName.of(request.body().instance())));
        server.handle(DECISIONS, request -> own(request.body()));
    }

    @Override
    public ExplanationView explain(InstanceName instance) throws RefusedException {
        Asked asked = new Asked(instance.value());
        List<NodePart> parts =
                ofBoth(
                        instance,
                        () -> own(instance),
                        n -> client.call(n, PART, asked, LIMIT),
                        n -> NodeExplainer.silent(instance.value(), n.value()));
        // Looked at last: while a node was asked the instance may have begun to be served.
        ClusterView view = views.view(instance);
        ClusterView.Group group =
                view.groups().stream().findFirst().orElseThrow(() -> unknown(instance));
        return Explainer.explain(
                view, group, group.instances().get(0), parts, views.unprotected(instance));
    }

    @Override
    public DecisionsView decisions(InstanceName instance, Instant from, Instant to)
            throws RefusedException {
        Span span = new Span(instance.value(), from.toString(), to.toString());
        return new DecisionsView(
                instance.value(),
                ofBoth(
                        instance,
                        () -> own(span),
                        n -> client.call(n, DECISIONS, span, LIMIT),
                        n -> new DecisionsView.OfNode(n.value(), false, false, List.of())));
    }

    private interface Own<T> {
        T get() throws RefusedException;
    }

    /** Asks the other node first and reads here meanwhile. */
    private <T> List<T> ofBoth(
            InstanceName instance,
            Own<T> here,
            Function<NodeName, CompletionStage<T>> there,
            Function<NodeName, T> silent)
            throws RefusedException {
        // One that stands alone has the same node as home and backup.
        List<NodeName> both =
                configurations
                        .instance(instance)
                        .map(i -> Stream.of(i.home(), i.backup()).distinct().toList())
                        .orElseThrow(() -> unknown(instance));
        Map<NodeName, CompletionStage<T>> asked = new HashMap<>();
        both.stream()
                .filter(n -> !n.equals(node.name()))
                .forEach(n -> asked.put(n, there.apply(n)));
        List<T> all = new ArrayList<>();
        for (NodeName n : both) {
            all.add(
                    n.equals(node.name())
                            ? here.get()
                            : PeerClient.answered(n, asked.get(n), LIMIT.plusMillis(100))
                                    .orElseGet(() -> silent.apply(n)));
        }
        return all;
    }

    private NodePart own(InstanceName instance) {
        return recoveries
                .loop(instance)
                .map(loop -> NodeExplainer.explain(loop.evidence()))
                .orElseGet(() -> NodeExplainer.silent(instance.value(), node.name().value()));
    }

    private DecisionsView.OfNode own(Span span) throws RefusedException {
        try {
            return DecisionReader.read(
                    node.name().value(),
                    recorder.files(),
                    InstanceName.of(span.instance()),
                    Instant.parse(span.from()),
                    Instant.parse(span.to()));
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.INTERNAL_ERROR,
                    Phrase.of("recorded-decisions-node-cannot", node.name(), Trouble.describe(e)));
        }
    }

    private static RefusedException unknown(InstanceName instance) {
        return new RefusedException(
                ErrorCode.UNKNOWN_INSTANCE, Phrase.of("there-no-instance", instance));
    }
}
