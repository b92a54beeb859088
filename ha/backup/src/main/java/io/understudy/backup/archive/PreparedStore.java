package io.understudy.backup.archive;

import java.io.Closeable;
import java.io.IOException;

/** A store that was unpacked from an archive. Closing it deletes what was not installed. */
public interface PreparedStore extends Closeable {
    /** Brings it to its final state, without touching the host's data. */
    default void recover() throws IOException {}

    /** Puts it in place, and keeps what it replaces. */
    default void install() throws IOException {}
}
