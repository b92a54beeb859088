package io.understudy.core.copy;

import io.understudy.core.time.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * Whether a run by schedule is due.
 *
 * @param now whether one is to begin now
 * @param next when the next one comes by schedule; empty: never
 * @param missed the newest time at which one should have begun and did not, if that is longer ago
 *     than {@link #ON_TIME}; the same until a run begins, so whoever alarms remembers it
 */
public record Due(boolean now, Optional<ZonedDateTime> next, Optional<ZonedDateTime> missed) {

    /** A run that begins at most this long after its time is on time. */
    public static final Duration ON_TIME = Duration.ofMinutes(5);

    /**
     * By how much a begin may lie ahead, as after a correction of the clock. One further ahead says
     * nothing; without that, a clock that was once wrong by a year would stop copies for a year.
     */
    private static final Duration AHEAD = Duration.ofDays(1);

    /**
     * Decides.
     *
     * @param schedule when runs begin
     * @param begun when the last run began, on whichever node, well or not; when the schedule was
     *     changed, if that is later, as nobody has missed what it would have asked for before;
     *     empty: there was none yet
     * @param since from when this node has served the instance; counts only while there was no run,
     *     so that a new instance is not copied at once
     * @param makeUp whether a missed run begins as soon as it can
     * @param now the time, in the schedule's time zone
     */
    public static Due of(
            Schedule schedule,
            Optional<Instant> begun,
            Instant since,
            boolean makeUp,
            ZonedDateTime now) {

        Instant covered =
                begun.filter(b -> isCredible(b, now.toInstant())).orElse(since.minusNanos(1));
        Optional<ZonedDateTime> open =
                schedule.last(now).filter(time -> time.toInstant().isAfter(covered));
        Optional<ZonedDateTime> missed = open.filter(time -> time.plus(ON_TIME).isBefore(now));
        boolean run = open.isPresent() && (missed.isEmpty() || makeUp);
        return new Due(run, schedule.next(now), missed);
    }

    /** Returns false for a stored time that only a wrong clock can have written. */
    public static boolean isCredible(Instant stored, Instant now) {
        return !stored.isAfter(now.plus(AHEAD));
    }
}
