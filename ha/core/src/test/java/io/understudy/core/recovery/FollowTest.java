package io.understudy.core.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.ledger.Reason;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a copy begins to follow the other node's. */
class FollowTest {

    private final Bench b = new Bench(Bench.BETA, Timers.FAST, true, false);

    private void otherTookOver(Phase phase) {
        b.ledger = Optional.of(Bench.entry(Bench.ALPHA, Reason.NORMAL, Set.of()));
        b.peer = Optional.of(new Event.PeerReport(phase, false, true));
        b.peerHolds();
        b.start();
    }

    @Test
    void it_leaves_the_other_the_time_to_start_its_services() {
        otherTookOver(Phase.ACTIVATING);
        b.advance(Duration.ofMillis(400));
        assertFalse(b.did(Step.DATABASE_STANDBY));
        b.post(new Event.PeerReport(Phase.ACTIVE, false, true));
        assertTrue(b.did(Step.DATABASE_STANDBY));
    }

    @Test
    void it_does_not_wait_for_services_that_take_long() {
        otherTookOver(Phase.ACTIVATING);
        b.advance(Duration.ofMillis(700));
        assertTrue(b.did(Step.DATABASE_STANDBY));
    }
}
