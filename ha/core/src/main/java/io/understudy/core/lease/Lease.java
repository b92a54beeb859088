package io.understudy.core.lease;

import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The lease of an instance as the voters show it to one node at one moment. Two nodes may see
 * another one for a moment: of two claims at most one wins all the same, as that is for the votes
 * to say.
 *
 * @param holder the node that has it, or had it until it ran out; empty once it is released
 * @param epoch of that tenure; {@link Epoch#NONE} if the voters know of none since they started
 * @param left how long it lasts unless it is renewed; zero: this node may claim it
 */
public record Lease(Optional<NodeName> holder, Epoch epoch, Duration left) {

    /** The lease of an instance of which the voters know nothing. */
    public static final Lease NONE = new Lease(Optional.empty(), Epoch.NONE, Duration.ZERO);

    /** Refuses nulls. */
    public Lease {
        Objects.requireNonNull(holder, "holder");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(left, "left");
    }

    /** Returns whether {@code node} has the lease, or had it until it ran out. */
    public boolean isHeldBy(NodeName node) {
        return holder.isPresent() && holder.get().equals(node);
    }

    /** Returns whether no other node's votes stand in the way of a claim. */
    public boolean isFree() {
        return left.isZero();
    }

    /** Returns whether both name the same holder and epoch, however long they last. */
    public boolean isSameTenure(Lease other) {
        return holder.equals(other.holder) && epoch.equals(other.epoch);
    }
}
