package io.understudy.batch.engine;

import io.understudy.text.Phrase;

/** An engine, or a program of its, did not do what was asked. */
public final class EngineException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String next;

    /**
     * @param message one sentence: cause and object; no secret
     * @param next what to do, one sentence
     */
    public EngineException(Phrase message, Phrase next) {
        this(message, next, null);
    }

    public EngineException(Phrase message, Phrase next, Throwable cause) {
        super(message.toString(), cause);
        this.next = next.toString();
    }

    /** Returns what to do, one sentence. */
    public String next() {
        return next;
    }
}
