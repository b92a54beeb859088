package io.understudy.core.explain;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A change of the configuration, as far as it concerns one part of an instance.
 *
 * @param part a key of {@link io.understudy.core.config.change.InstanceSettings}
 * @param previous the configuration version that it replaced
 * @param rollback whether it returned the part to earlier settings
 */
public record PartChange(
        String part, String by, long ageMillis, String previous, boolean rollback) {

    /** A failure that begins later than this after a change is not attributed to it. */
    public static final Duration SUSPECT_FOR = Duration.ofMinutes(10);

    /** The other node may apply a change, and fail, before this one has learned of it. */
    private static final long LEAD_MILLIS = 1_000;

    /**
     * Returns the change that a failure followed.
     *
     * @param changes of the part that failed, newest first
     * @param failingMillis how long ago the failure began
     */
    public static Optional<PartChange> suspect(List<PartChange> changes, long failingMillis) {
        return changes.stream()
                .takeWhile(change -> !change.rollback)
                .filter(change -> change.ageMillis + LEAD_MILLIS >= failingMillis)
                .filter(change -> change.ageMillis - failingMillis <= SUSPECT_FOR.toMillis())
                .findFirst();
    }

    /** Returns the placeholders of the texts that name it. */
    public Map<String, String> values() {
        return Map.of(
                "changer",
                HeadlineValues.person(by),
                "parts",
                part,
                "seconds",
                Long.toString(ageMillis / 1000),
                "version",
                previous);
    }
}
