package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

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
}
