package io.understudy.core.service;

import io.understudy.text.Phrase;
import java.util.Objects;
import java.util.Optional;

/**
 * How often a service has failed of late. One that worked in between is soon well each time, and
 * all together it is not.
 *
 * @param times how often it ended by itself, stopped answering or did not start
 * @param worked how often of these it had worked before
 * @param last how it failed the last time
 */
public record Endings(int times, int worked, Phrase last) {

    /** Refuses null. */
    public Endings {
        Objects.requireNonNull(last, "last");
    }

    /** Returns one more than there were before. */
    public static Optional<Endings> after(Optional<Endings> before, boolean worked, Phrase how) {
        return Optional.of(
                new Endings(
                        before.map(Endings::times).orElse(0) + 1,
                        before.map(Endings::worked).orElse(0) + (worked ? 1 : 0),
                        how));
    }
}
