package io.understudy.storage.replica;

import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;

/** A command of a tenure that is over: this copy has obeyed a later one. Nothing was done. */
public final class StaleEpochException extends DatabaseException {

    private static final long serialVersionUID = 1;

    /** Names both epochs. */
    public StaleEpochException(String database, Epoch given, Epoch known) {
        super(Phrase.of("storage.stale-epoch", database, given, known));
    }
}
