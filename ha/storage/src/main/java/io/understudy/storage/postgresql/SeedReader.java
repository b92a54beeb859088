package io.understudy.storage.postgresql;

import io.understudy.os.files.RelativePath;
import io.understudy.os.process.Account;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.SingleLine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Reads what a {@link SeedWriter} wrote into an empty directory. */
public final class SeedReader {

    private static final FileAttribute<?> DIRECTORY = CopyDirectory.permissions("rwx------");
    private static final FileAttribute<?> FILE = CopyDirectory.permissions("rw-------");

    /** Below this an estimate of the time left says nothing. */
    private static final Duration ESTIMATE_AFTER = Duration.ofMillis(200);

    /** Ends the reading early by throwing. */
    public interface Interruption {
        void check() throws DatabaseException;
    }

    /** The copy does not fit on this disk. */
    static final class NoSpaceException extends PhrasedIOException {
        private static final long serialVersionUID = 1L;

        /** The cause with the advice for a node that has replicas. */
        final transient Phrase forReplica;

        NoSpaceException(Path directory, long needed, long usable) {
            super(
                    new Failure(
                            Phrase.of(
                                    "heard.backup-no-space", directory, usable >> 20, needed >> 20),
                            Phrase.of("backup.free-space")),
                    null);
            forReplica =
                    Phrase.of(
                            "storage.no-space", needed / 1_000_000, directory, usable / 1_000_000);
        }
    }

    private final Optional<Path> into;
    private final Optional<Account> owner;
    private final Progress progress;
    private final Interruption interruption;
    private final byte[] buffer = new byte[SeedWriter.CHUNK];
    private final long begun = System.nanoTime();
    private long total;
    private long done;
    private int told = -1;

    /**
     * @param into empty to check the copy without storing it
     */
    public SeedReader(
            Optional<Path> into,
            Optional<Account> owner,
            Progress progress,
            Interruption interruption) {
        this.owner = owner;
        this.into = into;
        this.progress = progress;
        this.interruption = interruption;
    }

    /**
     * Reads to the end.
     *
     * @throws IOException if the stream is cut, is not a copy, or does not fit
     */
    public void read(InputStream stream) throws IOException, DatabaseException {
        DataInputStream in = new DataInputStream(stream);
        if (!SeedWriter.MARK.equals(in.readUTF())) {
            throw new StreamCorruptedException(
                    "what the primary's node sent is no copy of a PostgreSQL database; run the same"
                            + " version of Understudy on both nodes");
        }
        total = in.readLong();
        if (into.isPresent()) {
            requireSpace(into.get());
        }
        tell();
        long files = 0;
        Set<String> required = new HashSet<>(Set.of("global/pg_control", "backup_label"));
        byte type = in.readByte();
        while (type != SeedWriter.END) {
            String name = in.readUTF();
            Optional<Path> path = resolve(name);
            if (type == SeedWriter.DIRECTORY) {
                if (path.isPresent()) {
                    own(Files.createDirectory(path.get(), DIRECTORY));
                }
            } else if (type == SeedWriter.FILE) {
                file(in, path);
                required.remove(name);
                files++;
            } else {
                throw damaged("entry type " + type);
            }
            type = in.readByte();
        }
        if (in.readLong() != files || !required.isEmpty()) {
            throw damaged("number of files");
        }
        done = total;
        tell();
    }

    private void file(DataInputStream in, Optional<Path> path)
            throws IOException, DatabaseException {
        try (OutputStream out =
                path.isPresent()
                        ? Files.newOutputStream(own(Files.createFile(path.get(), FILE)))
                        : OutputStream.nullOutputStream()) {
            int length = in.readInt();
            while (length > 0) {
                if (length > buffer.length) {
                    throw damaged("chunk of " + length);
                }
                in.readFully(buffer, 0, length);
                out.write(buffer, 0, length);
                done += length;
                interruption.check();
                tell();
                length = in.readInt();
            }
        }
    }

    private Path own(Path path) throws IOException {
        if (owner.isPresent()) {
            owner.get().own(path);
        }
        return path;
    }

    private Optional<Path> resolve(String name) throws IOException {
        if (!RelativePath.isSafe(name)) {
            throw damaged("entry " + SingleLine.of(name));
        }
        return into.map(root -> root.resolve(name));
    }

    private static IOException damaged(String where) {
        return new StreamCorruptedException("the copy's stream is damaged (" + where + ")");
    }

    private void requireSpace(Path directory) throws IOException {
        long usable = Files.getFileStore(directory).getUsableSpace();
        long needed = CopyDirectory.spaceFor(total);
        if (usable < needed) {
            throw new NoSpaceException(directory.getParent(), needed, usable);
        }
    }

    private void tell() {
        int percent = total == 0 ? 100 : (int) Math.min(100, done * 100 / total);
        if (percent == told) {
            return;
        }
        told = percent;
        long took = System.nanoTime() - begun;
        Optional<Duration> left =
                took < ESTIMATE_AFTER.toNanos() || done == 0
                        ? Optional.empty()
                        : Optional.of(
                                Duration.ofNanos(
                                        (long) ((double) took / done * Math.max(0, total - done))));
        progress.at(percent, left);
    }
}
