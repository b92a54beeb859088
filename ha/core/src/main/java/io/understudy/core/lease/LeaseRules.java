package io.understudy.core.lease;

import io.understudy.core.time.Moment;
import java.time.Duration;

/**
 * The rules on which leases by votes rest, one method each, so that each can be broken on purpose:
 * tests must then find two holders, or nobody. docs/internals/decisions/0042 names them.
 */
class LeaseRules {

    /** The rules as they are. */
    static final LeaseRules STANDARD = new LeaseRules();

    /** How long it takes to kill what still serves. */
    private static final Duration KILL = Duration.ofMillis(100);

    /** Clocks may run apart by a twelfth of their rate each, in opposite directions. */
    private static final int DRIFT = 6;

    /** ONE_VOTE. A voter takes its vote back from a holder only when its time is over. */
    boolean isFree(LeaseVote vote, Moment now) {
        return !now.isBefore(vote.until());
    }

    /** MAJORITY. A lease is as many votes as no two nodes can have at once. */
    int majority(int voters) {
        return voters / 2 + 1;
    }

    /** FROM_BEFORE. The holder counts a vote from before it made the list. */
    Moment countedFrom(Moment listed, Moment answered) {
        return listed;
    }

    /** MARGIN. The holder has stopped before the vote is free, by the slowest of clocks. */
    Duration right(Duration length) {
        // For each entry of each answer: Duration divides by way of BigDecimal.
        return length.minusNanos(length.toNanos() / DRIFT).minus(KILL);
    }

    /** IN_ORDER. A voter does nothing by a list that is older than one that it has seen. */
    boolean isNew(ListNumber list, ListNumber newest) {
        return list.isAfter(newest);
    }

    /** OWN_ANSWERS. Only answers to lists since the claim began count for it. */
    boolean isOfClaim(ListNumber list, ListNumber first) {
        return !first.isAfter(list);
    }

    /** FRESH_WAITS. A voter that starts does not know to whom its earlier life gave its votes. */
    boolean waitsAtStart() {
        return true;
    }

    /** ASK_BOTH. It knows as soon as all other voters have told it. */
    int toldBy(int others) {
        return others;
    }

    /** LIVES. Votes do not count together if one voter knew a later life of the other. */
    boolean countTogether(GivenVote one, GivenVote other) {
        return !one.knowsLaterLifeOf(other) && !other.knowsLaterLifeOf(one);
    }

    /** COPY_NUMBERS. A voter that is told of votes is told of the newest lists too. */
    boolean copiesNumbers() {
        return true;
    }

    /** NEVER_SHORTER. A renewal never shortens the vote: its answer may be lost. */
    Moment extended(Moment until, Moment wanted) {
        return until.isAfter(wanted) ? until : wanted;
    }

    /** PROOF_OF_ONE_LIFE. What is proven of a process says nothing of the next one. */
    boolean isProvenOver(long life, LeaseList.Proof proof) {
        return life <= proof.life();
    }

    /** Of the same: who was heard since a proof was begun cannot have been dead then. */
    boolean isRefuted(Moment heard, Moment begun) {
        return heard.isAfter(begun);
    }

    /** OWN_VOTE_RESERVED. The guard counts its node's own vote, which must outlast a pause. */
    boolean reservesOwnVote() {
        return true;
    }

    /** SAME_CLAIM. A vote for an earlier claim may be freed by a list that is still on its way. */
    boolean isOfRenewedClaim(ListNumber vote, ListNumber first) {
        return !first.isAfter(vote);
    }

    /** STAYS_LISTED. A claim that the guard may be renewing is not given up. */
    boolean keepsDelegatedClaim() {
        return true;
    }

    /** UNEQUAL_RESTS. After a claim that failed no two nodes rest for the same time. */
    Duration rest(int place) {
        return Duration.ofMillis(50 + 150L * place);
    }
}
