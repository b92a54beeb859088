package io.understudy.core.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.testing.Configured;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules of taking and losing an instance, one by one, as its standby sees them. */
class RecoveryTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final InstanceName DEMO = InstanceName.of("demo");

    private Moment now = new Moment(1_000_000_000_000L);
    private Situation situation = Situation.begin(now);
    private List<Effect> effects = List.of();
    private Recovery recovery = new Recovery(settings(true));

    private static Settings settings(boolean automatic) {
        return Configured.settings(
                BETA, DEMO, ALPHA, BETA, Timers.FAST, automatic, false, Settings.Data.CONTINUE);
    }

    private static LedgerEntry entry(Set<NodeName> inSync, boolean parked) {
        return new LedgerEntry(
                DEMO, new Epoch(2), 1, ALPHA, inSync, ALPHA, Reason.NORMAL, parked, Set.of());
    }

    private void after(Duration time, Event event) {
        now = now.plus(time);
        Decision decision = recovery.decide(situation, event, now);
        situation = decision.situation();
        effects = decision.effects();
    }

    private void at(Event event) {
        after(Duration.ZERO, event);
    }

    private static Event read(Optional<NodeName> holder, Duration left) {
        return new Event.LeaseRead(Optional.of(new Lease(holder, new Epoch(2), left)));
    }

    /** Beta has watched alpha serve for a while and knows the ledger. */
    private void standingBy(LedgerEntry entry) {
        at(new Event.Start());
        at(new Event.PeerContact(Contact.HEARD));
        for (int i = 0; i < 16; i++) {
            after(Duration.ofMillis(250), new Event.Wake(false));
            at(read(Optional.of(ALPHA), Timers.FAST.lease()));
            at(new Event.LedgerRead(Optional.of(entry)));
        }
    }

    /** Time passes, and the lease is not renewed. */
    private void unchangedFor(Duration time) {
        Moment until = now.plus(time);
        Moment end = now.plus(situation.lease().left());
        while (now.isBefore(until) && situation.phase() == Phase.STANDBY) {
            after(Duration.ofMillis(10), new Event.Wake(false));
            if (situation.phase() == Phase.STANDBY) {
                at(
                        read(
                                situation.lease().holder(),
                                end.isAfter(now) ? end.since(now) : Duration.ZERO));
            }
        }
    }

    @Test
    void a_lease_that_is_renewed_is_not_claimed() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        assertEquals(Phase.STANDBY, situation.phase());
        assertTrue(recovery.obstacles(situation, now).contains(Obstacle.HOLDER_LIVES));
    }

    @Test
    void a_lease_that_has_run_out_is_claimed_with_the_next_epoch() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        unchangedFor(Timers.FAST.lease().minusMillis(20));
        assertEquals(Phase.STANDBY, situation.phase());
        unchangedFor(Duration.ofMillis(20));
        assertEquals(Phase.CLAIMING, situation.phase());
        assertTrue(effects.contains(new Effect.HoldLease(new Epoch(3), Timers.FAST.lease())));
    }

    private static Event.Services volume(ServiceCondition condition) {
        return new Event.Services(
                List.of(
                        new ServiceFacts(
                                "disk", true, condition, 0, Optional.empty(), Optional.empty())));
    }

    @Test
    void a_standby_to_which_the_addresses_cannot_come_says_that_and_nothing_of_a_volume() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        at(
                new Event.Services(
                        List.of(
                                new ServiceFacts(
                                        ServiceFacts.ADDRESSES,
                                        true,
                                        ServiceCondition.FAILED,
                                        0,
                                        Optional.empty(),
                                        Optional.of(
                                                Phrase.plain(
                                                        "There is no interface eth0 on this host."))))));
        Set<Obstacle> obstacles = recovery.obstacles(situation, now);
        assertTrue(obstacles.contains(Obstacle.ADDRESS_FAILED), obstacles::toString);
        assertFalse(obstacles.contains(Obstacle.VOLUME_FAILED), obstacles::toString);
    }

    @Test
    void a_standby_whose_volume_has_failed_is_not_able_and_does_not_claim() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        at(volume(ServiceCondition.FAILED));
        assertFalse(situation.able());
        unchangedFor(Duration.ofSeconds(10));
        assertEquals(Phase.STANDBY, situation.phase());
        assertTrue(recovery.obstacles(situation, now).contains(Obstacle.VOLUME_FAILED));
        at(volume(ServiceCondition.RUNNING));
        assertEquals(Phase.CLAIMING, situation.phase());
    }

    @Test
    void an_operator_may_have_the_instance_where_a_volume_has_failed() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        at(volume(ServiceCondition.FAILED));
        unchangedFor(Duration.ofSeconds(4));
        at(new Event.Operator("1", OperatorAction.FAILOVER, false));
        unchangedFor(Duration.ofSeconds(1));
        assertEquals(Phase.CLAIMING, situation.phase());
    }

    @Test
    void a_holder_that_hangs_is_worth_ending_where_this_node_would_go_on_at_once() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        assertTrue(recovery.wouldReplaceHolder(situation, now));
        assertEquals(Contact.HEARD, situation.contact());
    }

    @Test
    void a_holder_that_hangs_is_left_alone_where_this_node_could_not_go_on() {
        standingBy(entry(Set.of(ALPHA), false));
        assertFalse(recovery.wouldReplaceHolder(situation, now), "the copy is not in sync");
        recovery = new Recovery(settings(false));
        standingBy(entry(Set.of(ALPHA, BETA), false));
        assertFalse(recovery.wouldReplaceHolder(situation, now), "failover is manual");
        recovery = new Recovery(settings(true));
        at(read(Optional.empty(), Duration.ZERO));
        assertFalse(recovery.wouldReplaceHolder(situation, now), "nobody holds it");
    }

    @Test
    void a_copy_that_is_not_in_sync_is_never_promoted_by_itself() {
        standingBy(entry(Set.of(ALPHA), false));
        unchangedFor(Duration.ofSeconds(10));
        assertEquals(Phase.STANDBY, situation.phase());
        assertTrue(recovery.obstacles(situation, now).contains(Obstacle.NOT_IN_SYNC));
    }

    @Test
    void an_operator_may_accept_the_loss() {
        standingBy(entry(Set.of(ALPHA), false));
        unchangedFor(Duration.ofSeconds(4));
        at(new Event.Operator("1", OperatorAction.FAILOVER, true));
        assertEquals(Phase.CLAIMING, situation.phase());
    }

    @Test
    void without_that_word_the_operator_is_refused_with_the_reason() {
        standingBy(entry(Set.of(ALPHA), false));
        unchangedFor(Duration.ofSeconds(4));
        at(new Event.Operator("1", OperatorAction.FAILOVER, false));
        at(new Event.LedgerRead(Optional.of(entry(Set.of(ALPHA), false))));
        assertTrue(effects.contains(new Effect.Conclude("1", Optional.of(Refusal.NOT_IN_SYNC))));
        assertEquals(Phase.STANDBY, situation.phase());
    }

    @Test
    void an_outdated_ledger_entry_does_not_refuse_the_operator() {
        recovery = new Recovery(settings(false));
        standingBy(entry(Set.of(ALPHA), false));
        unchangedFor(Duration.ofSeconds(4));
        do {
            at(new Event.LedgerRead(Optional.of(entry(Set.of(ALPHA), false))));
        } while (effects.contains(new Effect.ReadLedger()));

        at(new Event.Operator("1", OperatorAction.FAILOVER, false));
        assertTrue(effects.contains(new Effect.ReadLedger()), effects::toString);
        assertEquals(Phase.STANDBY, situation.phase());

        at(new Event.LedgerRead(Optional.of(entry(Set.of(ALPHA, BETA), false))));
        assertEquals(Phase.CLAIMING, situation.phase());
    }

    @Test
    void what_was_stopped_on_purpose_is_not_taken_over() {
        standingBy(entry(Set.of(ALPHA, BETA), true));
        at(read(Optional.empty(), Duration.ZERO));
        at(new Event.LedgerRead(Optional.of(entry(Set.of(ALPHA, BETA), true))));
        unchangedFor(Duration.ofSeconds(20));
        assertEquals(Phase.STANDBY, situation.phase());
    }

    @Test
    void manual_failover_waits_for_the_operator() {
        recovery = new Recovery(settings(false));
        standingBy(entry(Set.of(ALPHA, BETA), false));
        unchangedFor(Duration.ofSeconds(10));
        assertEquals(Phase.STANDBY, situation.phase());
        at(new Event.Operator("1", OperatorAction.FAILOVER, false));
        assertEquals(Phase.CLAIMING, situation.phase());
    }

    @Test
    void a_proof_of_death_has_the_voters_asked_at_once_and_is_no_lease_by_itself() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        after(Duration.ofMillis(20), new Event.PeerContact(Contact.GONE));
        assertTrue(effects.contains(new Effect.ReadLease()));
        assertEquals(Phase.STANDBY, situation.phase());
    }

    /** The voters have freed the votes of alpha, which is gone, and beta asks for them. */
    private void claiming() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        after(Duration.ofMillis(20), new Event.PeerContact(Contact.GONE));
        at(read(Optional.of(ALPHA), Duration.ZERO));
        assertEquals(Phase.CLAIMING, situation.phase());
    }

    private void given() {
        claiming();
        at(new Event.LeaseAnswered(LeaseOutcome.GIVEN));
    }

    @Test
    void the_right_counts_from_before_the_claim_and_the_ledger_is_asked_after_the_votes() {
        claiming();
        Moment asked = now;
        assertFalse(effects.contains(new Effect.ClaimLedger(new Epoch(3))));
        after(Duration.ofMillis(40), new Event.LeaseAnswered(LeaseOutcome.GIVEN));
        assertEquals(asked.plus(Timers.FAST.right()), situation.validUntil());
        assertTrue(effects.contains(new Effect.ClaimLedger(new Epoch(3))));
    }

    @Test
    void a_tenure_that_is_not_renewed_while_it_starts_ends_with_everything_killed() {
        given();
        LedgerEntry kept = entry(Set.of(ALPHA, BETA), false);
        at(new Event.LedgerClaimed(new Ledger.Claim(true, Optional.of(kept), new Epoch(3))));
        LedgerEntry mine =
                effects.stream()
                        .filter(Effect.WriteLedger.class::isInstance)
                        .map(e -> ((Effect.WriteLedger) e).entry())
                        .findFirst()
                        .orElseThrow();
        assertEquals(Set.of(BETA), mine.inSync());
        at(new Event.LedgerWritten(mine, Ledger.Written.STORED));
        assertEquals(Phase.ACTIVATING, situation.phase());
        after(Timers.FAST.right(), new Event.Wake(false));
        assertEquals(Phase.KILLING, situation.phase());
        assertTrue(
                effects.stream()
                        .anyMatch(e -> e instanceof Effect.Execute x && x.step() == Step.KILL));
    }

    @Test
    void a_claim_that_is_not_answered_is_given_up_and_says_why() {
        claiming();
        at(new Event.LeaseAnswered(LeaseOutcome.UNANSWERED));
        assertEquals(Phase.STANDBY, situation.phase());
        assertTrue(effects.contains(new Effect.ReleaseLease()));
        assertTrue(recovery.obstacles(situation, now).contains(Obstacle.NO_MAJORITY));
    }

    @Test
    void a_node_that_stops_while_claiming_gives_the_votes_back() {
        claiming();
        at(new Event.Stop(false));
        at(new Event.LeaseAnswered(LeaseOutcome.GIVEN));
        assertTrue(effects.contains(new Effect.ReleaseLease()));
        assertFalse(situation.held());
        assertFalse(effects.contains(new Effect.ClaimLedger(new Epoch(3))));
    }

    @Test
    void silence_alone_proves_nothing() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        at(new Event.PeerContact(Contact.SILENT));
        assertEquals(Phase.STANDBY, situation.phase());
        assertTrue(recovery.obstacles(situation, now).contains(Obstacle.HOLDER_LIVES));
    }

    @Test
    void without_a_majority_nobody_takes_over_and_says_so() {
        standingBy(entry(Set.of(ALPHA, BETA), false));
        at(new Event.PeerContact(Contact.SILENT));
        for (int i = 0; i < 40; i++) {
            after(Duration.ofMillis(250), new Event.Wake(false));
            at(new Event.LeaseRead(Optional.empty()));
        }
        assertEquals(Phase.STANDBY, situation.phase());
        assertTrue(recovery.obstacles(situation, now).contains(Obstacle.NO_MAJORITY));
    }

    @Test
    void an_epoch_that_the_ledger_refuses_is_raised_with_the_voters_first() {
        given();
        at(new Event.LedgerClaimed(new Ledger.Claim(false, Optional.empty(), new Epoch(8))));
        assertEquals(List.of(new Effect.HoldLease(new Epoch(9), Timers.FAST.lease())), effects);
        at(new Event.LeaseAnswered(LeaseOutcome.GIVEN));
        assertTrue(effects.contains(new Effect.ClaimLedger(new Epoch(9))));
    }
}
