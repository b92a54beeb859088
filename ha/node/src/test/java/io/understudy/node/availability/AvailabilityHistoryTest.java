package io.understudy.node.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.Reason;
import io.understudy.core.move.Move;
import io.understudy.core.move.MoveKind;
import io.understudy.core.move.MovePhase;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ClientView;
import io.understudy.core.view.AvailabilityView;
import io.understudy.core.view.AvailabilityView.OutagePeriod;
import io.understudy.core.view.AvailabilityView.Uptime;
import io.understudy.core.view.EventView;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports from the observations of two nodes, on a clock that the test moves. */
class AvailabilityHistoryTest {

    private static final InstanceName NMS = InstanceName.of("nms");
    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final Instant START = Instant.parse("2026-03-31T23:50:00Z");

    private Instant now = START;
    private final AvailabilityHistory alpha = history(ALPHA);
    private final AvailabilityHistory beta = history(BETA);

    private AvailabilityHistory history(NodeName node) {
        return new AvailabilityHistory(node, () -> now, () -> Set.of("nms"));
    }

    /** Observes at the start of each second. */
    private void during(int seconds, Runnable... observations) {
        for (int i = 0; i < seconds; i++) {
            List.of(observations).forEach(Runnable::run);
            now = now.plusSeconds(1);
        }
    }

    private static Runnable sees(AvailabilityHistory node, NodeName active) {
        return () -> node.served(NMS, active);
    }

    private static Runnable seesNone(AvailabilityHistory node, String cause, int silentSeconds) {
        return () -> node.unserved(NMS, cause, Duration.ofSeconds(silentSeconds));
    }

    private static AvailabilityView report(AvailabilityHistory node, String month) {
        return node.report(Optional.ofNullable(month).map(YearMonth::parse), ZoneId.of("UTC"), 10);
    }

    private static void copy(AvailabilityHistory from, AvailabilityHistory to) {
        from.collect();
        from.store().select(entry -> true).forEach(to.store()::add);
        from.serviceStore().select(entry -> true).forEach(to.serviceStore()::add);
    }

    private EventView event(String code, Map<String, String> details) {
        return new EventView(1, now.toString(), "beta", "nms", "INFO", code, details, "");
    }

    private static String at(int seconds) {
        return START.plusSeconds(seconds).toString();
    }

    @Test
    void aPeriodWithoutRecordsIsUnknown() {
        during(60, sees(alpha, ALPHA));
        AvailabilityView february = report(alpha, "2026-02");
        assertEquals(new Uptime(null, 0, 0, Duration.ofDays(28).toMillis()), february.total());
        assertEquals("nms", february.instances().get(0).instance());
        AvailabilityView recent = report(alpha, null);
        assertEquals(30, recent.days().size());
        assertNull(recent.days().get(28).uptime().percent());
        assertEquals(60_000, recent.days().get(29).uptime().upMillis());
        assertEquals(new Uptime(null, 0, 0, 0), report(alpha, "2026-05").total());
    }

    @Test
    void aShortFailoverCountsFromTheLastHeartbeatAndNamesItsReason() {
        during(100, sees(beta, ALPHA));
        during(1, seesNone(beta, "NO_MAJORITY", 2));
        during(1, sees(beta, BETA));
        Move move =
                new Move(
                        NMS,
                        MoveKind.FAILOVER,
                        ALPHA,
                        BETA,
                        2,
                        Reason.PEER_DOWN,
                        true,
                        Map.of(MovePhase.START, 4000L));
        beta.happened(event("MOVED", move.details()));
        during(98, sees(beta, BETA));
        AvailabilityView report = report(beta, null);
        assertEquals(
                List.of(
                        new OutagePeriod(
                                "nms",
                                at(98),
                                at(101),
                                3000,
                                "FAILED",
                                "FAILOVER",
                                "PEER_DOWN",
                                List.of())),
                report.outages());
        assertEquals(98.5, report.total().percent());
    }

