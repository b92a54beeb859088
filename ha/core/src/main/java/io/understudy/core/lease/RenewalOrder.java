package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.time.Moment;
import java.time.Duration;

/**
 * The recovery manager's permission for the guard to renew one lease. It is issued only while this
 * node's own vote is reserved for the lease, so the vote of one other voter makes a majority.
 *
 * @param entry what the voters are asked for
 * @param right for how long a renewal lets the instance run
 * @param deadline the end of the right that the recovery manager has obtained itself
 * @param until the guard sends nothing after this moment
 */
public record RenewalOrder(
        InstanceName instance,
        LeaseRenewal.Entry entry,
        Duration right,
        Moment deadline,
        Moment until) {}
