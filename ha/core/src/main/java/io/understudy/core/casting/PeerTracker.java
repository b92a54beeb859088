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

    private Optional<CastingStatus> status = Optional.empty();
    private Optional<Moment> readyAt = Optional.empty();
    private Optional<Moment> withdrawnSince = Optional.empty();
    private Moment statusAt;
    private Moment heardAt;
    private Moment observedAt;
    private Moment resumedAt;
    private Moment recordChangedAt;
    private boolean everHeard;
    private boolean hadGateway = true;

    PeerTracker(Moment started) {
        statusAt = started;
        heardAt = started;
        observedAt = started;
        resumedAt = started;
        recordChangedAt = started;
    }

    /**
     * @param longestTick a longer time since the last observation is a pause of this node
     */
    void observe(CastingFacts facts, Duration longestTick, boolean keeper) {
        if (facts.now().since(observedAt).compareTo(longestTick) > 0) {
            resumedAt = facts.now();
        }
        observedAt = facts.now();
        facts.lastBeat().ifPresent(this::heard);
        if (!keeper && heardAt.isAfter(statusAt.plus(CALLS_LOST))) {
            readyAt = Optional.empty();
        }
    }

    void heard(Moment at) {
        everHeard = true;
        heardAt = Moment.later(heardAt, at);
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

    /** Returns whether this node has not paused since it last found the other node ready. */
    boolean isUnbroken() {
        return readyAt.filter(at -> !at.isBefore(resumedAt)).isPresent();
    }

    /** Returns whether the other node had its gateway when it last answered. */
    boolean hadGateway() {
        return hadGateway;
    }

    boolean hasResumedSince(Moment since) {
        return resumedAt.isAfter(since);
    }

    boolean wasEverHeard() {
        return everHeard;
    }
}
