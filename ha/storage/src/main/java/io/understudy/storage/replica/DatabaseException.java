package io.understudy.storage.replica;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedException;

/**
 * The outside world failed a database: one sentence with cause and object, and a next step. Never
 * holds a secret.
 */
public class DatabaseException extends PhrasedException {

    private static final long serialVersionUID = 1;

    /** With a message only. */
    public DatabaseException(Phrase message) {
        super(message);
    }

    /** With a message and the cause below it. */
    public DatabaseException(Phrase message, Throwable cause) {
        super(message, cause);
    }

    /** As {@link Phrase#of}. An exception as the last argument is also the cause. */
    public DatabaseException(String key, Object... values) {
        this(Phrase.of(key, values), Failure.causeAmong(values));
    }
}
