package io.understudy.text;

import java.io.IOException;

/**
 * A failure of input or output that each reader sees in their own language. Its message is the
 * English cause.
 */
public class PhrasedIOException extends IOException implements Failure.Carrier {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    public PhrasedIOException(Phrase cause) {
        this(Failure.of(cause), null);
    }

    public PhrasedIOException(Phrase cause, Throwable thrown) {
        this(Failure.of(cause), thrown);
    }

    public PhrasedIOException(Failure failure, Throwable thrown) {
        super(failure.cause().toString(), thrown);
        this.failure = failure;
    }

    @Override
    public Failure failure() {
        return failure;
    }

    /** As {@link Phrase#of}. An exception as the last argument is also the cause. */
    public PhrasedIOException(String key, Object... values) {
        this(Phrase.of(key, values), Failure.causeAmong(values));
    }
}
