package io.understudy.storage.snapshot;

import io.understudy.text.Phrase;
import java.io.OutputStream;
import java.util.List;

/** A dump being loaded. For one thread. */
public interface LoadingDump extends AutoCloseable {

    /** Returns where the dump's content is to be written to. */
    OutputStream content();

    /**
     * Waits until everything is loaded.
     *
     * @throws EngineException if anything could not be; the database is incomplete then
     */
    void finish() throws EngineException;

    /**
     * Returns what belonged to the dumped database and not to the loaded one, as this host lacks it
     * or the user may not give it; for people, known after {@link #finish}.
     */
    default List<Phrase> lacks() {
        return List.of();
    }

    /** Ends what still runs; what was loaded until then stays and is to be dropped. */
    @Override
    void close();
}
