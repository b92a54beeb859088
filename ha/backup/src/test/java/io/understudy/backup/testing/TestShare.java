package io.understudy.backup.testing;

import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Another file system at a path, without root: a link to a directory in /dev/shm. */
public final class TestShare implements AutoCloseable {

    private static final Path MEMORY = Path.of("/dev/shm");

    private final Path mountPoint;
    private final Path content;

    public TestShare(Path mountPoint) throws IOException {
        Path parent = Files.createDirectories(mountPoint.getParent());
        assumeTrue(Files.isWritable(MEMORY));
        assumeFalse(Files.getFileStore(MEMORY).equals(Files.getFileStore(parent)));
        this.mountPoint = mountPoint;
        content = Files.createTempDirectory(MEMORY, "understudy-share-");
        mount();
    }

    public void mount() throws IOException {
        DurableFile.removeTree(mountPoint);
        Files.createSymbolicLink(mountPoint, content);
    }

    /** Leaves an empty directory. */
    public void unmount() throws IOException {
        Files.delete(mountPoint);
        Files.createDirectory(mountPoint);
    }

    @Override
    public void close() throws IOException {
        DurableFile.removeTree(content);
    }
}
