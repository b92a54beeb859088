package io.understudy.core.procedure;

import java.time.Instant;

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

    public RehearsalSchedule handledUntil(Instant time) {
        return new RehearsalSchedule(
                instance, schedule, zone, windowMillis, settings, time.toString());
    }
}
