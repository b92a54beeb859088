package io.understudy.web.problem;

import io.understudy.core.time.DurationText;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The fields {@code for} and {@code until} of a request, of which exactly one is given. */
public record EndTime(Optional<Duration> lasts, Optional<Instant> until) {

    /** Parses the two fields, or refuses the request. */
    public static EndTime parse(String lasts, String until) throws RefusedException {
        if ((lasts == null) == (until == null)) {
            throw Malformed.because(Phrase.of("either-or", "for", "until"));
        }
        return new EndTime(duration(lasts), time(until));
    }

    private static Optional<Duration> duration(String text) throws RefusedException {
        if (text == null) {
            return Optional.empty();
        }
        Optional<Duration> lasts = DurationText.parse(text);
        if (lasts.isEmpty()) {
            throw Malformed.because(Phrase.of("for-is", text, Phrase.of("write-duration")));
        }
        return lasts;
    }

    private static Optional<Instant> time(String text) throws RefusedException {
        if (text == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            throw Malformed.value(
                    "until", text, Phrase.of("write-offset-time", "2026-01-02T15:30:00+01:00"));
        }
    }
}
