package io.understudy.backup.archive;

import java.io.IOException;

/** Receives the entries of an archive. */
public interface EntrySink {
    /** Adds an entry; {@code name} is a relative path. */
    void add(String name, EntryWriter.Content content) throws IOException;
}
