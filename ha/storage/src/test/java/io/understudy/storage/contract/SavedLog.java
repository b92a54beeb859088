package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.host.Wait;
import io.understudy.storage.postgresql.SharedBinaries;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
}