    @Test
    void anOngoingOutageCountsAndIsSplitBetweenMonths() {
        during(540, sees(alpha, ALPHA));
        during(5, seesNone(alpha, "FAILED", 0));
        during(175, seesNone(alpha, "PARKED", 0));
        assertEquals(
                List.of(
                        new OutagePeriod(
                                "nms", at(540), null, 180_000, "PARKED", null, null, List.of())),
                report(alpha, null).outages());
        assertEquals(at(600), report(alpha, "2026-03").outages().get(0).to());
        assertEquals(90.0, report(alpha, "2026-03").total().percent());
        assertEquals(new Uptime(0.0, 0, 120_000, 0), report(alpha, "2026-04").total());
    }

    @Test
    void anIsolatedNodeDropsItsOutageWhenThePeersRecordsArrive() {
        during(60, sees(alpha, ALPHA), sees(beta, ALPHA));
        during(60, sees(alpha, ALPHA), seesNone(beta, "NO_MAJORITY", 0));
        assertEquals(1, report(beta, null).outageCount());
        copy(alpha, beta);
        assertEquals(List.of(), report(beta, null).outages());
        assertEquals(120_000, report(beta, null).total().upMillis());
    }

    @Test
    void aPauseIsUnknownUntilAnOutageEventExplainsIt() {
        during(61, sees(alpha, ALPHA));
        now = START.plusSeconds(300);
        EventView outage = event("OUTAGE", Map.of("from", at(55), "cause", "OFF"));
        during(60, sees(alpha, ALPHA));
        assertEquals(120_000, report(alpha, null).total().upMillis());
        assertEquals(0, report(alpha, null).total().downMillis());
        alpha.happened(outage);
        assertEquals(
                List.of(
                        new OutagePeriod(
                                "nms", at(60), at(300), 240_000, "OFF", null, null, List.of())),
                report(alpha, null).outages());
    }

    @Test
    void neitherTheFirstStartNorARestartOfTheStandbyIsAnOutage() {
        during(90, seesNone(alpha, "FAILED", 0));
        during(60, sees(alpha, ALPHA));
        AvailabilityHistory restarted = history(BETA);
        copy(alpha, restarted);
        during(5, seesNone(restarted, "NO_MAJORITY", 0));
        during(5, sees(restarted, ALPHA));
        assertEquals(List.of(), report(restarted, null).outages());
    }

    @Test
    void thePercentageIsNeverRoundedUp() {
        assertEquals(99.999, Uptime.of(Duration.ofDays(31 * 256).toMillis(), 1, 0).percent());
    }

    @Test
    void daysAndMonthsFollowTheTimeZone() {
        alpha.verified(Optional.of(NMS), "db 1", Optional.of(Phrase.plain("rows are missing")));
        during(10, sees(alpha, ALPHA));
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        AvailabilityView march = alpha.report(Optional.of(YearMonth.of(2026, 3)), berlin, 10);
        assertEquals(
                Duration.ofHours(23).toMillis(), march.days().get(28).uptime().unknownMillis());
        assertEquals(List.of(), march.verifications());
        AvailabilityView april = alpha.report(Optional.of(YearMonth.of(2026, 4)), berlin, 10);
        assertEquals(
                List.of(
                        new AvailabilityView.BackupVerification(
                                at(0),
                                "alpha",
                                "nms",
                                "db 1",
                                false,
                                Phrase.plain("rows are missing"))),
                april.verifications());
    }

    private static Runnable radius(AvailabilityHistory node, NodeName active, ClientView state) {
        return () -> {
            node.service(NMS, "radius", Optional.ofNullable(active), state);
            node.service(NMS, "web", Optional.ofNullable(active), ClientView.UP);
        };
    }

    private static List<String> downtimes(AvailabilityView report) {
        return report.services().stream()
                .map(one -> one.service() + " " + one.uptime().downMillis())
                .toList();
    }

    @Test
    void aStoppedServiceCountsForItselfAndItsInstanceButItsFirstStartDoesNot() {
        during(40, sees(alpha, ALPHA), radius(alpha, ALPHA, ClientView.STARTING));
        during(60, sees(alpha, ALPHA), radius(alpha, ALPHA, ClientView.UP));
        during(40, sees(alpha, ALPHA), radius(alpha, ALPHA, ClientView.STOPPED_BY_HAND));
        assertNull(report(alpha, null).serviceOutages().get(0).to());
        during(10, sees(alpha, ALPHA), radius(alpha, ALPHA, ClientView.STARTING));
        during(50, sees(alpha, ALPHA), radius(alpha, ALPHA, ClientView.UP));

        AvailabilityView report = report(alpha, null);
        assertEquals(75.0, report.total().percent());
        assertEquals(List.of("radius 50000", "web 0"), downtimes(report));
        assertEquals(
                List.of(
                        new OutagePeriod(
                                "nms",
                                at(100),
                                at(150),
                                50_000,
                                "PARKED",
                                null,
                                null,
                                List.of("radius"))),
                report.outages());
        assertEquals(report.outages(), report.serviceOutages());
        assertEquals(
                List.of(0L, 20_000L, 30_000L, 0L),
                report.intervals().stream().map(one -> one.uptime().downMillis()).toList());
    }

