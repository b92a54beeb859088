package io.understudy.core.lease;

import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A rule of leases by votes broken on purpose. Schedules by seed must find two holders, or nobody,
 * for every one but {@link #NONE}.
 */
public enum LeaseMutant {
    /** The rules as they are. */
    NONE(new LeaseRules()),
    /** A challenger gets a vote on which the holder still counts. */
    ONE_VOTE(
            new LeaseRules() {
                @Override
                boolean isFree(LeaseVote vote, Moment now) {
                    return true;
                }
            }),
    /** One vote of three is a lease. */
    MAJORITY(
            new LeaseRules() {
                @Override
                int majority(int voters) {
                    return 1;
                }
            }),
    /** A vote is counted from its answer. */
    FROM_BEFORE(
            new LeaseRules() {
                @Override
                Moment countedFrom(Moment listed, Moment answered) {
                    return answered;
                }
            }),
    /** The holder serves until its vote is free, by its own clock. */
    MARGIN(
            new LeaseRules() {
                @Override
                Duration right(Duration length) {
                    return length;
                }
            }),
    /** A late list counts. */
    IN_ORDER(
            new LeaseRules() {
                @Override
                boolean isNew(ListNumber list, ListNumber newest) {
                    return true;
                }
            }),
    /** The instance leaves the list before it has stopped. */
    STOP_FIRST(new LeaseRules()),
    /** A late vote of an earlier claim counts. */
    OWN_ANSWERS(
            new LeaseRules() {
                @Override
                boolean isOfClaim(ListNumber list, ListNumber first) {
                    return true;
                }
            }),
    /** A voter that starts votes at once. */
    FRESH_WAITS(
            new LeaseRules() {
                @Override
                boolean waitsAtStart() {
                    return false;
                }
            }),
    /** A voter that starts votes as soon as one other has told it something. */
    ASK_BOTH(
            new LeaseRules() {
                @Override
                int toldBy(int others) {
                    return 1;
                }
            }),
    /** Votes of two lives of one voter count for two nodes. */
    LIVES(
            new LeaseRules() {
                @Override
                boolean countTogether(GivenVote one, GivenVote other) {
                    return true;
                }
            }),
    /** A voter that was told of votes takes late lists. */
    COPY_NUMBERS(
            new LeaseRules() {
                @Override
                boolean copiesNumbers() {
                    return false;
                }
            }),
    /** A renewal for a shorter time shortens the vote. */
    NEVER_SHORTER(
            new LeaseRules() {
                @Override
                Moment extended(Moment until, Moment wanted) {
                    return wanted;
                }
            }),
    /** Silence is taken for death. */
    PROOF_NOT_SILENCE(new LeaseRules()),
    /** A proof ends the lease of the process that came after the dead one. */
    PROOF_OF_ONE_LIFE(
            new LeaseRules() {
                @Override
                boolean isProvenOver(long life, LeaseList.Proof proof) {
                    return true;
                }

                @Override
                boolean isRefuted(Moment heard, Moment begun) {
                    return false;
                }
            }),
    /** The longest lease is forgotten with the process. */
    LONGEST_ON_DISK(new LeaseRules()),
    /** A node that claims in vain rests for as long as the other one. */
    UNEQUAL_RESTS(
            new LeaseRules() {
                @Override
                Duration rest(int place) {
                    return Duration.ofMillis(50);
                }
            });

    private final LeaseRules rules;

    LeaseMutant(LeaseRules rules) {
        this.rules = rules;
    }

    /** Returns a member that goes by these rules. */
    public LeaseMember member(
            NodeName self,
            List<NodeName> members,
            Set<NodeName> voters,
            long life,
            Moment started,
            Duration longest) {
        return new LeaseMember(self, members, voters, life, started, longest, rules);
    }
}
