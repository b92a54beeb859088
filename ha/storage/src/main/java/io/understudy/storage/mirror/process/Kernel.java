package io.understudy.storage.mirror.process;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The C library, mapped directly because some of these calls are made for each write. */
final class Kernel {

    static final int O_RDWR_CLOEXEC = 0x80002;

    static {
        Native.register(Kernel.class, "c");
    }

    private Kernel() {}

    static native int open(String path, int flags);

    static native int close(int descriptor);

    static native long read(int descriptor, long buffer, long size);

    static native long write(int descriptor, long buffer, long size);

    static native long pread(int descriptor, long buffer, long size, long offset);

    static native long pwrite(int descriptor, long buffer, long size, long offset);

    static native int fdatasync(int descriptor);

    static native int ftruncate(int descriptor, long size);

    static native int flock(int descriptor, int operation);

    static native long lseek(int descriptor, long offset, int whence);

    static native int fallocate(int descriptor, int mode, long offset, long size);

    static native int mount(String source, String target, String type, long flags, String options);

    static native int prctl(int option, long first, long second, long third, long fourth);

    static native int mlockall(int flags);

    static native int execv(String program, Pointer arguments);

    static native String strerror(int number);

    /** Returns where a direct buffer's position is in memory. */
    static long address(ByteBuffer buffer) {
        return Pointer.nativeValue(Native.getDirectBufferPointer(buffer)) + buffer.position();
    }

    /** Returns a call's result, unless that stands for an error. */
    static int check(int result, Object object) throws IOException {
        if (result < 0) {
            throw new IOException(object + ": " + strerror(Native.getLastError()));
        }
        return result;
    }
}
