package io.understudy.backup.cluster;

import io.understudy.backup.repository.ArchiveName;
import io.understudy.core.time.Schedule;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides which archives of one place are kept. Only periods that have an archive count, so a pause
 * of the backups or a clock that jumps ahead deletes nothing more. Damaged archives displace no
 * intact ones.
 *
 * @param last how many of the newest are kept; scheduled and manual archives count separately
 * @param periods apply to scheduled archives
 */
record Retention(int last, StorageOptions periods, Schedule schedule, ZoneId zone) {
    /** A little less than a day, so that the next nightly backup deletes what this one spares. */
    private static final Duration GRACE = Duration.ofHours(20);

    /**
     * @param expired oldest first
     * @param withoutLog kept only for their week or month, outside the recovery window
     */
    record Decision(List<ArchiveName> expired, Set<ArchiveName> withoutLog) {}

    /**
     * @param verified counts as the newest even if the clock was set back; without it nothing
     *     expires
     */
    Decision decide(
            Collection<ArchiveName> all, Set<ArchiveName> damaged, Optional<ArchiveName> verified) {
        if (verified.filter(all::contains).isEmpty()) {
            return new Decision(List.of(), Set.of());
        }
        ArchiveName latest = verified.get();
        List<ArchiveName> alike =
                all.stream()
                        .filter(one -> one.scheduled() == latest.scheduled())
                        .sorted(
                                Comparator.<ArchiveName, Boolean>comparing(latest::equals)
                                        .thenComparing(ArchiveName.ORDER)
                                        .reversed())
                        .toList();
        Set<ArchiveName> recent = new HashSet<>();
        Set<ArchiveName> older = new HashSet<>();
        for (List<ArchiveName> counted :
                List.of(alike, alike.stream().filter(one -> !damaged.contains(one)).toList())) {
            int extra = 0;
            if (latest.scheduled()) {
                extra =
                        ExtraArchives.among(
                                counted.stream().map(one -> one.created().atZone(zone)).toList(),
                                schedule,
                                last);
                recent.addAll(lastOfEach(counted, day -> day, periods.keepDaily()));
                older.addAll(
                        lastOfEach(
                                counted, day -> day.with(DayOfWeek.MONDAY), periods.keepWeekly()));
                older.addAll(lastOfEach(counted, YearMonth::from, periods.keepMonthly()));
            }
            counted.stream().limit(last + extra).forEach(recent::add);
        }
        older.removeAll(recent);
        return new Decision(
                alike.stream()
                        .filter(one -> !recent.contains(one) && !older.contains(one))
                        .sorted(ArchiveName.ORDER)
                        .toList(),
                older);
    }

    /**
     * Returns the archives that have expired only within the last day. A restore may be reading
     * them.
     */
    List<ArchiveName> justExpired(
            Collection<ArchiveName> all, Set<ArchiveName> damaged, ArchiveName latest) {
        List<ArchiveName> yesterday =
                all.stream()
                        .filter(
                                one ->
                                        one.scheduled() == latest.scheduled()
                                                && Duration.between(one.created(), latest.created())
                                                                .abs()
                                                                .compareTo(GRACE)
                                                        > 0)
                        .toList();
        List<ArchiveName> before =
                decide(yesterday, damaged, yesterday.stream().max(ArchiveName.ORDER)).expired();
        return decide(all, damaged, Optional.of(latest)).expired().stream()
                .filter(one -> !before.contains(one))
                .sorted(ArchiveName.ORDER)
                .limit(ExtraArchives.MAX)
                .toList();
    }

    private List<ArchiveName> lastOfEach(
            List<ArchiveName> newestFirst, Function<LocalDate, Object> period, int count) {
        Map<Object, ArchiveName> found = new LinkedHashMap<>();
        newestFirst.forEach(
                one ->
                        found.putIfAbsent(
                                period.apply(LocalDate.ofInstant(one.created(), zone)), one));
        return found.values().stream().limit(count).toList();
    }
}
