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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node's use of the answers to its lists. */
class LeaseMemberTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final NodeName WITNESS = NodeName.of("witness");
    private static final InstanceName WEB = InstanceName.of("web");
    private static final Duration LEASE = Duration.ofMillis(1200);

    /** A lease of 1200 ms may be counted on for 900. */
    private static final long RIGHT = 900;

    private final LeaseMember alpha = member(ALPHA, 5);

    private static LeaseMember member(NodeName name, long life) {
        LeaseMember made =
                new LeaseMember(
                        name,
                        List.of(ALPHA, BETA, WITNESS),
                        Set.of(ALPHA, BETA, WITNESS),
                        life,
                        at(0),
                        Duration.ZERO);
        made.voter().orElseThrow().allow(LEASE);
        return made;
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000);
    }

    private static LeaseAnswer granted(NodeName voter, long life, LeaseList list) {
        return answer(voter, life, list, Map.of(voter, life), Map.of());
    }

    private static LeaseAnswer answer(
            NodeName voter,
            long life,
            LeaseList list,
            Map<NodeName, Long> lives,
            Map<InstanceName, Refused> refused) {
        return new LeaseAnswer(
                voter,
                life,
                list.number(),
                Verdict.TAKEN,
                list.number(),
                lives,
                refused,
                Optional.empty());
    }

    private void claim(long now) {
        assertTrue(alpha.claim(WEB, new Epoch(2), LEASE, at(now)));
    }

    @Test
    void two_votes_are_the_lease_counted_from_before_the_list_was_made() {
        claim(10);
        LeaseList list = alpha.list(at(10), at(50));
        assertEquals(Optional.empty(), alpha.heldUntil(WEB, at(50)), "its own vote alone");

        alpha.answered(granted(WITNESS, 3, list), at(100));

        assertEquals(Optional.of(at(10 + RIGHT)), alpha.heldUntil(WEB, at(100)));
        assertEquals(Optional.empty(), alpha.heldUntil(WEB, at(10 + RIGHT)));
    }

    @Test
    void a_right_that_has_run_out_does_not_come_back() {
        claim(0);
        alpha.answered(granted(WITNESS, 3, alpha.list(at(0), at(0))), at(1));
        LeaseList last = alpha.list(at(800), at(800));
        assertTrue(alpha.heldUntil(WEB, at(899)).isPresent());

        alpha.answered(granted(WITNESS, 3, last), at(901));

        assertEquals(Optional.empty(), alpha.heldUntil(WEB, at(901)));
        LeaseList next = alpha.list(at(902), at(902));
        assertEquals(Duration.ZERO, next.entries().get(WEB).length(), "not all has stopped yet");
        alpha.release(WEB);
        assertEquals(Map.of(), alpha.list(at(903), at(903)).entries());
    }

    @Test
    void an_answer_to_a_list_of_an_earlier_claim_does_not_count() {
        claim(0);
        LeaseList earlier = alpha.list(at(0), at(0));
        alpha.release(WEB);
        alpha.list(at(1), at(1));
        claim(2);
        alpha.list(at(2), at(2));

        alpha.answered(granted(WITNESS, 3, earlier), at(3));

        assertEquals(Optional.empty(), alpha.heldUntil(WEB, at(3)));
    }

    @Test
    void votes_do_not_count_together_if_one_voter_knew_a_later_life_of_the_other() {
        LeaseMember gamma =
                new LeaseMember(
                        NodeName.of("gamma"),
                        List.of(ALPHA, BETA, WITNESS, NodeName.of("gamma")),
                        Set.of(ALPHA, BETA, WITNESS),
                        1,
                        at(0),
                        Duration.ZERO);
        gamma.claim(WEB, new Epoch(2), LEASE, at(0));
        LeaseList list = gamma.list(at(0), at(0));
        gamma.answered(granted(BETA, 3, list), at(1));
        gamma.answered(answer(WITNESS, 3, list, Map.of(BETA, 4L), Map.of()), at(2));
        assertEquals(Optional.empty(), gamma.heldUntil(WEB, at(2)));

        gamma.answered(answer(ALPHA, 3, list, Map.of(BETA, 3L), Map.of()), at(3));

        assertEquals(Optional.of(at(RIGHT)), gamma.heldUntil(WEB, at(3)));
    }

    @Test
    void a_claim_without_two_votes_is_given_up_and_rests() {
        claim(0);
        alpha.list(at(0), at(0));

        alpha.awaits(false, true);
        assertEquals(Optional.of(at(50)), alpha.due(at(10)));
        alpha.due(at(999));
        assertTrue(alpha.lists(WEB), "nobody refused it: the voters may only be slow");
        assertEquals(Optional.of(at(1000)), alpha.due(at(1000)));
        assertFalse(alpha.lists(WEB));
        assertFalse(alpha.claim(WEB, new Epoch(4), LEASE, at(1049)));
        assertTrue(alpha.claim(WEB, new Epoch(4), LEASE, at(1050)));
    }

    @Test
    void renewals_at_the_same_moment_go_by_one_list() {
        claim(0);
        alpha.list(at(0), at(0));

        claim(1);

        assertEquals(Optional.of(at(6)), alpha.due(at(1)));
    }

    @Test
    void who_was_refused_waits_until_the_vote_is_free_or_let_go() {
        claim(0);
        Refused held = new Refused(Optional.of(BETA), new Epoch(8), Duration.ofMillis(900));
        LeaseList list = alpha.list(at(0), at(0));
        alpha.answered(answer(WITNESS, 3, list, Map.of(), Map.of(WEB, held)), at(10));
        alpha.due(at(250));
        assertEquals(Optional.of(at(910)), alpha.restsUntil(WEB, at(250)));
        assertEquals(Optional.of(held), alpha.refused(WEB, at(250)));

        LeaseList other =
                new LeaseList(BETA, new ListNumber(1, 1), Map.of(), Optional.empty(), false);
        alpha.take(other, at(260));

        assertEquals(Optional.of(at(300)), alpha.restsUntil(WEB, at(260)));
    }

    @Test
    void a_false_proof_costs_the_vote_of_who_believed_it_and_the_next_lists_are_of_a_new_life() {
        claim(0);
        LeaseList list = alpha.list(at(0), at(0));
        alpha.answered(granted(WITNESS, 3, list), at(1));
        LeaseAnswer ended =
                new LeaseAnswer(
                        WITNESS,
                        3,
                        list.number(),
                        Verdict.ENDED,
                        new ListNumber(5, Long.MAX_VALUE),
                        Map.of(),
                        Map.of(),
                        Optional.empty());

        alpha.answered(ended, at(2));

        assertEquals(Optional.empty(), alpha.heldUntil(WEB, at(2)));
        assertEquals(6, alpha.list(at(3), at(3)).number().life());
    }

    @Test
    void a_later_life_that_others_know_was_another_process() {
        LeaseList list = alpha.list(at(0), at(0));

        alpha.answered(answer(WITNESS, 3, list, Map.of(ALPHA, 9L), Map.of()), at(1));

        assertEquals(10, alpha.list(at(2), at(2)).number().life());
    }

    @Test
    void a_proof_names_the_life_that_was_known_when_it_was_begun() {
        alpha.take(
                new LeaseList(BETA, new ListNumber(7, 1), Map.of(), Optional.empty(), false),
                at(0));
        alpha.proven(BETA, at(10));
        assertEquals(7, alpha.list(at(20), at(20)).proof().orElseThrow().life());

        alpha.take(
                new LeaseList(BETA, new ListNumber(9, 1), Map.of(), Optional.empty(), false),
                at(30));
        alpha.proven(BETA, at(25));

        LeaseList.Proof proof = alpha.list(at(40), at(40)).proof().orElseThrow();
        assertEquals(8, proof.life(), "the life that was first heard later may go on");
        assertEquals(Duration.ofMillis(15), proof.age());
        alpha.lives(BETA);
        assertEquals(Optional.empty(), alpha.list(at(41), at(41)).proof());
    }

    @Test
    void the_list_is_repeated_until_all_voters_have_taken_it() {
        LeaseList first = alpha.list(at(0), at(0));
        assertEquals(Optional.of(at(400)), alpha.due(at(1)));
        alpha.answered(granted(BETA, 3, first), at(1));
        alpha.answered(granted(WITNESS, 3, first), at(1));
        assertEquals(Optional.empty(), alpha.due(at(2)));

        claim(10);

        assertEquals(Optional.of(at(10)), alpha.due(at(10)));
        alpha.list(at(10), at(10));
        assertEquals(Optional.of(at(410)), alpha.due(at(11)));
    }
}
