package io.understudy.cli.archive;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A file in memory that a child process can open by its path. It has no directory entry, so nothing
 * is left of it when the processes have ended.
 *
 * @param channel keeps the file alive
 */
public record MemoryFile(Path path, FileChannel channel) {

    private static final System.Logger LOG = System.getLogger(MemoryFile.class.getName());

    /** Creates one; empty if this host has no writable {@code /dev/shm}. */
    public static Optional<MemoryFile> create() {
        try {
            Path named = Files.createTempFile(Path.of("/dev/shm"), "understudy-", "").toRealPath();
            FileChannel channel =
                    FileChannel.open(
                            named, StandardOpenOption.READ, StandardOpenOption.DELETE_ON_CLOSE);
            Optional<Path> descriptor = descriptorOf(named);
            if (descriptor.isEmpty()) {
                channel.close();
            }
            return descriptor.map(path -> new MemoryFile(path, channel));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "no file can be created in memory", e);
            return Optional.empty();
        }
    }

    private static Optional<Path> descriptorOf(Path file) throws IOException {
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(Path.of("/proc/self/fd").toRealPath())) {
            for (Path descriptor : all) {
                if (target(descriptor).startsWith(file.toString())) {
                    return Optional.of(descriptor);
                }
            }
        }
        return Optional.empty();
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }
}
