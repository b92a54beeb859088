package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.lease.Epoch;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.testing.Configured;
import io.understudy.core.timing.Timers;
import io.understudy.node.service.ProbeResult.Outcome;
import io.understudy.node.service.SupervisedService.Step;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a non-critical service whose process lives is restarted, in virtual time. */
class NonCriticalRestartTest {

    private static final long MILLI = 1_000_000;
    private static final ProbeResult HUNG = ProbeResult.bad(Phrase.plain("no answer"));

    private final PretendedBody body = new PretendedBody();
    private final SupervisedService service =
            new SupervisedService(
                    Configured.service(
                            "radius",
                            ServiceKind.PROCESS,
                            List.of("radius"),
                            List.of(),
                            Map.of(),
                            new Probe.Alive(),
                            false,
                            Duration.ofSeconds(5),
                            3),
                    body,
                    Timers.FAST);
    private long now = MILLI;

    @BeforeEach
    void runsWell() {
        run(60_000, ProbeResult.GOOD, 1);
        assertEquals(ServiceCondition.RUNNING, service.condition());
    }

    /** Lets time pass, and returns after how many milliseconds each launch came. */
    private List<Long> run(long millis, ProbeResult result, long probeMillis) {
        List<Long> launches = new ArrayList<>();
        long begin = now;
        for (; now - begin < millis * MILLI; now += 50 * MILLI) {
            Step step = service.next(now, true);
            if (step == Step.LAUNCH) {
                launches.add((now - begin) / MILLI);
                body.start(new Epoch(1));
                service.launched(now);
            } else if (step == Step.PROBE) {
                now += probeMillis * MILLI;
                service.probed(result, now);
            }
        }
        return launches;
    }

    @Test
    void hungServiceIsRestartedEvenIfItsProbesOutlastTheDelay() {
        List<Long> launches = run(15_000, HUNG, 6_000);

        assertEquals(1, launches.size());
    }

    @Test
    void failedServiceThatStaysHungIsRestartedAtLongIntervals() {
        run(10_000, HUNG, 1);
        assertEquals(ServiceCondition.FAILED, service.condition());

        List<Long> launches = run(100_000, HUNG, 1);

        assertEquals(3, launches.size(), launches::toString);
        assertTrue(launches.get(1) - launches.get(0) >= 30_000, launches::toString);
    }

    @Test
    void restartedServiceThatIsStillStartingIsLeftAlone() {
        body.kill();

        List<Long> launches =
                run(20_000, new ProbeResult(Outcome.NOT_READY, Phrase.plain("starting")), 1);

        assertEquals(1, launches.size());
        assertEquals(ServiceCondition.DOWN, service.condition());
        run(1_000, ProbeResult.GOOD, 1);
        assertEquals(ServiceCondition.RUNNING, service.condition());
    }

    @Test
    void causeOfARestartIsShownWhileTheServiceStarts() {
        body.kill();

        run(3_000, new ProbeResult(Outcome.NOT_READY, Phrase.plain("starting")), 1);

        assertEquals(
                Optional.of("service 'radius': it ended"),
                service.facts(now).problem().map(Phrase::toString));
    }

    @Test
    void blockedServiceIsDownWithItsReasonAndNeverRestarted() {
        List<Long> launches =
                run(120_000, new ProbeResult(Outcome.BLOCKED, Phrase.plain("wrong key")), 1);

        assertEquals(List.of(), launches);
        assertEquals(ServiceCondition.DOWN, service.condition());
        assertEquals(
                Optional.of("service 'radius': wrong key"),
                service.facts(now).problem().map(Phrase::toString));
    }

    @Test
    void warningIsReportedWhileTheServiceKeepsRunning() {
        run(5_000, new ProbeResult(Outcome.GOOD, Phrase.plain("keys differ")), 1);

        assertEquals(ServiceCondition.RUNNING, service.condition());
        assertEquals(
                Optional.of("service 'radius': keys differ"),
                service.facts(now).problem().map(Phrase::toString));
        run(5_000, ProbeResult.GOOD, 1);
        assertEquals(Optional.empty(), service.facts(now).problem());
    }
}
