package io.understudy.core.procedure;

import io.understudy.core.time.Schedule;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * When an instance is rehearsed.
 *
 * @param windowMillis a rehearsal never starts later than this after its time
 * @param handled ISO 8601; no time up to this one is due any more
 */
public record RehearsalSchedule(
        String instance,
        String schedule,
        String zone,
        long windowMillis,
        RehearsalSettings settings,
        String handled) {

    /** Returns the latest time that has come and was neither rehearsed nor skipped. */
    public Optional<Instant> due(Instant now) {
        return Schedule.of(schedule)
                .last(now.atZone(ZoneId.of(zone)))
                .map(ZonedDateTime::toInstant)
                .filter(time -> time.isAfter(Instant.parse(handled)));
    }

    public RehearsalSchedule handledUntil(Instant time) {
        return new RehearsalSchedule(
                instance, schedule, zone, windowMillis, settings, time.toString());
    }
}
