package io.understudy.storage.replica;

/**
 * Asks how far the other node's standby has applied a database's log. For one thread at a time;
 * each call takes a few seconds at most.
 */
public interface StandbyProgress extends AutoCloseable {

    /** A position in the log. */
    interface Mark {

        /** Returns whether the standby has applied everything up to this position. */
        boolean isApplied() throws DatabaseException;
    }

    /** Marks what this node's running primary has written so far. */
    Mark written() throws DatabaseException;

    /** Marks what the standby has received so far; the primary need not run. */
    Mark received() throws DatabaseException;

    /** Closes the connections to the standby; a later call opens new ones. */
    @Override
    void close();
}
