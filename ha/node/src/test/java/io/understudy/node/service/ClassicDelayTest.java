package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.service.ManualStop;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.config.service.StartMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Under classic a critical service is given exactly the reference's delay, in virtual time. */
class ClassicDelayTest {

    private static final long MILLI = 1_000_000;

    @Test
    void aCriticalServiceThatIsDownFailsAfterNinetySeconds() {
        PretendedBody body = new PretendedBody();
        Duration delay = Timers.CLASSIC.serviceDelay();
        SupervisedService service =
                new SupervisedService(
                        new ServiceConfiguration(
                                "web",
                                ServiceKind.PROBE,
                                Optional.empty(),
                                Map.of(),
                                List.of(),
                                List.of(),
                                Map.of(),
                                new Probe.Alive(),
                                Optional.empty(),
                                true,
                                delay,
                                3,
                                Optional.empty(),
                                StartMode.AUTOMATIC,
                                ManualStop.values()[0],
                                RunsOn.ACTIVE,
                                Optional.empty()),
                        body,
                        Timers.CLASSIC);
        body.start(new Epoch(2));
        long now = 0;
        long down = -1;
        long failed = -1;
        while (failed < 0 && now < Duration.ofMinutes(10).toNanos()) {
            now += 50 * MILLI;
            if (now > Duration.ofSeconds(30).toNanos()) {
                body.kill();
            }
            switch (service.next(now, true)) {
                case LAUNCH -> service.launched(now);
                case PROBE -> service.probed(body.look(Epoch.NONE, delay), now);
                default -> {
                    // Nothing is due.
                }
            }
            if (down < 0 && service.condition() == ServiceCondition.DOWN) {
                down = now;
            }
            if (service.condition() == ServiceCondition.FAILED) {
                failed = now;
            }
        }
        assertTrue(down > 0, "it was never seen down");
        assertEquals(90_000, (failed - down) / MILLI, 50);
    }
}
