package io.understudy.part.sheet;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads dates in the forms that have one meaning only. {@code 01/02/2027} and two-digit years are
 * not among them.
 */
final class Dates {

    private static final String YEAR = "(?<year>\\d{4})";
    private static final String DAY = "(?<day>\\d{1,2})";
    private static final String MONTH_NAME = "(?<month>[A-Z]{3,9})";
    private static final String TIME =
            "(?:[T ,]+(?<hour>\\d{1,2}):(?<minute>\\d{2})(?::(?<second>\\d{2}))? ?(?<half>[AP]M)?)?";

    private static final List<Pattern> FORMS =
            Stream.of(
                            YEAR + " *[-/.年년] *(?<month>\\d{1,2}) *[-/.月월] *" + DAY + " *[日일号號.]?",
                            "(?<year>(?:19|2\\d)\\d\\d)(?<month>\\d{2})(?<day>\\d{2})",
                            DAY + "[-/. ]*" + MONTH_NAME + "[-/., ]*" + YEAR,
                            MONTH_NAME + "[-/. ]+" + DAY + "[-/, ]+" + YEAR)
                    .map(form -> Pattern.compile(form + TIME))
                    .toList();

    private Dates() {}

    /** Returns the instant that a text names; a date without a time means the end of that day. */
    static Optional<Instant> end(String value, ZoneId zone) {
        String text = Cells.narrow(value).toUpperCase(Locale.ROOT);
        try {
            if (text.matches(".*\\dT\\d.*(Z|[+-]\\d\\d:?\\d\\d)")) {
                return Optional.of(OffsetDateTime.parse(text).toInstant());
            }
            return FORMS.stream()
                    .map(form -> form.matcher(text))
                    .filter(Matcher::matches)
                    .findFirst()
                    .map(found -> date(found).atTime(time(found)).atZone(zone).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static LocalDate date(Matcher found) {
        return LocalDate.of(
                number(found, "year"), month(found.group("month")), number(found, "day"));
    }

    private static Month month(String text) {
        if (Character.isDigit(text.charAt(0))) {
            return Month.of(Integer.parseInt(text));
        }
        return Stream.of(Month.values())
                .filter(month -> month.name().startsWith(text))
                .findFirst()
                .orElseThrow(() -> new DateTimeException("unknown month " + text));
    }

    private static LocalTime time(Matcher found) {
        if (found.group("hour") == null) {
            return LocalTime.of(23, 59, 59);
        }
        int hour = number(found, "hour");
        String half = found.group("half");
        if (half != null) {
            if (hour < 1 || hour > 12) {
                throw new DateTimeException("hour " + hour + " with " + half);
            }
            hour = hour % 12 + (half.equals("PM") ? 12 : 0);
        }
        return LocalTime.of(hour, number(found, "minute"), number(found, "second"));
    }

    private static int number(Matcher found, String group) {
        return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
    }
}
