package io.understudy.backup.repository;

import io.understudy.backup.archive.BackupException;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the time of a restore as people, date(1) and the databases write it. */
public final class RestoreTime {
    private static final int MAX_CHARACTERS = 200;
    private static final String MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";
    private static final String AFTERNOON = "pm|下午|晚上|午後|오후";
    private static final Pattern AGO =
            pattern("(\\d{1,6}) ?(s|sec|second|m|min|minute|h|hour|d|day)s? ago");
    private static final Pattern ZONE_ID = pattern("\\[?([a-z]+(?:/[a-z_-]+)+)]?");
    private static final Pattern HALF_DAY = word("am|上午|凌晨|午前|오전|" + AFTERNOON);
    private static final Pattern CLOCK =
            pattern(
                    "(?:(?<=\\d)t)?(?<!\\d)(\\d\\d?) ?[:时時点點시] ?(\\d\\d?)(?: ?[:分분] ?(?:(\\d\\d?)(?:[.,](\\d{1,9}))?[秒초]?)?)?(?: *(?:utc|gmt)?([+-]\\d\\d?)(?::?(\\d\\d))?)?");
    private static final Pattern YEAR_FIRST =
            pattern("(\\d{4}) ?[-/.年년] ?(\\d\\d?) ?[-/.月월] ?(\\d\\d?)[.日号號일]?");
    private static final Pattern YEAR_LAST = pattern("(\\d\\d?)[-/.](\\d\\d?)[-/.](\\d{4})");
    private static final Pattern MONTH = pattern("\\b(" + MONTHS + ")[a-z]*");
    private static final Pattern YEAR = pattern("\\b\\d{4}\\b");
    private static final Pattern DAY = pattern("\\b\\d\\d?\\b");
    private static final Pattern TODAY = word("today|今天|今日|오늘");
    private static final Pattern YESTERDAY = word("yesterday|昨天|昨日|어제");
    private static final Pattern WEEKDAY = word("mon|tue|wed|thu|fri|sat|sun|星期.|.曜日|\\(.\\)");
    private static final Pattern ABBREVIATION = word("z|utc|[a-z]{2,3}t");
    private static final Map<String, Integer> HOURS =
            Map.of("Z", 0, "UTC", 0, "GMT", 0, "HKT", 8, "SGT", 8, "JST", 9, "KST", 9);

    private final String text;
    private final ZonedDateTime now;

    /** The text without the parts that have been understood. */
    private String rest;

