package io.understudy.core.copy;

import io.understudy.text.Phrase;
import java.util.Optional;
import java.util.function.Function;

/**
 * Something that was to be found out.
 *
 * @param value what it is; empty: nobody could say
 * @param problem why not, one sentence; null if there is a value
 */
public record Finding<T>(Optional<T> value, Phrase problem) {

    /** Returns what was found out. */
    public static <T> Finding<T> of(T value) {
        return new Finding<>(Optional.of(value), null);
    }

    /** Returns that nobody could say, and why. */
    public static <T> Finding<T> none(Phrase problem) {
        return new Finding<>(Optional.empty(), problem);
    }

    /** Returns what follows from it; nothing follows from what nobody could say. */
    public <R> Finding<R> map(Function<T, R> next) {
        return new Finding<>(value.map(next), problem);
    }
}
