package io.understudy.node.availability;

import io.understudy.core.view.AvailabilityView;
import io.understudy.core.view.AvailabilityView.BackupVerification;
import io.understudy.core.view.AvailabilityView.DailyUptime;
import io.understudy.core.view.AvailabilityView.InstanceUptime;
import io.understudy.core.view.AvailabilityView.IntervalUptime;
import io.understudy.core.view.AvailabilityView.OutagePeriod;
import io.understudy.core.view.AvailabilityView.ServiceUptime;
import io.understudy.core.view.AvailabilityView.Uptime;
import io.understudy.node.availability.HistoryEntry.Kind;
import java.time.Duration;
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
    private static final int MAX_INTERVALS = 60;
    private static final List<Integer> INTERVAL_MINUTES = List.of(1, 5, 15, 30, 60);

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
            List<HistoryEntry> serviceEntries,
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
        List<ServiceUptime> services = new ArrayList<>();
        List<OutagePeriod> serviceOutages = new ArrayList<>();
        Map<String, Map<String, List<HistoryEntry>>> byService = byService(serviceEntries);
        for (String name : byInstance.keySet()) {
            InstanceTimelines own =
                    InstanceTimelines.of(
                            name,
                            byInstance.get(name),
                            byService.getOrDefault(name, Map.of()),
                            from,
                            to);
            if (!own.whole().isEmpty() || configured.contains(name)) {
                List<OutagePeriod> found = own.whole().outages(now, own.services());
                timelines.add(own.whole());
                instances.add(new InstanceUptime(name, own.whole().uptime(from, to), found.size()));
                outages.addAll(found);
            }
            for (String service : own.services().keySet()) {
                Timeline timeline = own.services().get(service);
                List<OutagePeriod> found = timeline.outages(now, Map.of(service, timeline));
                services.add(
                        new ServiceUptime(name, service, timeline.uptime(from, to), found.size()));
                serviceOutages.addAll(found);
            }
        }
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
                missingNodes,
                services,
                newest(serviceOutages, limit),
                intervals(timelines));
    }

    /** Groups entries by instance, then by service. */
    private static Map<String, Map<String, List<HistoryEntry>>> byService(
            List<HistoryEntry> entries) {
        Map<String, Map<String, List<HistoryEntry>>> grouped = new TreeMap<>();
        for (HistoryEntry entry : entries) {
            String[] names = entry.instance().split("/", 2);
            grouped.computeIfAbsent(names[0], any -> new TreeMap<>())
                    .computeIfAbsent(names[names.length - 1], any -> new ArrayList<>())
                    .add(entry);
        }
        return grouped;
    }

    private static List<IntervalUptime> intervals(List<Timeline> timelines) {
        long first = timelines.stream().flatMapToLong(Timeline::bounds).min().orElse(0);
        long last = timelines.stream().flatMapToLong(Timeline::bounds).max().orElse(0);
        List<IntervalUptime> intervals = new ArrayList<>();
        for (int minutes : INTERVAL_MINUTES) {
            long step = Duration.ofMinutes(minutes).toMillis();
            long start = first / step * step;
            if (last - start <= MAX_INTERVALS * step) {
                for (long at = start; at < last; at += step) {
                    Uptime uptime = sum(timelines, Math.max(first, at), Math.min(last, at + step));
                    intervals.add(new IntervalUptime(Instant.ofEpochMilli(at).toString(), uptime));
                }
                break;
            }
        }
        return intervals;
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
