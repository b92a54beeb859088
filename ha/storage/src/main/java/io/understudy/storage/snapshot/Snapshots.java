package io.understudy.storage.snapshot;

import io.understudy.core.copy.HostFacts;
import java.util.Map;
import java.util.function.Consumer;

/**
 * An engine whose databases can be copied. All methods block until it is done, fail with what to do
 * about it, and may be repeated after a kill at any moment. Names are quoted as the engine wants
 * it; passwords appear in no command line, environment of others, log or message.
 */
public interface Snapshots {

    /** Asks the engine for itself and the live database. */
    HostFacts.Engine facts(Access access) throws EngineException;

    /**
     * Returns whether the live database, which is there, holds no table: nothing is lost with it.
     * An engine that does not look says no.
     */
    default boolean isEmpty(Access access) throws EngineException {
        return false;
    }

    /** Begins to dump the live database from one snapshot; its clients are not disturbed. */
    Dump dump(Access access) throws EngineException;

    /**
     * Begins to dump the live database without its rows, for a trial of all else that a dump and
     * its load may stumble over. It counts nothing. Databases whose definitions are Understudy's
     * own are dumped as a whole.
     */
    default Dump outline(Access access) throws EngineException {
        return dump(access);
    }

    /**
     * Begins to load a dump into a new database beside the live one; an older one of that name is
     * dropped first.
     *
     * @param into {@link Beside#INCOMING}, {@link Beside#DRILL} or {@link Beside#TRIAL}
     */
    LoadingDump load(Access access, Beside into) throws EngineException;

    /** Counts the rows of each table of a database beside the live one. */
    Map<String, Long> rows(Access access, Beside which) throws EngineException;

    /**
     * Puts {@link Beside#INCOMING} in the place of the live database and keeps that as {@link
     * Beside#PREVIOUS}, whose older holder is dropped. Clients of the live one are disconnected;
     * whoever connects finds the old or the new one, whole. Where there is no incoming database and
     * a swap was cut, it is completed.
     *
     * @param ended told each client that was ended in the middle of something, as people write it
     */
    void swap(Access access, Consumer<String> ended) throws EngineException;

    /**
     * Lets the live database and {@link Beside#PREVIOUS} change places.
     *
     * @param ended like that of {@link #swap}
     * @throws EngineException also if there is no previous one
     */
    void back(Access access, Consumer<String> ended) throws EngineException;

    /** Returns whether it is there. */
    boolean has(Access access, Beside which) throws EngineException;

    /** Drops it, if it is there. */
    void drop(Access access, Beside which) throws EngineException;
}
