package io.understudy.core.simulation;

import io.understudy.core.explain.InstanceTraits;
import io.understudy.core.explain.NodeExplainer;
import io.understudy.core.explain.NodeWord;
import io.understudy.core.explain.Observed;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Evidence;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Situation;
import io.understudy.core.time.Moment;
import io.understudy.core.view.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a simulated node bases its headline on: its own situation and its peer's last report. All
 * members are heard and no service has failed, so nothing else keeps the headline from being green.
 */
final class SimulatedView {

    private static final List<String> PAIR = List.of("alpha", "beta");

    private SimulatedView() {}

    /**
     * A node's state when it sent a report.
     *
     * @param clock the sender's clock then
     * @param sentAt true time then
     */
    record Report(Settings settings, Situation situation, Moment clock, long sentAt) {

        static Report of(SimNode node) {
            return new Report(
                    node.recovery.settings(), node.situation, node.moment(), node.sim.world.now());
        }

        private NodeWord word() {
            List<String> stops = NodeExplainer.stops(Evidence.of(settings, situation, clock));
            return new NodeWord(settings.self().value(), situation.phase().name(), stops, null);
        }
    }

    /** Returns what {@code viewer} observes while exactly one node is active. */
    static Observed of(SimNode viewer, Report peer) {
        Report own = Report.of(viewer);
        Report active = own.situation().phase() == Phase.ACTIVE ? own : peer;
        Optional<LedgerEntry> ledger =
                Stream.of(own, peer)
                        .flatMap(report -> report.situation().ledger().stream())
                        .max(Comparator.naturalOrder());
        List<String> inSync =
                ledger.stream()
                        .flatMap(e -> e.inSyncSorted().stream())
                        .map(NodeName::value)
                        .toList();
        return observed(
                viewer.name,
                active.settings().self().value(),
                inSync,
                List.of(own.word(), peer.word()));
    }

    static Observed observed(
            String viewer, String active, List<String> inSync, List<NodeWord> words) {
        ClusterView.Instance instance =
                new ClusterView.Instance(
                        "demo",
                        "alpha",
                        "beta",
                        active,
                        active,
                        active,
                        0,
                        null,
                        null,
                        "PEER_DOWN",
                        false,
                        null,
                        inSync.size() > 1 ? "SYNCHRONOUS" : "UNPROTECTED",
                        inSync,
                        active.equals("alpha") ? "beta" : "alpha",
                        true,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        null,
                        false,
                        false,
                        List.of(),
                        null,
                        List.of());
        ClusterView.Group group =
                new ClusterView.Group(
                        "demo",
                        "",
                        "ACTIVE_STANDBY",
                        "AUTOMATIC",
                        "MANUAL",
                        "STOP",
                        PAIR,
                        List.of(),
                        List.of(instance),
                        Map.of());
        List<ClusterView.Member> members =
                Stream.of("alpha", "beta", "witness").map(SimulatedView::member).toList();
        ClusterView view =
                new ClusterView(
                        "demo",
                        viewer,
                        "1",
                        "",
                        "1",
                        true,
                        null,
                        members,
                        List.of(group),
                        null,
                        null,
                        null,
                        List.of());
        InstanceTraits traits = new InstanceTraits(Set.of(), false);
        return new Observed(
                view,
                group,
                instance,
                "normal",
                words,
                Map.of(),
                null,
                List.of(),
                Map.of(),
                Optional.empty(),
                traits);
    }

    private static ClusterView.Member member(String name) {
        return new ClusterView.Member(
                name, "PRIMARY", "", "HEARD", 0L, null, null, true, "1", true, false, List.of(),
                null, null);
    }
}
