package io.understudy.core.casting;

import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import java.time.Duration;

/** Decides which of two nodes may take the casting vote when they lose contact. */
public enum Arbiter {
    /** The node that takes the other's token in one device's neighbour table takes the vote. */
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
        return switch (this) {
            case GATEWAY -> Timer.LEASE.least();
            case SHARE, OPERATOR -> Timers.USUAL_PAIR_LEASE;
            case FENCE -> fenceTime.multipliedBy(2).plusSeconds(10);
        };
    }
}
