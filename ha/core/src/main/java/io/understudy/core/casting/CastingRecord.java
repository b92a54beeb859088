package io.understudy.core.casting;

import io.understudy.core.node.NodeName;
import java.util.Objects;

/**
 * The durable state of the casting vote on one node.
 *
 * @param term rises each time the nodes rejoin; 0 before the first time
 * @param role what counts as a majority here
 * @param keeper the node that asks the arbiter first
 * @param arbiter decides in this term
 * @param joined the last term in which this node was {@code TOGETHER}; 0 if there is none
 * @param split kept until the next term, so that a restart cannot reverse it
 */
public record CastingRecord(
        long term,
        CastingRole role,
        NodeName keeper,
        Arbiter arbiter,
        long joined,
        SplitResult split) {

    public CastingRecord {
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(keeper, "keeper");
        Objects.requireNonNull(arbiter, "arbiter");
        Objects.requireNonNull(split, "split");
    }

    /** Returns the record of an empty disk, given the first node of the cluster. */
    public static CastingRecord initial(NodeName first) {
        return new CastingRecord(0, CastingRole.OUT, first, Arbiter.OPERATOR, 0, SplitResult.NONE);
    }

    static CastingRecord together(long term, NodeName keeper, Arbiter arbiter) {
        return new CastingRecord(
                term, CastingRole.TOGETHER, keeper, arbiter, term, SplitResult.NONE);
    }

    /** Returns whether its disk is new; the one before may have held a tenure of this node. */
    public boolean neverJoined() {
        return joined == 0;
    }

    /** Returns the record after giving the vote away. A node that is alone keeps it. */
    public CastingRecord given() {
        return role == CastingRole.TOGETHER ? outIn(term, keeper) : this;
    }

    CastingRecord alone() {
        return new CastingRecord(
                term, CastingRole.ALONE, keeper, arbiter, joined, SplitResult.NONE);
    }

    CastingRecord outIn(long newTerm, NodeName newKeeper) {
        return new CastingRecord(newTerm, CastingRole.OUT, newKeeper, arbiter, joined, split);
    }

    CastingRecord with(SplitResult result) {
        return new CastingRecord(term, role, keeper, arbiter, joined, result);
    }
}
