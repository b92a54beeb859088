package io.understudy.node.status;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.view.ClusterView;
import io.understudy.node.report.NodeReport;
import java.util.stream.Stream;

/** Marks what a node has frozen. */
final class FrozenViews {

    private static final String FROZEN = "FROZEN";

    private FrozenViews() {}

    static Stream<ClusterView.Service> services(
            NodeReport.OfInstance node, InstanceConfiguration instance) {
        return node.services().stream()
                .map(one -> node.frozen() && isLeased(one, instance) ? frozen(one) : one);
    }

    private static boolean isLeased(ClusterView.Service service, InstanceConfiguration instance) {
        return service.pid() != null
                && instance.running(RunsOn.ACTIVE).services().stream()
                        .anyMatch(one -> one.name().equals(service.name()));
    }

    static Stream<ClusterView.Database> databases(NodeReport.OfInstance node) {
        return node.databases().stream().map(one -> node.frozen() ? frozen(one) : one);
    }

    private static ClusterView.Service frozen(ClusterView.Service s) {
        return new ClusterView.Service(
                s.name(),
                s.node(),
                s.critical(),
                FROZEN,
                s.restarts(),
                s.pid(),
                s.problem(),
                s.mode(),
                s.byHand(),
                s.use(),
                s.endings(),
                s.lastEnding(),
                s.keyFingerprint());
    }

    private static ClusterView.Database frozen(ClusterView.Database d) {
        return new ClusterView.Database(
                d.name(),
                d.engine(),
                d.node(),
                FROZEN,
                d.replication(),
                false,
                null,
                null,
                null,
                d.position(),
                null,
                d.version());
    }
}
