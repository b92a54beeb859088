package io.understudy.core.casting;

import static io.understudy.core.casting.CastingRole.ALONE;
import static io.understudy.core.casting.CastingRole.OUT;
import static io.understudy.core.casting.CastingRole.TOGETHER;

import io.understudy.core.casting.Transition.Cause;
import io.understudy.core.node.NodeName;
import java.util.Optional;

/**
 * Decides the next record of a node from the statuses of both: gifts, rejoining and splits. None of
 * these needs the arbiter.
 *
 * @param first whether {@code self} is the first node of {@code cluster.members}
 */
record CastingVote(NodeName self, NodeName peer, boolean first, CastingRules rules) {

    /**
     * The input of a decision.
     *
     * @param theirs requested after this node's record last changed
     * @param mainLost the nodes hear each other by the direct link only
     * @param voting the other node's voter answers this node's lists on the main network
     * @param peerServesAll only the other node has been serving for a while
     */
    record Input(
            CastingStatus ours,
            CastingStatus theirs,
            boolean mainLost,
            boolean voting,
            boolean peerServesAll) {}

    Optional<Transition> decide(Input in) {
        CastingRecord ours = in.ours().record();
        CastingRecord theirs = in.theirs().record();
        if (theirs.role() == TOGETHER
                && theirs.term() == ours.term()
                && rules.mayGive(ours.role())
                && shouldGive(in)) {
            return change(ours.outIn(ours.term(), ours.keeper()), Cause.GAVE);
        }
        if (ours.role() == ALONE) {
            return theirs.role() == ALONE ? settleSplit(in) : welcome(in);
        }
        if (theirs.role() == ALONE) {
            return yieldVote(ours, theirs);
        }
        if (theirs.term() > ours.term()) {
            return followLaterTerm(in);
        }
        boolean gift = theirs.role() == OUT && rules.isOfThisTerm(theirs.term(), ours.term());
        if (gift && (ours.role() == TOGETHER || rules.acceptsWhileOut(isKeeper(ours)))) {
            return change(ours.alone(), ours.term() == 0 ? Cause.FOUNDED : Cause.RECEIVED);
        }
        return Optional.empty();
    }

    private boolean shouldGive(Input in) {
        CastingStatus ours = in.ours();
        CastingStatus theirs = in.theirs();
        if (ours.withdrawn() != theirs.withdrawn()) {
            return ours.withdrawn();
        }
        if (in.mainLost() && ours.gateway() != theirs.gateway()) {
            return theirs.gateway();
        }
        boolean needsNewTerm =
                ours.needsNewTerm()
                        || theirs.needsNewTerm()
                        || agreedArbiter(in) != ours.record().arbiter();
        if (ours.withdrawn() || in.mainLost() || needsNewTerm) {
            return !isKeeper(ours.record());
        }
        return isKeeper(ours.record()) && in.peerServesAll();
    }

    private Optional<Transition> yieldVote(CastingRecord ours, CastingRecord theirs) {
        boolean behind = theirs.term() < ours.term() || theirs.joined() < ours.joined();
        if (behind && ours.split() != SplitResult.LOST) {
            // It never joined this term, so it lacks what was written before the term began.
            return change(ours.alone(), Cause.SPLIT_FOUND);
        }
        CastingRecord next = ours.outIn(ours.term(), peer);
        return next.equals(ours) ? Optional.empty() : change(next, Cause.YIELDED);
    }

    private Optional<Transition> followLaterTerm(Input in) {
        CastingRecord ours = in.ours().record();
        CastingRecord theirs = in.theirs().record();
        if (ours.term() == 0 && theirs.role() == OUT) {
            // The lost disk may have accepted that gift: an operator has to accept the loss.
            return Optional.empty();
        }
        boolean welcomed =
                theirs.role() == TOGETHER
                        && theirs.keeper().equals(peer)
                        && ours.role() == OUT
                        && ours.keeper().equals(peer);
        if (!welcomed || in.ours().withdrawn() || in.mainLost()) {
            return change(ours.outIn(theirs.term(), peer), Cause.GAVE);
        }
        return rules.mayRejoin(in.theirs())
                ? change(
                        CastingRecord.together(theirs.term(), peer, theirs.arbiter()), Cause.JOINED)
                : Optional.empty();
    }

    private Optional<Transition> welcome(Input in) {
        CastingRecord theirs = in.theirs().record();
        boolean waiting = theirs.role() == OUT && isKeeper(theirs) && !in.theirs().withdrawn();
        boolean able = in.voting() && !in.ours().withdrawn() && rules.mayRejoin(in.ours());
        boolean split = theirs.split() == SplitResult.LOST;
        boolean unsettled =
                split ? in.theirs().serving() : theirs.term() > in.ours().record().term();
        if (!waiting || !able || unsettled) {
            return Optional.empty();
        }
        long term = Math.max(in.ours().record().term(), theirs.term()) + 1;
        return change(
                CastingRecord.together(term, self, agreedArbiter(in)),
                split ? Cause.SPLIT_SETTLED : Cause.WELCOMED);
    }

    /** Only the first node chooses the winner, so the two cannot disagree. */
    private Optional<Transition> settleSplit(Input in) {
        CastingRecord ours = in.ours().record();
        boolean decides = first && ours.split() == SplitResult.NONE && !in.mainLost();
        if (decides && wins(in.ours(), in.theirs())) {
            return change(ours.with(SplitResult.WON), Cause.SPLIT_WON);
        }
        return decides || in.theirs().record().split() == SplitResult.WON
                ? change(ours.outIn(ours.term(), peer).with(SplitResult.LOST), Cause.SPLIT_LOST)
                : Optional.empty();
    }

    private boolean wins(CastingStatus ours, CastingStatus theirs) {
        if (ours.serving() != theirs.serving()) {
            return ours.serving();
        }
        if (ours.record().joined() != theirs.record().joined()) {
            return ours.record().joined() > theirs.record().joined();
        }
        // The node that took over has announced the addresses, so the clients are there.
        return !isKeeper(ours.record());
    }

    /** Two different arbiters could each say yes; the keeper's precedence needs none. */
    private static Arbiter agreedArbiter(Input in) {
        Arbiter ours = in.ours().configured();
        return ours == in.theirs().configured() ? ours : Arbiter.OPERATOR;
    }

    private boolean isKeeper(CastingRecord record) {
        return record.keeper().equals(self);
    }

    private static Optional<Transition> change(CastingRecord next, Cause cause) {
        return Optional.of(new Transition(next, cause));
    }
}
