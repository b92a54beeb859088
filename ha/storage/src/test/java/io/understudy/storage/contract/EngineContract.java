package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.os.io.ChunkingOutputStream;
import io.understudy.os.process.ProcessId;
import io.understudy.storage.compare.ContentComparison;
import io.understudy.storage.compare.Fingerprints;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.postgresql.QuickDirectory;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.StaleEpochException;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.StopResult;
import io.understudy.storage.restore.RestoredCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the recovery relies on in every {@link DatabaseEngine}. */
@Tag("servers")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
abstract class EngineContract {

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    EnginePair pair;
    EnginePair.Node alpha;
    EnginePair.Node beta;

    abstract Optional<Installation> installation(Path home, int port) throws IOException;

    @BeforeEach
    void install() throws Exception {
        pair = new EnginePair(directory, this::installation);
        alpha = pair.alpha;
        beta = pair.beta;
        pair.install();
    }

    @AfterEach
    void close() throws IOException {
        if (pair != null) {
            pair.close();
        }
    }

    @Test
    void killsAndSwitchoversLoseNoAcknowledgedRow() throws Exception {
        pair.pair();
        try (Writers writers = new Writers(pair)) {
            failOver(writers, alpha, beta, 2);
            failOver(writers, beta, alpha, 3);
            switchOver(writers, alpha, beta, 4);
            switchOver(writers, beta, alpha, 5);
        }
        String all = "SELECT id FROM items ORDER BY id";
        Wait.until("equal copies", LIMIT, () -> alpha.sql(all).equals(beta.sql(all)));
    }

    private void failOver(Writers writers, EnginePair.Node from, EnginePair.Node to, long epoch)
            throws Exception {
        writers.awaitProgress();
        from.kill();
        Wait.until("the failure", LIMIT, () -> from.engine.observe().role() == DatabaseRole.FAILED);
        assertFalse(to.isBehind(from) || from.isBehind(to));
        to.promote(epoch);
        assertEquals(Set.of(), writers.missingOn(to));
        writers.awaitProgress();
        from.restartNode();
        assertFalse(to.isBehind(from));
        returned(from.follow(epoch, 0));
        to.makeSynchronous(epoch);
    }

    /** Checks how a killed primary came back. */
    void returned(StandbyResult result) {
        assertEquals(result.seeded(), result.reason().isPresent());
    }

    private void switchOver(Writers writers, EnginePair.Node from, EnginePair.Node to, long epoch)
            throws Exception {
        writers.awaitProgress();
        from.engine.prepareStop(new Epoch(epoch - 1), LIMIT);
        StopResult stopped = from.engine.stop(new Epoch(epoch - 1), StopMode.ORDERLY, LIMIT);
        assertTrue(stopped.orderly() && stopped.standbyHasAll(), stopped::toString);
        to.promote(epoch);
        assertEquals(Set.of(), writers.missingOn(to));
        assertFalse(to.isBehind(from));
        StandbyResult back = from.follow(epoch, 0);
        assertFalse(to.isBehind(from));
        assertFalse(back.seeded(), back::toString);
        to.makeSynchronous(epoch);
    }

    /** Keeps the standby from applying what it acknowledges, as long as the connection is open. */
    void holdUpApplying(Statement onStandby) throws SQLException {
        onStandby.execute("SELECT 1");
    }

    @Test
    void aStandbyThatRestartsBeforeItsPromotionHasEveryAcknowledgedRow() throws Exception {
        pair.pair();
        try (Connection reader = beta.connect();
                Statement statement = reader.createStatement()) {
            holdUpApplying(statement);
            try (Writers writers = new Writers(pair)) {
                writers.awaitProgress();
                alpha.kill();
                beta.kill();
                beta.restartNode();
                beta.promote(2);
                assertEquals(Set.of(), writers.missingOn(beta));
            }
        }
    }

