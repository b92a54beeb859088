package io.understudy.storage.snapshot;

import java.io.InputStream;
import java.util.Map;

/** A dump under way: the whole database as it was at one moment. For one thread. */
public interface Dump extends AutoCloseable {

    /** Returns the dump; its end says nothing about success, {@link #finish} does. */
    InputStream content();

    /**
     * Ends the dump after all of its content was read.
     *
     * @return the rows of each table, as of the dump's moment; names as {@link Snapshots#rows}
     *     gives them
     * @throws EngineException if the dump is not whole
     */
    Map<String, Long> finish() throws EngineException;

    /** Ends what still runs. */
    @Override
    void close();
}
