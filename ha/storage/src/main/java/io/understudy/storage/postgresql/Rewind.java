package io.understudy.storage.postgresql;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Upstream;
import io.understudy.storage.snapshot.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Rewinds a former primary with pg_rewind. The data counts as dropped meanwhile, so a half-rewound
 * copy is never started.
 */
record Rewind(
        DatabasePlace place,
        CopyDirectory directory,
        PostgresSettings settings,
        PostgresServer server,
        CommandGate gate) {
    private static final System.Logger LOG = System.getLogger(Rewind.class.getName());
    private static final Duration ASK = Duration.ofSeconds(2);
    private static final Duration PRIMARY_READY = Duration.ofSeconds(20);
    private static final Duration LIMIT = Duration.ofHours(6);

    /** These read only inside the data directory, which the replicator can copy anyway. */
    private static final String FUNCTIONS =
            "pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean)";

    /** Before version 16, pg_rewind sees a new timeline only after a checkpoint. */
    private static final String IS_READY =
            "SELECT timeline_id = %d AND has_function_privilege('pg_read_binary_file(text)', 'EXECUTE') FROM pg_control_checkpoint()";

    /** Lets the other node rewind from this primary. */
    static void allow(DatabasePlace place, PostgresBinaries binaries, Sessions own)
            throws SQLException {
        if (Files.isExecutable(binaries.rewind())) {
            own.run(
                    ASK,
                    connection -> {
                        Sql.execute(
                                connection,
                                "GRANT EXECUTE ON FUNCTION "
                                        + FUNCTIONS
                                        + " TO "
                                        + place.replicator());
                        return null;
                    });
        }
    }

    /** Returns whether the build has the program, and the primary is ready for it in time. */
    boolean isPossible(Sessions primary, int timeline)
            throws DatabaseException, SQLException, InterruptedException {
        long deadline = System.nanoTime() + PRIMARY_READY.toNanos();
        while (Files.isExecutable(server.binaries().rewind()) && System.nanoTime() - deadline < 0) {
            gate.checkNotCut();
            if (primary.run(
                    ASK, connection -> Queries.truth(connection, IS_READY.formatted(timeline)))) {
                return true;
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return false;
    }

    /** Rewinds the stopped copy, and returns whether that worked. If not, there is no copy. */
    boolean run(Upstream upstream) throws DatabaseException, IOException, InterruptedException {
        settings.writeStandby(Optional.of(upstream));
        String source = settings.connection(upstream);
        Path data = directory.drop();
        try {
            rewind(data, source);
        } catch (DatabaseException | IOException e) {
            gate.checkNotCut();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} could not be rewound ({1}); see {2}",
                    place,
                    e.getMessage(),
                    place.log());
            return false;
        }
        // The primary's files have come along.
        Files.deleteIfExists(data.resolve(PrimaryMarker.FILE));
        directory.markUntried(data);
        server.syncToDisk(data);
        DurableFile.rename(data, directory.data());
        LOG.log(
                System.Logger.Level.INFO,
                "{0} was rewound to the history of node {1}",
                place,
                upstream.node());
        return true;
    }

    private void rewind(Path data, String source)
            throws DatabaseException, IOException, InterruptedException {
        if (!ControlFile.read(data).isClean()) {
            Files.deleteIfExists(data.resolve("standby.signal"));
            PostmasterFile.delete(data);
            // The checkpoint after the recovery must keep the WAL that pg_rewind reads.
            new SingleUser(server.binaries(), server::run, false)
                    .run(
                            data,
                            "postgres",
                            List.of(),
                            List.of(
                                    "config_file=" + settings.file(),
                                    "data_directory=" + data,
                                    "wal_keep_size=1TB",
                                    "log_destination=stderr",
                                    "lc_messages=C"),
                            LIMIT);
        }
        server.runCancellable(
                List.of(
                        server.binaries().rewind().toString(),
                        "--no-ensure-shutdown",
                        "--no-sync",
                        "--target-pgdata=" + data,
                        "--source-server=dbname=postgres " + source),
                LIMIT);
    }
}