    /** MariaDB and MySQL begin a new relay log after 16 MB, also within a transaction. */
    @ParameterizedTest(name = "followed by {0} more")
    @ValueSource(ints = {0, 1})
    void aRestartedStandbyAppliesATransactionThatSpansSeveralLogFiles(int later) throws Exception {
        pair.pair();
        alpha.sql("CREATE TABLE wide (id int PRIMARY KEY, value text)");
        try (Connection reader = beta.connect();
                Statement onStandby = reader.createStatement();
                Connection writer = alpha.connect();
                Statement statement = writer.createStatement()) {
            holdUpApplying(onStandby);
            writer.setAutoCommit(false);
            statement.execute(fillWide(0, 20_000));
            statement.execute("INSERT INTO items VALUES (0)");
            statement.execute(fillWide(20_000, 20_000));
            writer.commit();
            for (int id = 1; id <= later; id++) {
                alpha.sql("INSERT INTO items VALUES (" + id + ")");
            }
            alpha.kill();
            beta.kill();
        }
        beta.restartNode();
        beta.promote(2);

        assertEquals(List.of("40000"), beta.sql("SELECT count(*) FROM wide"));
        assertEquals(List.of(Integer.toString(later + 1)), beta.sql("SELECT count(*) FROM items"));
    }

    @Test
    void aPrimaryResumesInTheNextEpochWithItsWaitingCommitsAndItsStandby() throws Exception {
        pair.pair();
        List<ProcessId> before = alpha.processes();
        try (Writers writers = new Writers(pair)) {
            writers.awaitProgress();
            beta.signal("STOP");
            Future<List<String>> waiting =
                    pair.workers.submit(() -> alpha.sql("INSERT INTO items VALUES (1)"));
            assertThrows(TimeoutException.class, () -> waiting.get(1, TimeUnit.SECONDS));
            alpha.signal("STOP");
            pair.skip(Duration.ofSeconds(30));
            alpha.signal("CONT");

            try {
                alpha.promote(2);
                waiting.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                writers.awaitProgress();
            } finally {
                beta.signal("CONT");
            }

            assertFalse(beta.follow(2, 0).seeded());
            alpha.makeSynchronous(2);
            assertTrue(alpha.processes().stream().anyMatch(before::contains), "it was restarted");
            failOver(writers, alpha, beta, 3);
        }
    }

    @Test
    void commitsWaitForAFrozenStandbyUntilTheModeIsChanged() throws Exception {
        pair.pair();
        beta.signal("STOP");
        try {
            Future<List<String>> write =
                    pair.workers.submit(() -> alpha.sql("INSERT INTO items VALUES (1)"));
            Wait.until(
                    "the loss is noticed", LIMIT, () -> !alpha.engine.observe().standbyAttached());
            assertThrows(TimeoutException.class, () -> write.get(1, TimeUnit.SECONDS));
            alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
            write.get(LIMIT.toSeconds(), TimeUnit.SECONDS);

            assertThrows(
                    DatabaseException.class,
                    () ->
                            alpha.engine.replicate(
                                    new Epoch(1),
                                    ReplicationMode.SYNCHRONOUS,
                                    Duration.ofMillis(300)));
            assertEquals(ReplicationMode.ASYNCHRONOUS, alpha.engine.observe().replication());
        } finally {
            beta.signal("CONT");
        }
        alpha.makeSynchronous(1);
        Wait.until("the row", LIMIT, () -> beta.sql("SELECT id FROM items").equals(List.of("1")));
        assertThrows(SQLException.class, () -> beta.sql("INSERT INTO items VALUES (2)"));
    }

    @Test
    void rowsThatWereAcknowledgedAloneAreSetAsideAfterAnAcceptedLoss() throws Exception {
        pair.pair();
        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
        beta.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        alpha.sql("INSERT INTO items VALUES (1)");
        alpha.kill();
        beta.promote(2);
        beta.sql("INSERT INTO items VALUES (2)");
        assertThrows(
                StaleEpochException.class,
                () -> beta.engine.stop(new Epoch(1), StopMode.KILL, LIMIT));

        pair.cutAfter = 5_000_000;
        assertThrows(DatabaseException.class, () -> alpha.follow(2, 2));
        pair.cutAfter = Long.MAX_VALUE;
        Path aside = Path.of(alpha.follow(2, 2).aside().orElseThrow());

        assertEquals(List.of("2"), alpha.sql("SELECT id FROM items"));
        SetAsideCopies listed =
                new SetAsideCopies(NodeName.of("alpha"), alpha.place.data().resolve("databases"));
        assertEquals(
                List.of(aside.toString()),
                listed.list(alpha.place.instance()).stream().map(copy -> copy.path()).toList());
        alpha.engine.stop(new Epoch(2), StopMode.KILL, LIMIT);
        Files.move(alpha.data(), directory.resolve("replica"));
        Files.move(aside, alpha.data());
        alpha.promote(3);
        assertEquals(List.of("1"), alpha.sql("SELECT id FROM items"));
    }

