package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.lease.Epoch;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.testing.Configured;
import io.understudy.core.timing.Timers;
import io.understudy.node.service.SupervisedService.Step;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restarted service that lives is ended only on the word of a probe, in virtual time. */
class RestartChanceTest {

    private static final long MILLI = 1_000_000;

    /** Later than the second restart is due, sooner than the service's delay is over. */
    private static final long MUCH_LATER = 4000 * MILLI;

    private final PretendedBody body = new PretendedBody();
    private final SupervisedService service =
            new SupervisedService(
                    Configured.service(
                            "web",
                            ServiceKind.PROCESS,
                            List.of("web"),
                            List.of(),
                            Map.of(),
                            new Probe.Alive(),
                            true,
                            Duration.ofSeconds(5),
                            3),
                    body,
                    Timers.FAST);

    @BeforeEach
    void itDiesAndIsRestarted() {
        launch(MILLI);
        probe(2 * MILLI, ProbeResult.GOOD);
        body.kill();
        launch(1000 * MILLI);
    }

    private void launch(long now) {
        assertEquals(Step.LAUNCH, service.next(now, true));
        body.start(new Epoch(2));
        service.launched(now);
    }

    private void probe(long now, ProbeResult result) {
        assertEquals(Step.PROBE, service.next(now, true));
        service.probed(result, now);
    }

    @Test
    void afterAPauseOfTheHostItIsProbedAndNotRestartedAgain() {
        probe(1010 * MILLI, ProbeResult.bad(Phrase.plain("not yet")));
        probe(MUCH_LATER, ProbeResult.GOOD);

        assertEquals(ServiceCondition.RUNNING, service.condition());
        assertEquals(1, service.facts(MUCH_LATER).restarts());
    }

    @Test
    void itIsRestartedAgainAsSoonAsThatProbeFails() {
        probe(MUCH_LATER, ProbeResult.bad(Phrase.plain("no answer")));

        assertEquals(Step.LAUNCH, service.next(MUCH_LATER, true));
    }
}
