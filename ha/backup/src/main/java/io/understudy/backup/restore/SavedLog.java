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
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/** The log that follows an archive. */
public record SavedLog(Repository repository, RestorePoint point, Passphrase passphrase) {
    /** Returns the time at which the recovery of a store stops, if it stops before the log ends. */
    Optional<Instant> until(Store store) {
        return point.until().filter(time -> point.logs().containsKey(store));
    }

    /** Authenticates every piece that a restore needs. */
    public void verify() throws IOException {
        for (Store store : point.logs().keySet()) {
            read(store, bytes -> {}, piece -> piece.transferTo(OutputStream.nullOutputStream()));
        }
    }

    void read(Store store, LongConsumer progress, LogCipher.Reader reader) throws IOException {
        Map<String, LogPiece> pieces = new LinkedHashMap<>();
        point.logs()
                .getOrDefault(store, List.of())
                .forEach(piece -> pieces.put(piece.name(), piece));
        LogCipher cipher = new LogCipher(passphrase);
        repository.read(
                List.copyOf(pieces.keySet()),
                (name, content) -> {
                    try {
                        cipher.decrypt(
                                Streams.counted(content, progress),
                                pieces.get(name).identity(),
                                reader);
                    } catch (BackupException e) {
                        throw new BackupException(
                                Phrase.of("backup.log-unusable", name, e.phrase()), e.next());
                    }
                });
    }
}
