package io.understudy.storage.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.H2Service;
import io.understudy.storage.snapshot.server.RealH2;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.h2.mvstore.DataUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** H2 in this process and in another one. */
@Tag("servers")
@Tag("full")
class H2SnapshotsTest extends SnapshotsContract {

    H2SnapshotsTest() throws Exception {
        super(new RealH2());
    }

    @Test
    void aServiceKeepsWritingWhileItsDatabaseIsCopied() throws Exception {
        place.create("service_db");
        generation("service_db", 1);
        Access access = place.access("service_db");
        try (H2Service service = new H2Service(access, ";AUTO_SERVER=TRUE")) {
            long last = 0;
            for (int turn = 0; turn < 5; turn++) {
                service.awaitRows(100);
                Map<String, Long> dumped = copy(engine, access, Beside.INCOMING);
                assertEquals(dumped, engine.rows(access, Beside.INCOMING));
                assertTrue(dumped.get("PUBLIC.WRITTEN") > last, dumped::toString);
                last = dumped.get("PUBLIC.WRITTEN");
            }
            engine.swap(access, client -> {});
        }
        assertEquals("11", generation("service_db"));
    }

    @Test
    void aServiceThatSharesWithNobodyIsNamed() throws Exception {
        place.create("alone_db");
        generation("alone_db", 1);
        Access access = place.access("alone_db");
        copy(engine, access, Beside.INCOMING);
        try (H2Service service = new H2Service(access, "")) {
            service.awaitRows(1);
            assertSaid("opened exclusively by another process", () -> engine.dump(access).close());
            assertSaid(
                    "opened exclusively by another process",
                    () -> engine.swap(access, client -> {}));
        }
        engine.swap(access, client -> {});
        assertEquals("11", generation("alone_db"));
    }

    @Test
    void aDatabaseThatStaysOpenIsClosedAfterUse() throws Exception {
        place.create("open_db");
        place.run("open_db", "SET DB_CLOSE_DELAY -1", "CREATE TABLE t (id INT)");
        Access access = place.access("open_db");
        try {
            place.run("open_db", "SHUTDOWN");
        } catch (SQLException closed) {
            assertTrue(closed.getMessage().contains("closed"), closed::getMessage);
        }
        engine.facts(access);
        try (H2Service service = new H2Service(access, "")) {
            service.awaitRows(1);
        }
    }

    @Test
    void oneSessionThatEndsDoesNotCloseTheDatabaseUnderAnother() throws Exception {
        place.create("busy_db");
        generation("busy_db", 1);
        Access access = place.access("busy_db");
        Callable<Void> reader =
                () -> {
                    for (int turn = 0; turn < 40; turn++) {
                        assertFalse(engine.isEmpty(access));
                        Thread.sleep(turn % 8);
                    }
                    return null;
                };
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (Future<Void> result : threads.invokeAll(List.of(reader, reader))) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
        assertFalse(Files.exists(Path.of(access.host(), "busy_db.lock.db")), "it is still open");
    }

    @Test
    void aDamagedLiveOneIsReplacedAndKept() throws Exception {
        place.create("damaged_db");
        generation("damaged_db", 1);
        Access access = place.access("damaged_db");
        copy(engine, access, Beside.INCOMING);
        Path live = Path.of(access.host(), "damaged_db.mv.db");
        Files.write(live, new byte[20_000]);
        assertSaid("damaged", () -> engine.dump(access).close());
        engine.swap(access, client -> {});
        assertEquals("11", generation("damaged_db"));
        assertTrue(engine.has(access, Beside.PREVIOUS));
    }

    /** As H2 2.1 writes it. */
    @Test
    void aFileOfAnotherFormatIsToldFromADamagedOne() throws Exception {
        place.create("format_db");
        Access access = place.access("format_db");
        Path live = Path.of(access.host(), "format_db.mv.db");
        byte[] file = Files.readAllBytes(live);
        for (int block = 0; block < 2; block++) {
            String header = new String(file, block * 4096, 4096, StandardCharsets.ISO_8859_1);
            String fields = header.substring(0, header.indexOf(",fletcher:"));
            byte[] older =
                    fields.replaceAll("format:\\d+", "format:2").getBytes(StandardCharsets.UTF_8);
            int sum = DataUtils.getFletcher32(older, 0, older.length);
            byte[] whole =
                    (new String(older, StandardCharsets.UTF_8) + ",fletcher:%x\n".formatted(sum))
                            .getBytes(StandardCharsets.UTF_8);
            Arrays.fill(file, block * 4096, (block + 1) * 4096, (byte) 0);
            System.arraycopy(whole, 0, file, block * 4096, whole.length);
        }
        Files.write(live, file);
        assertSaid("written by a version of H2", () -> engine.facts(access));
        EngineException said = assertThrows(EngineException.class, () -> engine.facts(access));
        assertTrue(said.next().toString().contains("H2 2.2 or newer"), said.next()::toString);
    }

    @Test
    void noNameLeadsElsewhere() {
        Access access = place.access("x");
        assertSaid("is not a valid H2 database name", () -> engine.facts(renamed(access, "../x")));
        assertSaid(
                "is not a valid H2 database name",
                () -> engine.facts(renamed(access, "x;INIT=SELECT 1")));
    }
}
