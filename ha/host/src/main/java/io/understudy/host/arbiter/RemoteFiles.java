package io.understudy.host.arbiter;

import io.understudy.text.PhrasedIOException;
import java.util.Set;

/**
 * A directory of empty files without an exclusive create. Methods block within a limit. A change
 * that has thrown may take effect at any later time, and a failed create may remove its file.
 */
interface RemoteFiles {
    /** Returns the directory's name for messages. */
    String location();

    /** Creates a file. Every listing that starts after the return has it. */
    void create(String name) throws PhrasedIOException;

    /** Returns all names that start with one of the prefixes, or throws; never a part of them. */
    Set<String> list(String... prefixes) throws PhrasedIOException;

    /** Deletes the files whose names start with a prefix. */
    void delete(String prefix) throws PhrasedIOException;
}
