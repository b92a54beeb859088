package io.understudy.node.face;

import io.understudy.text.Phrase;

/**
 * What was asked is not possible now; nothing was done unless the code says otherwise. Checked, so
 * that an EJB container passes it on as it is.
 */
public final class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final transient Phrase message;
    private final transient Phrase next;

    /** A refusal with the next step that the code itself suggests. */
    public RefusedException(ErrorCode code, Phrase message) {
        this(code, message, code.next());
    }

    /**
     * @param code which kind of refusal
     * @param message one sentence: cause and object
     * @param next the next step, one sentence
     */
    public RefusedException(ErrorCode code, Phrase message, Phrase next) {
        super(message.toString());
        this.message = message;
        this.code = code;
        this.next = next;
    }

    /** Returns which kind of refusal this is. */
    public ErrorCode code() {
        return code;
    }

    /** Returns cause and object, one sentence. */
    public Phrase message() {
        return message;
    }

    /** Returns the next step, one sentence. */
    public Phrase next() {
        return next;
    }
}
