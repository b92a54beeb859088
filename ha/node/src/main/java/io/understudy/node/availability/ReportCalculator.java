package io.understudy.node.availability;

import io.understudy.core.view.AvailabilityView;
import io.understudy.core.view.AvailabilityView.BackupVerification;
import io.understudy.core.view.AvailabilityView.DailyUptime;
import io.understudy.core.view.AvailabilityView.InstanceUptime;
import io.understudy.core.view.AvailabilityView.OutagePeriod;
import io.understudy.core.view.AvailabilityView.Uptime;
import io.understudy.node.availability.HistoryEntry.Kind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Calculates the availability report of one period. Pure. */
final class ReportCalculator {

    private static final int RECENT_DAYS = 30;

    private final LocalDate firstDay;
    private final ZoneId zone;
    private final long now;
    private final long from;
    private final long to;

    /**
     * @param month empty for the last 30 days
     */
    ReportCalculator(Optional<YearMonth> month, ZoneId zone, Instant now) {
        LocalDate tomorrow = LocalDate.ofInstant(now, zone).plusDays(1);
        this.zone = zone;
        this.now = now.toEpochMilli();
        firstDay = month.map(one -> one.atDay(1)).orElse(tomorrow.minusDays(RECENT_DAYS));
        from = startOf(firstDay);
        long end = startOf(month.map(one -> one.plusMonths(1).atDay(1)).orElse(tomorrow));
        to = Math.max(from, Math.min(end, this.now));
    }

    private long startOf(LocalDate day) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    /**
     * @param configured the instances that are listed even without records
     */
    AvailabilityView report(
            List<HistoryEntry> entries,
            Collection<String> configured,
            List<String> missingNodes,
            int limit) {
        Map<String, List<HistoryEntry>> byInstance = new TreeMap<>();
        configured.forEach(name -> byInstance.put(name, new ArrayList<>()));
        entries.forEach(
                e -> byInstance.computeIfAbsent(e.instance(), i -> new ArrayList<>()).add(e));
        List<Timeline> timelines = new ArrayList<>();
        List<InstanceUptime> instances = new ArrayList<>();
        List<OutagePeriod> outages = new ArrayList<>();
        byInstance.forEach(
                (name, own) -> {
                    Timeline timeline = new Timeline(name, own, from, to);
                    if (!timeline.isEmpty() || configured.contains(name)) {
                        List<OutagePeriod> found = timeline.outages(now);
                        timelines.add(timeline);
                        instances.add(
                                new InstanceUptime(name, timeline.uptime(from, to), found.size()));
                        outages.addAll(found);
                    }
                });
        List<BackupVerification> verifications = verifications(entries);
        return new AvailabilityView(
                Instant.ofEpochMilli(from).toString(),
                Instant.ofEpochMilli(to).toString(),
                zone.getId(),
                sum(timelines, from, to),
                instances,
                days(timelines),
                newest(outages, limit),
                outages.size(),
                verifications.stream().limit(limit).toList(),
                verifications.size(),
                missingNodes);
    }

    private static List<OutagePeriod> newest(List<OutagePeriod> outages, int limit) {
        return outages.stream()
                .map(outage -> Map.entry(Instant.parse(outage.from()), outage))
                .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
                .limit(limit)
                .map(Map.Entry::getValue)
                .toList();
    }

    private static Uptime sum(List<Timeline> timelines, long start, long end) {
        return timelines.stream()
                .map(timeline -> timeline.uptime(start, end))
                .reduce(Uptime::plus)
                .orElse(Uptime.of(0, 0, end - start));
    }

    private List<DailyUptime> days(List<Timeline> timelines) {
        List<DailyUptime> days = new ArrayList<>();
        for (LocalDate day = firstDay; startOf(day) < to; day = day.plusDays(1)) {
            long end = Math.min(to, startOf(day.plusDays(1)));
            days.add(new DailyUptime(day.toString(), sum(timelines, startOf(day), end)));
        }
        return days;
    }

    private List<BackupVerification> verifications(List<HistoryEntry> entries) {
        // The present belongs to the period; the first moment of the next month does not.
        long end = to == now ? to + 1 : to;
        return entries.stream()
                .filter(e -> e.kind() == Kind.VERIFICATION && e.from() >= from && e.from() < end)
                .sorted(Comparator.comparingLong(HistoryEntry::from).reversed())
                .map(
                        e ->
                                new BackupVerification(
                                        Instant.ofEpochMilli(e.from()).toString(),
                                        e.node(),
                                        e.instance().isEmpty() ? null : e.instance(),
                                        e.subject(),
                                        e.detail().isEmpty(),
                                        e.detail().isEmpty() ? null : e.problem()))
                .toList();
    }
}
