package io.understudy.ejb.imports;

import static io.understudy.ejb.management.BuiltInService.AAA;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceFixture;
import io.understudy.node.task.ClusterJobs;
import io.understudy.node.task.JobHandle;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetReport;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports of several chunks on PostgreSQL. Each service tests its own rules for rows. */
@Tag("servers")
class ImportServiceTest {

    private static final int ROWS = 2_500;
    private static final String FILE =
            IntStream.rangeClosed(1, ROWS)
                    .mapToObj(i -> "u" + i + ",new\n")
                    .collect(Collectors.joining("", "name,note\n", ""));
    private static final ImportRequest IMPORT = new ImportRequest("notes", "", "ann", "", "");
    private static final ImportRequest PREVIEW = new ImportRequest("notes", "", "", "", "");
    private static final String BLOCKED = " FROM pg_stat_activity WHERE wait_event_type = 'Lock'";

    private static PartPostgres postgres;
    private static BeanContainer beans;
    private static ImportService imports;

    @Alternative
    @Priority(1)
    static class NoteTargets extends ImportTargets {
        @Override
        public ImportTarget of(BuiltInService service) {
            return new NoteTarget(service, "past");
        }
    }

    private record NoteTarget(BuiltInService service, String table) implements ImportTarget {
        @Override
        public Map<String, RowStore<?>> stores(Connection connection, boolean writes)
                throws SQLException {
            BoundSql.change(
                    connection,
                    writes ? "SET LOCAL lock_timeout = 0" : "SET TRANSACTION READ ONLY");
            return Map.of("notes", new NoteStore());
        }
    }

    @BeforeAll
    static void start(@TempDir Path run) throws Exception {
        postgres = new PartPostgres();
        postgres.query(
                """
                CREATE TABLE note (name text PRIMARY KEY, text text);
                CREATE TABLE past (id bigserial PRIMARY KEY, kind text, made timestamptz DEFAULT now(),
                    maker text, undone timestamptz, remained integer DEFAULT 0);
                CREATE TABLE past_row (import bigint REFERENCES past ON DELETE CASCADE, name text,
                    former text, later text NOT NULL, PRIMARY KEY (import, name))
                """);
        ServiceFixture.publish(
                run, AAA, new ServiceDescriptor(postgres.place(), run.resolve("state"), Map.of()));
        beans = new BeanContainer(run, NoteTargets.class);
        imports = beans.get(ImportService.class);
    }

    @AfterAll
    static void stop() throws Exception {
        beans.close();
        postgres.close();
    }

    @BeforeEach
    void reset() throws Exception {
        postgres.query(
                "TRUNCATE note, past CASCADE; INSERT INTO note VALUES ('u1', 'new'), ('u2400', 'old')");
    }

    @AfterEach
    void nothingIsLeftBehind() throws Exception {
        assertEquals(List.of(), openSpoolFiles());
        assertEquals(List.of(), beans.get(ClusterJobs.class).running());
        assertEquals(
                "0", postgres.query("SELECT count(*) FROM pg_class WHERE relpersistence = 't'"));
    }

    @Test
    void aPreviewCountsAllChunksInAReadOnlyTransaction() throws Exception {
        SheetReport report = imports.run(AAA, PREVIEW, stream(FILE));
        assertEquals(
                List.of(ROWS - 2, 1, 1, 20),
                List.of(report.made(), report.changed(), report.same(), report.preview().size()));
        assertUnchanged();
    }

    @Test
    void undoRevertsAllChunksOnceAndKeepsLaterEdits() throws Exception {
        long id = imports.run(AAA, IMPORT, stream(FILE)).id();
        assertEquals("2500", postgres.query("SELECT count(*) FROM note WHERE text = 'new'"));
        postgres.query("UPDATE note SET text = 'edited' WHERE name IN ('u2', 'u2500')");
        PastImport undone = imports.undo(AAA, id);
        assertEquals(List.of(ROWS - 1, 2), List.of(undone.rows(), undone.left()));
        assertEquals("u1=new u2=edited u2400=old u2500=edited", notes());
        assertEquals(
                Kind.NOT_FOUND,
                assertThrows(ServiceException.class, () -> imports.undo(AAA, id)).kind());
    }

