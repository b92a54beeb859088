package io.understudy.host.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import java.util.Optional;
import java.util.function.Function;

/**
 * This host's users or groups, from the name service. A name has one character for each byte. An
 * account that cannot be looked up counts as unknown.
 */
public enum AccountDatabase {
    USERS,
    GROUPS;

    private static final int ERANGE = 34;
    private static final int ENTRY_BYTES = 128;
    private static final int FIRST_BUFFER_BYTES = 4096;

    /** A group's entry includes the names of its members. */
    private static final int LARGEST_BUFFER_BYTES = 16 << 20;

    private interface Lookup {
        int call(Pointer entry, Pointer buffer, NativeLong size, PointerByReference found);
    }

    public Optional<String> name(int id) {
        return find(
                (entry, buffer, size, found) ->
                        this == USERS
                                ? Libc.C.getpwuid_r(id, entry, buffer, size, found)
                                : Libc.C.getgrgid_r(id, entry, buffer, size, found),
                entry -> entry.getPointer(0).getString(0, ISO_8859_1.name()));
    }

    public Optional<Integer> id(String name) {
        byte[] bytes = Libc.terminated(name);
        return find(
                (entry, buffer, size, found) ->
                        this == USERS
                                ? Libc.C.getpwnam_r(bytes, entry, buffer, size, found)
                                : Libc.C.getgrnam_r(bytes, entry, buffer, size, found),
                entry -> entry.getInt(2L * Native.POINTER_SIZE));
    }

    /** Both {@code struct passwd} and {@code struct group} begin with name, password and ID. */
    private static <T> Optional<T> find(Lookup lookup, Function<Pointer, T> field) {
        for (int size = FIRST_BUFFER_BYTES; size <= LARGEST_BUFFER_BYTES; size *= 4) {
            try (Memory entry = new Memory(ENTRY_BYTES);
                    Memory buffer = new Memory(size)) {
                PointerByReference found = new PointerByReference();
                if (lookup.call(entry, buffer, new NativeLong(size), found) != ERANGE) {
                    return Optional.ofNullable(found.getValue()).map(field);
                }
            }
        }
        return Optional.empty();
    }
}
