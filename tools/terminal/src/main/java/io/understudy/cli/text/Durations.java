package io.understudy.cli.text;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.core.time.DurationText;
import java.time.Duration;

/** Durations as people write them: {@code 500ms}, {@code 30s}, {@code 5m}, {@code 2h}. */
public final class Durations {

    private static final Duration MAX_WAIT = Duration.ofDays(365);

    private Durations() {}

    /**
     * Reads a duration.
     *
     * @throws IllegalArgumentException if {@code text} is not of that form
     */
    public static Duration parse(String text) {
        return DurationText.parse(text)
                .orElseThrow(
                        () ->
                                new IllegalArgumentException(
                                        "'"
                                                + text
                                                + "' is not a duration: use for example 500ms, 30s, 5m or 2h"));
    }

    /** Reads the value of {@code --wait}; null stands for the usual limit. */
    public static Duration waitLimit(Console console, String text, Duration usual) {
        Duration limit =
                text == null
                        ? usual
                        : DurationText.parse(text)
                                .orElseThrow(
                                        () ->
                                                console.failure(
                                                        ExitCode.USAGE, "act.bad-wait", text));
        return limit.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : limit;
    }

    /** Writes a duration for people, at most two units: {@code 1 min 5 s}, {@code 3.2 s}. */
    public static String show(long millis) {
        if (millis < 1000) {
            return millis + " ms";
        }
        if (millis < 60_000) {
            return millis / 1000 + "." + millis % 1000 / 100 + " s";
        }
        if (millis < 3_600_000) {
            return millis / 60_000 + " min " + millis % 60_000 / 1000 + " s";
        }
        return millis / 3_600_000 + " h " + millis % 3_600_000 / 60_000 + " min";
    }
}
