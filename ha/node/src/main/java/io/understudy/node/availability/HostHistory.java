package io.understudy.node.availability;

import io.understudy.core.capacity.ConnectionBudget.Peak;
import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.capacity.DiskForecast;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.HostHistoryView;
import io.understudy.core.view.HostHistoryView.HostSeries;
import io.understudy.core.view.LagSample;
import io.understudy.node.availability.HistoryEntry.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The resource usage of all nodes: the peak of each minute for an hour, and of each half hour for a
 * week. Any thread; no method waits for a disk or a peer.
 */
public final class HostHistory {

    private static final int MAX_ENTRIES = 50_000;

    /** Shares are stored in millionths. */
    private static final double WHOLE = 1e6;

    /** Its name is the subject of an entry. */
    private enum Resolution {
        MINUTE(Duration.ofMinutes(1), Duration.ofHours(1)),
        HALF_HOUR(Duration.ofMinutes(30), Duration.ofDays(7));

        final long step;
        final long retention;

        Resolution(Duration step, Duration retention) {
            this.step = step.toMillis();
            this.retention = retention.toMillis();
        }

        static Resolution of(Duration period) {
            return period.toMillis() > MINUTE.retention ? HALF_HOUR : MINUTE;
        }

        boolean has(HistoryEntry entry) {
            return entry.subject().equals(name());
        }
    }

    private record Series(Kind kind, String object, String node) {}

    private final String self;
    private final InstantSource wall;
    private final HistoryStore store = new HistoryStore(MAX_ENTRIES, 0);

    HostHistory(String self, InstantSource wall) {
        this.self = self;
        this.wall = wall;
    }

    /** Records the used shares of this host's processors and memory, from 0 to 1. */
    public void recordLoad(double cpu, double memory) {
        add(Kind.CPU, "", Math.round(cpu * WHOLE));
        add(Kind.MEMORY, "", Math.round(memory * WHOLE));
    }

    /** Records the used share of a disk of this host, from 0 to 1. */
    public void recordDisk(String mountPoint, double used) {
        add(Kind.DISK, mountPoint, Math.round(used * WHOLE));
    }

    /** Records the connections of a database on this host. */
    public void recordConnections(InstanceName instance, String database, ConnectionUsage usage) {
        add(Kind.CONNECTIONS, instance + "/" + database, usage.used());
        add(Kind.CONNECTION_LIMIT, instance + "/" + database, usage.limit());
    }

    void recordLag(long bytes) {
        add(Kind.LAG, "", bytes);
    }

    /**
     * Returns a sample for every interval of the period, with the highest lag that any node saw.
     */
    List<LagSample> lag(Duration period) {
        Resolution resolution = Resolution.of(period);
        Map<Long, Long> bytes =
                select(Kind.LAG, "", resolution)
                        .collect(
                                Collectors.toMap(
                                        HistoryEntry::from, HistoryEntry::value, Math::max));
        long last = wall.millis() / resolution.step * resolution.step;
        return LongStream.rangeClosed(1 - period.toMillis() / resolution.step, 0)
                .map(offset -> last + offset * resolution.step)
                .mapToObj(at -> new LagSample(Instant.ofEpochMilli(at).toString(), bytes.get(at)))
                .toList();
    }

    private void add(Kind kind, String object, long value) {
        for (Resolution resolution : Resolution.values()) {
            long start = wall.millis() / resolution.step * resolution.step;
            store.add(
                    new HistoryEntry(
                            kind, object, self, start, start, resolution.name(), "", value));
        }
    }

    /** Returns when a disk of this host will be full; see {@link DiskForecast}. */
    public Optional<Duration> timeUntilFull(String mountPoint, double used) {
        NavigableMap<Long, Double> shares = new TreeMap<>();
        select(Kind.DISK, mountPoint, Resolution.HALF_HOUR)
                .filter(entry -> entry.node().equals(self))
                .forEach(entry -> shares.put(entry.from(), entry.value() / WHOLE));
        return DiskForecast.timeLeft(shares, wall.millis(), used);
    }

    /** Returns the week's peak of a database on any node, with the lowest of the latest limits. */
    public Optional<Peak> connectionPeak(InstanceName instance, String database) {
        String object = instance + "/" + database;
        long used =
                select(Kind.CONNECTIONS, object, Resolution.HALF_HOUR)
                        .mapToLong(HistoryEntry::value)
                        .max()
                        .orElse(0);
        Map<String, Long> limits = new HashMap<>();
        select(Kind.CONNECTION_LIMIT, object, Resolution.MINUTE)
                .sorted(Comparator.comparingLong(HistoryEntry::from))
                .forEach(entry -> limits.put(entry.node(), entry.value()));
        return limits.values().stream()
                .min(Long::compare)
                .map(limit -> new Peak((int) used, limit.intValue()));
    }

    private Stream<HistoryEntry> select(Kind kind, String object, Resolution resolution) {
        return store
                .select(e -> e.kind() == kind && e.instance().equals(object) && resolution.has(e))
                .stream();
    }

    HostHistoryView view(Duration period) {
        Resolution resolution = Resolution.of(period);
        long now = wall.millis();
        List<HistoryEntry> entries =
                store.select(
                        e ->
                                resolution.has(e)
                                        && e.kind() != Kind.LAG
                                        && e.from() > now - period.toMillis()
                                        && e.from() <= now);
        long first = entries.stream().mapToLong(HistoryEntry::from).min().orElse(Long.MAX_VALUE);
        List<Long> times =
                Stream.iterate(first, at -> at <= now, at -> at + resolution.step).toList();
        Map<Series, Map<Long, Double>> values =
                new TreeMap<>(
                        Comparator.comparing(Series::kind)
                                .thenComparing(Series::object)
                                .thenComparing(Series::node));
        for (HistoryEntry entry : entries) {
            values.computeIfAbsent(
                            new Series(entry.kind(), entry.instance(), entry.node()),
                            any -> new HashMap<>())
                    .put(entry.from(), displayed(entry));
        }
        List<HostSeries> series = new ArrayList<>();
        values.forEach(
                (key, byTime) ->
                        series.add(
                                new HostSeries(
                                        key.node(),
                                        key.kind().name(),
                                        key.object().isEmpty() ? null : key.object(),
                                        times.stream().map(byTime::get).toList())));
        return new HostHistoryView(
                times.stream().map(at -> Instant.ofEpochMilli(at).toString()).toList(), series);
    }

    private static double displayed(HistoryEntry entry) {
        boolean count = entry.kind() == Kind.CONNECTIONS || entry.kind() == Kind.CONNECTION_LIMIT;
        return count ? (double) entry.value() : Math.round(entry.value() / WHOLE * 1000) / 10.0;
    }

    void dropExpired() {
        long now = wall.millis();
        for (Resolution resolution : Resolution.values()) {
            store.removeAll(
                    store.select(
                            e ->
                                    resolution.has(e)
                                            && Math.abs(now - e.from()) > resolution.retention));
        }
    }

    HistoryStore store() {
        return store;
    }
}
