package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.storage.replica.BundledBackups;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.testsupport.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of a running primary that need nothing of it any more. */
class KeptCopiesTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int PORT = FreePorts.next();
    private static final String MARK = "what nobody may change";

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    @Test
    void aCopyMadeUnderLoadIsWholeByItselfAndADamagedOneIsRefused() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT)) {
            DatabasePair.Side alpha = pair.alpha;
            BundledBackups keeper = ((BundledBackups) alpha.engine.backups());
            ByteArrayOutputStream copied = new ByteArrayOutputStream();
            assertThrows(DatabaseException.class, () -> keeper.copy(copied));
            assertEquals(0, keeper.bytes());

            alpha.engine.primary(new Epoch(2), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            alpha.execute("CREATE TABLE t (id int, words text)");
            alpha.execute("CREATE TABLE rows (id bigint PRIMARY KEY)");
            try (Writer writer = new Writer(pair)) {
                Wait.until("writes", LIMIT, () -> writer.count() > 20);
                alpha.execute("INSERT INTO t VALUES (1, '" + MARK + "')");
                keeper.copy(copied);
            }
            assertTrue(keeper.bytes() > 1_000_000, "bytes " + keeper.bytes());
            Wait.until(
                    "no log kept for the copy",
                    LIMIT,
                    () ->
                            alpha.ask(
                                            "SELECT count(*) FROM pg_replication_slots"
                                                    + " WHERE slot_name LIKE 'copying%'")
                                    .equals("0"));

            Path copy = Files.createDirectory(directory.resolve("copy"));
            keeper.unpack(new ByteArrayInputStream(copied.toByteArray()), copy);
            String version = Files.readString(copy.resolve("data/PG_VERSION")).strip();
            assertEquals(version, keeper.version());
            LeftBehindTest.startsByItself(copy, alpha.member.address());

            Path other = Files.createDirectory(directory.resolve("other"));
            DatabaseException refused =
                    assertThrows(
                            DatabaseException.class,
                            () -> keeper.unpack(damaged(copied.toByteArray()), other));
            assertTrue(refused.getMessage().contains("invalid page"), refused::getMessage);
        }
    }

    /** Changes the row's letters wherever they are, in the table as in the log. */
    private static ByteArrayInputStream damaged(byte[] copy) {
        String text = new String(copy, StandardCharsets.ISO_8859_1);
        int at = text.indexOf(MARK);
        assertTrue(at > 0, "the row is not in the copy");
        copy[at] ^= 1;
        return new ByteArrayInputStream(copy);
    }

    @Test
    void unloggedTablesAreConvertedForABackupOrAMoveUnlessTheyAreLarge() throws Exception {
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, SharedBinaries.get(), PORT)) {
            DatabasePair.Side alpha = pair.alpha;
            alpha.engine.primary(new Epoch(2), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            alpha.execute(
                    """
                    CREATE UNLOGGED TABLE a (parent int); CREATE UNLOGGED SEQUENCE s;
                    CREATE UNLOGGED TABLE "U ""u" (id serial PRIMARY KEY);
                    ALTER TABLE a ADD FOREIGN KEY (parent) REFERENCES "U ""u";
                    CREATE UNLOGGED TABLE large AS SELECT repeat('x', 1000) FROM generate_series(1, 100000)
                    """);
            String unlogged =
                    "SELECT string_agg(relname, ' ') FROM pg_class WHERE relpersistence = 'u' AND relkind IN ('r', 'S')";
            assertEquals(
                    List.of(alpha.ask("SELECT current_database() || '.public.large'")),
                    alpha.engine.backups().uncopiedTables());
            assertEquals("large", alpha.ask(unlogged));

            alpha.execute("CREATE UNLOGGED TABLE late (id int)");
            alpha.engine.prepareStop(new Epoch(2), LIMIT);
            assertEquals("large", alpha.ask(unlogged));
        }
    }
}
