package io.understudy.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Keeps what is slow to create for all tests of one run. {@code bin/verify} names the directory and
 * deletes it; without that, each JVM has one of its own.
 */
public final class TestCache {

    private static final Path DIRECTORY = open();

    /** Creates an entry's files. */
    @FunctionalInterface
    public interface Builder {
        void fill(Path directory) throws IOException, InterruptedException;
    }

    private TestCache() {}

    /** Returns the directory, which other users may enter: databases do not run as root. */
    public static Path directory() {
        return DIRECTORY;
    }

    /** Returns a complete entry. While one JVM builds it, the others wait. */
    public static synchronized Path entry(String name, Builder builder) throws IOException {
        Path entry = DIRECTORY.resolve(name);
        try (FileChannel lock =
                FileChannel.open(
                        DIRECTORY.resolve(name + ".lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(entry)) {
                Path partial = Files.createTempDirectory(DIRECTORY, name);
                builder.fill(partial);
                Files.move(partial, entry, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while building " + entry, e);
        }
        return entry;
    }

    private static Path open() {
        String named = System.getenv("UNDERSTUDY_TEST_CACHE");
        try {
            Path directory =
                    named == null ? Files.createTempDirectory("understudy-cache-") : Path.of(named);
            if (named == null) {
                Runtime.getRuntime()
                        .addShutdownHook(new Thread(() -> EmbeddedPostgres.delete(directory)));
            }
            return Files.setPosixFilePermissions(
                    directory, PosixFilePermissions.fromString("rwx--x--x"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
