package io.understudy.node.configuration;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.config.change.FeatureUse;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Refuses a new {@link FeatureUse} until every node of every group confirms that it knows it. */
public record FeatureChecks(NodeName self, PeerServer server, PeerClient client) {

    private static final PeerEndpoint<Void, Supported> FEATURES =
            PeerEndpoint.call("/configuration/features", Void.class, Supported.class);
    private static final Duration LIMIT = Duration.ofSeconds(3);

    /** On the wire: names of {@link FeatureUse.Feature}. */
    record Supported(List<String> features) {}

    /** Answers for this node from now on. */
    public FeatureChecks {
        List<String> all = Arrays.stream(FeatureUse.Feature.values()).map(Enum::name).toList();
        server.handle(FEATURES, request -> new Supported(all));
    }

    /**
     * Returns the uses that a node does not support, or cannot be asked about.
     *
     * @param after all groups as they are to be
     * @param cluster has the groups in force
     */
    List<Problem> check(List<GroupConfiguration> after, ValidationContext cluster) {
        List<FeatureUse> all = FeatureUse.in(after, cluster);
        Set<FeatureUse> inForce = Set.copyOf(FeatureUse.in(cluster.existing(), cluster));
        List<FeatureUse> added = all.stream().filter(use -> !inForce.contains(use)).toList();
        Set<NodeName> known = nodes(cluster.existing());
        List<Problem> problems = new ArrayList<>();
        for (NodeName node : nodes(after)) {
            List<FeatureUse> needed = known.contains(node) ? added : all;
            if (!node.equals(self) && !needed.isEmpty()) {
                problems.addAll(check(node, needed));
            }
        }
        return problems;
    }

    private List<Problem> check(NodeName node, List<FeatureUse> needed) {
        try {
            List<String> supported = client.ask(node, FEATURES, null, LIMIT).features();
            return problems(
                    needed.stream()
                            .filter(use -> !supported.contains(use.feature().name()))
                            .toList(),
                    Phrase.of("feature.older-release", node),
                    Phrase.of("feature.older-release.next", node));
        } catch (IOException e) {
            return e.getCause() != null && PeerException.isUnknown(e.getCause(), FEATURES)
                    ? problems(
                            needed,
                            Phrase.of("feature.older-release", node),
                            Phrase.of("feature.older-release.next", node))
                    : problems(
                            needed,
                            Phrase.of("feature.node-unreachable", node),
                            Phrase.of("feature.node-unreachable.next", node));
        }
    }

    private static List<Problem> problems(List<FeatureUse> uses, Phrase problem, Phrase next) {
        return uses.stream()
                .map(
                        use ->
                                new Problem(
                                        use.value().isEmpty()
                                                ? use.field()
                                                : use.field() + "[" + use.value() + "]",
                                        problem,
                                        next))
                .toList();
    }

    private static Set<NodeName> nodes(List<GroupConfiguration> groups) {
        return groups.stream()
                .flatMap(group -> group.nodes().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
