package io.understudy.cli.act;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options {@code --for} and {@code --until}, as an exclusive argument group. */
public final class EndOptions {

    @Option(names = "--for", paramLabel = "DURATION", required = true)
    private String lasts;

    @Option(names = "--until", paramLabel = "TIME", required = true)
    private String until;

    /** Returns the given option as the field of a request. */
    public Map<String, String> fields(Console console) {
        return lasts != null
                ? Map.of("for", lasts)
                : Map.of("until", time(until, console).toString());
    }

    /** Reads a time with offset, a local date and time, or a time of the next 24 hours. */
    private static OffsetDateTime time(String text, Console console) {
        ZoneId here = ZoneId.systemDefault();
        try {
            return OffsetDateTime.parse(text);
        } catch (DateTimeParseException withoutOffset) {
            try {
                return LocalDateTime.parse(text).atZone(here).toOffsetDateTime();
            } catch (DateTimeParseException withoutDate) {
                return next(text, here, console);
            }
        }
    }

    private static OffsetDateTime next(String text, ZoneId here, Console console) {
        try {
            LocalDateTime now = LocalDateTime.now(here);
            LocalDateTime today = now.toLocalDate().atTime(LocalTime.parse(text));
            LocalDateTime next = today.isAfter(now) ? today : today.plusDays(1);
            return next.atZone(here).toOffsetDateTime();
        } catch (DateTimeParseException e) {
            throw console.failure(ExitCode.USAGE, "hold.bad-time", text);
        }
    }
}
