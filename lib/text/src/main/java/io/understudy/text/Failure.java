package io.understudy.text;

import java.util.Objects;
import java.util.Optional;

/** What went wrong, and what to do about it. */
public record Failure(Phrase cause, Phrase next) implements Phrased {

    /** An exception that carries a failure. */
    public interface Carrier extends Phrased {
        Failure failure();

        @Override
        default Phrase phrase() {
            return failure().cause();
        }

        default Phrase next() {
            return failure().next();
        }
    }

    /** Creates a failure whose next step is to read the log. */
    public static Failure of(Phrase cause) {
        return new Failure(cause, Phrase.of("heard.do-log"));
    }

    /** Returns what an exception carries, or else its message as an opaque text. */
    public static Failure of(Throwable thrown) {
        return carriedBy(thrown)
                .orElseGet(
                        () ->
                                of(
                                        Phrase.plain(
                                                Objects.requireNonNullElse(
                                                        thrown.getMessage(),
                                                        thrown.getClass().getSimpleName()))));
    }

    /** Looks into the exception, and into those that it only wraps. */
    public static Optional<Failure> carriedBy(Throwable thrown) {
        if (thrown instanceof Carrier carrier) {
            return Optional.of(carrier.failure());
        }
        Throwable cause = thrown.getCause();
        boolean wraps =
                cause != null
                        && (cause.toString().equals(thrown.getMessage())
                                || Objects.equals(cause.getMessage(), thrown.getMessage()));
        return wraps ? carriedBy(cause) : Optional.empty();
    }

    /** Returns the cause and the next step as two sentences. */
    public Phrase whole() {
        return Phrase.of("pair", cause.asSentence(), next);
    }

    @Override
    public Phrase phrase() {
        return cause;
    }

    /** Returns the last of a message's arguments if that is an exception, or else null. */
    public static Throwable causeAmong(Object... values) {
        return values.length > 0 && values[values.length - 1] instanceof Throwable thrown
                ? thrown
                : null;
    }
}
