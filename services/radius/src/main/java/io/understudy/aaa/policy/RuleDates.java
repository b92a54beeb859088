package io.understudy.aaa.policy;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;

/** Dates as rules have them. */
public final class RuleDates {

    private static final List<DateTimeFormatter> FORMS =
            List.of(
                    form("d MMM yyyy[ HH:mm[:ss]]"),
                    form("MMM d yyyy[ HH:mm[:ss]]"),
                    form("yyyy-MM-dd['T'][ ][HH:mm[:ss]]"));

    private static final DateTimeFormatter WRITTEN = form("d MMM yyyy HH:mm:ss");

    private RuleDates() {}

    private static DateTimeFormatter form(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
    }

    /**
     * Reads a date, which is meant as its beginning if it has no time.
     *
     * @throws DateTimeException if it is none; the message says what would be one
     */
    public static Instant read(String text, ZoneId zone) {
        for (DateTimeFormatter form : FORMS) {
            try {
                TemporalAccessor read =
                        form.parseBest(text.strip(), LocalDateTime::from, LocalDate::from);
                LocalDateTime moment =
                        read instanceof LocalDate day ? day.atStartOfDay() : (LocalDateTime) read;
                return moment.atZone(zone).toInstant();
            } catch (DateTimeException e) {
                // The next form may fit.
            }
        }
        throw new DateTimeException("'" + text + "' is no date like '31 Dec 2026 18:00'");
    }

    /** Writes a moment as FreeRADIUS reads it too. */
    public static String write(Instant moment, ZoneId zone) {
        return WRITTEN.format(moment.atZone(zone));
    }
}
