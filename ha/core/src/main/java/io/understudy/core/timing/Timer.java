package io.understudy.core.timing;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** The durations of {@link Timers} as data: the key in a group file, and the bounds of each. */
public enum Timer {
    /** Below 20 ms the scheduler's own jitter is as large. */
    HEARTBEAT_INTERVAL("heartbeat-interval", millis(20), seconds(60), Timers::heartbeatInterval),
    HEARTBEAT_SILENCE("heartbeat-silence", millis(100), seconds(600), Timers::heartbeatSilence),
    PROOF_AFTER("proof-after", millis(50), seconds(600), Timers::proofAfter),
    /** Below 300 ms nothing would be left beside the time to stop. */
    LEASE("lease", millis(300), seconds(600), Timers::lease),
    RENEW_EVERY("renew-every", millis(50), seconds(120), Timers::renewEvery),
    /** Below 100 ms the guard could not have killed in time. */
    LEASE_MARGIN("lease-margin", millis(100), seconds(300), Timers::leaseMargin),
    /** Zero: the guard renews nothing. */
    MANAGER_TIMEOUT("manager-timeout", millis(0), seconds(600), Timers::managerTimeout),
    FREEZE_LIMIT("freeze-limit", seconds(1), hours(1), Timers::freezeLimit),
    RELAX_AFTER("relax-after", millis(100), seconds(600), Timers::relaxAfter),
    REPLICATION_TIMEOUT("replication-timeout", seconds(2), seconds(30), Timers::replicationTimeout),
    /** Zero: at once. */
    SERVICE_DELAY("service-delay", millis(0), hours(24), Timers::serviceDelay),
    PROBE_INTERVAL("probe-interval", millis(100), seconds(600), Timers::probeInterval),
    PROBE_LIMIT("probe-limit", millis(50), seconds(600), Timers::probeLimit),
    START_LIMIT("start-limit", seconds(1), hours(24), Timers::startLimit),
    STOP_LIMIT("stop-limit", millis(500), hours(1), Timers::stopLimit),
    HAND_OVER_LIMIT("hand-over-limit", millis(500), hours(1), Timers::handOverLimit),
    FAILED_RETRY("failed-retry", seconds(1), hours(24), Timers::failedRetry),
    FALLBACK_HEALTHY("fallback-healthy", millis(0), hours(24), Timers::fallbackHealthy),
    /** For clients, kept and published. */
    RELOGIN_LEAST("relogin-least", millis(0), hours(24), Timers::reloginLeast),
    /** For clients, kept and published. */
    RELOGIN_MOST("relogin-most", millis(0), hours(24), Timers::reloginMost);

    /** A key that group files may have, and that has no effect: a lease says how long it lasts. */
    public static final String CHALLENGE_FACTOR = "challenge-factor";

    private final String key;
    private final Duration least;
    private final Duration most;
    private final Function<Timers, Duration> getter;

    Timer(String key, Duration least, Duration most, Function<Timers, Duration> getter) {
        this.key = key;
        this.least = least;
        this.most = most;
        this.getter = getter;
    }

    /** Returns its name in a group file. */
    public String key() {
        return key;
    }

    /**
     * Returns whether a group may set it. The heartbeat's timers are the members': every member
     * must judge the others by the interval at which they really send.
     */
    public boolean ofGroup() {
        return this != HEARTBEAT_INTERVAL && this != HEARTBEAT_SILENCE && this != PROOF_AFTER;
    }

    /** Returns the smallest value that can be honoured. */
    public Duration least() {
        return least;
    }

    /** Returns the largest value that makes sense. */
    public Duration most() {
        return most;
    }

    /** Returns its value in {@code timers}. */
    public Duration in(Timers timers) {
        return getter.apply(timers);
    }

    /** Returns the key of each timer that a group may set. */
    public static List<String> keys() {
        return Arrays.stream(values()).filter(Timer::ofGroup).map(Timer::key).toList();
    }

    private static Duration millis(long value) {
        return Duration.ofMillis(value);
    }

    private static Duration seconds(long value) {
        return Duration.ofSeconds(value);
    }

    private static Duration hours(long value) {
        return Duration.ofHours(value);
    }
}
