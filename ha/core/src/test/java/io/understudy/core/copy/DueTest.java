package io.understudy.core.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.time.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DueTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static Instant at(String time) {
        return LocalDateTime.parse(time).atZone(BERLIN).toInstant();
    }

    /** Daily at 03:00; "begun" is the last run, "since" is when this node took the instance. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "on time,                      2024-05-09T03:00, 2024-05-01T00:00, 2024-05-10T03:00:10, now",
        "not yet,                      2024-05-09T03:00, 2024-05-01T00:00, 2024-05-10T02:59:59, wait",
        "it has begun,                 2024-05-10T03:00, 2024-05-01T00:00, 2024-05-10T03:00:20, wait",
        "begun by hand before,         2024-05-10T02:50, 2024-05-01T00:00, 2024-05-10T03:00:20, now",
        "the last one took long,       2024-05-09T03:00, 2024-05-01T00:00, 2024-05-10T03:04:59, now",
        "the node was down,            2024-05-09T03:00, 2024-05-10T08:00, 2024-05-10T08:00:01, missed",
        "it took over just before,     2024-05-09T03:00, 2024-05-10T02:59, 2024-05-10T03:00:01, now",
        "the other node did it,        2024-05-10T03:00, 2024-05-10T08:00, 2024-05-10T08:00:01, wait",
        "first day of an instance,                     , 2024-05-10T08:00, 2024-05-10T08:00:01, wait",
        "first night of an instance,                   , 2024-05-10T08:00, 2024-05-11T03:00:01, now",
        "first night missed,                           , 2024-05-10T08:00, 2024-05-11T04:00:00, missed",
        "the clock was put back,       2024-05-10T03:00, 2024-05-01T00:00, 2024-05-10T02:00:00, wait",
        "the clock was wrong by years, 2034-05-10T03:00, 2024-05-01T00:00, 2024-05-10T03:00:01, now",
    })
    void one_run_a_night(String shows, String begun, String since, String now, String outcome) {
        Schedule schedule = Schedule.of("03:00");
        ZonedDateTime time = LocalDateTime.parse(now).atZone(BERLIN);
        Optional<Instant> last = Optional.ofNullable(begun).map(DueTest::at);
        Due lazy = Due.of(schedule, last, at(since), false, time);
        Due eager = Due.of(schedule, last, at(since), true, time);
        assertEquals(outcome.equals("now"), lazy.now());
        assertEquals(!outcome.equals("wait"), eager.now());
        assertEquals(
                outcome.equals("missed")
                        ? Optional.of(time.withHour(3).withMinute(0).withSecond(0))
                        : Optional.empty(),
                lazy.missed());
        assertEquals(lazy.missed(), eager.missed());
        assertEquals(schedule.next(time), lazy.next());
    }

    @ParameterizedTest
    @CsvSource({
        "02:30,     2024-03-30T02:30, 2024-03-31T03:00, true",
        "02:30,     2024-03-31T03:00, 2024-03-31T03:01, false",
        "02:30,     2024-10-26T02:30, 2024-10-27T02:30, true",
        "02:30,     2024-10-27T02:30, 2024-10-27T03:30, false",
        "every 30m, 2024-10-27T01:30, 2024-10-27T02:00, true",
    })
    void summer_time_brings_no_run_twice(String schedule, String begun, String now, boolean run) {
        ZonedDateTime time = LocalDateTime.parse(now).atZone(BERLIN);
        assertEquals(
                run,
                Due.of(Schedule.of(schedule), Optional.of(at(begun)), at(begun), true, time).now());
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void what_is_off_is_never_due(boolean makeUp) {
        ZonedDateTime now = LocalDateTime.parse("2024-05-10T03:00").atZone(BERLIN);
        assertEquals(
                new Due(false, Optional.empty(), Optional.empty()),
                Due.of(Schedule.of("off"), Optional.empty(), Instant.EPOCH, makeUp, now));
    }
}