    @Test
    void aPrimaryThatWasSetBackIsFoundEvenAfterItsLogHasPassedTheStandby() throws Exception {
        pair.pair();
        alpha.snapshot();
        alpha.promote(2);
        beta.follow(2, 0);
        alpha.makeSynchronous(2);
        alpha.sql("INSERT INTO items VALUES (1)");
        beta.kill();
        alpha.kill();
        assertFalse(alpha.isBehind(beta));

        alpha.revert();
        assertTrue(alpha.isBehind(beta));
        assertFalse(beta.isBehind(alpha));

        SavedLog.nextSecond();
        alpha.promote(3);
        alpha.sql("CREATE TABLE wide (id int PRIMARY KEY, value text)");
        for (int batch = 0; batch < 30; batch++) {
            alpha.sql(fillWide(batch * 50, 50));
        }
        assertTrue(alpha.isBehind(beta));
    }

    @Test
    void aStandbyThatWasSetBackIsFoundBeforeAndAfterItsPromotion() throws Exception {
        pair.pair();
        alpha.sql("INSERT INTO items VALUES (1)");
        beta.snapshot();
        beta.follow(1, 0);
        alpha.sql("INSERT INTO items VALUES (2)");
        Set<Optional<String>> recorded = new HashSet<>();
        AtomicInteger row = new AtomicInteger(2);
        Wait.until(
                "newer confirmed positions",
                LIMIT,
                () -> {
                    alpha.sql("INSERT INTO items VALUES (" + row.incrementAndGet() + ")");
                    pair.skip(Duration.ofSeconds(1));
                    alpha.engine.observe();
                    recorded.add(alpha.engine.history().sharedPosition());
                    return recorded.size() > 3;
                });
        alpha.kill();
        assertFalse(beta.isBehind(alpha));

        beta.revert();
        assertTrue(beta.isBehind(alpha));

        beta.promote(2);
        beta.sql("INSERT INTO items VALUES (0)");
        assertTrue(beta.isBehind(alpha));
    }

    @Test
    void aRequestedRebuildReplacesAReplicaThatFollowsAndKeepsOnlyTheLastOne() throws Exception {
        List<Path> permanent = pair.pair().aside().map(Path::of).stream().toList();
        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
        alpha.sql("INSERT INTO items VALUES (1)");

        beta.engine.requestRebuild();
        Path first = Path.of(beta.follow(1, 0).aside().orElseThrow());
        assertTrue(Files.exists(first));
        beta.engine.requestRebuild();
        Path second = Path.of(beta.follow(1, 0).aside().orElseThrow());

        assertFalse(Files.exists(first));
        assertTrue(Files.exists(second) && permanent.stream().allMatch(Files::exists));
        assertFalse(beta.follow(1, 0).seeded());
        assertEquals(List.of("1"), beta.sql("SELECT id FROM items"));
    }

