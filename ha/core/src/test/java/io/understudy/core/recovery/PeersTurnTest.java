package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static io.understudy.core.recovery.Bench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.peer.Contact;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A free lease is left to the peer whose turn it is, for as long as the peer may still come. */
class PeersTurnTest {

    private static final Timers TIMERS = Timers.FAST;
    private static final Duration BLINK = Duration.ofMillis(50);

    /** Beta starts; alpha served last, and the voters know of no tenure. */
    private static Bench coldStart(boolean failover) {
        Bench b = new Bench(BETA, TIMERS, failover, false);
        b.ledger = Optional.of(Bench.entry(ALPHA, Reason.NORMAL, Set.of()));
        b.peer = Optional.empty();
        b.post(new Event.Start());
        return b;
    }

    private static void takesAfter(Bench b, Duration wait) {
        b.advance(wait.minus(BLINK));
        assertEquals(Set.of(Obstacle.PEERS_TURN), b.recovery.obstacles(b.situation, b.now));
        assertEquals(List.of(), b.holds());
        b.advance(BLINK.multipliedBy(2));
        assertEquals(Phase.ACTIVE, b.situation.phase());
    }

    @Test
    void a_peer_that_is_away_is_waited_for_one_lease() {
        Bench b = coldStart(true);
        b.post(new Event.PeerAway(true));
        takesAfter(b, TIMERS.lease());
    }

    @Test
    void a_peer_that_is_starting_is_waited_for_the_start_limit() {
        takesAfter(coldStart(true), TIMERS.startLimit());
    }

    @Test
    void a_peer_that_is_heard_has_the_hand_over_limit_from_when_it_was_first_heard() {
        Bench b = coldStart(true);
        b.advance(TIMERS.startLimit().minusSeconds(1));
        b.post(new Event.PeerContact(Contact.HEARD));
        takesAfter(b, TIMERS.handOverLimit());
    }

    @Test
    void the_turn_of_a_peer_that_is_heard_does_not_pass_while_the_voters_do_not_answer() {
        Bench b = coldStart(true);
        b.votersAnswer = false;
        b.post(new Event.PeerContact(Contact.HEARD));
        b.advance(TIMERS.handOverLimit().multipliedBy(2));
        b.votersAnswer = true;
        b.post(new Event.Wake(true));
        takesAfter(b, TIMERS.handOverLimit());
    }

    @Test
    void the_turn_of_a_peer_that_is_heard_does_not_pass_while_voters_that_have_started_wait() {
        Bench b = coldStart(true);
        b.post(new Event.PeerContact(Contact.HEARD));
        b.votersWait(TIMERS.handOverLimit());
        b.advance(TIMERS.handOverLimit());
        takesAfter(b, TIMERS.handOverLimit());
    }

    @Test
    void the_node_whose_turn_it_is_waits_for_no_peer() {
        Bench b = new Bench(ALPHA, TIMERS, false, false);
        b.ledger = Optional.of(Bench.entry(ALPHA, Reason.NORMAL, Set.of()));
        b.peer = Optional.empty();
        b.post(new Event.Start());
        b.advance(BLINK);
        assertEquals(Phase.ACTIVE, b.situation.phase());
    }

    @Test
    void with_manual_failover_a_standby_that_was_restarted_waits_for_the_operator() {
        Bench b = coldStart(false);
        b.post(new Event.PeerAway(true));
        b.advance(TIMERS.startLimit().multipliedBy(2));
        assertEquals(Set.of(Obstacle.MANUAL), b.recovery.obstacles(b.situation, b.now));
        assertEquals(List.of(), b.holds());
        b.ask(OperatorAction.FAILOVER);
        b.advance(BLINK);
        assertEquals(Phase.ACTIVE, b.situation.phase());
    }

    /** Beta has watched alpha serve; now alpha, which is heard, gives the lease back. */
    private static Bench releasedByPeer(boolean failover, LedgerEntry entry) {
        Bench b = new Bench(BETA, TIMERS, failover, false);
        b.ledger = Optional.of(entry);
        b.peerHolds();
        b.start();
        b.advance(TIMERS.handOverLimit().multipliedBy(2));
        b.released(entry.epoch());
        b.post(new Event.Wake(true));
        b.advance(BLINK);
        return b;
    }

    @Test
    void a_lease_that_the_peer_lost_and_released_is_taken_at_once() {
        Bench b = releasedByPeer(true, Bench.entry(ALPHA, Reason.NORMAL, Set.of()));
        assertEquals(Phase.ACTIVE, b.situation.phase());
        assertEquals(new Epoch(3), b.situation.epoch());
    }

    @Test
    void a_lease_that_the_peer_lost_is_not_taken_by_a_copy_that_lacks_something() {
        Bench b =
                releasedByPeer(
                        true,
                        Bench.entry(ALPHA, Reason.NORMAL, Set.of()).withInSync(Set.of(ALPHA)));
        assertEquals(Set.of(Obstacle.NOT_IN_SYNC), b.recovery.obstacles(b.situation, b.now));
    }

    @Test
    void with_manual_failover_only_what_the_peer_handed_over_is_taken() {
        LedgerEntry peers = Bench.entry(ALPHA, Reason.NORMAL, Set.of());
        Bench lost = releasedByPeer(false, peers);
        assertEquals(Set.of(Obstacle.MANUAL), lost.recovery.obstacles(lost.situation, lost.now));
        Bench handed =
                releasedByPeer(false, peers.withAssigned(BETA, Reason.ON_ADMIN_REQUEST, false));
        assertEquals(Phase.ACTIVE, handed.situation.phase());
    }

    @Test
    void a_lease_that_was_handed_to_the_peer_is_left_to_it_for_the_hand_over_limit() {
        Bench b = Bench.serving(ALPHA, TIMERS, false, Reason.NORMAL);
        b.ask(OperatorAction.SWITCHOVER);
        assertEquals(BETA, b.turn().assigned());
        b.effects.clear();
        takesAfter(b, TIMERS.handOverLimit());
    }
}
