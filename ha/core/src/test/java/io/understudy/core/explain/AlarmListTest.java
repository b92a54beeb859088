package io.understudy.core.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.AlarmHistory;
import io.understudy.core.alarm.AlarmList;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.Headline;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Situations and faults become one list, from which the headlines follow. */
class AlarmListTest {

    private static ClusterView listed(Seen seen, Fault... faults) {
        Observed o = seen.observed(Map.of(), part("alpha", "ACTIVE"), part("beta", "STANDBY"));
        List<Headline> situations = Situations.of(o);
        ClusterView view = o.view().with((group, i) -> i.with(situations.get(0), List.of()));
        return new AlarmList(view, situations, List.of(faults), AlarmHistory.EMPTY).view();
    }

    private static NodePart part(String node, String phase) {
        return new NodePart(node, true, phase, null, List.of(), List.of());
    }

    private static List<String> shown(ClusterView view) {
        return view.alarms().stream().filter(AlarmView::reported).map(AlarmView::code).toList();
    }

    private static Headline instanceHeadline(ClusterView view) {
        return view.groups().get(0).instances().get(0).headline();
    }

    private static Fault warning(String code) {
        return Fault.of(code, Severity.WARNING);
    }

    @Test
    void healthyPairHasNoAlarm() {
        ClusterView view = listed(Seen.serving("alpha"));
        assertEquals(List.of(), view.alarms());
        assertEquals("normal", view.headline().situation());
    }

    @Test
    void faultOfTheClusterChangesOnlyTheClustersHeadline() {
        ClusterView view = listed(Seen.serving("alpha"), warning("NOTICES_FAIL"));
        assertEquals("WARN", view.headline().gravity());
        assertNull(view.headline().instance());
        assertEquals("normal", instanceHeadline(view).situation());
    }

    @Test
    void faultOfAnInstanceIsItsHeadlineUnlessItsSituationIsAsBad() {
        Fault late = warning("COPY_WAITS").inInstance("nms");
        assertEquals(
                "COPY_WAITS", instanceHeadline(listed(Seen.serving("alpha"), late)).situation());
        assertEquals(
                "held",
                instanceHeadline(listed(Seen.serving("alpha").heldBy("ann", "x"), late))
                        .situation());
        assertEquals(List.of(), listed(Seen.serving("alpha"), late.inInstance("removed")).alarms());
    }

    @Test
    void anMtuBlackHoleIsTheCauseOfMissingReports() {
        Seen seen = Seen.serving("alpha").from("beta").staleReportOf("alpha");
        Fault hole = Fault.of("MTU_BLACK_HOLE", Severity.ALARM);
        ClusterView view = listed(seen, hole, warning("CHECK_FAILED").about("other-nodes"));
        assertEquals(List.of("MTU_BLACK_HOLE"), shown(view));
        assertEquals("MTU_BLACK_HOLE", view.headline().situation());
        assertEquals(
                List.of("MTU_BLACK_HOLE", "CHECK_FAILED"),
                shown(listed(seen, hole, warning("CHECK_FAILED").about("guard"))));
    }

    @Test
    void maintenanceDoesNotConcealALostWitness() {
        Seen seen = Seen.serving("alpha").heldBy("ann", "new disk").lost("witness", "GONE");
        assertEquals(List.of("held", "not-redundant"), shown(listed(seen)));
    }

    @Test
    void replicaThatCatchesUpIsAWarningOnlyAfterTenSeconds() {
        Headline behind =
                Seen.serving("alpha")
                        .onlyInSync("alpha")
                        .headline(Map.of(), part("alpha", "ACTIVE"), part("beta", "STANDBY"));
        assertEquals("BUSY", Situations.allowingCatchUp(behind.since(9_000)).gravity());
        assertEquals("WARN", Situations.allowingCatchUp(behind.since(10_000)).gravity());
        assertEquals("WARN", Situations.allowingCatchUp(behind).gravity());
    }

    @Test
    void eachFailedServiceHasItsOwnAlarm() {
        Seen seen =
                Seen.serving("alpha")
                        .radius("beta", "FAILED", "no port")
                        .reports("FAILED", "no file");
        assertEquals(
                List.of("radius", "reports"),
                listed(seen).alarms().stream().map(AlarmView::object).toList());
    }

    @Test
    void lostStandbyHidesItsConsequencesAndItsLastKnownFaults() {
        Seen seen = Seen.serving("alpha").lost("beta", "GONE").onlyInSync("alpha");
        ClusterView view = listed(seen, Fault.of("VOLUME_CRITICAL", Severity.ALARM).onNode("beta"));
        assertEquals(List.of("standby-down"), shown(view));
        assertEquals(
                List.of("node-offline", "standby-down"),
                view.alarms().stream().skip(1).map(AlarmView::hiddenBy).toList());
    }

    @Test
    void causeHidesOnlyWhatConcernsTheSameNode() {
        Fault disk = Fault.of("VOLUME_FAILED", Severity.ALARM).onNode("alpha");
        Fault check = warning("CHECK_FAILED");
        Seen seen = Seen.serving("alpha");
        assertEquals(1, shown(listed(seen, disk, check.onNode("alpha"))).size());
        assertEquals(2, shown(listed(seen, disk, check.onNode("beta"))).size());
    }

    @Test
    void headlineIsNeverBetterThanTheWorstFault() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            Fault[] faults =
                    Stream.of(
                                    "VOLUME_FAILED",
                                    "CHECK_FAILED",
                                    "COPY_FAILED",
                                    "COPY_LATE",
                                    "COPY_LATE")
                            .filter(code -> random.nextBoolean())
                            .map(code -> Fault.of(code, Severity.values()[random.nextInt(2)]))
                            .map(fault -> random.nextBoolean() ? fault.inInstance("nms") : fault)
                            .toArray(Fault[]::new);
            ClusterView view = listed(Seen.serving("alpha"), faults);
            String worst =
                    Stream.of(faults)
                            .map(f -> f.severity().gravity())
                            .max(Enum::compareTo)
                            .map(Enum::name)
                            .orElse("GOOD");
            assertEquals(worst, view.headline().gravity(), "seed " + seed);
            assertTrue(view.alarms().size() <= faults.length, "seed " + seed);
        }
    }
}
