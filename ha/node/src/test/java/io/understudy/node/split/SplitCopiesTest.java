package io.understudy.node.split;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.casting.SettledSplit;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.SplitReport.SplitTable;
import io.understudy.host.process.StopMode;
import io.understudy.node.access.ColdData;
import io.understudy.node.access.ServedRecord;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Splits;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.postgresql.DatabasePair;
import io.understudy.storage.postgresql.QuickDirectory;
import io.understudy.storage.postgresql.SharedBinaries;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.testsupport.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** A split between two real servers, from the settlement to the drop. Alpha loses. */
@Tag("servers")
class SplitCopiesTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Epoch EPOCH = new Epoch(2);
    private static final InstanceName NMS = InstanceName.of("nms");
    private static final SettledSplit SPLIT =
            new SettledSplit(
                    "7", Instant.EPOCH, NodeName.of("beta"), NodeName.of("alpha"), Set.of(NMS));

    private static final String SHARED =
            """
            CREATE TABLE users (id int PRIMARY KEY, line text, photo bytea);
            INSERT INTO users VALUES (1, 'same', NULL), (2, NULL, NULL), (3, 'deleted', NULL);
            CREATE TABLE keyless (n int, j json);
            INSERT INTO keyless VALUES (1, '{}');
            CREATE TABLE same AS SELECT now() AS t, 0.1::float8 AS f, '1 day'::interval AS i;
            CREATE TABLE altered AS SELECT 1 AS a;
            CREATE TABLE no_columns ();
            """;

    private static final String ON_LOSER =
            """
            UPDATE users SET line = '' WHERE id = 2;
            DELETE FROM users WHERE id = 3;
            INSERT INTO users VALUES (4, '李伟,"한"', decode('00ff', 'hex'));
            INSERT INTO keyless VALUES (1, '{}'), (1, '{}');
            ALTER TABLE altered ADD "B%s" int DEFAULT 2;
            CREATE TABLE "../表" AS SELECT n, repeat(E'語\\n', CASE n WHEN 1 THEN 99999 ELSE 1 END)
              AS t FROM generate_series(1, 6000) n;
            SELECT lo_from_bytea(4711, 'ab');
            """;

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private final List<String> events = new ArrayList<>();
    private final SplitEvents log = (code, severity, details) -> events.add(code);
    private DatabasePair pair;
    private LocalSplitNode loser;
    private LocalSplitNode winner;
    private Splits splits;

    @BeforeEach
    void createPair() throws Exception {
        directory.toFile().setExecutable(true, false);
        pair = new DatabasePair(directory, SharedBinaries.get(), FreePorts.next());
        loser = node(pair.alpha);
        winner = node(pair.beta);
        splits = new SplitService(winner, () -> List.of(loser), log);
    }

    @AfterEach
    void close() {
        pair.close();
    }

    @Test
    void everyDifferingRowIsExportedAlsoWithoutRoomForAReplica() throws Exception {
        promote(pair.alpha);
        pair.alpha.execute(SHARED);
        follow(pair.beta, pair.alpha);
        promote(pair.beta);
        pair.alpha.execute(ON_LOSER);
        pair.beta.execute(
                "CREATE TABLE later AS SELECT 9 AS n; ALTER ROLE nms SET IntervalStyle = sql_standard");
        settle();
        assertEquals(
                ErrorCode.WRONG_STATE,
                assertThrows(RefusedException.class, () -> splits.drop("7", "ann")).code());
        pair.tooLarge = true;
        String why =
                assertThrows(DatabaseException.class, () -> follow(pair.alpha, pair.beta))
                        .getMessage();
        assertTrue(why.contains("understudy instance split list"), why);

        Map<String, String> files = export();
        assertEquals(
                """
                split_difference,id,line,photo
                only-loser,"4","李伟,""한""\","\\x00ff"
                changed,"2","",
                only-winner,"3","deleted",
                """,
                files.get("nms/nms/public.users.csv"),
                files.get("report.json"));
        assertEquals(
                "split_difference,n,j\n" + "only-loser,\"1\",\"{}\"\n".repeat(2),
                files.get("nms/nms/public.keyless.csv"));
        assertEquals(
                "split_difference,n\nonly-winner,\"9\"\n", files.get("nms/nms/public.later.csv"));
        assertTrue(files.get("nms/nms/public.altered.csv").contains("only-loser,\"1\",\"2\""));
        assertTrue(files.get("nms/nms/pg_catalog.pg_largeobject.csv").contains("\\x6162"));
        assertFalse(files.containsKey("nms/nms/public.same.csv"));
        assertLoadsIntoPostgres(files.get("nms/nms/public.%22..%2F表%22.csv"));
        SplitTable large = splits.compare("7").databases().get(0).tables().get(1);
        assertEquals(6000, large.onlyLoser());
        assertEquals(6, large.sample().size());

        Path kept = Path.of(splits.list().splits().get(0).copies().get(0).path());
        splits.drop("7", "ann");
        assertFalse(Files.exists(kept));
        assertEquals(List.of(), splits.list().splits());
        assertEquals(List.of("SPLIT_SETTLED", "SPLIT_DROPPED"), events);
        pair.tooLarge = false;
        follow(pair.alpha, pair.beta);
        assertEquals("9", pair.alpha.ask("SELECT n FROM later"));
    }

    @Test
    void aLoserOnTheWinnersTimelineIsSetAsideOnceAndReadableWithoutAPrimary() throws Exception {
        promote(pair.beta);
        pair.beta.execute(SHARED);
        follow(pair.alpha, pair.beta);
        settle();
        assertTrue(follow(pair.alpha, pair.beta).aside().isPresent());
        settle();
        assertFalse(follow(pair.alpha, pair.beta).seeded());
        assertEquals(List.of("SPLIT_SETTLED"), events);
        assertEquals(1, new SplitRepository(pair.alpha.data).open().size());

        pair.beta.engine.stop(EPOCH, StopMode.KILL, LIMIT);
        Map<String, String> files = export();
        assertTrue(files.get("report.json").contains("NOT_COMPARED"), files.get("report.json"));
        assertEquals(4, files.get("nms/nms/public.users.csv").lines().count());

        Path kept = Path.of(splits.list().splits().get(0).copies().get(0).path());
        Files.writeString(kept.resolve("global/pg_control"), "damaged");
        assertTrue(export().containsKey("INCOMPLETE"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDropReleasesAColdDatabaseUnlessItWasServedAgain(boolean servedAgain) throws Exception {
        Path epoch = Files.createDirectories(pair.alpha.data.resolve("served")).resolve("nms");
        Files.writeString(epoch, "2");
        loser.data()
                .use(
                        new ColdData() {
                            @Override
                            public List<ColdDatabase> withOwnChanges(InstanceName instance) {
                                return List.of(
                                        new ColdDatabase(
                                                "config",
                                                ColdDatabase.Engine.H2,
                                                "",
                                                0,
                                                "",
                                                Optional.empty(),
                                                true,
                                                true,
                                                true,
                                                List.of()));
                            }

                            @Override
                            public void dump(ColdDatabase database, OutputStream out)
                                    throws IOException {
                                out.write('x');
                            }
                        });
        settle();
        assertEquals("x", export().get("nms/config.sql"));
        if (servedAgain) {
            Files.writeString(epoch, "5");
        }
        splits.drop("7", "ann");
        assertEquals(!servedAgain, new ServedRecord(epoch.getParent()).isHandedOver(NMS, "config"));
    }

    private void assertLoadsIntoPostgres(String csv) throws Exception {
        pair.beta.execute("CREATE TABLE loaded (split_difference text, n int, t text)");
        try (Connection connection = pair.beta.connect()) {
            connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn(
                            "COPY public.loaded FROM STDIN (FORMAT csv, HEADER match)",
                            new StringReader(csv));
        }
        assertEquals(
                "6000 199998",
                pair.beta.ask("SELECT count(DISTINCT n) || ' ' || max(length(t)) FROM loaded"));
    }

    private void settle() throws Exception {
        pair.alpha.engine.stop(EPOCH, StopMode.KILL, LIMIT);
        recorder(winner).won(SPLIT);
        recorder(loser).lost(SPLIT);
    }

    private SplitRecorder recorder(LocalSplitNode node) {
        return new SplitRecorder(node.repository(), node.data(), log, () -> {}, Clock.systemUTC());
    }

    private Map<String, String> export() throws Exception {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        splits.export("7").writeTo(archive);
        Map<String, String> files = new HashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(archive.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    private static LocalSplitNode node(DatabasePair.Side side) throws IOException {
        LoserData data =
                new LoserData(
                        new SplitCopies(side.data.resolve("databases")),
                        new ServedRecord(side.data.resolve("served")),
                        (instance, database) -> Optional.of(side.engine));
        return new LocalSplitNode(
                side.member.name().value(),
                new SplitRepository(Files.createDirectories(side.data)),
                data);
    }

    private static void promote(DatabasePair.Side side) throws Exception {
        side.engine.primary(EPOCH, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
    }

    private static StandbyResult follow(DatabasePair.Side side, DatabasePair.Side primary)
            throws Exception {
        return side.engine.standby(EPOCH, primary.asUpstream(), LIMIT, Progress.ignored());
    }
}