    private RestoreTime(String text, ZonedDateTime now) {
        this.text = text;
        this.now = now;
        rest = text;
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    private static Pattern word(String words) {
        return pattern("(?<![a-z])(?:" + words + ")(?![a-z])");
    }

    /**
     * Returns the time; empty for {@code latest}.
     *
     * @param now in the zone that applies unless the text names one
     */
    public static Optional<Instant> parse(String typed, ZonedDateTime now) throws BackupException {
        String text = SingleLine.of(Lookalikes.plain(typed).strip().replaceAll("\\s+", " "));
        try {
            return text.equalsIgnoreCase("latest")
                    ? Optional.empty()
                    : Optional.of(
                            new RestoreTime(text, now).instant().truncatedTo(ChronoUnit.MICROS));
        } catch (DateTimeException e) {
            throw new BackupException(
                    Phrase.of("backup.not-a-time", text), Phrase.of("backup.write-time"));
        }
    }

    private Instant instant() throws BackupException {
        require(text.length() <= MAX_CHARACTERS);
        Matcher ago = AGO.matcher(text.toLowerCase(Locale.ROOT));
        if (ago.matches()) {
            char unit = ago.group(2).charAt(0);
            return now.toInstant()
                    .minus(Duration.parse((unit == 'd' ? "P" : "PT") + ago.group(1) + unit));
        }
        Optional<ZoneId> region = take(ZONE_ID).map(found -> ZoneId.of(found.group(1)));
        Optional<String> half = take(HALF_DAY).map(MatchResult::group);
        MatchResult clock = need(CLOCK);
        LocalTime time = time(clock, half);
        Optional<LocalDate> date = date();
        // A weekday alone is no date, and is refused below.
        date.ifPresent(any -> take(WEEKDAY));
        boolean today = date.isEmpty() && take(TODAY).isPresent();
        boolean yesterday = date.isEmpty() && !today && take(YESTERDAY).isPresent();
        Optional<String> abbreviation =
                take(ABBREVIATION).map(found -> found.group().toUpperCase(Locale.ROOT));
        require(rest.matches("[ ,]*"));
        Optional<ZoneId> named =
                offset(clock)
                        .or(() -> region)
                        .or(() -> abbreviation.map(HOURS::get).map(ZoneOffset::ofHours));
        ZonedDateTime there = now.withZoneSameInstant(named.orElse(now.getZone()));
        LocalDate day =
                date.orElse(
                        there.toLocalDate()
                                .minusDays(
                                        yesterday || (!today && time.isAfter(there.toLocalTime()))
                                                ? 1
                                                : 0));
        return resolve(
                day.atTime(time), there.getZone(), abbreviation.filter(any -> named.isEmpty()));
    }

    private static LocalTime time(MatchResult clock, Optional<String> half) {
        int hour = number(clock, 1);
        if (half.isPresent()) {
            boolean afternoon = half.get().toLowerCase(Locale.ROOT).matches(AFTERNOON);
            // 晚上12点 is midnight, of one day or the next.
            require(hour <= (afternoon ? 23 : 12) && !(hour == 12 && half.get().equals("晚上")));
            hour = hour % 12 + (afternoon ? 12 : 0);
        }
        String nanos =
                (Objects.requireNonNullElse(clock.group(4), "") + "000000000").substring(0, 9);
        return LocalTime.of(hour, number(clock, 2), number(clock, 3), Integer.parseInt(nanos));
    }

    private static Optional<ZoneId> offset(MatchResult clock) {
        return Optional.ofNullable(clock.group(5))
                .map(
                        hours ->
                                ZoneOffset.ofHoursMinutes(
                                        number(clock, 5),
                                        number(clock, 6) * (hours.startsWith("-") ? -1 : 1)));
    }

    private Optional<LocalDate> date() throws BackupException {
        Optional<MatchResult> found = take(YEAR_FIRST);
        if (found.isPresent()) {
            return found.map(
                    date -> LocalDate.of(number(date, 1), number(date, 2), number(date, 3)));
        }
        found = take(YEAR_LAST);
        if (found.isPresent()) {
            int low = Math.min(number(found.get(), 1), number(found.get(), 2));
            int high = Math.max(number(found.get(), 1), number(found.get(), 2));
            LocalDate date = LocalDate.of(number(found.get(), 3), low, high);
            if (low != high && high <= Month.DECEMBER.getValue()) {
                throw refused(
                        "backup.time-ambiguous",
                        text,
                        date,
                        LocalDate.of(date.getYear(), high, low));
            }
            return Optional.of(date);
        }
        return take(MONTH)
                .map(
                        name -> {
                            int month =
                                    List.of(MONTHS.split("\\|"))
                                                    .indexOf(name.group(1).toLowerCase(Locale.ROOT))
                                            + 1;
                            // Syslog writes no year.
                            int year =
                                    take(YEAR)
                                            .map(digits -> number(digits, 0))
                                            .orElse(
                                                    now.getYear()
                                                            - (month > now.getMonthValue()
                                                                    ? 1
                                                                    : 0));
                            return LocalDate.of(year, month, number(need(DAY), 0));
                        });
    }

    /** An abbreviation such as CST has several meanings, so it must be that of the host's zone. */
    private Instant resolve(LocalDateTime local, ZoneId zone, Optional<String> abbreviation)
            throws BackupException {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.isEmpty()) {
            throw refused("backup.time-skipped", text, zone);
        }
        List<OffsetDateTime> times =
                offsets.stream()
                        .map(local::atOffset)
                        .filter(
                                time ->
                                        abbreviation.isEmpty()
                                                || abbreviation
                                                        .get()
                                                        .equals(
                                                                DateTimeFormatter.ofPattern(
                                                                                "z", Locale.US)
                                                                        .format(
                                                                                time
                                                                                        .atZoneSameInstant(
                                                                                                zone))))
                        .toList();
        if (times.isEmpty()) {
            throw refused("backup.zone-ambiguous", abbreviation.orElseThrow(), zone);
        }
        if (times.size() > 1) {
            throw refused("backup.time-ambiguous", text, times.get(0), times.get(1));
        }
        return times.get(0).toInstant();
    }

    private static BackupException refused(String key, Object... values) {
        return new BackupException(Phrase.of(key, values), Phrase.of("backup.write-time"));
    }

    private Optional<MatchResult> take(Pattern pattern) {
        Optional<MatchResult> found = pattern.matcher(rest).results().findFirst();
        rest = pattern.matcher(rest).replaceFirst(" ");
        return found;
    }

    private MatchResult need(Pattern pattern) {
        return take(pattern).orElseThrow(() -> new DateTimeException("incomplete"));
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new DateTimeException("malformed");
        }
    }

    private static int number(MatchResult found, int group) {
        return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
    }
}
