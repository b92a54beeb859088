package io.understudy.storage.snapshot;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedException;

/** An engine, or a program of its, did not do what was asked. */
public final class EngineException extends PhrasedException {

    private static final long serialVersionUID = 1L;

    /**
     * @param message one sentence: cause and object; no secret
     * @param next what to do, one sentence
     */
    public EngineException(Phrase message, Phrase next) {
        this(message, next, null);
    }

    public EngineException(Phrase message, Phrase next, Throwable cause) {
        super(new Failure(message, next), cause);
    }
}
