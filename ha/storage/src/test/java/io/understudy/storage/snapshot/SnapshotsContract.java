package io.understudy.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.copy.HostFacts;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.server.Reader;
import io.understudy.storage.snapshot.server.RealEngine;
import io.understudy.storage.snapshot.server.Restless;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;

/** What every engine promises; each runs it with the real one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SnapshotsContract {

    private static final int KILLS = 5;

    protected final RealEngine place;
    protected final Snapshots engine;

    protected SnapshotsContract(RealEngine place) {
        this.place = place;
        this.engine = place.engine();
    }

    @AfterAll
    void end() throws Exception {
        place.close();
    }

    /** Dumps the live database and loads that beside it; returns the rows that were dumped. */
    public static Map<String, Long> copy(Snapshots engine, Access access, Beside into)
            throws EngineException, IOException {
        try (Dump dump = engine.dump(access);
                LoadingDump load = engine.load(access, into)) {
            dump.content().transferTo(load.content());
            Map<String, Long> rows = dump.finish();
            load.finish();
            return rows;
        }
    }

    /** Makes a database of which each table says its generation. */
    protected void generation(String database, int number) throws SQLException {
        place.run(
                database,
                "DROP TABLE IF EXISTS left_half",
                "DROP TABLE IF EXISTS right_half",
                "CREATE TABLE left_half (v INT)",
                "CREATE TABLE right_half (v INT)",
                "INSERT INTO left_half VALUES (" + number + ")",
                "INSERT INTO right_half VALUES (" + number + ")");
    }

    protected String generation(String database) throws SQLException {
        return place.ask(database, Reader.GENERATIONS);
    }

    @Test
    void tellsOfItselfAndOfADatabaseThatIsThereOrNot() throws Exception {
        place.create("facts_db");
        generation("facts_db", 1);
        HostFacts.Engine facts = engine.facts(place.access("facts_db"));
        assertTrue(facts.exists());
        assertTrue(facts.bytes() > 0);
        assertTrue(facts.version().matches("[0-9]+\\.[0-9.]+"), facts::version);
        Access nowhere = renamed(place.access("facts_db"), "nowhere_db");
        assertFalse(engine.facts(nowhere).exists());
        assertEquals(0, engine.facts(nowhere).bytes());
    }

    @Test
    void everythingArrivesUnderOddNames() throws Exception {
        String name = "Netz-Über_w 1";
        place.create(name);
        place.run(name, place.oddities());
        Access access = place.access(name);
        List<String> before = answers(name);

        Map<String, Long> dumped = copy(engine, access, Beside.INCOMING);
        assertEquals(dumped, engine.rows(access, Beside.INCOMING));
        assertTrue(dumped.containsValue(256L), dumped::toString);
        assertTrue(dumped.containsValue(0L), dumped::toString);
        assertEquals(before, answers(name), "the live one was touched");

        engine.swap(access, client -> {});
        assertEquals(before, answers(name));
        assertEquals(dumped, engine.rows(access, Beside.PREVIOUS));
        engine.back(access, client -> {});
        assertEquals(before, answers(name));
    }

    /** Names that exist and cannot be changed; two of them differ by capitals only. */
    @Test
    void databasesAreCopiedUnderTheNamesThatTheyHave() throws Exception {
        List<String> names = List.of("2024_flow", "db.main", "流量", "Flow", "flow");
        for (String name : names) {
            place.create(name);
            generation(name, names.indexOf(name));
            copy(engine, place.access(name), Beside.INCOMING);
        }
        for (String name : names) {
            int number = names.indexOf(name);
            generation(name, 7);
            engine.swap(place.access(name), client -> {});
            assertEquals("" + number + number, generation(name), name);
            assertTrue(engine.has(place.access(name), Beside.PREVIOUS), name);
        }
    }

    @Test
    void anOutlineIsLoadedWithAllDefinitionsAndNoRow() throws Exception {
        place.create("outline_db");
        place.run("outline_db", place.oddities());
        Access access = place.access("outline_db");
        try (Dump dump = engine.outline(access);
                LoadingDump load = engine.load(access, Beside.TRIAL)) {
            dump.content().transferTo(load.content());
            assertTrue(dump.finish().values().stream().allMatch(rows -> rows == 0));
            load.finish();
        }
        Map<String, Long> whole = copy(engine, access, Beside.DRILL);
        Map<String, Long> outline = engine.rows(access, Beside.TRIAL);
        assertEquals(whole.keySet(), outline.keySet());
        assertTrue(outline.values().stream().allMatch(rows -> rows == 0), outline::toString);
    }

    @Test
    void theReplacedOneIsKeptAndComesBack() throws Exception {
        place.create("swap_db");
        Access access = place.access("swap_db");
        generation("swap_db", 1);
        assertThrows(EngineException.class, () -> engine.back(access, client -> {}));
        copy(engine, access, Beside.INCOMING);
        generation("swap_db", 2);
        assertTrue(engine.has(access, Beside.INCOMING));
        assertFalse(engine.has(access, Beside.PREVIOUS));

        engine.swap(access, client -> {});
        assertEquals("11", generation("swap_db"));
        assertFalse(engine.has(access, Beside.INCOMING));
        assertTrue(engine.has(access, Beside.PREVIOUS));
        engine.swap(access, client -> {});
        assertEquals("11", generation("swap_db"), "a repeated swap changes nothing");

        engine.back(access, client -> {});
        assertEquals("22", generation("swap_db"));
        engine.back(access, client -> {});
        assertEquals("11", generation("swap_db"));

        generation("swap_db", 3);
        copy(engine, access, Beside.INCOMING);
        engine.swap(access, client -> {});
        engine.back(access, client -> {});
        assertEquals("33", generation("swap_db"), "the older previous one is gone");
        for (Beside which : Beside.values()) {
            engine.drop(access, which);
            engine.drop(access, which);
            assertFalse(engine.has(access, which));
        }
        assertEquals("33", generation("swap_db"));
    }

    @Test
    void whatAKilledLoadLeftIsDroppedByTheNext() throws Exception {
        place.create("cut_db");
        place.run("cut_db", place.oddities());
        generation("cut_db", 1);
        Access access = place.access("cut_db");
        byte[] whole;
        try (Dump dump = engine.dump(access)) {
            whole = dump.content().readAllBytes();
            dump.finish();
        }
        try (LoadingDump load = engine.load(access, Beside.DRILL)) {
            load.content().write(whole, 0, whole.length / 2);
            load.content().flush();
        }
        try (LoadingDump load = engine.load(access, Beside.DRILL)) {
            feed(load.content(), whole, whole.length / 2);
            assertThrows(EngineException.class, load::finish, "half a dump is no dump");
        }
        Map<String, Long> dumped = copy(engine, access, Beside.DRILL);
        assertEquals(dumped, engine.rows(access, Beside.DRILL));
        engine.drop(access, Beside.DRILL);
        assertEquals("11", generation("cut_db"));
        try (Stream<Path> left = Files.list(access.scratch())) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void aReaderFindsTheOldOrTheNewOneWhole() throws Exception {
        place.create("read_db");
        Access access = place.access("read_db");
        generation("read_db", 1);
        copy(engine, access, Beside.INCOMING);
        generation("read_db", 2);
        engine.swap(access, client -> {});
        try (Reader reader = new Reader(place, "read_db")) {
            for (int turn = 0; turn < 10; turn++) {
                reader.awaitAnswers(5);
                engine.back(access, client -> {});
            }
            reader.awaitAnswers(5);
            assertEquals(List.of(), reader.wrong());
        }
    }

    @Test
    void aKillAtAnyMomentLeavesTheLiveOneWhole() throws Exception {
        place.create("kill_db");
        place.run("kill_db", place.oddities());
        generation("kill_db", 1);
        Access access = place.access("kill_db");
        copy(engine, access, Beside.INCOMING);
        generation("kill_db", 2);
        engine.swap(access, client -> {});
        List<String> before = answers("kill_db");
        for (int kill = 1; kill <= KILLS; kill++) {
            Restless.killedAfter(engine, access, Duration.ofMillis(kill * 61L));
            engine.drop(access, Beside.INCOMING);
            assertTrue(List.of("11", "22").contains(generation("kill_db")));
            assertEquals(before, answers("kill_db"), "after kill " + kill);
        }
    }

    @Test
    void elevenDatabasesWithUsersOfTheirOwn() throws Exception {
        List<String> names =
                List.of(
                        "aclm_db",
                        "config_db",
                        "icc_db",
                        "invent_db",
                        "monitor_db",
                        "perf_db",
                        "reportplat_db",
                        "syslog_db",
                        "ead",
                        "vlan_db",
                        "vnm_db");
        for (String name : names) {
            place.create(name);
            place.run(name, place.oddities());
        }
        ExecutorService two = Executors.newFixedThreadPool(2);
        try {
            List<Future<Boolean>> copies =
                    names.stream().map(name -> two.submit(() -> copied(name))).toList();
            for (Future<Boolean> one : copies) {
                assertTrue(one.get(5, TimeUnit.MINUTES));
            }
        } finally {
            two.shutdownNow();
        }
    }

    private boolean copied(String name) throws Exception {
        Access access = place.access(name);
        List<String> before = answers(name);
        Map<String, Long> dumped = copy(engine, access, Beside.INCOMING);
        assertEquals(dumped, engine.rows(access, Beside.INCOMING));
        engine.swap(access, client -> {});
        assertEquals(before, answers(name));
        return engine.has(access, Beside.PREVIOUS);
    }

    @Test
    void troubleIsSaidWithANextStepAndWithoutSecrets() throws Exception {
        place.create("trouble_db");
        Access access = place.access("trouble_db");
        Access stranger =
                new Access(
                        access.database(),
                        access.host(),
                        access.port(),
                        access.user(),
                        "wr0ng-one",
                        access.scratch());
        assertSaid("password", () -> engine.facts(stranger));
        assertSaid("password", () -> engine.dump(stranger).close());
        assertSaid("nowhere_db", () -> engine.dump(renamed(access, "nowhere_db")).close());
        assertTrue(
                assertThrows(EngineException.class, () -> engine.facts(place.down(access)))
                        .next()
                        .toString()
                        .startsWith(place.down(access).port() == 1 ? "Start it" : "Correct"));
        var without = place.engine(new ProgramSearch(List.of(Path.of("/nowhere"))));
        if (without.isPresent()) {
            assertSaid("this host has no", () -> without.get().dump(access).close());
            assertSaid("this host has no", () -> without.get().load(access, Beside.DRILL).close());
        }
    }

    /**
     * Has a dump cut off by its server.
     *
     * @param rows a command that fills table {@code big} with some 20 MB
     * @param cut ends the sessions of a user
     */
    protected void assertCutDumpIsTold(String rows, Cut cut) throws Exception {
        place.create("severed_db");
        place.run("severed_db", "CREATE TABLE big (v TEXT)", rows);
        Access access = place.access("severed_db");
        try (Dump dump = engine.dump(access)) {
            assertEquals(1000, dump.content().readNBytes(1000).length);
            cut.sessionsOf(access.user());
            dump.content().transferTo(OutputStream.nullOutputStream());
            assertSaid("could not dump 'severed_db'", dump::finish);
        }
    }

    /** Ends sessions. */
    protected interface Cut {
        void sessionsOf(String user) throws SQLException;
    }

    protected static void assertSaid(String part, Executable action) {
        EngineException said = assertThrows(EngineException.class, action);
        String all = said.getMessage() + " | " + said.next();
        assertTrue(said.getMessage().contains(part), all);
        assertFalse(all.contains("s3cret") || all.contains("wr0ng"), all);
        assertFalse(said.getMessage().contains("\n"), all);
        assertTrue(said.next().toString().endsWith("."), all);
    }

    protected static Access renamed(Access access, String database) {
        return new Access(
                database,
                access.host(),
                access.port(),
                access.user(),
                access.password(),
                access.scratch());
    }

    private static void feed(OutputStream to, byte[] bytes, int length) {
        try (InputStream part = new java.io.ByteArrayInputStream(bytes, 0, length)) {
            part.transferTo(to);
        } catch (IOException refused) {
            assertTrue(refused.getMessage() != null, "finish says why");
        }
    }

    private List<String> answers(String database) throws SQLException {
        List<String> answers = new java.util.ArrayList<>();
        for (String probe : place.probes()) {
            answers.add(place.ask(database, probe));
        }
        return answers;
    }
}
