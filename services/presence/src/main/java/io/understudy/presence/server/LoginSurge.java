package io.understudy.presence.server;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Recognises that many users are logging in. A health check then waits in the same queue as they do
 * and may time out, although the server works.
 */
final class LoginSurge {

    private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int MIN_LOGINS = 20;

    private int sessions;
    private int logins;
    private long windowStart;
    private OptionalLong lastSeen = OptionalLong.empty();

    /** Takes the current number of sessions. */
    synchronized void observe(int current, long nanos) {
        if (logins == 0 || nanos - windowStart > WINDOW_NANOS) {
            logins = 0;
            windowStart = nanos;
        }
        logins += Math.max(0, current - sessions);
        sessions = current;
        if (logins >= MIN_LOGINS) {
            logins = 0;
            lastSeen = OptionalLong.of(nanos);
        }
    }

    synchronized boolean isUnderWay(long nanos) {
        return lastSeen.isPresent() && nanos - lastSeen.getAsLong() <= WINDOW_NANOS;
    }
}
