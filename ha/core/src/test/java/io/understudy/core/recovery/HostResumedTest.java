package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.ledger.Reason;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The monotonic clock has not moved during a suspend, and the voters' clocks have. */
class HostResumedTest {

    private final Bench b = Bench.serving(ALPHA, Timers.WAN, false, Reason.NORMAL);

    @Test
    void aSuspendThatOutlastsTheLeaseEndsTheTenure() {
        b.votersAnswer = false;

        b.post(new Event.HostResumed(Timers.WAN.lease()));

        assertFalse(b.situation.held());
        assertEquals(1, b.told(EventCode.LEASE_LOST));
        assertTrue(b.did(Step.KILL));
    }

    @Test
    void aShorterSuspendShortensTheLeaseForTheGuardToo() {
        Duration suspend = Duration.ofSeconds(3);
        Moment end = b.situation.validUntil().minus(suspend);
        b.votersAnswer = false;

        b.post(new Event.HostResumed(suspend));

        assertEquals(Phase.ACTIVE, b.situation.phase());
        assertEquals(end, b.situation.validUntil());
        assertTrue(b.effects.contains(new Effect.Guard(b.situation.epoch(), Optional.of(end))));
    }

    @Test
    void votesThatWereAskedForBeforeTheSuspendCountFromThen() {
        Duration suspend = Duration.ofSeconds(3);
        Moment asked = b.now.plus(Timers.WAN.renewEvery());
        Situation s = b.recovery.decide(b.situation, new Event.Wake(false), asked).situation();

        s = b.recovery.decide(s, new Event.HostResumed(suspend), asked).situation();
        s = b.recovery.decide(s, new Event.LeaseAnswered(LeaseOutcome.GIVEN), asked).situation();

        assertEquals(asked.plus(Timers.WAN.right()).minus(suspend), s.validUntil());
    }
}
