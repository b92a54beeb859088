package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A unit that somebody stops through systemd, and a service that depends on it, in virtual time.
 */
class StoppedOutsideTest {

    private static final long SECOND = 1_000_000_000L;
    private static final ProbeResult STOPPED =
            ProbeResult.of(ProbeResult.Outcome.STOPPED, Phrase.plain("stopped"));
    private static final ProbeResult REFUSED = ProbeResult.bad(Phrase.plain("refused"));

    private long now = SECOND;

    private SupervisedService running(boolean critical) {
        PretendedBody body = new PretendedBody();
        SupervisedService service =
                new SupervisedService(
                        Configured.service(
                                "web",
                                ServiceKind.PROCESS,
                                List.of("web"),
                                List.of(),
                                Map.of(),
                                new Probe.Alive(),
                                critical,
                                Duration.ofSeconds(5),
                                3),
                        body,
                        Timers.FAST);
        assertEquals(Step.LAUNCH, service.next(now, true));
        body.start(new Epoch(2));
        service.launched(now);
        probeFor(1, service, ProbeResult.GOOD);
        return service;
    }

    /** Fails if the service is restarted meanwhile. */
    private void probeFor(int seconds, SupervisedService service, ProbeResult result) {
        for (int second = 0; second < seconds; second++) {
            now += SECOND;
            assertEquals(Step.PROBE, service.next(now, true));
            service.probed(result, now);
        }
    }

    @Test
    void itIsNeitherRestartedNorFailedAndItsNextStartGetsTheTimeOfAStart() {
        SupervisedService service = running(true);

        probeFor(3600, service, STOPPED);
        assertTrue(service.facts(now).byHand());
        assertTrue(service.excusesOthers(now));

        probeFor(20, service, REFUSED);
        probeFor(1, service, ProbeResult.GOOD);
        assertEquals(ServiceCondition.RUNNING, service.condition());
        assertEquals(Optional.empty(), service.facts(now).endings());
    }

    @Test
    void anotherServiceMayFailItsProbeOnlyWhileItIsExcused() {
        SupervisedService service = running(true);
        service.excuse(true);

        probeFor(600, service, REFUSED);
        service.excuse(false);

        assertEquals(Step.LAUNCH, service.next(now + 2 * SECOND, true));
    }

    @Test
    void aForgottenServiceThatIsNotCriticalDoesNotHideFailuresForGood() {
        SupervisedService service = running(false);

        probeFor(1, service, STOPPED);
        assertTrue(service.excusesOthers(now));
        probeFor(600, service, STOPPED);
        assertFalse(service.excusesOthers(now));
    }
}
