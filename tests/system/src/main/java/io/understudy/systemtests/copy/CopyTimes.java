package io.understudy.systemtests.copy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What a {@link ColdCopyBenchmark} has measured, as a table of docs/reference/benchmarks.md. */
final class CopyTimes {

    private final Map<Key, List<Time>> all = new LinkedHashMap<>();

    /**
     * What is measured several times.
     *
     * @param again whether there was an older copy, and 1 % of the rows had changed since
     * @param way in words; ours is {@link ColdCopyBenchmark#OURS}
     */
    record Key(DataSet data, boolean again, String way) {}

    /**
     * One copy.
     *
     * @param usable until the standby's database could be used
     * @param checked until its rows were counted too
     */
    record Time(Duration usable, Duration checked) {}

    void add(Key key, Time time) {
        all.computeIfAbsent(key, k -> new ArrayList<>()).add(time);
    }

    /** Returns the lines of the table. */
    List<String> table() {
        List<String> lines = new ArrayList<>();
        lines.add(
                "| data | copy | way | runs | usable: median | least | most | counted too: median |"
                        + " ours to usable | ours to counted |");
        lines.add("|---|---|---|---|---|---|---|---|---|---|");
        all.forEach((key, times) -> lines.add(row(key, times)));
        return lines;
    }

    private String row(Key key, List<Time> times) {
        List<Duration> usable = times.stream().map(Time::usable).sorted().toList();
        Optional<Duration> ours =
                Optional.ofNullable(
                                all.get(new Key(key.data(), key.again(), ColdCopyBenchmark.OURS)))
                        .map(t -> median(t, Time::checked));
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %d | %s | %s | %s | %s | %s | %s |",
                key.data().database(),
                key.again() ? "after 1 % changed" : "first",
                key.way(),
                times.size(),
                seconds(median(times, Time::usable)),
                seconds(usable.get(0)),
                seconds(usable.get(usable.size() - 1)),
                seconds(median(times, Time::checked)),
                ratio(ours, median(times, Time::usable)),
                ratio(ours, median(times, Time::checked)));
    }

    private static Duration median(List<Time> times, Function<Time, Duration> figure) {
        List<Duration> sorted = times.stream().map(figure).sorted().toList();
        int half = sorted.size() / 2;
        return sorted.size() % 2 == 1
                ? sorted.get(half)
                : sorted.get(half - 1).plus(sorted.get(half)).dividedBy(2);
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
    }

    private static String ratio(Optional<Duration> ours, Duration other) {
        return ours.map(
                        o ->
                                String.format(
                                        Locale.ROOT,
                                        "%.2f",
                                        (double) o.toNanos() / other.toNanos()))
                .orElse("");
    }
}
