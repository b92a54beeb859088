package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * A guard's request to extend votes that its node already has. Unlike a {@link LeaseList}, it
 * neither claims nor releases anything, so the two need no common order.
 *
 * @param number orders the renewals of one node, so that none is accepted twice
 */
public record LeaseRenewal(ListNumber number, Map<InstanceName, Entry> entries) {

    public LeaseRenewal {
        entries = Map.copyOf(entries);
    }

    /**
     * One lease.
     *
     * @param first the first list of the present claim; a vote for an earlier one is not extended
     */
    public record Entry(ListNumber first, Duration length) {}

    /** A voter's answer: the instances whose votes it has extended. */
    public record Answer(ListNumber number, Set<InstanceName> extended) {

        public Answer {
            extended = Set.copyOf(extended);
        }
    }
}
