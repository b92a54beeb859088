package io.understudy.aaa.traffic;

import java.time.Instant;

/**
 * When a client was last served, and when it last was not. What has not happened is null.
 *
 * @param failureCause the name of a {@link FailureCause}
 * @param failureAddress the sender, which matters for a client that is a subnet
 */
public record ClientActivity(
        Instant lastSuccess, Instant lastFailure, String failureCause, String failureAddress) {

    /** The client has sent nothing. */
    public static final ClientActivity NONE = new ClientActivity(null, null, null, null);
}
