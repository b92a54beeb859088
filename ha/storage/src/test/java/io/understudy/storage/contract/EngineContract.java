package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.os.process.ProcessId;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.postgresql.QuickDirectory;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.StaleEpochException;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.StopResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the recovery relies on in every {@link DatabaseEngine}. */
@Tag("servers")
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
        to.promote(epoch);
        assertEquals(Set.of(), writers.missingOn(to));
        writers.awaitProgress();
        from.restartNode();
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
        StandbyResult back = from.follow(epoch, 0);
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
}
