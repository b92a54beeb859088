package io.understudy.storage.replica;

import java.io.IOException;
import java.util.List;

/** Receives the differing rows of one database as CSV, table by table. */
public interface DifferenceSink {

    /** Returns how many rows of each kind of difference are wanted from the next table. */
    long rowLimit();

    void beginTable(String name) throws IOException;

    /** Takes a piece of a line. */
    void write(byte[] chunk, boolean startsLine) throws IOException;

    /** Ends the table and returns the lines for the report. */
    List<String> endTable() throws IOException;
}
