package io.understudy.backup.cluster;

import io.understudy.core.time.Schedule;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * The backups that a new log needs between two scheduled times. They must not push older archives
 * out.
 */
final class ExtraArchives {

    static final int MAX = 10;

    private ExtraArchives() {}

    /**
     * Returns how many of the archives are extra ones, back to the oldest of {@code keep} regular
     * ones.
     */
    static int among(List<ZonedDateTime> archives, Schedule schedule, int keep) {
        List<ZonedDateTime> oldestFirst = archives.stream().sorted().toList();
        int extra = 0;
        int regular = 0;
        for (int i = oldestFirst.size() - 1; i > 0 && regular < keep; i--) {
            if (schedule.next(oldestFirst.get(i - 1))
                    .filter(oldestFirst.get(i)::isBefore)
                    .isPresent()) {
                extra++;
            } else {
                regular++;
            }
        }
        return Math.min(extra, MAX);
    }
}
