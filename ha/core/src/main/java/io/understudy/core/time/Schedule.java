package io.understudy.core.time;

import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRules;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * When something is done again and again, by a time of the day ("03:00"), a pause ("every 30m") or
 * a cron expression; or never ("off"). It goes by the clock on the wall of the time zone that is
 * asked about; a value without time of its own.
 *
 * <p>Where that clock is put forward, what falls into the hour that is left out comes once, at the
 * moment after it. Where it is put back, a time that exists twice comes once, at its first; but a
 * schedule that has a time in every hour of the day goes on in the repeated one too, so that "every
 * 30m" never pauses for longer.
 */
public final class Schedule {

    private static final String OFF = "off";
    private static final Pattern DAILY = Pattern.compile("([0-9]{1,2}):([0-9]{2})");
    private static final Pattern DIGITS = Pattern.compile("([01]?[0-9]|2[0-3])([0-5][0-9])?");
    private static final Pattern EVERY = Pattern.compile("every\\s+(\\S+)");
    private static final int HOURS = 24;
    private static final int MINUTES = 60 * HOURS;

    /** Sundays that are a 29 February are up to 40 years apart. */
    private static final int MOST_DAYS = 41 * 366;

    private final String text;
    private final CronDays days;
    private final BitSet minutes;
    private final boolean everyHour;

    private Schedule(String text, CronDays days, BitSet minutes) {
        this.text = text;
        this.days = days;
        this.minutes = minutes;
        boolean every = true;
        for (int hour = 0; hour < HOURS; hour++) {
            int first = minutes.nextSetBit(60 * hour);
            every &= first >= 0 && first < 60 * (hour + 1);
        }
        this.everyHour = every;
    }

    /**
     * Reads a schedule.
     *
     * @throws IllegalArgumentException if {@link #fault} has something to say of {@code text}
     */
    public static Schedule of(String text) {
        try {
            return read(text);
        } catch (Unreadable e) {
            throw new IllegalArgumentException(
                    "The schedule '%s' %s.".formatted(text, e.getMessage()), e);
        }
    }

    /** Returns why {@code text} is no schedule; empty if it is one. */
    public static Optional<Fault> fault(String text) {
        try {
            read(text);
            return Optional.empty();
        } catch (Unreadable e) {
            return Optional.of(e.fault());
        }
    }

    private static Schedule read(String text) throws Unreadable {
        String trimmed = text.strip();
        if (trimmed.equals(OFF)) {
            return new Schedule(trimmed, CronDays.ALL, new BitSet());
        }
        Matcher daily = DAILY.matcher(trimmed);
        if (daily.matches()) {
            return new Schedule(trimmed, CronDays.ALL, daily(daily));
        }
        Matcher every = EVERY.matcher(trimmed);
        if (every.matches()) {
            return new Schedule(trimmed, CronDays.ALL, every(every.group(1)));
        }
        Matcher digits = DIGITS.matcher(trimmed);
        if (digits.matches()) {
            String minute = digits.group(2) == null ? "00" : digits.group(2);
            throw new Unreadable(
                    Phrase.of("is-number"),
                    Phrase.of("write-with-quotes", digits.group(1) + ":" + minute));
        }
        String[] fields = trimmed.split("\\s+");
        if (fields.length != 5) {
            throw new Unreadable(Phrase.of("no-schedule"), Phrase.of("write-schedule"));
        }
        return cron(trimmed, fields);
    }

    private static BitSet daily(Matcher matcher) throws Unreadable {
        int hour = Integer.parseInt(matcher.group(1));
        int minute = Integer.parseInt(matcher.group(2));
        if (hour >= HOURS || minute >= 60) {
            throw new Unreadable(Phrase.of("no-time"), Phrase.of("write-time"));
        }
        BitSet minutes = new BitSet();
        minutes.set(60 * hour + minute);
        return minutes;
    }

    private static BitSet every(String text) throws Unreadable {
        Duration pause = DurationText.parse(text).orElse(Duration.ZERO);
        long minutes = pause.toMinutes();
        if (minutes < 1 || minutes > MINUTES || !pause.equals(Duration.ofMinutes(minutes))) {
            throw new Unreadable(Phrase.of("no-pause"), Phrase.of("write-pause"));
        }
        BitSet times = new BitSet();
        for (int time = 0; time < MINUTES; time += (int) minutes) {
            times.set(time);
        }
        return times;
    }

