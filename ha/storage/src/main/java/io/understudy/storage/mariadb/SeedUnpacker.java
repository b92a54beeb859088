package io.understudy.storage.mariadb;

import io.understudy.os.files.PrivateFiles;
import io.understudy.os.io.Streams;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.replica.Progress;
import io.understudy.text.PhrasedIOException;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Unpacks and prepares what {@link SeedTransfer} sends, for a standby or a restore.
 *
 * @param log where the programs write their errors
 */
public record SeedUnpacker(
        AdoptedServer host, Dialect dialect, Starter starter, Path log, BooleanSupplier cancelled) {
    private static final Duration PREPARE_LIMIT = Duration.ofHours(2);

    /** Starts a program as the owner of the data. */
    public interface Starter {
        Process start(List<String> command) throws IOException, InterruptedException;
    }

    /** Throws if so many bytes do not fit. */
    interface SpaceCheck {
        void require(long bytes) throws IOException;
    }

    /**
     * @param position the GTIDs at which the copy stands
     */
    record Seed(String lineage, List<ConfigurationFiles.Sent> configuration, String position) {}

    Seed unpack(InputStream stream, Path into, SpaceCheck space, Progress progress)
            throws IOException, InterruptedException {
        DataInputStream in = new DataInputStream(stream);
        if (!in.readUTF().equals(dialect.seedFormat().mark())) {
            throw new PhrasedIOException("storage.not-mariadb");
        }
        String lineage = in.readUTF();
        long total = in.readLong();
        space.require(total);
        List<ConfigurationFiles.Sent> configuration = ConfigurationFiles.receive(in);
        for (String name = in.readUTF();
                name.matches(dialect.seedFormat().extraFiles());
                name = in.readUTF()) {
            host.directory()
                    .own(
                            Files.writeString(
                                    Files.createFile(into.resolve(name), PrivateFiles.NEW_FILE),
                                    in.readUTF()));
        }
        extract(in, into, total, progress);

        return new Seed(lineage, configuration, dialect.prepare(this, into));
    }

    private void extract(DataInputStream in, Path into, long total, Progress progress)
            throws IOException, InterruptedException {
        Process extractor = starter.start(dialect.extractCommand(host.layout(), into));
        try {
            try (OutputStream out = extractor.getOutputStream()) {
                long done = 0;
                for (int length = in.readInt(); length != 0; length = in.readInt()) {
                    if (length > SeedTransfer.CHUNK || length < SeedTransfer.KEEPALIVE) {
                        throw new PhrasedIOException("storage.stream-damaged");
                    }
                    Streams.copy(in, Math.max(0, length), out);
                    done += Math.max(0, length);
                    progress.at(
                            (int) Math.min(99, done * 100 / Math.max(1, total)), Optional.empty());
                }
            }
            await(extractor);
        } finally {
            extractor.destroyForcibly().waitFor(5, TimeUnit.SECONDS);
        }
    }

    void await(Process process) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PREPARE_LIMIT.toNanos();
        try {
            while (!process.waitFor(50, TimeUnit.MILLISECONDS)) {
                if (cancelled.getAsBoolean() || System.nanoTime() - deadline > 0) {
                    throw new IOException(
                            cancelled.getAsBoolean() ? "cancelled by a later command" : "timeout");
                }
            }
            if (process.exitValue() != 0) {
                throw new IOException(MariaDbServer.lastError(log));
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
