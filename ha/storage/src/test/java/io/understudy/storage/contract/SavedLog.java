package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.host.Wait;
import io.understudy.storage.postgresql.SharedBinaries;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.Sql;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Saves a pair's log in memory, as the cluster backup does in its repository. */
final class SavedLog {
    private final EnginePair pair;
    private final List<byte[]> pieces = new ArrayList<>();
    private String position;

    SavedLog(EnginePair pair) {
        this.pair = pair;
    }

    private static ChangeLog of(EnginePair.Node node) {
        return node.engine.backups().changeLog().orElseThrow();
    }

    /** Waits for the next whole second, and returns it. */
    static Instant nextSecond() throws InterruptedException {
        Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), next).toMillis() + 20);
        return next;
    }

    byte[] backUp(EnginePair.Node primary) throws Exception {
        position = of(primary).position();
        assertTrue(of(primary).hold(position));
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        primary.engine.backups().copy(backup);
        return backup.toByteArray();
    }

    /**
     * Reads the new log, has the running nodes keep what follows, and returns the number of pieces.
     */
    int save(EnginePair.Node primary) throws Exception {
        int before = pieces.size();
        ChangeLog.End end;
        do {
            ByteArrayOutputStream piece = new ByteArrayOutputStream();
            end = of(primary).read(position, piece);
            pieces.add(piece.toByteArray());
            position = end.position();
        } while (!end.complete());
        for (EnginePair.Node node : List.of(pair.alpha, pair.beta)) {
            Wait.until(
                    "the position",
                    EnginePair.LIMIT,
                    () -> node.processes().isEmpty() || of(node).hold(position));
        }
        return pieces.size() - before;
    }

    RestoredCopy restore(EnginePair.Node node, byte[] backup, Optional<Instant> until)
            throws Exception {
        RestoreOptions options =
                new RestoreOptions(
                        ".restored",
                        until,
                        Optional.of(SharedBinaries.get().directory().toString()),
                        node.place.data(),
                        Optional.empty());
        RestoredCopy copy =
                StorageEngines.of(node.place.database()).restoredCopy(node.place, options);
        copy.unpack(new ByteArrayInputStream(backup));
        for (byte[] piece : pieces) {
            copy.addLog(new ByteArrayInputStream(piece));
        }
        copy.recover();
        return copy;
    }

    /** Opens a restored copy, reads all its tables, and returns the first column of a query. */
    static List<String> query(EnginePair.Node node, RestoredCopy copy, String database, String sql)
            throws Exception {
        RestoredCopy.Login login = copy.open(0);
        copy.check(login);
        String url =
                node.place.database().engine() == DatabaseConfiguration.Engine.POSTGRESQL
                        ? "jdbc:postgresql://127.0.0.1:%d/%s"
                        : "jdbc:mariadb://127.0.0.1:%d/%s?allowPublicKeyRetrieval=true";
        try (Connection connection =
                DriverManager.getConnection(
                        url.formatted(login.port(), database), login.user(), login.password())) {
            return Sql.column(connection, sql);
        }
    }

    void dropPiece(int index) {
        pieces.remove(index);
    }
}
