package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Maintenance as an operator asks for it; exactly one of the two ends is given.
 *
 * @param instance which
 * @param by who asked
 * @param reason why, for the others; not blank
 * @param lasts for how long
 * @param until until when
 * @param replace whether a hold that is in force is replaced
 */
public record HoldOrder(
        InstanceName instance,
        String by,
        String reason,
        Optional<Duration> lasts,
        Optional<Instant> until,
        boolean replace) {

    /** Refuses both ends, and none. */
    public HoldOrder {
        if (lasts.isPresent() == until.isPresent()) {
            throw new IllegalArgumentException(
                    "a hold has one end, not " + lasts + " and " + until);
        }
    }
}
