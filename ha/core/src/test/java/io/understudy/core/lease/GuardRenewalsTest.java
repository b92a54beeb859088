package io.understudy.core.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The orders of messages that the guard's renewals must survive, each with its broken rule. */
class GuardRenewalsTest {

    private static final InstanceName WEB = InstanceName.of("web");
    private static final Duration LEASE = Duration.ofSeconds(1);
    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final List<NodeName> ALL =
            List.of(ALPHA, NodeName.of("beta"), NodeName.of("witness"));

    /** Three members on one clock. Alpha's guard holds {@link #WEB} until {@link #deadline}. */
    private static final class Cluster {
        final LeaseMember alpha;
        final LeaseMember beta;
        final LeaseMember witness;
        final GuardRenewals guard = new GuardRenewals();
        Moment now = new Moment(0);
        Moment deadline = now;

        Cluster(LeaseRules rules) {
            List<LeaseMember> members =
                    ALL.stream()
                            .map(
                                    name ->
                                            new LeaseMember(
                                                    name,
                                                    ALL,
                                                    Set.copyOf(ALL),
                                                    1,
                                                    now,
                                                    Duration.ZERO,
                                                    rules))
                            .toList();
            members.forEach(member -> member.voter().orElseThrow().allow(LEASE));
            alpha = members.get(0);
            beta = members.get(1);
            witness = members.get(2);
        }

        boolean claim(LeaseMember node, long epoch, LeaseMember voter) {
            node.claim(WEB, new Epoch(epoch), LEASE, now);
            node.answered(voter.take(node.list(now, now), now), now);
            return node.heldUntil(WEB, now).isPresent();
        }

        void holdAndDelegate(long epoch, LeaseMember voter) {
            assertTrue(claim(alpha, epoch, voter));
            deadline = alpha.heldUntil(WEB, now).orElseThrow();
            Moment until = now.plus(Duration.ofSeconds(5));
            guard.order(
                    new RenewalOrder(
                            WEB,
                            alpha.delegate(WEB, until, now).orElseThrow(),
                            Leases.right(LEASE),
                            deadline,
                            until));
        }

        /** Lets time pass, during which only alpha's guard and one voter hear each other. */
        void renewFor(int millis, LeaseMember voter) {
            for (int passed = 0; passed < millis; passed += 10) {
                now = now.plus(Duration.ofMillis(10));
                guard.next(now)
                        .ifPresent(
                                renewal ->
                                        take(
                                                voter.voter()
                                                        .orElseThrow()
                                                        .renew(ALPHA, renewal, now)));
            }
        }

        void take(LeaseRenewal.Answer answer) {
            deadline = guard.answered(answer, now).getOrDefault(WEB, deadline);
        }

        boolean bothMayServe(LeaseMember voter) {
            return claim(beta, 9, voter) && now.isBefore(deadline);
        }
    }

    private static void assertOnlyTheMutantDoesHarm(LeaseRules mutant, Predicate<Cluster> harm) {
        assertFalse(harm.test(new Cluster(LeaseRules.STANDARD)));
        assertTrue(harm.test(new Cluster(mutant)));
    }

    @Test
    void aVoterThatWakesFromAPauseStillHasItsVoteWithItsOwnLease() {
        assertOnlyTheMutantDoesHarm(
                new LeaseRules() {
                    @Override
                    boolean reservesOwnVote() {
                        return false;
                    }
                },
                cluster -> {
                    cluster.holdAndDelegate(1, cluster.witness);
                    cluster.renewFor(3_000, cluster.witness);
                    return cluster.bothMayServe(cluster.alpha);
                });
    }

    @Test
    void aVoteForAnEarlierClaimIsNotExtended() {
        assertOnlyTheMutantDoesHarm(
                new LeaseRules() {
                    @Override
                    boolean isOfRenewedClaim(ListNumber vote, ListNumber first) {
                        return true;
                    }
                },
                cluster -> {
                    assertTrue(cluster.claim(cluster.alpha, 1, cluster.witness));
                    cluster.alpha.release(WEB);
                    LeaseList lateRelease = cluster.alpha.list(cluster.now, cluster.now);
                    cluster.holdAndDelegate(2, cluster.beta);
                    cluster.renewFor(2_000, cluster.witness);
                    cluster.witness.take(lateRelease, cluster.now);
                    return cluster.bothMayServe(cluster.witness);
                });
    }

    @Test
    void aRenewalAfterAPauseThatGetsNoAnswerReleasesNothing() {
        assertOnlyTheMutantDoesHarm(
                new LeaseRules() {
                    @Override
                    boolean keepsDelegatedClaim() {
                        return false;
                    }
                },
                cluster -> {
                    cluster.holdAndDelegate(1, cluster.witness);
                    cluster.renewFor(2_000, cluster.witness);
                    cluster.alpha.claim(WEB, new Epoch(1), LEASE, cluster.now);
                    cluster.renewFor(1_500, cluster.witness);
                    cluster.witness.take(cluster.alpha.list(cluster.now, cluster.now), cluster.now);
                    return cluster.bothMayServe(cluster.witness);
                });
    }

    @Test
    void aReplayedRenewalExtendsNothing() {
        Cluster cluster = new Cluster(LeaseRules.STANDARD);
        cluster.holdAndDelegate(1, cluster.witness);
        LeaseRenewal renewal = cluster.guard.next(cluster.now).orElseThrow();
        LeaseVoter voter = cluster.witness.voter().orElseThrow();

        assertEquals(Set.of(WEB), voter.renew(ALPHA, renewal, cluster.now).extended());
        assertEquals(Set.of(), voter.renew(ALPHA, renewal, cluster.now).extended());
    }

    @Test
    void anAnswerCountsNeitherAfterTheDeadlineNorForALaterTenure() {
        Cluster cluster = new Cluster(LeaseRules.STANDARD);
        cluster.holdAndDelegate(1, cluster.witness);
        cluster.now = cluster.now.plus(Duration.ofMillis(500));
        LeaseRenewal renewal = cluster.guard.next(cluster.now).orElseThrow();
        LeaseRenewal.Answer answer = new LeaseRenewal.Answer(renewal.number(), Set.of(WEB));

        assertEquals(Map.of(), cluster.guard.answered(answer, cluster.deadline));

        cluster.guard.cancel(WEB);
        cluster.holdAndDelegate(2, cluster.witness);
        assertEquals(Map.of(), cluster.guard.answered(answer, cluster.now));
    }

    @Test
    void aNodeWithoutItsOwnVoteDelegatesNothing() {
        Cluster cluster = new Cluster(LeaseRules.STANDARD);
        cluster.beta.claim(WEB, new Epoch(1), LEASE, cluster.now);
        cluster.alpha.take(cluster.beta.list(cluster.now, cluster.now), cluster.now);
        cluster.beta.release(WEB);
        cluster.beta.list(cluster.now, cluster.now);
        cluster.claim(cluster.alpha, 2, cluster.beta);
        assertTrue(cluster.claim(cluster.alpha, 2, cluster.witness));

        assertEquals(
                Optional.empty(),
                cluster.alpha.delegate(WEB, cluster.now.plus(LEASE), cluster.now));
    }
}