    private static Schedule cron(String text, String[] fields) throws Unreadable {
        BitSet ofHour = CronField.MINUTE.read(fields[0]);
        BitSet ofDay = CronField.HOUR.read(fields[1]);
        BitSet minutes = new BitSet();
        ofDay.stream().forEach(h -> ofHour.stream().forEach(m -> minutes.set(60 * h + m)));
        CronDays days = CronDays.read(fields[2], fields[3], fields[4]);
        if (days.longestStep() == 0) {
            throw new Unreadable(Phrase.of("never-comes"), Phrase.of("name-days"));
        }
        return new Schedule(text, days, minutes);
    }

    /** Returns whether it never comes, as it says "off". */
    public boolean isOff() {
        return minutes.isEmpty();
    }

    /**
     * Returns the first time after {@code after}, in its time zone.
     *
     * @return empty only if it is off
     */
    public Optional<ZonedDateTime> next(ZonedDateTime after) {
        return nearest(after, 1, time -> time.isAfter(after));
    }

    /**
     * Returns the last time that is not after {@code atOrBefore}, in its time zone.
     *
     * @return empty only if it is off
     */
    public Optional<ZonedDateTime> last(ZonedDateTime atOrBefore) {
        return nearest(atOrBefore, -1, time -> !time.isAfter(atOrBefore));
    }

    /** Returns the nearest time that fits, going {@code step} days at a time. */
    private Optional<ZonedDateTime> nearest(
            ZonedDateTime from, int step, Predicate<ZonedDateTime> fits) {
        // A change of the clock at midnight brings times of the day before after those of this one.
        LocalDate day = from.toLocalDate();
        for (int i = 0; i < MOST_DAYS && !isOff(); i += 3) {
            Optional<ZonedDateTime> nearest =
                    Stream.of(i - 1L, i + 0L, i + 1L)
                            .flatMap(d -> times(day.plusDays(step * d), from.getZone()))
                            .filter(fits)
                            .min(Comparator.comparing(time -> Duration.between(from, time).abs()));
            if (nearest.isPresent()) {
                return nearest;
            }
        }
        return Optional.empty();
    }

    private Stream<ZonedDateTime> times(LocalDate day, ZoneId zone) {
        return days.contains(day)
                ? minutes.stream()
                        .mapToObj(m -> day.atTime(m / 60, m % 60))
                        .flatMap(time -> moments(time, zone))
                : Stream.empty();
    }

    /** Returns when the clock on the wall shows {@code time}, or what stands for it. */
    private Stream<ZonedDateTime> moments(LocalDateTime time, ZoneId zone) {
        ZoneRules rules = zone.getRules();
        List<ZoneOffset> offsets = rules.getValidOffsets(time);
        if (offsets.isEmpty()) {
            return Stream.of(rules.getTransition(time).getInstant().atZone(zone));
        }
        return offsets.stream()
                .limit(everyHour ? offsets.size() : 1)
                .map(offset -> ZonedDateTime.ofInstant(time, offset, zone));
    }

    /**
     * Returns the longest time from one run to the next in years of 365 or 366 days of 24 hours;
     * where a clock is put back, a pause may be longer by that.
     *
     * @return empty only if it is off
     */
    public Optional<Duration> longestPause() {
        if (isOff()) {
            return Optional.empty();
        }
        int longest = 0;
        int first = minutes.nextSetBit(0);
        int time = first;
        for (int next = time; next >= 0; next = minutes.nextSetBit(time + 1)) {
            longest = Math.max(longest, next - time);
            time = next;
        }
        int overnight = MINUTES - time + first;
        return Optional.of(
                Duration.ofMinutes(
                        Math.max(longest, overnight + (days.longestStep() - 1L) * MINUTES)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Schedule schedule && schedule.text.equals(text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** Returns it as it was written. */
    @Override
    public String toString() {
        return text;
    }

    /**
     * Why a text is no schedule.
     *
     * @param problem what is wrong, to be read after the text
     * @param mend what to write instead
     */
    public record Fault(Phrase problem, Phrase mend) {}
}
