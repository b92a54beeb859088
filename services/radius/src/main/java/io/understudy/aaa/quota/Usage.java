package io.understudy.aaa.quota;

import io.understudy.aaa.policy.QuotaType;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a user's sessions have used since some time.
 *
 * @param firstStart when the earliest of them began
 * @param input bytes from the user
 * @param output bytes to the user
 */
public record Usage(Optional<Instant> firstStart, long seconds, long input, long output) {

    /** The usage without any session. */
    public static final Usage NONE = new Usage(Optional.empty(), 0, 0, 0);

    /** Returns the sum of both. */
    public Usage plus(Usage other) {
        return new Usage(
                Stream.concat(firstStart.stream(), other.firstStart.stream())
                        .min(Comparator.naturalOrder()),
                seconds + other.seconds,
                input + other.input,
                output + other.output);
    }

    /** Returns the seconds or bytes that a quota of this type counts. */
    public long amount(QuotaType type, Instant now) {
        if (type.equals(QuotaType.VALIDITY)) {
            return Math.max(0, Duration.between(firstStart.orElse(now), now).toSeconds());
        }
        return switch (type.measure()) {
            case TIME -> seconds;
            case VOLUME -> input + output;
            case INPUT -> input;
            case OUTPUT -> output;
        };
    }
}
