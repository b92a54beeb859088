package io.understudy.cluster.casting;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.casting.CastingRecord;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;

/**
 * The casting record in {@code DATA/casting/record.json}. The server holds a file lock while it
 * runs, so its launcher can change the record only when no server acts on it.
 */
public final class CastingFile implements AutoCloseable {

    /** The path on the guard's port at which the launcher gives the vote. */
    public static final PeerEndpoint<Void, CastingRecord> GIVE =
            PeerEndpoint.call("/guard/casting", Void.class, CastingRecord.class);

    private static final String DIRECTORY = "casting";
    private static final String NAME = "record.json";

    private final Path file;
    private final FileChannel lock;

    /** The file's content. {@code lastTogether} is null before the first term. */
    record Content(CastingRecord record, Instant since, Instant lastTogether) {}

    private CastingFile(Path data) throws IOException {
        Path directory = data.resolve(DIRECTORY);
        DurableFile.makeDirectories(directory);
        file = directory.resolve(NAME);
        lock =
                FileChannel.open(
                        directory.resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
    }

    /** Opens the file for the server. The launcher holds the lock for one write at most. */
    static CastingFile open(Path data) throws IOException {
        CastingFile opened = new CastingFile(data);
        try {
            opened.lock.lock();
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    /** Says whether the pair still has no witness. It is asked under the file's lock. */
    public interface InUse {
        boolean isInUse() throws IOException;
    }

    /**
     * Gives the vote for a server that is not running, unless a witness is being added.
     *
     * @return the record that is on disk afterwards; empty if the server runs or there is none
     */
    public static synchronized Optional<CastingRecord> give(Path data, Instant now, InUse vote)
            throws IOException {
        if (!exists(data)) {
            return Optional.empty();
        }
        try (CastingFile opened = new CastingFile(data)) {
            Optional<Content> content =
                    opened.lock.tryLock() == null || !vote.isInUse()
                            ? Optional.empty()
                            : opened.read();
            Optional<CastingRecord> given = content.map(before -> before.record().given());
            if (given.isPresent()) {
                // An unchanged record is written too: the server may have died before its fsync.
                opened.write(
                        given.get().equals(content.get().record())
                                ? content.get()
                                : new Content(given.get(), now, now));
            }
            return given;
        }
    }

    /** Returns whether the data directory has a casting record. */
    public static boolean exists(Path data) {
        return Files.exists(path(data));
    }

    /** Reads the record of a casting vote that is stopped. */
    public static Optional<CastingRecord> peek(Path data) throws IOException {
        return read(path(data)).map(Content::record);
    }

    /** Deletes the record, once a witness has replaced the casting vote. */
    public static void retire(Path data) throws IOException {
        if (Files.deleteIfExists(path(data))) {
            DurableFile.syncDirectory(data.resolve(DIRECTORY));
        }
    }

    private static Path path(Path data) {
        return data.resolve(DIRECTORY).resolve(NAME);
    }

    Optional<Content> read() throws IOException {
        return read(file);
    }

    private static Optional<Content> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Phrase damaged = Phrase.of("casting-record-damaged", file);
        try {
            Content content = PeerJson.read(Files.readAllBytes(file), Content.class);
            if (content == null || content.record() == null || content.since() == null) {
                throw new PhrasedIOException(damaged);
            }
            return Optional.of(content);
        } catch (JsonProcessingException e) {
            throw new PhrasedIOException(damaged, e);
        }
    }

    Path directory() {
        return file.getParent();
    }

    void write(Content content) throws IOException {
        DurableFile.replace(file, PeerJson.write(content));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
