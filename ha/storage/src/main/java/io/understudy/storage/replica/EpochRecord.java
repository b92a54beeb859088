package io.understudy.storage.replica;

import io.understudy.core.lease.Epoch;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The latest epoch that a copy has obeyed, on disk beside it: it survives a re-seeding of the copy
 * and a power cut. Safe for use by several threads.
 */
public final class EpochRecord {

    private final String database;
    private final Path file;
    private Epoch known;

    /**
     * Reads the record.
     *
     * @param file where it is kept; absent or empty: no epoch has been obeyed
     * @throws DatabaseException if it cannot be read: the copy then obeys nobody
     */
    public EpochRecord(String database, Path file) throws DatabaseException {
        this.database = database;
        this.file = file;
        try {
            known =
                    DurableFile.hasContent(file)
                            ? new Epoch(Long.parseLong(Files.readString(file).trim()))
                            : Epoch.NONE;
        } catch (IOException | IllegalArgumentException e) {
            throw new DatabaseException("storage.epoch-unreadable", file, database, e);
        }
    }

    /** Returns the latest epoch obeyed. */
    public synchronized Epoch known() {
        return known;
    }

    /**
     * Accepts a command's epoch: on return it is on disk.
     *
     * @throws StaleEpochException if a later one has been obeyed
     */
    public synchronized void accept(Epoch given) throws DatabaseException {
        if (given.isBefore(known)) {
            throw new StaleEpochException(database, given, known);
        }
        if (given.equals(known)) {
            return;
        }
        try {
            DurableFile.makeDirectories(file.getParent());
            DurableFile.replace(file, (given + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new DatabaseException(
                    Phrase.of("storage.epoch-not-recorded", given, database, e, file.getParent()),
                    e);
        }
        known = given;
    }
}
