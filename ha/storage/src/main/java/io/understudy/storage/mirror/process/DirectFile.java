package io.understudy.storage.mirror.process;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.storage.mirror.block.BlockFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A file that bypasses the page cache, so that a write needs no free memory. */
public final class DirectFile implements BlockFile, Closeable {

    private static final int O_DIRECT = Platform.isARM() ? 0x10000 : 0x4000;
    private static final int LOCK_EX = 2;
    private static final int SEEK_DATA = 3;
    private static final int ENXIO = 6;

    private final Path path;
    private final int descriptor;
    private final Consumer<IOException> failed;

    /**
     * Opens or creates it.
     *
     * @param failed is told first of a read, write or sync that fails
     */
    public DirectFile(Path path, Consumer<IOException> failed) throws IOException {
        this.path = path;
        this.failed = failed;
        if (!Files.exists(path)) {
            Files.createFile(path, PrivateFiles.NEW_FILE);
        }
        descriptor =
                Kernel.check(Kernel.open(path.toString(), Kernel.O_RDWR_CLOEXEC | O_DIRECT), path);
    }

    /** Waits until no other process has it; one that was killed may still be writing. */
    void lock() throws IOException {
        Kernel.check(Kernel.flock(descriptor, LOCK_EX), path);
    }

    private void require(long result, long expected) throws IOException {
        if (result != expected) {
            IOException failure =
                    new IOException(
                            path
                                    + ": "
                                    + (result < 0
                                            ? Kernel.strerror(Native.getLastError())
                                            : result + " of " + expected + " bytes"));
            failed.accept(failure);
            throw failure;
        }
    }

    @Override
    public void read(long offset, ByteBuffer into) throws IOException {
        require(
                Kernel.pread(descriptor, Kernel.address(into), into.remaining(), offset),
                into.remaining());
    }

    @Override
    public void write(long offset, ByteBuffer from) throws IOException {
        require(
                Kernel.pwrite(descriptor, Kernel.address(from), from.remaining(), offset),
                from.remaining());
    }

    @Override
    public void sync() throws IOException {
        require(Kernel.fdatasync(descriptor), 0);
    }

    @Override
    public void allocate(long size) throws IOException {
        // A call that fails would keep what it got, and leave the disk full.
        if (size - Files.size(path) > Files.getFileStore(path).getUsableSpace()) {
            throw new IOException(path + ": No space left on device");
        }
        Kernel.check(Kernel.fallocate(descriptor, 0, 0, size), path);
        sync();
        DurableFile.syncDirectory(path.getParent());
    }

    @Override
    public void clear() throws IOException {
        require(Kernel.ftruncate(descriptor, 0), 0);
        sync();
    }

    @Override
    public boolean isUnwritten(long offset, int length) {
        long data = Kernel.lseek(descriptor, offset, SEEK_DATA);
        return data < 0 ? Native.getLastError() == ENXIO : data >= offset + length;
    }

    @Override
    public void close() {
        Kernel.close(descriptor);
    }
}
