package io.understudy.backup.transfer;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;

/** A set that does not get to the other node. The message is one sentence with cause and object. */
public final class TransferException extends PhrasedIOException {

    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /**
     * @param kind for those who decide by it
     * @param message one sentence
     * @param next what to do, one sentence
     */
    public TransferException(Kind kind, Phrase message, Phrase next) {
        this(kind, message, next, null);
    }

    public TransferException(Kind kind, Phrase message, Phrase next, Throwable cause) {
        super(new Failure(message, next), cause);
        this.kind = kind;
    }

    /** Returns what kind of failure it is; the names are stable. */
    public Kind kind() {
        return kind;
    }

    /** Kinds of failure. After the first two it is worth to begin again: only the rest is sent. */
    public enum Kind {
        /** No connection came about. */
        UNREACHABLE,
        /** The connection was lost or stood still. */
        CUT,
        /**
         * The other side is not the member that it should be, or does not take this one for it. May
         * pass: each is asked for its certificate at every try.
         */
        NOT_TRUSTED,
        /** The other node has no room for the set. */
        NO_ROOM,
        /** The other node does not take this set. */
        REFUSED
    }
}
