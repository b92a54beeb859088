package io.understudy.devices.push;

import java.time.Duration;

/**
 * Limits on how many devices are spoken to at once, and for how long.
 *
 * @param shells devices that are spoken to by SSH or NETCONF at once, each on a thread
 * @param agents devices that are spoken to by SNMP at once; they need no threads
 * @param waiting devices that may wait for their turn; more are refused
 * @param whole the most that one call takes from its turn on
 * @param wayBack after which time a device takes back what was not confirmed
 * @param testLogin how long a test login may take to arrive
 */
public record PushLimits(
        int shells, int agents, int waiting, Duration whole, Duration wayBack, Duration testLogin) {

    /** For a node that does other things beside it. */
    public static final PushLimits USUAL =
            new PushLimits(
                    16,
                    64,
                    10_000,
                    Duration.ofMinutes(4),
                    Duration.ofMinutes(5),
                    Duration.ofSeconds(15));
}
