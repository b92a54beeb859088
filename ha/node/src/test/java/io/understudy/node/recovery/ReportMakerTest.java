package io.understudy.node.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Recovery;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Situation;
import io.understudy.core.testing.Configured;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A standby's report is made anew when a decision changes it, and never for a mere renewal. */
class ReportMakerTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");

    private final Recovery recovery =
            new Recovery(
                    Configured.settings(
                            BETA,
                            InstanceName.of("demo"),
                            ALPHA,
                            BETA,
                            Timers.FAST,
                            true,
                            false,
                            Settings.Data.NONE));
    private Moment now = new Moment(1);
    private Situation situation = Situation.begin(now);

    @BeforeEach
    void standBy() {
        isNews(new Event.Start());
        isNews(heldByAlpha(2, 1000));
    }

    /** Lets the lease be asked for first: an answer to no question is passed over. */
    private boolean isNews(Event event) {
        now = now.plus(Duration.ofMillis(100));
        Situation before = recovery.decide(situation, new Event.Wake(true), now).situation();
        situation = recovery.decide(before, event, now).situation();
        return ReportMaker.isNews(before, situation);
    }

    private static Event heldByAlpha(long epoch, long millis) {
        return new Event.LeaseRead(
                Optional.of(
                        new Lease(
                                Optional.of(ALPHA), new Epoch(epoch), Duration.ofMillis(millis))));
    }

    @Test
    void aRenewalIsNoNews() {
        assertFalse(isNews(heldByAlpha(2, 900)));
    }

    @Test
    void anotherTenureIsNews() {
        assertTrue(isNews(heldByAlpha(4, 1000)));
    }

    @Test
    void aStopIsNews() {
        assertTrue(isNews(new Event.Stop(false)));
    }
}
