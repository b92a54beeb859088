package io.understudy.core.casting;

import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/** Tracks how long the other node has been missing, and whether it may have gone on alone. */
final class PeerTracker {

    /** An older status is not acted on. */
    private static final Duration STATUS_LIFETIME = Duration.ofSeconds(1);

    /** If heartbeats arrive but calls fail, the keeper asks this much later than in silence. */
    private static final Duration CALLS_GRACE = Duration.ofSeconds(2);

    /** In the same case, the other node must assume after this long that the keeper has won. */
    private static final Duration CALLS_LOST = Duration.ofMillis(1_500);

    /** After a pause of this node, the other one gets this long to be heard. */
    private static final Duration AFTER_PAUSE = Duration.ofMillis(300);

    /** The last answer of the gateway is up to one probe interval older than a pause. */
    private static final Duration PROBE_PHASE = Duration.ofMillis(150);

    /** During a longer interruption the other host may have booted, and got an operator's order. */
    private static final Duration SILENCE_OUTLASTS = Duration.ofMinutes(1);

    private final CastingRules rules;
    private Optional<CastingStatus> status = Optional.empty();
    private Optional<Moment> readyAt = Optional.empty();
    private Optional<Moment> withdrawnSince = Optional.empty();
    private Moment statusAt;
    private Moment heardAt;
    private Moment observedAt;
    private Moment resumedAt;
    private Moment brokenUntil;
    private Moment gatewayAt;
    private Moment recordChangedAt;
    private boolean provenSilence;
    private boolean everHeard;
    private boolean hadGateway = true;

    PeerTracker(Moment started, CastingRules rules) {
        this.rules = rules;
        statusAt = started;
        heardAt = started;
        observedAt = started;
        resumedAt = started;
        brokenUntil = started;
        gatewayAt = started.minus(SILENCE_OUTLASTS);
        recordChangedAt = started;
    }

    void observe(CastingFacts facts, Arbiter arbiter, boolean keeper) {
        Duration pause = facts.now().since(observedAt);
        observedAt = facts.now();
        if (pause.compareTo(
                        arbiter == Arbiter.FENCE ? arbiter.longestPause(keeper) : AnswerStreak.GAP)
                > 0) {
            resumed(observedAt, pause, arbiter.longestPause(keeper));
        }
        facts.lastBeat().ifPresent(this::heard);
        if (!keeper && heardAt.isAfter(statusAt.plus(CALLS_LOST))) {
            readyAt = Optional.empty();
        }
        // A gap in the gateway's answers cannot hide a vote won by fencing: that ends this process.
        if (arbiter == Arbiter.GATEWAY) {
            facts.gateway().ifPresent(answers -> observeGateway(answers, facts, keeper));
        }
    }

    private void observeGateway(AnswerStreak answers, CastingFacts facts, boolean keeper) {
        if (answers.first().isAfter(gatewayAt)) {
            resumed(
                    answers.first(),
                    answers.first().since(gatewayAt),
                    Arbiter.GATEWAY.longestPause(keeper).plus(PROBE_PHASE));
        }
        gatewayAt = answers.last();
        Duration wanted =
                keeper
                        ? Arbiter.GATEWAY.keeperDelay()
                        : Arbiter.GATEWAY.otherDelay(facts.fenceTime());
        provenSilence |=
                rules.mayAsk(isUnbroken())
                        && !gatewayAt.isBefore(heardAt.plus(wanted))
                        && !gatewayAt.isBefore(resumedAt.plus(wanted));
    }

    /** Notes the end of a pause, or of a gap in the gateway's answers. */
    private void resumed(Moment at, Duration gap, Duration tolerated) {
        resumedAt = at.isAfter(resumedAt) ? at : resumedAt;
        if (gap.compareTo(tolerated) > 0) {
            brokenUntil = resumedAt;
        }
        provenSilence &= gap.compareTo(SILENCE_OUTLASTS) <= 0;
    }

    void heard(Moment at) {
        everHeard = true;
        if (at.isAfter(heardAt)) {
            heardAt = at;
            provenSilence = false;
        }
    }

    /** Ignores the answer to a request from before this node's record changed. */
    void received(CastingStatus theirs, CastingRecord ours, Moment requested, Moment now) {
        heard(now);
        if (requested.isBefore(recordChangedAt) || requested.isBefore(statusAt)) {
            return;
        }
        status = Optional.of(theirs);
        statusAt = requested;
        hadGateway = theirs.gateway();
        withdrawnSince =
                theirs.withdrawn() ? withdrawnSince.or(() -> Optional.of(now)) : Optional.empty();
        if (theirs.record().role() == CastingRole.ALONE || theirs.record().term() > ours.term()) {
            readyAt = Optional.empty();
        } else if (theirs.ready() && theirs.record().term() == ours.term()) {
            readyAt = Optional.of(requested);
        }
    }

    /**
     * @param ready whether the other node cannot have won the new record's term yet
     */
    void recordChanged(Moment now, boolean ready) {
        status = Optional.empty();
        withdrawnSince = Optional.empty();
        readyAt = ready ? Optional.of(now) : Optional.empty();
        recordChangedAt = now;
        provenSilence = false;
    }

    Optional<CastingStatus> status(Moment now) {
        return status.filter(known -> now.isBefore(statusAt.plus(STATUS_LIFETIME)));
    }

    /** Returns for how long the other node has been silent, or unable to vote. */
    Duration absence(Moment now, boolean keeper) {
        Moment since = keeper ? Moment.earlier(heardAt, statusAt.plus(CALLS_GRACE)) : heardAt;
        return now.since(
                isWithdrawn(now) ? Moment.earlier(since, withdrawnSince.orElseThrow()) : since);
    }

    boolean isWithdrawn(Moment now) {
        return status(now).filter(CastingStatus::withdrawn).isPresent();
    }

    /** Returns whether the other node cannot have won the vote since it was last found ready. */
    boolean isUnbroken() {
        return provenSilence || readyAt.filter(at -> !at.isBefore(brokenUntil)).isPresent();
    }

    /**
     * Returns whether this node, running and connected, has heard nothing for longer than the other
     * node may be interrupted. That node then cannot ask until the two have talked again.
     */
    boolean hasProvenSilence() {
        return provenSilence;
    }

    /** Returns whether its absence is longer than its silence, with no interruption here. */
    boolean isAbsentThoughHeard(Moment now, boolean keeper) {
        return absence(now, keeper).compareTo(now.since(heardAt)) > 0
                && readyAt.filter(at -> !at.isBefore(resumedAt)).isPresent();
    }

    /** Returns whether the other node had its gateway when it last answered. */
    boolean hadGateway() {
        return hadGateway;
    }

    boolean hasJustResumed(Moment now) {
        return now.isBefore(resumedAt.plus(AFTER_PAUSE));
    }

    boolean wasEverHeard() {
        return everHeard;
    }
}
