package io.understudy.host.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;

/** The functions of the C library that this package calls; see their manual pages. */
interface Libc extends Library {

    Libc C = Native.load("c", Libc.class);

    NativeLong llistxattr(byte[] path, byte[] list, NativeLong size);

    NativeLong lgetxattr(byte[] path, byte[] name, byte[] value, NativeLong size);

    int lsetxattr(byte[] path, byte[] name, byte[] value, NativeLong size, int flags);

    int lremovexattr(byte[] path, byte[] name);

    int getpwuid_r(
            int id, Pointer entry, Pointer buffer, NativeLong size, PointerByReference found);

    int getgrgid_r(
            int id, Pointer entry, Pointer buffer, NativeLong size, PointerByReference found);

    int getpwnam_r(
            byte[] name, Pointer entry, Pointer buffer, NativeLong size, PointerByReference found);

    int getgrnam_r(
            byte[] name, Pointer entry, Pointer buffer, NativeLong size, PointerByReference found);

    int fanotify_init(int flags, int descriptorFlags);

    int fanotify_mark(int group, int flags, long mask, int directory, String path);

    int poll(int[] descriptor, NativeLong count, int millis);

    NativeLong read(int descriptor, byte[] buffer, NativeLong size);

    int open(String path, int flags);

    int close(int descriptor);

    int ioctl(int descriptor, NativeLong request, int[] argument);

    int syncfs(int descriptor);

    int statvfs(String path, long[] result);

    int mount(String source, String target, String type, NativeLong flags, String options);

    int umount2(String target, int flags);

    long syscall(long number, Object... arguments);

    String strerror(int number);

    /** Converts a string with one character for each byte. */
    static byte[] terminated(String bytes) {
        return (bytes + '\0').getBytes(ISO_8859_1);
    }
}
