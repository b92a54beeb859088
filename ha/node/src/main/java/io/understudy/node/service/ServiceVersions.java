package io.understudy.node.service;

import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.timing.Timers;
import java.util.Optional;

/**
 * A service as it is configured, as it was when what runs of it was started, and as it is started
 * next. Changed under the runner's lock; read by any thread.
 */
final class ServiceVersions {

    private volatile ServiceConfiguration configuration;
    private volatile Timers timers;
    private volatile Version present;
    private volatile Optional<Version> next = Optional.empty();
    private volatile boolean runs;

    /** A body, with the configuration and timers that it was made of. */
    private record Version(ServiceConfiguration of, Timers timers, ServiceBody body) {}

    ServiceVersions(ServiceConfiguration configuration, Timers timers, ServiceBody body) {
        this.configuration = configuration;
        this.timers = timers;
        this.present = new Version(configuration, timers, body);
    }

    /**
     * Takes a newer configuration; the body of what runs stays until that has {@link #ended}.
     *
     * @param fresh of the newer configuration, not started
     */
    void configure(ServiceConfiguration newer, Timers newTimers, ServiceBody fresh) {
        configuration = newer;
        timers = newTimers;
        boolean asItRuns = newer.equals(present.of()) && newTimers.equals(present.timers());
        next = asItRuns ? Optional.empty() : Optional.of(new Version(newer, newTimers, fresh));
        if (!runs) {
            ended();
        }
    }

    /** The present body is being started: from now on something of it may run. */
    void begun() {
        runs = kind().isStarted();
    }

    /** The present body has ended: the next one takes its place, if there is one. */
    void ended() {
        runs = false;
        next.ifPresent(version -> present = version);
        next = Optional.empty();
    }

    /** The present body was ended for the sake of the next one, which is being started. */
    void replaced() {
        ended();
        begun();
    }

    /** Returns whether something of the present body may run. */
    boolean run() {
        return runs;
    }

    /** Returns whether something runs that has to be ended before the next start. */
    boolean isOutdated() {
        return runs && next.isPresent();
    }

    /** Returns whether something runs that only another start makes as it is configured. */
    boolean waitsForStart() {
        // The comparison is long, and is asked for each second of every service.
        return isOutdated() && !present.of().runsLike(configuration);
    }

    ServiceConfiguration configuration() {
        return configuration;
    }

    /** Returns the configuration of what runs, or would. */
    ServiceConfiguration started() {
        return present.of();
    }

    Timers timers() {
        return timers;
    }

    /** Returns the body of what runs, or would. */
    ServiceBody body() {
        return present.body();
    }

    /** Returns the body that is started next. */
    ServiceBody nextBody() {
        return next.orElse(present).body();
    }

    /** Returns the kind of what runs, which may be another one than is configured. */
    ServiceKind kind() {
        return present.of().kind();
    }

    /** Returns how often the service is looked at. */
    long intervalNanos() {
        return configuration
                .interval()
                .or(nextBody()::interval)
                .orElse(timers.probeInterval())
                .toNanos();
    }
}
