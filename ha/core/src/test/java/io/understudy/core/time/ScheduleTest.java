package io.understudy.core.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");

    /** Writes the times after {@code from}, up to and with {@code to}, as time and offset. */
    private static String times(String schedule, ZonedDateTime from, ZonedDateTime to) {
        List<String> times = new ArrayList<>();
        Schedule read = Schedule.of(schedule);
        for (ZonedDateTime at = read.next(from).orElseThrow();
                !at.isAfter(to);
                at = read.next(at).orElseThrow()) {
            times.add(at.toLocalTime() + at.getOffset().getId().substring(0, 3));
        }
        return String.join(" ", times);
    }

    @ParameterizedTest
    @CsvSource({
        "03:00,           2024-05-10T02:59:59, 2024-05-10T03:00",
        "03:00,           2024-05-10T03:00,    2024-05-11T03:00",
        "3:05,            2024-12-31T04:00,    2025-01-01T03:05",
        "every 30m,       2024-05-10T03:00,    2024-05-10T03:30",
        "every 24h,       2024-05-10T03:00,    2024-05-11T00:00",
        "every 7h,        2024-05-10T21:00,    2024-05-11T00:00",
        "*/15 * * * *,    2024-05-10T03:07,    2024-05-10T03:15",
        "0 3 * * sun,     2024-05-10T03:00,    2024-05-12T03:00",
        "0 3 * * 7,       2024-05-10T03:00,    2024-05-12T03:00",
        "0 3 * * Sat-Sun, 2024-05-11T03:00,    2024-05-12T03:00",
        "0 3 * * mon-fri, 2024-05-10T03:00,    2024-05-13T03:00",
        "'5,10 2 * * *',  2024-05-10T02:05,    2024-05-10T02:10",
        "10-40/20 2 * * *,2024-05-10T02:10,    2024-05-10T02:30",
        "0 0 1 JAN *,     2024-05-10T03:00,    2025-01-01T00:00",
        "0 0 31 * *,      2024-05-31T00:00,    2024-07-31T00:00",
        "0 0 29 2 *,      2096-02-29T00:00,    2104-02-29T00:00",
        "0 0 29 2 */7,    2088-02-29T00:00,    2128-02-29T00:00",
    })
    void the_next_time(String schedule, LocalDateTime after, LocalDateTime next) {
        assertEquals(
                Optional.of(next.atZone(SEOUL)), Schedule.of(schedule).next(after.atZone(SEOUL)));
    }

    @ParameterizedTest
    @CsvSource({
        "03:00,       2024-05-10T03:00,    2024-05-10T03:00",
        "03:00,       2024-05-10T02:59:59, 2024-05-09T03:00",
        "every 30m,   2024-05-10T03:59,    2024-05-10T03:30",
        "0 3 * * sun, 2024-05-10T03:00,    2024-05-05T03:00",
        "0 0 29 2 *,  2104-02-28T00:00,    2096-02-29T00:00",
    })
    void the_last_time(String schedule, LocalDateTime at, LocalDateTime last) {
        assertEquals(Optional.of(last.atZone(SEOUL)), Schedule.of(schedule).last(at.atZone(SEOUL)));
    }

    /** Friday, or the 13th; but a star in one of them makes it both. */
    @ParameterizedTest
    @CsvSource({
        "0 3 13 * fri, 2024-05-10 2024-05-13 2024-05-17",
        "0 3 13 * *,   2024-05-13 2024-06-13 2024-07-13",
        "0 3 * * fri,  2024-05-10 2024-05-17 2024-05-24",
        "0 3 */13 * 5, 2024-06-14 2024-09-27 2024-11-01",
    })
    void day_of_month_and_day_of_week(String schedule, String days) {
        Schedule read = Schedule.of(schedule);
        ZonedDateTime at = LocalDateTime.parse("2024-05-10T00:00").atZone(SEOUL);
        List<String> found = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            at = read.next(at).orElseThrow();
            found.add(at.toLocalDate().toString());
        }
        assertEquals(days, String.join(" ", found));
    }

    /** On 31 March 2024, 02:00 became 03:00; on 27 October, 03:00 became 02:00. */
    @ParameterizedTest
    @CsvSource({
        "02:30,          2024-03-31, 03:00+02",
        "03:00,          2024-03-31, 03:00+02",
        "01:59,          2024-03-31, 01:59+01",
        "'0,30 2 * * *', 2024-03-31, 03:00+02",
        "every 1h,       2024-03-31, 01:00+01 03:00+02 04:00+02",
        "every 2h,       2024-03-31, 03:00+02 04:00+02",
        "02:30,          2024-10-27, 02:30+02",
        "03:00,          2024-10-27, 03:00+01",
        "'0,30 2 * * *', 2024-10-27, 02:00+02 02:30+02",
        "every 1h,       2024-10-27, 01:00+02 02:00+02 02:00+01 03:00+01 04:00+01",
        "every 2h,       2024-10-27, 02:00+02 04:00+01",
        "30 * * * *,     2024-10-27, 00:30+02 01:30+02 02:30+02 02:30+01 03:30+01",
    })
    void summer_time_in_berlin(String schedule, String day, String expected) {
        ZonedDateTime midnight = LocalDateTime.parse(day + "T00:00").atZone(BERLIN);
        assertEquals(expected, times(schedule, midnight, midnight.withHour(4)));
    }

    @ParameterizedTest
    @CsvSource({
        "02:30,    2024-03-31, 02:30+09",
        "02:30,    2024-10-27, 02:30+09",
        "every 1h, 2024-10-27, 01:00+09 02:00+09 03:00+09 04:00+09",
    })
    void no_summer_time_in_seoul(String schedule, String day, String expected) {
        ZonedDateTime midnight = LocalDateTime.parse(day + "T00:00").atZone(SEOUL);
        assertEquals(expected, times(schedule, midnight, midnight.withHour(4)));
    }

    /** In St. John's the clock went from 00:01 back to 23:01 of the day before. */
    @Test
    void a_clock_that_is_put_back_over_midnight() {
        ZoneId zone = ZoneId.of("America/St_Johns");
        ZonedDateTime evening = LocalDateTime.parse("2010-11-06T22:59").atZone(zone);
        assertEquals(
                "23:00-02 23:30-02 00:00-02 23:30-03 00:00-03 00:30-03",
                times("every 30m", evening, evening.plusMinutes(152)));
    }

    /** Whatever the clock does, both directions agree, and nothing comes twice. */
    @Test
    void next_and_last_agree() {
        Random random = new Random(5);
        List<ZoneId> zones =
                List.of(BERLIN, SEOUL, ZoneId.of("Australia/Lord_Howe"), ZoneId.of("Pacific/Apia"));
        List<String> schedules =
                List.of("02:30", "00:00", "every 45m", "every 2h", "*/20 1-3 * * *", "5 0 1 * sun");
        for (int i = 0; i < 1000; i++) {
            Schedule schedule = Schedule.of(schedules.get(i % schedules.size()));
            ZoneId zone = zones.get(random.nextInt(zones.size()));
            ZonedDateTime at =
                    Instant.parse("2010-01-01T00:00:00Z")
                            .plusSeconds(random.nextInt(900_000_000))
                            .atZone(zone);
            ZonedDateTime next = schedule.next(at).orElseThrow();
            ZonedDateTime last = schedule.last(at).orElseThrow();
            String words = schedule + " in " + zone + " at " + at;
            assertTrue(next.isAfter(at) && !last.isAfter(at), words);
            assertEquals(next, schedule.next(last).orElseThrow(), words);
            assertEquals(last, schedule.last(next.minusNanos(1)).orElseThrow(), words);
            assertEquals(next, schedule.last(next).orElseThrow(), words);
        }
    }

    @Test
    void off_never_comes() {
        Schedule off = Schedule.of("off");
        ZonedDateTime now = LocalDateTime.parse("2024-05-10T00:00").atZone(SEOUL);
        assertTrue(off.isOff());
        assertEquals(Optional.empty(), off.next(now));
        assertEquals(Optional.empty(), off.last(now));
        assertEquals(Optional.empty(), off.longestPause());
    }

    @ParameterizedTest
    @CsvSource({
        "03:00,              PT24H",
        "every 30m,          PT30M",
        "every 7h,           PT7H",
        "every 24h,          PT24H",
        "'0 8,20 * * *',     PT12H",
        "0 8-20/6 * * *,     PT12H",
        "0 3 * * mon-fri,    PT72H",
        "0 8-18 * * mon-fri, PT62H",
        "0 0 1 * *,          PT744H",
    })
    void the_longest_pause(String schedule, Duration pause) {
        assertEquals(Optional.of(pause), Schedule.of(schedule).longestPause());
    }

    @ParameterizedTest
    @CsvSource({
        "24:00,           is not a time of day",
        "03:60,           is not a time of day",
        "03.00,           is not valid",
        "'',              is not valid",
        "every,           is not valid",
        "every day,       does not have an interval of whole minutes",
        "every 0m,        does not have an interval of whole minutes",
        "every 90s,       does not have an interval of whole minutes",
        "every 25h,       does not have an interval of whole minutes",
        "0 3 * *,         is not valid",
        "0 0 3 * * *,     is not valid",
        "60 3 * * *,      has the minute '60'",
        "0 24 * * *,      has the hour '24'",
        "0 3 0 * *,       has the day of the month '0'",
        "0 3 L * *,       has the day of the month 'L'",
        "0 3 ? * *,       has the day of the month '?'",
        "0 3 * 13 *,      has the month '13'",
        "0 3 * * 8,       has the day of the week '8'",
        "0 3 * * so,      has the day of the week 'so'",
        "'0,,5 3 * * *',  has the minute ''",
        "*/0 3 * * *,     has the minute */0",
        "5/10 3 * * *,    has the minute 5/10",
        "0 3 * * fri-mon, 'has the day of the week fri-mon, which ends before it begins'",
        "0 3 30 feb *,    never occurs",
    })
    void what_is_no_schedule_says_why(String text, String problem) {
        Schedule.Fault fault = Schedule.fault(text).orElseThrow();
        assertEquals(problem, fault.problem().toString());
        assertTrue(
                fault.mend().toString().startsWith("write ")
                        || fault.mend().toString().startsWith("use "));
        assertThrows(IllegalArgumentException.class, () -> Schedule.of(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"03:00", "every 30m", "0 3 * * sun", "off"})
    void it_is_written_as_it_was_read(String text) {
        assertEquals(Optional.empty(), Schedule.fault(text));
        assertEquals(text, Schedule.of(" " + text + " ").toString());
        assertEquals(Schedule.of(text), Schedule.of(text));
    }
}
