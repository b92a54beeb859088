package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.host.Wait;
import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With the distribution's PostgreSQL. */
class PostgresMoveTest extends PlannedMoveContract {

    @Override
    Installation installation(Path home, int port) throws IOException {
        Optional<Path> programs = PostgresInstallation.distribution();
        assumeTrue(programs.isPresent(), "this host has no PostgreSQL");
        return new PostgresInstallation(home, port, programs.get());
    }

    @Override
    AutoCloseable holdUpApplying() throws Exception {
        beta.site().admin("SELECT pg_wal_replay_pause()");
        return () -> beta.site().admin("SELECT pg_wal_replay_resume()");
    }

    @Override
    AutoCloseable obstructPromotion() throws Exception {
        String pid =
                beta.site()
                        .admin("SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'");
        ProcessId replay = ProcessId.of(Long.parseLong(pid.strip())).orElseThrow();
        replay.signal("STOP");
        return replay::kill;
    }

    @Test
    void aSlowLoginIsNoFailureButAHungPostmasterIs() throws Exception {
        String pid = Files.readAllLines(alpha.data().resolve("postmaster.pid")).get(0);
        ProcessId postmaster = ProcessId.of(Long.parseLong(pid)).orElseThrow();
        awaitAnswerAndLogin();
        try {
            for (int round = 0; round < 3; round++) {
                postmaster.signal("STOP");
                pair.skip(Duration.ofMillis(4100));
                DatabaseFacts facts = alpha.engine.observe();
                assertEquals(DatabaseRole.PRIMARY, facts.role(), facts::toString);
                postmaster.signal("CONT");
                awaitAnswerAndLogin();
            }
            postmaster.signal("STOP");
            Wait.until(
                    "the failure",
                    Duration.ofSeconds(20),
                    () -> {
                        pair.skip(Duration.ofSeconds(1));
                        return alpha.engine.observe().role() == DatabaseRole.FAILED;
                    });
        } finally {
            postmaster.signal("CONT");
        }
    }

    /** On a busy host the engine may have lost its session, or not have seen the login end. */
    private void awaitAnswerAndLogin() throws Exception {
        Wait.until(
                "an answer, and the end of the login",
                Duration.ofSeconds(20),
                () ->
                        !loginIsPending()
                                && alpha.engine.observe().problem().isEmpty()
                                && !loginIsPending());
    }

    private static boolean loginIsPending() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("understudy-database-login"));
    }
}
