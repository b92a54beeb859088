package io.understudy.storage.mirror.process;

import com.sun.jna.Native;
import io.understudy.os.threads.Threads;
import io.understudy.storage.mirror.block.Layout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Mounts a device as a single file, on which a loop device is put. The layouts are those of
 * linux/fuse.h, protocol 7.28.
 */
final class FuseFile {

    private static final int PAGE = Layout.PAGE;
    private static final int LONGEST = Layout.STANDARD.chunk();

    /** A request begins here in the buffer, so that the data of a write is aligned. */
    private static final int REQUEST = PAGE - 80;

    private static final int ARGUMENTS = REQUEST + 40;
    private static final int REPLY_HEADER_BYTES = 16;
    private static final byte[] EMPTY_REPLY = new byte[128];

    private static final int FORGET = 2;
    private static final int GETATTR = 3;
    private static final int OPEN = 14;
    private static final int READ = 15;
    private static final int WRITE = 16;
    private static final int STATFS = 17;
    private static final int RELEASE = 18;
    private static final int FSYNC = 20;
    private static final int CLOSE = 25;
    private static final int INIT = 26;
    private static final int INTERRUPT = 36;
    private static final int DESTROY = 38;
    private static final int BATCH_FORGET = 42;

    /** FUSE_ASYNC_READ, FUSE_BIG_WRITES, FUSE_ASYNC_DIO and FUSE_MAX_PAGES. */
    private static final int FEATURES = 1 | 1 << 5 | 1 << 15 | 1 << 22;

    private static final int FOPEN_DIRECT_IO = 1;
    private static final int PRIVATE_FILE = 0x8180;
    private static final long MS_NOSUID_NODEV = 6;

    private static final int ENOENT = 2;
    private static final int EINTR = 4;
    private static final int EIO = 5;
    private static final int EINVAL = 22;
    private static final int ENOSYS = 38;
    private static final int NO_REPLY = Integer.MIN_VALUE;

    /** What the file holds. */
    interface Device {
        long size();

        void read(long offset, ByteBuffer into) throws IOException;

        void write(long offset, ByteBuffer from) throws IOException;

        void flush() throws IOException, InterruptedException;
    }

    private final int descriptor;
    private final Device device;
    private final AtomicInteger serving;

    private FuseFile(int descriptor, Device device, int threads) {
        this.descriptor = descriptor;
        this.device = device;
        this.serving = new AtomicInteger(threads);
    }

    /** Returns the memory for one thread. */
    static ByteBuffer buffer() {
        return Layout.buffer(LONGEST + 2 * PAGE).order(ByteOrder.nativeOrder());
    }

    /**
     * Serves the device at an existing file until that is unmounted, with a thread for each buffer.
     */
    static void mount(Path file, Device device, List<ByteBuffer> buffers) throws IOException {
        int descriptor = Kernel.check(Kernel.open("/dev/fuse", Kernel.O_RDWR_CLOEXEC), "/dev/fuse");
        String options =
                "fd=" + descriptor + ",rootmode=100000,user_id=0,group_id=0,max_read=" + LONGEST;
        try {
            Kernel.check(
                    Kernel.mount("understudy", file.toString(), "fuse", MS_NOSUID_NODEV, options),
                    file);
        } catch (IOException e) {
            Kernel.close(descriptor);
            throw e;
        }
        FuseFile mounted = new FuseFile(descriptor, device, buffers.size());
        buffers.forEach(buffer -> Threads.start("mirror-device", () -> mounted.serve(buffer)));
    }

    private void serve(ByteBuffer buffer) {
        long address = Kernel.address(buffer);
        while (true) {
            if (Kernel.read(descriptor, address + REQUEST, (long) LONGEST + PAGE) < 0) {
                if (Native.getLastError() == EINTR || Native.getLastError() == ENOENT) {
                    continue;
                }
                break;
            }
            long request = buffer.getLong(REQUEST + 8);
            int result;
            try {
                result = answer(buffer.getInt(REQUEST + 4), buffer);
            } catch (IOException | InterruptedException e) {
                result = -EIO;
            }
            if (result != NO_REPLY) {
                int length = REPLY_HEADER_BYTES + Math.max(result, 0);
                int header = PAGE - REPLY_HEADER_BYTES;
                buffer.putInt(header, length)
                        .putInt(header + 4, Math.min(result, 0))
                        .putLong(header + 8, request);
                Kernel.write(descriptor, address + header, length);
            }
        }
        if (serving.decrementAndGet() == 0) {
            Kernel.close(descriptor);
        }
    }

    /** Puts the reply at {@link #PAGE}, and returns its length or a negative error number. */
    private int answer(int opcode, ByteBuffer buffer) throws IOException, InterruptedException {
        if (opcode == READ || opcode == WRITE) {
            return transfer(
                    opcode, buffer.getLong(ARGUMENTS + 8), buffer.getInt(ARGUMENTS + 16), buffer);
        }
        buffer.put(PAGE, EMPTY_REPLY);
        return switch (opcode) {
            case INIT -> {
                buffer.putInt(PAGE, 7).putInt(PAGE + 4, 28).putInt(PAGE + 12, FEATURES);
                // Background requests, and from how many it counts as congested.
                buffer.putShort(PAGE + 16, (short) 64).putShort(PAGE + 18, (short) 48);
                buffer.putInt(PAGE + 20, LONGEST).putShort(PAGE + 28, (short) (LONGEST / PAGE));
                yield 64;
            }
            case GETATTR -> {
                // Valid for no time, because the size can change.
                buffer.putLong(PAGE + 16, 1).putLong(PAGE + 24, device.size());
                buffer.putInt(PAGE + 76, PRIVATE_FILE).putInt(PAGE + 80, 1).putInt(PAGE + 96, PAGE);
                yield 104;
            }
            case OPEN -> {
                buffer.putInt(PAGE + 8, FOPEN_DIRECT_IO);
                yield 16;
            }
            case STATFS -> {
                buffer.putInt(PAGE + 40, PAGE).putInt(PAGE + 48, PAGE);
                yield 80;
            }
            case FSYNC -> {
                device.flush();
                yield 0;
            }
            case RELEASE, CLOSE, DESTROY -> 0;
            case FORGET, INTERRUPT, BATCH_FORGET -> NO_REPLY;
            default -> -ENOSYS;
        };
    }

    private int transfer(int opcode, long offset, int length, ByteBuffer buffer)
            throws IOException {
        if (offset % PAGE != 0 || length % PAGE != 0 || offset + length > device.size()) {
            return -EINVAL;
        }
        if (opcode == READ) {
            device.read(offset, buffer.slice(PAGE, length));
            return length;
        }
        device.write(offset, buffer.slice(PAGE, length));
        buffer.putInt(PAGE, length).putInt(PAGE + 4, 0);
        return 8;
    }
}
