package io.understudy.web.copy;

import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopyRunView.Part;
import io.understudy.core.view.CopyRunView.Passed;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.CopySetView.Drill;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A fortnight of copies of instance {@code nms}: two databases, one night on which a disk was full.
 */
public final class CopySamples {

    /** When all of this is told. */
    public static final Instant NOW = Instant.parse("2026-01-02T12:00:00Z");

    private static final List<String> DATABASES = List.of("config_db", "perf_db");
    private static final long MEGABYTE = 1_000_000;
    private static final int BAD_NIGHT = 6;

    private CopySamples() {}

    private static Instant night(int ago) {
        return Instant.parse("2026-01-02T03:00:00Z").minus(Duration.ofDays(ago));
    }

    private static String set(int ago, String database) {
        return "2026-set-%02d-%s".formatted(50 - ago, database);
    }

    private static long size(int ago, String database) {
        return (database.equals("config_db") ? 1200 : 18_400 - 90L * ago) * MEGABYTE;
    }

    private static Part done(int ago, String database) {
        long bytes = size(ago, database);
        long millis = bytes / (25 * MEGABYTE) * 1000;
        return new Part(
                database,
                "ENDED",
                "DONE",
                "beta",
                set(ago, database),
                bytes,
                bytes,
                100,
                null,
                null,
                null,
                null,
                List.of(
                        new Passed("DUMPING", "alpha", millis, bytes),
                        new Passed("SENDING", "alpha", millis / 8, bytes),
                        new Passed("LOADING", "beta", millis / 2, bytes),
                        new Passed("CHECKING", "beta", 4200, 0)));
    }

    private static Part failed(String database) {
        return new Part(
                database,
                "ENDED",
                "FAILED",
                "alpha",
                null,
                300 * MEGABYTE,
                null,
                null,
                null,
                null,
                Phrase.of("heard.copy-disk-full", "/srv/copies", "12 MB"),
                Phrase.of("heard.do-make-room"),
                List.of(new Passed("DUMPING", "alpha", 14_000, 300 * MEGABYTE)));
    }

    private static CopyRunView run(
            String id, String state, String by, Instant begun, Instant ended, List<Part> parts) {
        return new CopyRunView(
                id,
                "nms",
                "alpha",
                "BACKUP",
                state,
                by,
                begun.toString(),
                ended == null ? null : ended.toString(),
                parts);
    }

    /** Returns what both nodes remember of fourteen nights. */
    public static CopyHistoryView history() {
        List<CopyRunView> runs = new ArrayList<>();
        List<CopySetView> sets = new ArrayList<>();
        for (int ago = 0; ago < 14; ago++) {
            int night = ago;
            boolean bad = ago == BAD_NIGHT;
            List<Part> parts =
                    DATABASES.stream()
                            .map(d -> bad && d.equals("perf_db") ? failed(d) : done(night, d))
                            .toList();
            Instant begun = night(ago);
            Instant ended = begun.plusSeconds(bad ? 240 : 1100 - 9L * ago);
            String state = bad ? "FAILED" : "DONE";
            runs.add(run("night-" + ago, state, "SCHEDULE", begun, ended, parts));
            for (String database : DATABASES) {
                if (ago < 7 && !(bad && database.equals("perf_db"))) {
                    sets.add(kept(ago, database, "beta"));
                    sets.add(kept(ago, database, "alpha"));
                }
            }
        }
        return new CopyHistoryView("nms", "alpha", List.of(), sets, runs);
    }

    private static CopySetView kept(int ago, String database, String node) {
        String id = set(ago, database);
        String tried = night(ago).plusSeconds(4000).toString();
        Drill drill =
                ago == 2
                        ? new Drill(id, tried, true, 93_000, null)
                        : ago == 4 && database.equals("perf_db")
                                ? new Drill(
                                        id,
                                        tried,
                                        false,
                                        9000,
                                        Phrase.plain("Table ports has 11 of 12 rows."))
                                : null;
        return new CopySetView(
                id,
                "nms",
                database,
                node,
                "PostgreSQL 15.14",
                night(ago).plusSeconds(1).toString(),
                "alpha",
                7,
                size(ago, database),
                size(ago, database) / 4,
                false,
                Map.of(),
                ago == 0 && node.equals("beta"),
                drill);
    }

    /**
     * Returns how the copies are.
     *
     * @param node who answers
     * @param running whether a run is under way
     */
    public static CopiesView copies(String node, boolean running) {
        Part dumping =
                new Part(
                        "perf_db",
                        "DUMPING",
                        "RUNNING",
                        "alpha",
                        null,
                        8_200 * MEGABYTE,
                        18_400 * MEGABYTE,
                        44,
                        26 * MEGABYTE,
                        392L,
                        null,
                        null,
                        List.of());
        Part loading =
                new Part(
                        "config_db",
                        "LOADING",
                        "RUNNING",
                        "beta",
                        "set",
                        700 * MEGABYTE,
                        1200 * MEGABYTE,
                        58,
                        60 * MEGABYTE,
                        8L,
                        null,
                        null,
                        List.of(
                                new Passed("DUMPING", "alpha", 47_000, 1200 * MEGABYTE),
                                new Passed("SENDING", "alpha", 6000, 1200 * MEGABYTE)));
        CopyRunView now =
                run(
                        "run-now",
                        "RUNNING",
                        "zhou.min from 10.77.9.14",
                        NOW.minusSeconds(318),
                        null,
                        List.of(loading, dumping));
        return new CopiesView(
                "nms",
                node,
                NOW.toString(),
                "alpha",
                "STANDBY",
                "03:00",
                "Europe/Berlin",
                "2026-01-03T02:00:00Z",
                List.of(
                        new CopiesView.OfNode("alpha", "AUTOMATIC_BACKUP", true),
                        new CopiesView.OfNode("beta", "AUTOMATIC_RESTORE", true)),
                DATABASES.stream().map(CopySamples::database).toList(),
                running ? List.of(now) : List.of());
    }

    private static CopiesView.Database database(String name) {
        return new CopiesView.Database(
                name,
                "POSTGRESQL",
                true,
                null,
                true,
                true,
                true,
                "GOOD",
                32_400L,
                List.of(copy(name, "alpha"), copy(name, "beta")));
    }

    private static CopiesView.Copy copy(String database, String node) {
        String taken = night(0).toString();
        boolean live = node.equals("beta");
        return new CopiesView.Copy(
                node,
                set(0, database),
                taken,
                7,
                live ? set(0, database) : null,
                live ? taken : null,
                false,
                null,
                live,
                null);
    }
}