    @Test
    void aFailoverCountsOnceForTheInstanceAndForEachServiceThatStillExists() {
        during(
                50,
                sees(beta, ALPHA),
                () -> beta.service(NMS, "removed", Optional.of(ALPHA), ClientView.UP));
        during(50, sees(beta, ALPHA), radius(beta, ALPHA, ClientView.UP));
        during(1, seesNone(beta, "FAILED", 2), radius(beta, null, ClientView.IDLE));
        during(50, sees(beta, BETA), radius(beta, BETA, ClientView.UP));

        assertEquals(3000, report(beta, null).total().downMillis());
        assertEquals(
                List.of("radius 3000", "removed 0", "web 3000"), downtimes(report(beta, null)));
    }

    @Test
    void aServiceThatWorksWhileAnotherPartHasFailedIsUp() {
        during(60, sees(alpha, ALPHA), radius(alpha, ALPHA, ClientView.UP));
        during(10, seesNone(alpha, "FAILED", 0), radius(alpha, ALPHA, ClientView.DOWN));
        copy(alpha, beta);
        assertEquals(List.of("radius 10000", "web 0"), downtimes(report(beta, null)));
    }

    @Test
    void anActiveNodeWithoutServiceRecordsStillCorrectsAnIsolatedStandby() {
        during(60, sees(alpha, ALPHA), sees(beta, ALPHA), radius(beta, ALPHA, ClientView.UP));
        during(
                60,
                sees(alpha, ALPHA),
                seesNone(beta, "NO_MAJORITY", 0),
                radius(beta, null, ClientView.IDLE));
        copy(alpha, beta);
        assertEquals(List.of(), report(beta, null).outages());
        assertEquals(List.of(), report(beta, null).serviceOutages());
    }

    @Test
    void hostUsageIsBoundedAndSurvivesARestart(@TempDir Path data) throws IOException {
        for (int i = 0; i < 10 * 48; i++) {
            now = now.plus(Duration.ofMinutes(30));
            alpha.hosts().recordDisk("/", 0.5);
            alpha.hosts().recordDisk("/", 0.25);
        }
        alpha.hosts().dropExpired();
        new HistoryFile(data.resolve("hosts"), alpha.hosts().store()).save();
        AvailabilityHistory restarted = history(ALPHA);
        new HistoryFile(data.resolve("hosts"), restarted.hosts().store()).load();

        assertEquals(7 * 48 + 3, restarted.hosts().store().size());
        assertEquals(
                Collections.nCopies(7 * 48, 50.0),
                restarted.hostUsage(Duration.ofDays(7)).series().get(0).values());
        assertNull(restarted.hostUsage(Duration.ofHours(1)).series().get(0).values().get(1));
    }

    @Test
    void neitherWaitingForDisksNorThePageCacheIsLoad(@TempDir Path proc) throws IOException {
        LoadSampler sampler = new LoadSampler(proc);
        Files.writeString(
                proc.resolve("meminfo"),
                "MemTotal:  1000 kB\nMemFree:  10 kB\nMemAvailable:  600 kB\n");
        for (String ticks : List.of("100 0 100 100 100 0 0 0 0 0", "120 0 105 150 125 0 0 0 9 0")) {
            Files.writeString(proc.resolve("stat"), "cpu  " + ticks);
            sampler.sample(alpha.hosts());
        }
        assertEquals(
                List.of("CPU[25.0]", "MEMORY[40.0]"),
                alpha.hostUsage(Duration.ofHours(1)).series().stream()
                        .map(one -> one.metric() + one.values())
                        .toList());
    }
}