    @Test
    void aBackupAndItsLogRestoreToASecondAcrossAFailoverAndReplaceTheLiveData() throws Exception {
        pair.pair();
        SavedLog log = new SavedLog(pair);
        alpha.sql("INSERT INTO items VALUES (1)");
        byte[] backup = log.backUp(alpha);
        alpha.sql("INSERT INTO items VALUES (2)");
        log.save(alpha);
        // The old primary never saves this row.
        alpha.sql("INSERT INTO items VALUES (3)");
        alpha.kill();
        beta.promote(2);
        beta.sql("INSERT INTO items VALUES (4)");
        alpha.restartNode();
        alpha.follow(2, 0);
        beta.makeSynchronous(2);
        log.save(beta);
        beta.sql("INSERT INTO items VALUES (5)");
        Instant target = SavedLog.nextSecond();
        beta.sql("INSERT INTO items VALUES (6)");
        beta.sql("DROP TABLE items");
        log.save(beta);

        try (RestoredCopy copy = log.restore(beta, backup, Optional.of(target))) {
            copy.check(copy.open(0));
            assertThrows(SQLException.class, () -> beta.sql("SELECT id FROM items"));
            beta.engine.stop(new Epoch(2), StopMode.ORDERLY, LIMIT);
            copy.install();
        }
        beta.restartNode();
        assertFalse(beta.isBehind(alpha));
        beta.promote(3);
        assertFalse(beta.isBehind(alpha));
        String all = "SELECT id FROM items ORDER BY id";
        assertEquals(List.of("1", "2", "3", "4", "5"), beta.sql(all));
        assertThrows(ChangeLog.GapException.class, () -> log.save(beta));
        beta.sql("INSERT INTO items VALUES (7)");
        // The old standby keeps reconnecting, and each attempt lasts only milliseconds.
        long end = System.nanoTime() + Duration.ofSeconds(3).toNanos();
        while (System.nanoTime() - end < 0) {
            assertFalse(
                    beta.engine.observe().standbyCaughtUp(), "the standby has the replaced data");
        }
        assertTrue(alpha.follow(3, 0).aside().isPresent());
        beta.makeSynchronous(3);
        Wait.until("equal copies", LIMIT, () -> alpha.sql(all).equals(beta.sql(all)));
        assertFalse(
                new SetAsideCopies(NodeName.of("beta"), beta.place.data().resolve("databases"))
                        .list(beta.place.instance())
                        .isEmpty());
    }

    @Test
    void aBacklogOfLogIsKeptOnTheStandbyAndReadInSeveralPieces() throws Exception {
        pair.pair();
        SavedLog log = new SavedLog(pair);
        alpha.sql("CREATE TABLE wide (id int PRIMARY KEY, value text)");
        byte[] backup = log.backUp(alpha);
        log.save(alpha);
        for (int batch = 0; batch < 5; batch++) {
            alpha.sql(fillWide(batch * 30_000, 30_000));
        }
        alpha.engine.prepareStop(new Epoch(1), LIMIT);
        alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        beta.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        beta.promote(2);
        assertTrue(log.save(beta) > 1);

        try (RestoredCopy copy = log.restore(beta, backup, Optional.empty())) {
            beta.engine.stop(new Epoch(2), StopMode.ORDERLY, LIMIT);
            copy.install();
        }
        beta.restartNode();
        beta.promote(3);
        assertEquals(List.of("150000"), beta.sql("SELECT count(*) FROM wide"));
    }

    /** Returns the statement that adds rows of 1,000 characters with consecutive IDs. */
    String fillWide(int first, int count) {
        return "INSERT INTO wide SELECT id, repeat('x', 1000) FROM generate_series(%d, %d) id"
                .formatted(first, first + count - 1);
    }

    /**
     * Changes the value "original" in the table "wide" on the standby, unknown to the replication.
     */
    void damageStandby() throws Exception {
        alpha.sql("ALTER TABLE wide SET (autovacuum_enabled = false)");
        String file = alpha.sql("SELECT pg_relation_filepath('wide')").get(0);
        // After the primary's last checkpoint, the standby does not replay the table's log again.
        alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        StandbyProgress.Mark mark = alpha.engine.standbyProgress().received();
        Wait.until("the checkpoint", LIMIT, mark::isApplied);
        beta.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        Path table = beta.data().resolve(file);
        Files.writeString(
                table,
                Files.readString(table, ISO_8859_1).replace("original", "0riginal"),
                ISO_8859_1);
        alpha.promote(2);
        beta.follow(2, 0);
    }

    private ContentComparison.Result compare() throws Exception {
        try (Contents own = alpha.engine.contents();
                Contents other = beta.engine.contents()) {
            return new ContentComparison(
                            own,
                            (range, digest) ->
                                    Optional.of(other.read(range))
                                            .filter(
                                                    rows ->
                                                            !Fingerprints.digest(rows)
                                                                    .equals(digest)),
                            () -> {})
                    .run();
        }
    }

