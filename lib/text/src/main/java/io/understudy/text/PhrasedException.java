package io.understudy.text;

/** A failure that each reader sees in their own language. Its message is the English cause. */
public class PhrasedException extends Exception implements Failure.Carrier {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    public PhrasedException(Phrase cause) {
        this(Failure.of(cause), null);
    }

    public PhrasedException(Phrase cause, Throwable thrown) {
        this(Failure.of(cause), thrown);
    }

    public PhrasedException(Failure failure, Throwable thrown) {
        super(failure.cause().toString(), thrown);
        this.failure = failure;
    }

    @Override
    public Failure failure() {
        return failure;
    }
}
