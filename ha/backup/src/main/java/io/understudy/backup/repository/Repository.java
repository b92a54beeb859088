package io.understudy.backup.repository;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.LongConsumer;

/** A shared directory or an off-site target. Names are relative paths. Methods block. */
public interface Repository extends FileSource {
    /** More files than this are refused. */
    int MAX_FILES = 1_000_000;

    /** Receives a file. */
    interface Reader {
        void read(String name, InputStream content) throws IOException;
    }

    /** Lists the files. Of a very long log it takes the part around a time. */
    RepositoryIndex index(Instant around) throws IOException;

    /** Lists the files, with the newest log. */
    default RepositoryIndex index() throws IOException {
        return index(Instant.MAX);
    }

    /** Records that an archive which was found here has been read whole. */
    default void confirm(ArchiveName archive, LongConsumer progress) throws IOException {}

    InputStream open(String name) throws IOException;

    /** As {@link #fetch}, without waiting for a lost line. */
    default Path fetchOnce(List<String> names, Path into, LongConsumer progress)
            throws IOException {
        return fetch(names, into, progress);
    }

    /** Reads many small files in the given order. */
    default void read(List<String> names, Reader reader) throws IOException {
        for (String name : names) {
            try (InputStream in = open(name)) {
                reader.read(name, in);
            }
        }
    }

    /**
     * Stores a file durably, and reads it back.
     *
     * @param progress is told the bytes that were read back, and 0 as long as the upload lives
     */
    void put(String name, Path source, LongConsumer progress) throws IOException;

    /** Stores files durably, and verifies them. Their names are relative to {@code directory}. */
    default void putAll(List<String> names, Path directory, LongConsumer progress)
            throws IOException {
        for (String name : names) {
            put(name, directory.resolve(name), progress);
        }
    }

    /** Returns this repository with another limit for its transfers, where it supports one. */
    default Repository limitedTo(Bandwidth bandwidth) {
        return this;
    }

    void delete(Collection<String> names) throws IOException;
}
