package io.understudy.core.lease;

import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.util.Map;

/**
 * A vote as the node that has it counts on it.
 *
 * @param voter who gave it
 * @param life the voter's life that gave it
 * @param lives the lives of the members that the voter knew then
 * @param list the list for which it was given
 * @param until when the node stops counting on it
 */
record GivenVote(
        NodeName voter, long life, Map<NodeName, Long> lives, ListNumber list, Moment until) {

    boolean knowsLaterLifeOf(GivenVote other) {
        return lives.getOrDefault(other.voter, 0L) > other.life;
    }

    /** Returns whether this one says more than an earlier one of the same voter. */
    boolean replaces(GivenVote earlier) {
        return life != earlier.life ? life > earlier.life : list.isAfter(earlier.list);
    }
}
