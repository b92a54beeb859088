package io.understudy.core.lease;

import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One instance that a node claims or holds: the votes that it has, and until when they last. */
final class LeaseClaim {

    private final LeaseRules rules;
    private final int voters;
    private final Map<NodeName, GivenVote> votes = new HashMap<>();
    final Moment begun;
    Epoch epoch;
    Duration length;

    /** The first list with this claim; empty: there was none yet. */
    Optional<ListNumber> first = Optional.empty();

    /** The guard may be keeping the instance running until then. */
    Moment delegatedUntil;

    /** Until when the node holds the lease; empty: it never had enough votes. */
    private Optional<Moment> until = Optional.empty();

    private boolean over;
    private boolean takenBack;
    private Optional<Moment> freeAt = Optional.empty();
    private Optional<LeaseAnswer.Refused> refused = Optional.empty();

    LeaseClaim(LeaseRules rules, int voters, Moment begun) {
        this.rules = rules;
        this.voters = voters;
        this.begun = begun;
        this.delegatedUntil = begun;
    }

    LeaseList.Entry entry() {
        return new LeaseList.Entry(epoch, over ? Duration.ZERO : length);
    }

    /** Takes a vote. Only more can come of it: what the node may do already is not taken back. */
    void add(GivenVote vote) {
        votes.merge(vote.voter(), vote, (had, next) -> next.replaces(had) ? next : had);
        counted().filter(end -> until.isEmpty() || end.isAfter(until.get())).ifPresent(this::until);
    }

    /** Takes the own voter's vote as the whole lease, on a node that has the casting vote. */
    void addDeciding(GivenVote vote) {
        add(vote);
        if (until.filter(end -> !vote.until().isAfter(end)).isEmpty()) {
            until(vote.until());
        }
    }

    /** Returns whether a majority of the voters has voted for all that is left of the right. */
    boolean isBacked(Moment now) {
        return until.filter(end -> end.isAfter(now) && end.isAfter(counted().orElse(now)))
                .isEmpty();
    }

    void keepVotesOf(Set<NodeName> remaining) {
        votes.keySet().retainAll(remaining);
    }

    /** Returns whether the claim has ever had enough votes. */
    boolean wasHeld() {
        return until.isPresent();
    }

    /** Ends the claim or the right; the next renewal is refused. */
    void revoke() {
        over = true;
        takenBack = true;
    }

    private void until(Moment end) {
        until = Optional.of(end);
    }

    /** Notes who has a vote that this node wanted; the one that is free first counts. */
    void refuse(LeaseAnswer.Refused why, Moment now) {
        Moment free = now.plus(why.free());
        if (freeAt.filter(known -> !free.isBefore(known)).isEmpty()) {
            freeAt = Optional.of(free);
            refused = Optional.of(why);
        }
    }

    /** Forgets a refusal: the node in whose favour it was has let the instance go. */
    void letGoBy(NodeName holder) {
        if (refused.filter(why -> why.holder().equals(Optional.of(holder))).isPresent()) {
            refused = Optional.empty();
            freeAt = Optional.empty();
        }
    }

    /** Returns when a vote that was refused will be free. */
    Optional<Moment> freeAt() {
        return freeAt;
    }

    Optional<LeaseAnswer.Refused> refused() {
        return refused;
    }

    /**
     * Forgets the vote of a voter that took it back, as this life of the node was proven over; the
     * right may end now.
     */
    void takenBack(NodeName voter, long endedLife, Moment now) {
        GivenVote vote = votes.get(voter);
        if (vote != null && vote.list().life() <= endedLife) {
            votes.remove(voter);
            until = until.map(end -> Moment.earlier(end, counted().orElse(now)));
            takenBack |= until.filter(end -> !now.isBefore(end)).isPresent();
        }
    }

    /** Returns until when enough votes last that count together. */
    private Optional<Moment> counted() {
        Moment best = null;
        for (GivenVote weakest : votes.values()) {
            boolean longer = best == null || weakest.until().isAfter(best);
            if (longer && lastingWith(weakest) >= rules.majority(voters)) {
                best = weakest.until();
            }
        }
        return Optional.ofNullable(best);
    }

    /** Returns how many votes count for as long as this one, itself included. */
    private int lastingWith(GivenVote weakest) {
        int count = 1;
        for (GivenVote vote : votes.values()) {
            if (!vote.voter().equals(weakest.voter())
                    && !vote.until().isBefore(weakest.until())
                    && rules.countTogether(vote, weakest)) {
                count++;
            }
        }
        return count;
    }

    /** A right that has run out never comes back, whatever votes arrive later. */
    void look(Moment now) {
        over |= until.filter(end -> !now.isBefore(end)).isPresent();
    }

    /** Ends the right, if there is one: no more time is asked for, and the votes run out. */
    void lapse() {
        over |= until.isPresent();
    }

    /** Returns whether the right was revoked, or voters believed a proof of this node's death. */
    boolean isTakenBack() {
        return takenBack;
    }

    boolean isOver() {
        return over;
    }

    Optional<Moment> until() {
        return over ? Optional.empty() : until;
    }
}
