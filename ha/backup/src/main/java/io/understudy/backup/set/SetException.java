package io.understudy.backup.set;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;

/** A set that cannot be used, made or kept. The message is one sentence with cause and object. */
public final class SetException extends PhrasedIOException {

    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /**
     * @param kind for those who decide by it
     * @param message one sentence; no secret
     * @param next what to do, one sentence
     */
    public SetException(Kind kind, Phrase message, Phrase next) {
        this(kind, message, next, null);
    }

    public SetException(Kind kind, Phrase message, Phrase next, Throwable cause) {
        super(new Failure(message, next), cause);
        this.kind = kind;
    }

    /** Returns what kind of failure it is; the names are stable. */
    public Kind kind() {
        return kind;
    }

    public enum Kind {
        /** There is no such set here. */
        MISSING,
        /** It is there already, or somebody is making it just now. */
        TAKEN,
        /** The node that made it gave up or was killed before the end. */
        UNFINISHED,
        /** It did not grow for longer than the reader waits. */
        STALLED,
        /** Sealed by another cluster, or before the cluster's secret was changed. */
        OTHER_CLUSTER,
        /** Its manifest is not what was sealed. */
        ALTERED,
        /** It is a set of another instance, database or moment than its place says. */
        MISPLACED,
        /** Bytes are missing or too many. */
        TRUNCATED,
        /** A block is not what was written. */
        DAMAGED,
        /** It is encrypted, and no key or another one is configured here. */
        OTHER_KEY,
        /** Made by a version that writes sets in another way. */
        OTHER_VERSION,
        /** The disk is full. */
        FULL
    }
}
