package io.understudy.storage.replica;

import java.util.List;

/**
 * Reads fingerprints of the rows or files of one store on this node, a range at a time. For one
 * thread. A bound is an opaque text that both nodes understand; the empty one is open.
 */
public interface Contents extends AutoCloseable {
    /** Stands for the rows of a table that is missing or damaged. */
    List<String> UNREADABLE = List.of("unreadable");

    /**
     * @param database empty for a directory
     */
    record Table(String database, String name) {
        @Override
        public String toString() {
            return database.isEmpty() ? name : database + "." + name;
        }
    }

    /**
     * @param table null for the list of the tables itself
     */
    record Range(Table table, String from, String to) {}

    List<Table> tables() throws DatabaseException;

    /** Returns the end of the range that begins at {@code from}. */
    String next(Table table, String from) throws DatabaseException;

    /** Returns a fingerprint for each row, in any order. A name may follow it after a space. */
    List<String> rows(Range range) throws DatabaseException;

    /** On the active node: marks what has been written so far. */
    StandbyProgress.Mark written() throws DatabaseException;

    @Override
    void close();

    /** As {@link #rows}, also for the list of the tables. */
    default List<String> read(Range range) throws DatabaseException {
        return range.table() != null
                ? rows(range)
                : tables().stream().map(table -> "table " + table).toList();
    }
}
