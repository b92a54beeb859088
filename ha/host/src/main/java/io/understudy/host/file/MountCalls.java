package io.understudy.host.file;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.IntUnaryOperator;

/** The kernel's calls for mounts and whole file systems. Each blocks while its disk hangs. */
public final class MountCalls {

    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final long MS_BIND = 0x1000;
    private static final long MS_NOATIME = 0x400;
    private static final int MNT_FORCE = 1;
    private static final int MNT_DETACH = 2;
    private static final int EBUSY = 16;
    private static final long EXT4_IOC_SHUTDOWN = 0x8004587DL;

    private static final long SYS_OPEN_TREE = 428;
    private static final long SYS_MOVE_MOUNT = 429;
    private static final long SYS_MOUNT_SETATTR = 442;
    private static final long AT_FDCWD = -100;
    private static final long AT_EMPTY_PATH = 0x1000;
    private static final long OPEN_TREE_CLONE_CLOEXEC = 0x80001;
    private static final long MOVE_MOUNT_F_EMPTY_PATH = 4;
    private static final long MOUNT_ATTR_IDMAP = 0x100000;

    private MountCalls() {}

    /** How full a file system is. */
    public record Usage(long bytes, long freeBytes, long inodes, long freeInodes) {
        /** Of its space or its inodes, whichever is scarcer. */
        public int percent() {
            return (int) (100 - Math.min(100 * freeBytes / bytes, 100 * freeInodes / inodes));
        }
    }

    private static int check(long result, Object object) throws IOException {
        if (result < 0) {
            throw new IOException(object + ": " + Libc.C.strerror(Native.getLastError()));
        }
        return (int) result;
    }

    private static void withDescriptor(Path path, IntUnaryOperator call) throws IOException {
        int descriptor = check(Libc.C.open(path.toString(), O_RDONLY_CLOEXEC), path);
        try {
            check(call.applyAsInt(descriptor), path);
        } finally {
            Libc.C.close(descriptor);
        }
    }

    /** After an error, the file system takes no more writes. */
    public static void mountExt4(String device, Path target) throws IOException {
        check(
                Libc.C.mount(
                        device,
                        target.toString(),
                        "ext4",
                        new NativeLong(MS_NOATIME),
                        "errors=remount-ro"),
                device);
    }

    public static void bind(Path source, Path target) throws IOException {
        check(
                Libc.C.mount(
                        source.toString(), target.toString(), null, new NativeLong(MS_BIND), null),
                target);
    }

    /** Covers a mount with one whose owners are mapped as in a user namespace; needs Linux 5.12. */
    public static void mapOwners(Path mount, Path userNamespace) throws IOException {
        int tree =
                check(
                        Libc.C.syscall(
                                SYS_OPEN_TREE, AT_FDCWD, mount.toString(), OPEN_TREE_CLONE_CLOEXEC),
                        "open_tree");
        try {
            withDescriptor(
                    userNamespace,
                    namespace ->
                            (int)
                                    Libc.C.syscall(
                                            SYS_MOUNT_SETATTR,
                                            (long) tree,
                                            "",
                                            AT_EMPTY_PATH,
                                            new long[] {MOUNT_ATTR_IDMAP, 0, 0, namespace},
                                            4L * Long.BYTES));
            check(
                    Libc.C.syscall(
                            SYS_MOVE_MOUNT,
                            (long) tree,
                            "",
                            AT_FDCWD,
                            mount.toString(),
                            MOVE_MOUNT_F_EMPTY_PATH),
                    mount);
        } finally {
            Libc.C.close(tree);
        }
    }

    /** Returns false if it is busy. */
    public static boolean unmount(Path target) throws IOException {
        int result = Libc.C.umount2(target.toString(), 0);
        return !(result < 0 && Native.getLastError() == EBUSY) && check(result, target) == 0;
    }

    /**
     * Unmounts it although it is busy.
     *
     * @param abort whether all requests of a FUSE file system fail from now on
     */
    public static void detach(Path target, boolean abort) throws IOException {
        check(Libc.C.umount2(target.toString(), MNT_DETACH | (abort ? MNT_FORCE : 0)), target);
    }

    /** Writes all of an ext4, and makes every later access fail. */
    public static void shutDown(Path mount) throws IOException {
        withDescriptor(
                mount,
                descriptor ->
                        Libc.C.ioctl(descriptor, new NativeLong(EXT4_IOC_SHUTDOWN), new int[] {0}));
    }

    /** As syncfs(2). */
    public static void sync(Path path) throws IOException {
        withDescriptor(path, Libc.C::syncfs);
    }

    public static Usage usage(Path path) throws IOException {
        long[] statvfs = new long[16];
        check(Libc.C.statvfs(path.toString(), statvfs), path);
        return new Usage(statvfs[1] * statvfs[2], statvfs[1] * statvfs[4], statvfs[5], statvfs[6]);
    }
}
