package io.understudy.core.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.Reason;
import io.understudy.core.peer.Contact;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An operator asks a standby to serve, and the other node takes the instance meanwhile. */
class OvertakenRequestTest {

    private static final Duration MOMENT = Duration.ofMillis(400);

    private static List<Effect.Conclude> whenOvertaken(OperatorAction action) {
        Bench b = new Bench(Bench.BETA, Timers.FAST, true, false);
        b.ledger = Optional.of(Bench.entry(Bench.ALPHA, Reason.NORMAL, Set.of()));
        b.databaseRuns = true;
        b.peerHolds();
        b.start();
        b.advance(MOMENT);
        b.post(new Event.PeerContact(Contact.SILENT));
        assertEquals(Optional.empty(), b.ask(action), "it waits until the lease is over");
        b.peerHolds(new Epoch(3));
        b.post(new Event.Wake(true));
        b.advance(MOMENT);
        return b.effects.stream()
                .filter(Effect.Conclude.class::isInstance)
                .map(Effect.Conclude.class::cast)
                .toList();
    }

    @Test
    void a_move_here_ends_with_the_word_that_the_other_holds_it() {
        assertEquals(
                List.of(
                        new Effect.Conclude(
                                OperatorAction.FAILOVER.name(), Optional.of(Refusal.HOLDER_LIVES))),
                whenOvertaken(OperatorAction.FAILOVER));
    }

    @Test
    void a_recovery_goes_on_until_the_other_serves() {
        assertEquals(List.of(), whenOvertaken(OperatorAction.RECOVER));
    }
}