    @Test
    void errorsInTheLastChunkKeepAllRowsOut() throws Exception {
        SheetReport report = imports.run(AAA, IMPORT, stream(FILE + "u7,again\na\0b,x\n"));
        assertEquals(
                List.of("2502 TWICE", "2503 NO_TEXT"),
                report.faults().stream().map(error -> error.row() + " " + error.code()).toList());
        assertUnchanged();
    }

    @Test
    void aConnectionLostInTheLastChunkStoresNothingAndARetryWorks() throws Exception {
        try (Connection other = postgres.place().connect(PartDatabase.Wanted.WRITABLE)) {
            ImportJob job = startBlockedBy(other);
            postgres.query("SELECT pg_terminate_backend(pid)" + BLOCKED);
            assertEquals("import-database-lost", errorOf(job));
        }
        assertUnchanged();
        assertEquals(ROWS - 2, imports.run(AAA, IMPORT, stream(FILE)).made());
    }

    @Test
    void aRunningJobShowsProgressHasNoFileNameAndRollsBackWhenStopped() throws Exception {
        ImportJob job;
        try (Connection other = postgres.place().connect(PartDatabase.Wanted.WRITABLE)) {
            job = startBlockedBy(other);
            assertEquals(
                    new ImportJob.Progress(ImportPhase.STORING, 2_000, ROWS - 1), job.progress());
            assertEquals(2_000, beans.get(ClusterJobs.class).running().get(0).done());
            assertEquals(
                    List.of(true),
                    openSpoolFiles().stream().map(name -> name.endsWith("(deleted)")).toList());
            beans.get(ImportSteps.class).stop(job.id());
        }
        assertEquals("import-stopped", errorOf(job));
        assertUnchanged();
    }

    @Test
    void theClusterLockRefusesAnImportButNotAPreview() throws Exception {
        JobHandle held = beans.get(ClusterJobs.class).tryLock("import", "aaa").orElseThrow();
        try (held) {
            assertEquals("import-running-on", refusal(IMPORT));
            assertEquals(ROWS, imports.run(AAA, PREVIEW, stream(FILE)).rows());
        }
    }

    @Test
    void aJobBeyondTheLimitIsRefused() throws Exception {
        List<ImportJob> running = new ArrayList<>();
        while (running.size() < ImportJobRegistry.MAX_RUNNING) {
            running.add(beans.get(ImportJobRegistry.class).create(AAA, PREVIEW));
        }
        try {
            assertEquals("import-too-many", refusal(PREVIEW));
        } finally {
            running.forEach(job -> beans.get(ImportSteps.class).cleanUp(job.id()));
        }
    }

    @Test
    void theHistoryKeepsTwentyImports() throws Exception {
        postgres.query(
                "INSERT INTO past (kind, maker) SELECT 'notes', n FROM generate_series(1, 20) n");
        imports.run(AAA, IMPORT, stream("name,note\nu1,x\n"));
        assertEquals("20", postgres.query("SELECT count(*) FROM past"));
        assertEquals("2", imports.history(AAA).get(19).who());
    }

    /** Starts an import whose last chunk waits for a row lock of another connection. */
    private static ImportJob startBlockedBy(Connection other) throws Exception {
        BoundSql.number(other, "SELECT 1 FROM note WHERE name = 'u2400' FOR UPDATE");
        ImportJob job = imports.start(AAA, IMPORT, stream(FILE));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> postgres.query("SELECT pid" + BLOCKED) != null);
        return job;
    }

    private static String errorOf(ImportJob job) throws Exception {
        return job.completion().toCompletableFuture().get(1, TimeUnit.MINUTES).error().key();
    }

    private static String refusal(ImportRequest request) {
        return assertThrows(ServiceException.class, () -> imports.start(AAA, request, stream(FILE)))
                .key();
    }

    private static void assertUnchanged() throws Exception {
        assertEquals("u1=new u2400=old", notes());
        assertEquals(List.of(), imports.history(AAA));
    }

    private static String notes() throws SQLException {
        return postgres.query(
                "SELECT string_agg(name || '=' || text, ' ' ORDER BY name) FROM note");
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> openSpoolFiles() throws IOException {
        List<String> open = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    open.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException closedMeanwhile) {
                    continue;
                }
            }
        }
        return open.stream().filter(name -> name.contains("understudy-import")).toList();
    }
}
