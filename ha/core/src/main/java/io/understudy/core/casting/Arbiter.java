package io.understudy.core.casting;

import io.understudy.core.timing.Timers;
import java.time.Duration;

/** Decides which of two nodes may take the casting vote when they lose contact. */
public enum Arbiter {
    /** A node that has reached the gateway all along takes the vote. A split is possible. */
    GATEWAY,
    /** The node that creates the term's file on a share takes the vote. */
    SHARE,
    /** The keeper takes the vote; the other node needs an operator's order. */
    OPERATOR,
    /** The node that has powered the other one off takes the vote. */
    FENCE;

    /**
     * How long a fence device may take to power a host off, unless the node file says otherwise.
     */
    public static final Duration DEFAULT_FENCE_TIME = Duration.ofSeconds(10);

    /** Returns the lease of a pair whose timers ask for one that is too short. */
    public Duration leastLease(Duration fenceTime) {
        return this == FENCE
                ? otherDelay(fenceTime).plus(fenceTime).plusSeconds(5)
                : Timers.USUAL_PAIR_LEASE;
    }

    /** Returns the silence after which the keeper asks. */
    Duration keeperDelay() {
        return Duration.ofSeconds(this == FENCE ? 5 : 1);
    }

    /** Returns the silence after which the other node asks, if it serves: the keeper is done. */
    Duration otherDelay(Duration fenceTime) {
        return keeperDelay().plus(this == FENCE ? fenceTime : Duration.ofMillis(600));
    }

    /** Returns the longest pause of a node that its peer cannot have acted on. */
    Duration longestPause(boolean keeper) {
        return Duration.ofMillis(this == FENCE ? 3_000 : keeper ? 1_300 : 800);
    }
}
