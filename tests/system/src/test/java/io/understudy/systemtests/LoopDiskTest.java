package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
@Tag("full")
class LoopDiskTest {

    private static final int FILLS = 40;
    private static final int CHECK_BYTES = 16_384;
    private static final long HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(3);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(27);

    /** As a node does that looks at the volume: room that it held must not be left free. */
    @Test
    void aFullDiskStaysFullWhenOthersDeleteWhatTheyWroteMeanwhile(@TempDir Path directory)
            throws Exception {
        String obstacle = LoopDisk.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        try (LoopDisk disk =
                LoopDisk.mount(directory.resolve("image"), directory.resolve("d"), 8)) {
            Thread looking = new Thread(() -> look(disk.where().resolve("look")), "looking");
            looking.start();
            try {
                for (int i = 1; i <= FILLS; i++) {
                    disk.fill();
                    assertFalse(isWritten(disk.where().resolve("after")), "after fill " + i);
                    disk.empty();
                    assertTrue(isWritten(disk.where().resolve("again")), "after empty " + i);
                }
            } finally {
                looking.interrupt();
                looking.join();
            }
        }
    }

    private static void look(Path file) {
        while (!Thread.currentThread().isInterrupted()) {
            isWritten(file);
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /**
     * Writes a small file, forces it to the disk and deletes it; returns whether there was room.
     */
    private static boolean isWritten(Path file) {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.allocate(CHECK_BYTES);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
            LockSupport.parkNanos(HOLD_NANOS);
            return true;
        } catch (IOException full) {
            return false;
        } finally {
            file.toFile().delete();
        }
    }
}
