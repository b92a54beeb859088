package io.understudy.core.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.LeaseAnswer.Refused;
import io.understudy.core.lease.LeaseAnswer.Verdict;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** To whom a voter gives its votes, and when it takes them back. */
class LeaseVoterTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final NodeName WITNESS = NodeName.of("witness");
    private static final InstanceName WEB = InstanceName.of("web");
    private static final InstanceName MAIL = InstanceName.of("mail");
    private static final Duration LEASE = Duration.ofSeconds(2);

    private final LeaseVoter voter = starting(Duration.ZERO);

    private static LeaseVoter starting(Duration longest) {
        LeaseVoter made =
                new LeaseVoter(
                        WITNESS,
                        Set.of(ALPHA, BETA, WITNESS),
                        100,
                        at(0),
                        longest,
                        LeaseRules.STANDARD);
        made.allow(LEASE);
        return made;
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000);
    }

    private static LeaseList list(NodeName node, long number, InstanceName... instances) {
        return list(node, new ListNumber(7, number), LEASE, instances);
    }

    private static LeaseList list(
            NodeName node, ListNumber number, Duration length, InstanceName... instances) {
        Map<InstanceName, LeaseList.Entry> entries = new HashMap<>();
        for (InstanceName instance : instances) {
            entries.put(instance, new LeaseList.Entry(new Epoch(4), length));
        }
        return new LeaseList(node, number, entries, Optional.empty(), false);
    }

    private static LeaseList proving(LeaseList list, NodeName dead, long life, long ageMillis) {
        LeaseList.Proof proof = new LeaseList.Proof(dead, life, Duration.ofMillis(ageMillis));
        return new LeaseList(list.node(), list.number(), list.entries(), Optional.of(proof), false);
    }

    private boolean has(LeaseList list, long now) {
        LeaseAnswer answer = voter.take(list, at(now));
        return answer.verdict() == Verdict.TAKEN && answer.refused().isEmpty();
    }

    @Test
    void a_vote_is_one_nodes_until_its_time_is_over() {
        assertTrue(has(list(ALPHA, 1, WEB), 0));

        LeaseAnswer answer = voter.take(list(BETA, 1, WEB), at(500));

        assertEquals(
                Map.of(WEB, new Refused(Optional.of(ALPHA), new Epoch(4), Duration.ofMillis(1500))),
                answer.refused());
        assertFalse(has(list(BETA, 2, WEB), 1999));
        assertTrue(has(list(BETA, 3, WEB), 2000));
    }

    @Test
    void a_list_renews_what_it_names_and_releases_what_it_does_not() {
        has(list(ALPHA, 1, WEB, MAIL), 0);
        has(list(ALPHA, 2, WEB), 1000);

        assertFalse(has(list(BETA, 1, WEB), 2500));
        assertTrue(has(list(BETA, 2, MAIL), 1001));
        assertEquals(new Epoch(4), voter.vote(WEB).orElseThrow().epoch());
    }

    @Test
    void a_late_list_changes_nothing() {
        has(list(ALPHA, 2, WEB), 0);

        LeaseAnswer late = voter.take(list(ALPHA, 1), at(10));

        assertEquals(Verdict.OLD, late.verdict());
        assertEquals(new ListNumber(7, 2), late.newest());
        assertFalse(has(list(BETA, 1, WEB), 20));
    }

    @Test
    void a_later_life_frees_the_votes_of_the_one_before() {
        has(list(ALPHA, 9, WEB), 0);

        assertTrue(has(list(ALPHA, new ListNumber(8, 1), LEASE), 10));

        assertTrue(has(list(BETA, 1, WEB), 20));
    }

    @Test
    void a_shorter_renewal_does_not_shorten_the_vote() {
        has(list(ALPHA, 1, WEB), 0);
        has(list(ALPHA, new ListNumber(7, 2), Duration.ofMillis(500), WEB), 100);

        assertFalse(has(list(BETA, 1, WEB), 1999));
    }

    @Test
    void what_its_holder_no_longer_counts_on_runs_out_by_itself() {
        has(list(ALPHA, 1, WEB), 0);
        has(list(ALPHA, new ListNumber(7, 2), Duration.ZERO, WEB), 1500);

        assertFalse(has(list(BETA, 1, WEB), 1999));
        assertTrue(has(list(BETA, 2, WEB), 2000));
        assertTrue(has(list(ALPHA, new ListNumber(7, 3), Duration.ZERO, MAIL), 2001));
        assertTrue(has(list(BETA, 3, WEB, MAIL), 2002));
    }

    @Test
    void a_longer_lease_than_its_disk_knows_of_is_not_given() {
        Duration longer = LEASE.plusMillis(1);

        LeaseAnswer answer = voter.take(list(ALPHA, new ListNumber(7, 1), longer, WEB), at(0));

        assertEquals(Set.of(WEB), answer.refused().keySet());
        voter.allow(longer);
        assertTrue(has(list(ALPHA, new ListNumber(7, 2), longer, WEB), 1));
    }

    @Test
    void a_proof_frees_the_votes_of_that_life_and_refuses_its_lists() {
        has(list(ALPHA, 1, WEB), 0);

        assertTrue(has(proving(list(BETA, 1, WEB), ALPHA, 7, 50), 100));

        LeaseAnswer late = voter.take(list(ALPHA, 2, WEB), at(110));
        assertEquals(Verdict.ENDED, late.verdict());
        assertTrue(late.newest().isAfter(new ListNumber(7, 1_000_000)));
        assertFalse(has(list(ALPHA, new ListNumber(8, 1), LEASE, WEB), 120));
    }

    @Test
    void a_proof_says_nothing_of_the_next_life() {
        has(list(ALPHA, new ListNumber(8, 1), LEASE, WEB), 0);

        assertFalse(has(proving(list(BETA, 1, WEB), ALPHA, 7, 50), 100));
    }

    @Test
    void a_proof_against_a_node_that_was_heard_since_counts_for_nothing() {
        has(list(ALPHA, 1, WEB), 80);

        assertFalse(has(proving(list(BETA, 1, WEB), ALPHA, 7, 50), 100));
        assertTrue(has(list(ALPHA, 2, WEB), 110));
    }

    @Test
    void a_voter_that_gave_leases_before_waits_for_the_longest_after_its_start() {
        LeaseVoter again = starting(LEASE);

        assertEquals(Verdict.STARTING, again.take(list(BETA, 1, WEB), at(1999)).verdict());
        assertEquals(Verdict.TAKEN, again.take(list(BETA, 2, WEB), at(2000)).verdict());
    }

    @Test
    void it_forgets_how_long_leases_of_earlier_lives_were_but_not_what_it_has_given() {
        Duration half = LEASE.dividedBy(2);
        LeaseVoter again = starting(LEASE);
        assertEquals(LEASE, again.shorten(half, at(1999)), "they may still be counted on");

        again.take(list(ALPHA, 1, WEB), at(2000));
        assertEquals(LEASE, again.shorten(half, at(3900)));

        assertEquals(half, again.shorten(half, at(4000)));
        assertEquals(Set.of(WEB), again.take(list(ALPHA, 2, WEB), at(4001)).refused().keySet());
    }

    @Test
    void a_voter_that_starts_takes_over_what_both_others_tell() {
        LeaseVoter again = starting(LEASE);
        LeaseVoter first = another(ALPHA);
        LeaseVoter second = another(BETA);
        first.take(list(ALPHA, 3, WEB), at(0));
        second.take(list(ALPHA, 3, WEB), at(0));

        again.hear(first.take(question(1), at(100)), at(101));
        assertTrue(again.isStarting(at(102)), "one of them is not enough");
        again.hear(second.take(question(1), at(103)), at(104));

        assertFalse(again.isStarting(at(105)));
        assertEquals(Verdict.OLD, again.take(list(ALPHA, 3), at(105)).verdict());
        LeaseAnswer refused = again.take(list(BETA, 1, WEB), at(2103));
        assertEquals(Set.of(WEB), refused.refused().keySet(), "for its full length");
        assertTrue(again.take(list(BETA, 2, WEB), at(2104)).refused().isEmpty());
    }

    @Test
    void what_the_others_tell_differently_is_nobodys_for_a_lease() {
        LeaseVoter again = starting(LEASE);
        LeaseVoter first = another(ALPHA);
        LeaseVoter second = another(BETA);
        first.take(list(ALPHA, 3, WEB), at(0));
        second.take(list(BETA, 3, WEB), at(0));
        again.hear(first.take(question(1), at(100)), at(100));
        again.hear(second.take(question(1), at(100)), at(100));

        assertEquals(Set.of(WEB), again.take(list(ALPHA, 4, WEB), at(2099)).refused().keySet());
        assertEquals(Set.of(WEB), again.take(list(BETA, 4, WEB), at(2099)).refused().keySet());
        assertTrue(again.take(list(BETA, 5, WEB), at(2100)).refused().isEmpty());
    }

    @Test
    void a_voter_that_has_just_started_itself_cannot_tell() {
        LeaseVoter again = starting(LEASE);
        LeaseVoter young =
                new LeaseVoter(
                        ALPHA,
                        Set.of(ALPHA, BETA, WITNESS),
                        5,
                        at(-500),
                        LEASE,
                        LeaseRules.STANDARD);
        young.hear(another(BETA).take(asking(ALPHA, 5), at(0)), at(0));
        young.hear(another(WITNESS).take(asking(ALPHA, 5), at(0)), at(0));
        assertFalse(young.isStarting(at(1)));

        again.hear(another(BETA).take(question(1), at(2)), at(2));
        again.hear(young.take(question(1), at(2)), at(2));

        assertTrue(again.isStarting(at(3)));
    }

    @Test
    void what_was_told_before_its_life_got_a_higher_number_does_not_count() {
        LeaseVoter again = starting(LEASE);
        again.hear(another(ALPHA).take(question(1), at(100)), at(100));
        again.liveAs(200);

        again.hear(another(BETA).take(asking(WITNESS, 200), at(101)), at(101));
        assertTrue(again.isStarting(at(102)));
        again.hear(another(ALPHA).take(asking(WITNESS, 200), at(103)), at(103));

        assertFalse(again.isStarting(at(104)));
    }

    private static LeaseVoter another(NodeName name) {
        LeaseVoter made =
                new LeaseVoter(
                        name,
                        Set.of(ALPHA, BETA, WITNESS),
                        50,
                        at(-10_000),
                        Duration.ZERO,
                        LeaseRules.STANDARD);
        made.allow(LEASE);
        return made;
    }

    private static LeaseList question(long number) {
        return new LeaseList(
                WITNESS, new ListNumber(100, number), Map.of(), Optional.empty(), true);
    }

    private static LeaseList asking(NodeName node, long life) {
        return new LeaseList(node, new ListNumber(life, 1), Map.of(), Optional.empty(), true);
    }
}