    @Test
    void theContentCheckPassesUnderWritesAndNamesATableThatDiffers() throws Exception {
        pair.pair();
        alpha.sql("CREATE TABLE wide (id int PRIMARY KEY, value text)");
        alpha.sql(fillWide(0, 12_000));
        alpha.sql("INSERT INTO wide VALUES (20000, 'original')");
        alpha.sql("CREATE TABLE flags (state int, note varchar(10))");
        alpha.sql("INSERT INTO flags VALUES (0, NULL), (0, NULL), (1, 'x')");

        AtomicBoolean toggling = new AtomicBoolean(true);
        Future<Object> toggles =
                pair.workers.submit(
                        () -> {
                            try (Connection connection = alpha.connect();
                                    Statement statement = connection.createStatement()) {
                                while (toggling.get()) {
                                    statement.execute("UPDATE flags SET state = 1 - state");
                                    // Faster updates outrun the replay on a busy host.
                                    Thread.sleep(20);
                                }
                            }
                            return null;
                        });
        try (Writers writers = new Writers(pair)) {
            writers.awaitProgress();
            ContentComparison.Result result = compare();
            assertEquals(ContentComparison.Verdict.EQUAL, result.verdict(), result::toString);
        } finally {
            toggling.set(false);
        }
        toggles.get();

        damageStandby();
        ContentComparison.Result result = compare();
        assertEquals(ContentComparison.Verdict.DIFFERENT, result.verdict(), result::toString);
        assertTrue(result.detail().toString().matches("app\\.(public\\.)?wide"), result::toString);
    }

    @Test
    void aFrozenStandbyIsKilledAndRestartedWithOneEvent() throws Exception {
        pair.pair();
        alpha.sql("INSERT INTO items VALUES (1)");
        beta.signal("STOP");
        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);

        assertFalse(beta.follow(1, 0).seeded());
        beta.follow(1, 0);

        assertEquals(
                List.of(DatabaseEvent.Code.DATABASE_RESTARTED),
                beta.events.stream().map(DatabaseEvent::code).toList());
        alpha.makeSynchronous(1);
        Wait.until("the row", LIMIT, () -> beta.sql("SELECT id FROM items").equals(List.of("1")));
    }

    @Test
    @Tag("full")
    void aBackupAfterASmallChangeSharesMostChunksWithThePreviousOne() throws Exception {
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        alpha.sql("CREATE TABLE notes (id int PRIMARY KEY, note text)");
        alpha.sql("INSERT INTO notes VALUES (0, '')");
        for (int rows = 1; rows < 32_768; rows *= 2) {
            alpha.sql(
                    "INSERT INTO notes SELECT id + "
                            + rows
                            + ", repeat(md5(concat(id, note)), 40) FROM notes");
        }
        if (alpha.place.database().engine() == DatabaseConfiguration.Engine.POSTGRESQL) {
            // Otherwise autovacuum changes every page between the backups.
            alpha.sql("VACUUM FREEZE ANALYZE notes");
        }
        // The pages are written, so that the backups do not take them from the log.
        alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        alpha.promote(2);
        Set<UUID> seen = new HashSet<>();
        long first = newBytesOfBackup(seen);
        alpha.sql("CREATE TABLE added (id int PRIMARY KEY)");
        alpha.sql("UPDATE notes SET note = 'changed' WHERE id < 100");
        long second = newBytesOfBackup(seen);
        assertTrue(second < first / 4, second + " of " + first);
    }

    private long newBytesOfBackup(Set<UUID> seen) throws Exception {
        AtomicLong added = new AtomicLong();
        ChunkingOutputStream chunks =
                new ChunkingOutputStream(
                        (bytes, offset, length) ->
                                added.addAndGet(
                                        seen.add(
                                                        UUID.nameUUIDFromBytes(
                                                                Arrays.copyOfRange(
                                                                        bytes,
                                                                        offset,
                                                                        offset + length)))
                                                ? length
                                                : 0));
        alpha.engine.backups().copy(chunks);
        chunks.finish();
        return added.get();
    }
}
