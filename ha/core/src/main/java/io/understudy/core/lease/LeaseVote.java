package io.understudy.core.lease;

import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * A voter's vote on one instance, by the voter's clock.
 *
 * @param holder who has it; empty if it was released, or if a voter that started could not learn
 *     who has it
 * @param list the list by which it was last given; its life is the holder's
 * @param epoch of the holder's tenure, kept when it is over
 * @param length of the lease
 * @param since when it was last given or extended
 * @param until when it is free again
 */
public record LeaseVote(
        Optional<NodeName> holder,
        ListNumber list,
        Epoch epoch,
        Duration length,
        Moment since,
        Moment until) {

    /** Returns whether {@code node} has this vote, or was the last one that had it. */
    boolean isOf(NodeName node) {
        return holder.isPresent() && holder.get().equals(node);
    }

    /** Returns this vote as it is after its holder has released it. */
    LeaseVote released(Moment now) {
        return new LeaseVote(Optional.empty(), list, epoch, length, now, now);
    }

    /** Returns this vote free from now on, with its last holder's name. */
    LeaseVote freed(Moment now) {
        return new LeaseVote(holder, list, epoch, length, since, now);
    }

    /** Returns this vote lasting at least until {@code end}. */
    LeaseVote lasting(Moment end) {
        return new LeaseVote(holder, list, epoch, length, since, Moment.later(until, end));
    }

    /** Returns it as it is told to others. */
    LeaseAnswer.Vote told(Moment now) {
        Duration left = until.isAfter(now) ? until.since(now) : Duration.ZERO;
        return new LeaseAnswer.Vote(holder, list.life(), epoch, length, left);
    }
}
