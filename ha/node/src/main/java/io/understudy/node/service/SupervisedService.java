package io.understudy.node.service;

import io.understudy.core.config.service.ManualStop;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.config.service.StartMode;
import io.understudy.core.service.Endings;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import io.understudy.host.load.HostLoad;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One service's state and what it calls for next. It has no thread and does nothing outward: the
 * runner asks {@link #next}, does it elsewhere and reports back. Guarded by the runner's lock.
 */
final class SupervisedService {

    /** What is to be done for a service now. */
    enum Step {
        NOTHING,
        LAUNCH,
        PROBE
    }

    private static final Duration CALM = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** A service has so long after each start to show that it works, before the next one. */
    private static final Duration CHANCE = Duration.ofSeconds(1);

    /** A failure that was so long ago was not of late. */
    private static final Duration STEADY = Duration.ofMinutes(5);

    /** For so long, a stopped service that is not critical excuses the probes of the others. */
    private static final Duration EXCUSE = Duration.ofMinutes(10);

    private final ServiceVersions versions;

    /** Whether it was stopped behind this node's back, and is watched until it runs again. */
    private volatile boolean stoppedOutside;

    /** Whether another service is stopped so, without which this one may fail its probe. */
    private boolean excused;

    private volatile long answeredAt;
    private long launchBegan;

    private volatile ServiceCondition condition = ServiceCondition.STOPPED;
    private boolean idle;
    private Optional<Phrase> problem = Optional.empty();
    private boolean busy;

    /** Whether it is busy with a probe, and whether that probe has met a freeze. */
    private boolean probing;

    private boolean probeFrozen;

    /** Whether a manual start was requested since the last manual stop began. */
    private boolean startRequested;

    private volatile boolean handsOff;
    private long ticket;
    private CompletableFuture<Void> launching = CompletableFuture.completedFuture(null);
    private int restarts;
    private Optional<Endings> endings = Optional.empty();
    private long endedAt;

    /** How it failed on the other node, and when that was last reported. */
    private Optional<Phrase> peerFailure = Optional.empty();

    private long peerFailedAt;

    /** Whether its failure moves nothing, because it would fail on the other node too. */
    private boolean tolerated;

    /** The settings with which it last worked on this node. */
    private Optional<ServiceConfiguration> proven = Optional.empty();

    /**
     * Whether an operator has started it with other settings, which have not worked yet. Its
     * failure then moves nothing, because the standby would start it with the same ones.
     */
    private boolean onTrial;

    private BooleanSupplier othersWork = () -> false;
    private long since;
    private long launched;
    private long failedProbe;
    private ProbeResult.Outcome lastProbe = ProbeResult.Outcome.GOOD;
    private long nextAttempt;
    private long nextProbe;

    SupervisedService(ServiceConfiguration configuration, ServiceBody body, Timers timers) {
        this.versions = new ServiceVersions(configuration, timers, body);
        this.idle = configuration().mode() == StartMode.MANUAL;
    }

    /**
     * The service is watched and limited as configured from now on. What runs of it goes on as it
     * was started; its next start, whatever the cause, is that of {@code fresh}.
     */
    void configure(ServiceConfiguration newer, Timers timers, ServiceBody fresh, long now) {
        boolean otherMode = newer.mode() != configuration().mode();
        boolean watchedOnly = !versions.kind().isStarted();
        versions.configure(newer, timers, fresh);
        // Another command may well be the mend of what failed.
        endings = Optional.empty();
        // Neither the next look nor the next attempt waits for times of the former configuration.
        nextProbe = now;
        nextAttempt = now;
        if (watchedOnly && versions.kind().isStarted()) {
            ticket++;
            busy = false;
            condition = ServiceCondition.STOPPED;
        }
        if (otherMode && condition == ServiceCondition.STOPPED && problem.isEmpty()) {
            idle = newer.mode() == StartMode.MANUAL;
        }
    }

    /** Returns what of it is configured, runs, and is started next. */
    ServiceVersions versions() {
        return versions;
    }

    ServiceConfiguration configuration() {
        return versions.configuration();
    }

    String name() {
        return configuration().name();
    }

    ServiceBody body() {
        return versions.body();
    }

    /** Names the step given out last; only its result is taken. */
    long ticket() {
        return ticket;
    }

    /** Voids the step given out last; returns when a launch among them has shown its process. */
    CompletableFuture<Void> quiesce() {
        ticket++;
        busy = false;
        return launching;
    }

    /** The worker of a launch is done with it, however it went. */
    CompletableFuture<Void> launching() {
        return launching;
    }

    /** Watched and not restarted, or looked after again. */
    void handsOff(boolean hold) {
        handsOff = hold;
    }

    ServiceCondition condition() {
        return condition;
    }

    /** Returns what is known of it; how often it failed also where it was moved away since. */
    ServiceFacts facts(long now) {
        boolean stopped = condition == ServiceCondition.STOPPED;
        boolean stays = onTrial && isCritical() && condition == ServiceCondition.FAILED;
        return new ServiceFacts(
                configuration().name(),
                isCritical(),
                stays ? ServiceCondition.DOWN : condition,
                restarts,
                stopped ? Optional.empty() : body().mainProcess(),
                onTrial && isCritical() && condition != ServiceCondition.RUNNING
                        ? problem.map(why -> Phrase.of("heard.new-settings", why))
                        : problem,
                idle,
                endingsOfLate(now));
    }

    /** Those after it may start: it works, or it is not needed and has had its chance. */
    boolean letsOthersStart() {
        return condition == ServiceCondition.RUNNING
                || idle
                || !isCritical()
                        && (condition == ServiceCondition.DOWN
                                || condition == ServiceCondition.FAILED);
    }

    boolean hasFailedCritically() {
        return condition == ServiceCondition.FAILED && isCritical() && !onTrial;
    }

    /** Moves on by what is known and says what to do; a step makes the service busy. */
    Step next(long now, boolean mayStart) {
        if (busy) {
            return Step.NOTHING;
        }
        Step step =
                switch (condition) {
                    case STOPPED -> whileStopped(now, mayStart);
                    case STARTING -> whileStarting(now);
                    case RUNNING -> whileRunning(now);
                    case DOWN -> whileDown(now);
                    case FAILED -> whileFailed(now);
                };
        if (step == Step.NOTHING) {
            return step;
        }
        busy = true;
        probing = step == Step.PROBE;
        probeFrozen = false;
        ticket++;
        if (step == Step.LAUNCH && onTrial && !hasNewSettings()) {
            // After a rollback it gets an ordinary start, whose failure counts.
            onTrial = false;
            condition = ServiceCondition.STOPPED;
        }
        if (step == Step.LAUNCH) {
            launching = new CompletableFuture<>();
            launchBegan = now;
            versions.begun();
        }
        if (step == Step.LAUNCH && condition == ServiceCondition.STOPPED) {
            condition = ServiceCondition.STARTING;
            since = now;
            restarts = 0;
            problem = Optional.empty();
        } else if (step == Step.LAUNCH) {
            restarts++;
            nextAttempt = now + spacing();
        }
        return step;
    }

    void launched(long now) {
        busy = false;
        launched = now;
        if (versions.kind() == ServiceKind.SYSTEMD && condition == ServiceCondition.STARTING) {
            // The unit's own limit has applied so far.
            since = now;
        }
        nextProbe = now;
        lastProbe = ProbeResult.Outcome.NOT_READY;
    }

    void launchFailed(Phrase why, long now) {
        busy = false;
        launched = 0;
        down(now, why, now + spacing());
    }

    /** Returns whether it can be frozen now: nothing starts or stops it at this moment. */
    boolean canFreeze() {
        return (!busy || probing) && body().canFreeze();
    }

    /** Its processes are frozen. Users have none, so the presence server must let them go. */
    void frozen() throws InterruptedException {
        probeFrozen = true;
        if (versions.kind() == ServiceKind.USERS) {
            ticket++;
            body().kill();
            stopped();
        }
    }

    /** Its processes run again, and have to pass a probe as after a start. */
    void thawed(long now) {
        if (condition == ServiceCondition.RUNNING
                || condition == ServiceCondition.DOWN
                || condition == ServiceCondition.STARTING) {
            condition = ServiceCondition.STARTING;
            since = now;
            nextProbe = now;
        }
    }

    void probed(ProbeResult result, long now) {
        busy = false;
        if (probeFrozen) {
            return;
        }
        long usual = ProbePace.whileRunning(now, versions.intervalNanos());
        followOperator(result, now);
        if (stoppedOutside) {
            nextProbe = usual;
            return;
        }
        boolean starting = condition != ServiceCondition.RUNNING;
        nextProbe = starting && !excused ? ProbePace.whileStarting(now, launched) : usual;
        lastProbe = result.outcome();
        if (lastProbe == ProbeResult.Outcome.BAD) {
            failedProbe = now;
        } else if (!result.good()) {
            nextProbe = ProbePace.whileWaiting(now, launched);
        }
        boolean blockedAtStart =
                condition == ServiceCondition.STARTING && lastProbe == ProbeResult.Outcome.BLOCKED;
        if (result.good()) {
            if (starting) {
                condition = ServiceCondition.RUNNING;
                since = now;
                nextProbe = usual;
            }
            prove(now);
            problem = Optional.empty();
            if (result.hasProblem()) {
                complain(result.problem());
            }
        } else if (starting && !blockedAtStart) {
            // In a crash loop, "it is still starting" would hide the cause most of the time.
            boolean justRestarted =
                    restarts > 0
                            && lastProbe == ProbeResult.Outcome.NOT_READY
                            && now - launched < CALM.toNanos();
            if (!justRestarted) {
                complain(result.problem());
            }
        } else {
            // The process lives: give it the time to come back before it is killed for a restart.
            down(
                    now,
                    result.problem(),
                    now
                            + (processEnded()
                                    ? spacing()
                                    : HostLoad.THIS_HOST
                                            .extend(Duration.ofNanos(spacing()))
                                            .toNanos()));
        }
    }

    /** A stop that somebody asked systemd for is no failure, and their start is a start. */
    private void followOperator(ProbeResult result, long now) {
        boolean stopped = result.outcome() == ProbeResult.Outcome.STOPPED;
        if (stopped != stoppedOutside) {
            stoppedOutside = stopped;
            idle = stopped;
            condition = stopped ? ServiceCondition.STOPPED : ServiceCondition.STARTING;
            since = now;
            launched = now;
            restarts = 0;
            problem = Optional.empty();
        }
        if (stopped) {
            complain(result.problem());
        }
    }

    /** Returns whether somebody has kept it stopped through systemd for at least this long. */
    boolean isStoppedOutside(long now, Duration least) {
        return stoppedOutside && now - since >= least.toNanos();
    }

    /** Returns whether the others may fail their probes because this one was stopped. */
    boolean excusesOthers(long now) {
        return stoppedOutside && (isCritical() || !isStoppedOutside(now, EXCUSE));
    }

    void excuse(boolean othersAreStopped) {
        excused = othersAreStopped;
    }

    /** Its configured probe has passed. Any thread. */
    void answered(long now) {
        answeredAt = now;
    }

    /** Returns whether its probe can wait, because each one is a line in its log. Any thread. */
    boolean hasJustAnswered(long now) {
        return condition == ServiceCondition.RUNNING
                && versions.kind() == ServiceKind.SYSTEMD
                && configuration().interval().isEmpty()
                && now - answeredAt < Probe.UNIT_INTERVAL.toNanos();
    }

    /** Returns the time that it claims for a stop; zero if it has failed. Any thread. */
    Duration ownStopLimit() {
        return condition == ServiceCondition.RUNNING || stoppedOutside
                ? body().stopLimit()
                : Duration.ZERO;
    }

    /** Returns how long systemd has taken to start it, which the group's limit does not include. */
    Duration unitStartTime(long now) {
        boolean launches = busy && !launching.isDone();
        return versions.kind() == ServiceKind.SYSTEMD
                        && (launches || condition != ServiceCondition.STOPPED)
                ? Duration.ofNanos(Math.max(0, (launches ? now : launched) - launchBegan))
                : Duration.ZERO;
    }

    /** A worker could not be had; asked again at the next tick. */
    void postponed() {
        busy = false;
        launching.complete(null);
    }

    void stopped() {
        stoppedOutside = false;
        tolerated = false;
        onTrial = false;
        busy = false;
        condition = ServiceCondition.STOPPED;
        problem = Optional.empty();
        restarts = 0;
        idle = configuration().mode() == StartMode.MANUAL;
        versions.ended();
    }

    /** It was stopped to be started again at once. */
    void stoppedForRestart() {
        stopped();
        endings = Optional.empty();
        idle = false;
        onTrial = hasNewSettings();
    }

    private boolean hasNewSettings() {
        return proven.filter(settings -> !settings.runsLike(configuration())).isPresent();
    }

    /** It could not be stopped; it goes on counting as running. */
    void notStopped(Phrase why) {
        busy = false;
        if (condition == ServiceCondition.STOPPED) {
            condition = ServiceCondition.DOWN;
        }
        complain(why);
    }

    /** After a failure that an operator or the recovery manager had mended: a fresh start. */
    void again() {
        if (condition == ServiceCondition.FAILED && isCritical() && !idle) {
            ticket++;
            busy = false;
            condition = ServiceCondition.STOPPED;
        }
    }

    /** It is being stopped by hand: no step is given out until that has ended. */
    CompletableFuture<Void> beginManualStop() {
        CompletableFuture<Void> begun = quiesce();
        busy = true;
        probing = false;
        startRequested = false;
        return begun;
    }

    /** It was stopped by hand; with {@link ManualStop#MOVE} that counts as a failure. */
    void stoppedByHand() {
        if (startRequested) {
            stoppedForRestart();
            return;
        }
        stopped();
        endings = Optional.empty();
        idle = true;
        complain(Phrase.of("heard.by-hand"));
        if (isCritical() && configuration().manualStop() == ManualStop.MOVE) {
            condition = ServiceCondition.FAILED;
        }
    }

    /** It may be started though its mode is manual, or it was stopped by hand. */
    void startByHand() {
        if (stoppedOutside && probing) {
            ticket++;
            busy = false;
        }
        stoppedOutside = false;
        startRequested = true;
        idle = false;
        problem = Optional.empty();
        if (condition == ServiceCondition.FAILED) {
            condition = ServiceCondition.STOPPED;
        }
        onTrial |= condition == ServiceCondition.STOPPED && hasNewSettings();
    }

    boolean busy() {
        return busy;
    }

    /**
     * Returns for how many nanoseconds nothing is to be done or asked while it goes on running; 0
     * if there is something now.
     */
    long settledFor(long now) {
        boolean settled =
                condition == ServiceCondition.RUNNING
                        && !busy
                        && restarts == 0
                        && now - nextProbe < 0
                        && !processEnded();
        return settled ? nextProbe - now : 0;
    }

    /** Returns in how many nanoseconds a start wants to be looked at again; 0 if none does. */
    long startsIn(long now) {
        return condition == ServiceCondition.STARTING && !busy ? Math.max(0, nextProbe - now) : 0;
    }

    private Step whileStopped(long now, boolean mayStart) {
        if (stoppedOutside) {
            return probeIfDue(now);
        }
        return mayStart && !idle ? Step.LAUNCH : Step.NOTHING;
    }

    private Step whileStarting(long now) {
        if (processEnded()) {
            return ended(now, now);
        }
        if (excused) {
            since = now;
        }
        Duration limit = versions.timers().startLimit();
        if (now - since > limit.toNanos()) {
            fail(Phrase.of("heard.not-in-time", limit.toSeconds()));
            return Step.NOTHING;
        }
        return probeIfDue(now);
    }

    /** For a service that runs. New settings must work for a while. */
    private void prove(long now) {
        onTrial &= now - since < CALM.toNanos();
        if (!onTrial) {
            proven = Optional.of(versions.started());
        }
    }

    private Step whileRunning(long now) {
        prove(now);
        if (processEnded()) {
            return ended(now, restarts == 0 ? now : now + spacing());
        }
        if (now - since > Math.max(configuration().delay().toNanos(), CALM.toNanos())) {
            restarts = 0;
        }
        tolerated &= now - since < STEADY.toNanos();
        return probeIfDue(now);
    }

    /** A start command that only sets something going needs seconds at most. */
    private Step ended(long now, long attempt) {
        down(now, ending(), attempt);
        if (now - launched < CALM.toNanos() && body().startsInVain()) {
            fail(ending());
            return Step.NOTHING;
        }
        return whileDown(now);
    }

    private Step whileDown(long now) {
        if (excused && !processEnded()) {
            since = now;
            nextAttempt = now + spacing();
            return probeIfDue(now);
        }
        if (processEnded() && launched != 0) {
            // Says more than the probe of what is no longer there.
            complain(ending());
        }
        boolean attemptsLeft = restarts < configuration().restarts();
        boolean mayRestart = !handsOff && attemptsLeft && versions.kind().isStarted();
        // Time alone says nothing: on a busy host it passes without a probe.
        boolean hadItsChance =
                processEnded()
                        || isUnresponsive()
                                && failedProbe - launched
                                        >= HostLoad.THIS_HOST.extend(CHANCE).toNanos();
        // A process that has exited is not merely slow.
        Duration delay =
                processEnded()
                        ? configuration().delay()
                        : HostLoad.THIS_HOST.extend(configuration().delay());
        boolean delayOver = now - since >= delay.toNanos();
        if (delayOver && !isCritical() && !processEnded()) {
            // No move waits for this service, so it gets what a slow probe has kept from it.
            if (!isUnresponsive()) {
                return probeIfDue(now);
            }
            if (mayRestart && hadItsChance && restarts == 0) {
                return Step.LAUNCH;
            }
        }
        if (delayOver || !attemptsLeft && processEnded() && now - nextAttempt >= 0) {
            fail(problem.orElse(Phrase.of("heard.not-well")));
            return Step.NOTHING;
        }
        if (mayRestart && hadItsChance && now - nextAttempt >= 0) {
            return Step.LAUNCH;
        }
        return processEnded() ? Step.NOTHING : probeIfDue(now);
    }

    /** A critical failure is the recovery manager's to settle; others are tried again, calmly. */
    private Step whileFailed(long now) {
        if (hasFailedCritically() && !handsOff) {
            return Step.NOTHING;
        }
        if (handsOff) {
            boolean gone = processEnded() && !versions.kind().isOutside();
            return gone ? Step.NOTHING : probeIfDue(now);
        }
        if (onTrial && versions.waitsForStart()
                || versions.kind().isOutside() && now - nextAttempt >= 0) {
            return Step.LAUNCH;
        }
        if (versions.kind() == ServiceKind.PROBE || !processEnded() && !staysUnresponsive()) {
            return probeIfDue(now);
        }
        if (now - nextAttempt >= 0) {
            return Step.LAUNCH;
        }
        return processEnded() ? Step.NOTHING : probeIfDue(now);
    }

    /** Returns whether the last probe failed in a way that a restart may cure. */
    private boolean isUnresponsive() {
        return lastProbe == ProbeResult.Outcome.BAD;
    }

    /** Returns whether its process lives, has had all the time for a start, and does not work. */
    private boolean staysUnresponsive() {
        long allowed = Math.max(versions.timers().startLimit().toNanos(), RETRY.toNanos());
        return (versions.kind() == ServiceKind.PROCESS || versions.kind() == ServiceKind.CONTAINER)
                && configuration().restarts() > 0
                && isUnresponsive()
                && failedProbe - launched >= allowed;
    }

    private Step probeIfDue(long now) {
        boolean settled =
                !(configuration().probe() instanceof Probe.Alive)
                        || now - launched >= body().settle().toNanos();
        return settled && now - nextProbe >= 0 ? Step.PROBE : Step.NOTHING;
    }

    private void down(long now, Phrase why, long attempt) {
        if (condition == ServiceCondition.FAILED) {
            nextAttempt = now + RETRY.toNanos();
            complain(why);
            return;
        }
        if (condition != ServiceCondition.DOWN) {
            since = now;
            boolean worked = condition == ServiceCondition.RUNNING;
            endings = Endings.after(endingsOfLate(now), worked, why);
            endedAt = now;
        }
        condition = ServiceCondition.DOWN;
        nextAttempt = attempt;
        complain(why);
    }

    private Optional<Endings> endingsOfLate(long now) {
        return now - endedAt > STEADY.toNanos() ? Optional.empty() : endings;
    }

    /** Notes that it made the instance fail on the other node. */
    void failedOnPeer(Phrase how, long now, BooleanSupplier otherServicesWork) {
        peerFailure = Optional.of(how);
        peerFailedAt = now;
        othersWork = otherServicesWork;
    }

    boolean isCritical() {
        return !tolerated && configuration().critical();
    }

    private void fail(Phrase why) {
        tolerated |=
                peerFailure.isPresent()
                        && endedAt - peerFailedAt < STEADY.toNanos()
                        && peerFailure
                                .map(Phrase::toString)
                                .equals(endings.map(last -> last.last().toString()))
                        && othersWork.getAsBoolean();
        condition = ServiceCondition.FAILED;
        nextAttempt += RETRY.toNanos();
        complain(why);
        problem =
                problem.map(
                        words ->
                                words.find("heard.see-log").isPresent()
                                        ? words
                                        : Phrase.of("heard.see-log", words));
    }

    /** Notes why it does not work: a sentence about the service, unless it is one already. */
    private void complain(Phrase why) {
        boolean whole =
                Set.of(
                                "heard.see-log",
                                "heard.service",
                                "service.not-stopped",
                                "service.process-alive")
                        .contains(why.key());
        problem = Optional.of(whole ? why : Phrase.of("heard.service", name(), why));
    }

    private boolean processEnded() {
        return versions.kind().isStarted() && body().hasEnded();
    }

    private Phrase ending() {
        return body().ended().orElse(Phrase.of("heard.not-running"));
    }

    private long spacing() {
        return configuration().delay().toNanos() / (configuration().restarts() + 1);
    }
}
