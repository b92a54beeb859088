package io.understudy.cli.copy;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.PreflightView;
import io.understudy.json.Json;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/** What nodes answer about the cold copies of {@code nms}: alpha serves it, beta stands by. */
final class Views {

    static final String BASE = "/api/v1/instances/nms/copies";
    static final String MONDAY = "2026-11-16T02:00:11Z";
    static final String TUESDAY = "2026-11-17T02:00:09Z";
    static final String PERF_SET = "20261117T020009123Z-alpha-7f3a";

    private Views() {}

    static String json(Object view) {
        try {
            return Json.builder().build().writeValueAsString(view);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** perf_db is well on beta; vlan_db has changes of beta's own there. */
    static CopiesView copies(String answers, String active) {
        CopiesView.Copy sent =
                new CopiesView.Copy(
                        "alpha", PERF_SET, TUESDAY, 7, null, null, false, null, false, null);
        CopiesView.Copy restored =
                new CopiesView.Copy(
                        "beta", PERF_SET, TUESDAY, 7, PERF_SET, TUESDAY, false, null, true, null);
        CopySetView.Drill drill =
                new CopySetView.Drill(
                        "old",
                        MONDAY,
                        false,
                        61_000,
                        Phrase.plain("Table port has 11 rows in place of 12."));
        CopiesView.Copy own =
                new CopiesView.Copy(
                        "beta",
                        "20261117T020010456Z-alpha-00c1",
                        TUESDAY,
                        7,
                        "20261116T020010456Z-alpha-91d0",
                        MONDAY,
                        true,
                        "20261117T020010456Z-alpha-00c1",
                        false,
                        drill);
        return new CopiesView(
                "nms",
                answers,
                "2026-11-17T14:03:20Z",
                active,
                "STANDBY",
                "02:00",
                "Asia/Shanghai",
                "2026-11-18T02:00:00+08:00",
                List.of(
                        new CopiesView.OfNode("alpha", "AUTOMATIC_BACKUP", true),
                        new CopiesView.OfNode("beta", "AUTOMATIC_RESTORE", true)),
                List.of(
                        database("perf_db", "GOOD", 43_391L, sent, restored),
                        database("vlan_db", "LATE", 129_789L, own),
                        database("a_database_with_quite_a_long_name", "NONE", null),
                        new CopiesView.Database(
                                "live_db",
                                "REPLICATED",
                                false,
                                "copies/replicated/nms/live_db",
                                true,
                                true,
                                false,
                                "LATE",
                                129_789L,
                                List.of())),
                List.of(
                        run("RUNNING", part("perf_db", "DUMPING", "RUNNING", 45, null)),
                        run("FAILED", part("vlan_db", "LOADING", "FAILED", null, "No space."))));
    }

    private static CopiesView.Database database(
            String name, String level, Long age, CopiesView.Copy... copies) {
        return new CopiesView.Database(
                name, "POSTGRESQL", true, null, true, true, true, level, age, List.of(copies));
    }

    static CopyRunView run(String state, CopyRunView.Part... parts) {
        return new CopyRunView(
                "r-17",
                "nms",
                "alpha",
                "BACKUP",
                state,
                "SCHEDULE",
                "2026-11-17T14:03:10Z",
                null,
                List.of(parts));
    }

    static CopyRunView.Part part(
            String database, String step, String state, Integer percent, String problem) {
        return new CopyRunView.Part(
                database,
                step,
                state,
                "beta",
                null,
                188_743_680L,
                null,
                percent,
                22_334_668L,
                65L,
                problem == null ? null : Phrase.plain(problem),
                problem == null ? null : Phrase.plain("Make room on beta."),
                List.of());
    }

    static List<CopySetView> sets() {
        CopySetView.Drill passed = new CopySetView.Drill(PERF_SET, TUESDAY, true, 12_300, null);
        return List.of(
                set(PERF_SET, "perf_db", TUESDAY, true, passed),
                set("20261117T020010456Z-alpha-00c1", "vlan_db", TUESDAY, false, null),
                set(
                        "20261116T020011000Z-node-of-a-long-name-55e2",
                        "perf_db",
                        MONDAY,
                        false,
                        null));
    }

    private static CopySetView set(
            String id, String database, String taken, boolean restored, CopySetView.Drill drill) {
        return new CopySetView(
                id,
                "nms",
                database,
                "beta",
                "PostgreSQL 15.14",
                taken,
                "alpha",
                4,
                818_000_000L,
                126_500_000L,
                false,
                Map.of("port", 12L),
                restored,
                drill);
    }

    static PreflightView preflight(boolean passed) {
        return new PreflightView(
                "nms",
                TUESDAY,
                passed,
                List.of(
                        new PreflightView.Check(
                                "OS",
                                null,
                                "PASSED",
                                "Debian 12",
                                "Debian 12",
                                null,
                                null,
                                Map.of(),
                                Map.of()),
                        new PreflightView.Check(
                                "SPACE",
                                "perf_db",
                                passed ? "WARNING" : "FAILED",
                                "212.4 GiB free, 1.1 GiB needed",
                                "0.4 GiB free, 1.1 GiB needed",
                                "Make room below the restore path on beta, or name another one.",
                                null,
                                Map.of(),
                                Map.of())));
    }
}
