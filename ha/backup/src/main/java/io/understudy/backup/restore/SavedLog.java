package io.understudy.backup.restore;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.LogCipher;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.os.io.Streams;
import io.understudy.text.Phrase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** The log that follows the archives from which the databases are restored. */
public final class SavedLog {
    /** A piece is larger only for one huge transaction. */
    private static final int MAX_CHECKED_BYTES = 80 << 20;

    private final Repository repository;
    private final Function<Store, RestorePoint> points;
    private final Passphrase passphrase;
    private final Optional<Consumer<Phrase>> losses;

    /** Creates one that fails at a damaged piece. */
    public SavedLog(Repository repository, RestorePoint point, Passphrase passphrase) {
        this(repository, store -> point, passphrase, Optional.empty());
    }

    /**
     * @param losses if present, a restore to the end of the log ends before a damaged piece
     */
    SavedLog(
            Repository repository,
            Function<Store, RestorePoint> points,
            Passphrase passphrase,
            Optional<Consumer<Phrase>> losses) {
        this.repository = repository;
        this.points = points;
        this.passphrase = passphrase;
        this.losses = losses;
    }

    /** Returns the time at which the recovery of a store stops, if it stops before the log ends. */
    Optional<Instant> until(Store store) {
        RestorePoint point = points.apply(store);
        return point.until().filter(time -> point.logs().containsKey(store));
    }

    /** Authenticates every piece that the restore of a store needs. */
    void verify(Store store) throws IOException {
        read(store, bytes -> {}, SavedLog::discard);
    }

    private static void discard(InputStream piece) throws IOException {
        piece.transferTo(OutputStream.nullOutputStream());
    }

    void read(Store store, LongConsumer progress, LogCipher.Reader reader) throws IOException {
        Map<String, LogPiece> pieces = new LinkedHashMap<>();
        points.apply(store)
                .logs()
                .getOrDefault(store, List.of())
                .forEach(piece -> pieces.put(piece.name(), piece));
        LogCipher cipher = new LogCipher(passphrase);
        boolean endsAtDamage = losses.isPresent() && until(store).isEmpty();
        AtomicBoolean ended = new AtomicBoolean();
        try {
            repository.read(
                    List.copyOf(pieces.keySet()),
                    (name, content) -> {
                        InputStream in = Streams.counted(content, progress);
                        String identity = pieces.get(name).identity();
                        try {
                            if (endsAtDamage && pieces.get(name).bytes() <= MAX_CHECKED_BYTES) {
                                // The engine must not get the first half of a damaged piece.
                                in = new ByteArrayInputStream(in.readAllBytes());
                                ended.set(true);
                                cipher.decrypt(in, identity, SavedLog::discard);
                                ended.set(false);
                                in.reset();
                            }
                            cipher.decrypt(in, identity, reader);
                        } catch (BackupException e) {
                            throw new BackupException(
                                    Phrase.of("backup.log-unusable", name, e.phrase()), e.next());
                        }
                    });
        } catch (BackupException e) {
            if (!ended.get()) {
                throw e;
            }
            losses.orElseThrow().accept(Phrase.of("backup.lost-log", store, e.phrase()));
        }
    }
}
