package io.understudy.host.file;

import static io.understudy.host.file.Libc.terminated;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The extended attributes of a file, in every namespace; Java reaches only {@code user}. A symbolic
 * link is not followed. Paths, names and values have one character for each byte.
 */
public final class Xattrs {

    /** The kernel's limit for a value, and for a list of names. */
    private static final int MOST_BYTES = 64 * 1024;

    private static final int USUAL_BYTES = 256;

    private static final int ENOENT = 2;
    private static final int EACCES = 13;
    private static final int ENOTDIR = 20;
    private static final int ERANGE = 34;
    private static final int ENODATA = 61;
    private static final int ENOTSUP = 95;

    private Xattrs() {}

    /** Returns the names; none if the file system has no extended attributes. */
    public static List<String> list(String path) throws FileSystemException {
        byte[] file = terminated(path);
        try {
            return read(path, (buffer, size) -> Libc.C.llistxattr(file, buffer, size))
                    .filter(names -> !names.isEmpty())
                    .map(names -> List.of(names.split("\0")))
                    .orElse(List.of());
        } catch (LinkageError noLibrary) {
            throw new FileSystemException(display(path), null, noLibrary.toString());
        }
    }

    /** Returns a value; empty if it is gone, or if this process may not read the file. */
    public static Optional<String> get(String path, String name) throws FileSystemException {
        return read(
                path,
                (buffer, size) ->
                        Libc.C.lgetxattr(terminated(path), terminated(name), buffer, size));
    }

    public static void set(String path, String name, String value) throws FileSystemException {
        byte[] bytes = value.getBytes(ISO_8859_1);
        NativeLong size = new NativeLong(bytes.length);
        if (Libc.C.lsetxattr(terminated(path), terminated(name), bytes, size, 0) < 0) {
            throw failure(path, Native.getLastError());
        }
    }

    /** Removes an attribute, if the file has it. */
    public static void remove(String path, String name) throws FileSystemException {
        if (Libc.C.lremovexattr(terminated(path), terminated(name)) < 0) {
            int error = Native.getLastError();
            if (error != ENODATA && error != ENOTSUP) {
                throw failure(path, error);
            }
        }
    }

    private static Optional<String> read(
            String path, BiFunction<byte[], NativeLong, NativeLong> call)
            throws FileSystemException {
        byte[] buffer = new byte[USUAL_BYTES];
        int length = call.apply(buffer, new NativeLong(buffer.length)).intValue();
        if (length < 0 && Native.getLastError() == ERANGE) {
            buffer = new byte[MOST_BYTES];
            length = call.apply(buffer, new NativeLong(buffer.length)).intValue();
        }
        if (length >= 0) {
            return Optional.of(new String(buffer, 0, length, ISO_8859_1));
        }
        int error = Native.getLastError();
        if (error == ENODATA || error == ENOTSUP || error == EACCES) {
            return Optional.empty();
        }
        throw failure(path, error);
    }

    private static FileSystemException failure(String path, int error) {
        String reason = Libc.C.strerror(error);
        return error == ENOENT || error == ENOTDIR
                ? new NoSuchFileException(display(path), null, reason)
                : new FileSystemException(display(path), null, reason);
    }

    private static String display(String path) {
        return new String(path.getBytes(ISO_8859_1), UTF_8);
    }
}
