package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.show.LocalTimes;
import io.understudy.core.copy.Quantities;
import java.time.Duration;
import java.util.Locale;

/** Formats usage for tables. */
final class UsageText {

    private UsageText() {}

    /** Returns seconds as hours, minutes and seconds. */
    static String time(JsonNode seconds) {
        Duration time = Duration.ofSeconds(seconds.asLong());
        return String.format(
                Locale.ROOT,
                "%d:%02d:%02d",
                time.toHours(),
                time.toMinutesPart(),
                time.toSecondsPart());
    }

    /** Returns bytes in decimal units. */
    static String volume(JsonNode bytes) {
        return Quantities.bytes(bytes.asLong());
    }

    /** Returns a time in the local zone; empty text for null. */
    static String moment(JsonNode time) {
        return time.isTextual() ? LocalTimes.show(time.asText()) : "";
    }
}
