package io.understudy.aaa.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleTimesTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5 JANUARY 2030 | 2030-01-04T23:00:00Z", "2030 jan 5 | 2030-01-04T23:00:00Z",
                        "Jan 5, 2030 | 2030-01-04T23:00:00Z",
                "\"5 Jan 2030\" | 2030-01-04T23:00:00Z",
                        "Jan  5 12:00:00 2030 | 2030-01-05T11:00:00Z",
                        "Jan 5 2030 12:00:00 UTC | 2030-01-05T11:00:00Z",
                "5 Sept 2030 1:5 | 2030-09-04T23:05:00Z",
                        "5 Jan 2030 1:00 PM | 2030-01-05T12:00:00Z",
                        "5 Jan 2030 24:00 | 2030-01-05T23:00:00Z",
                "31 Feb 2030 | 2030-03-02T23:00:00Z", "1900000000 | 2030-03-17T17:46:40Z",
                        "2030-01-05 12:00 | 2030-01-05T11:00:00Z",
                "2030-01-05T12:00:00+08:00 | 2030-01-05T04:00:00Z"
            })
    void datesAreReadInEverySpelling(String text, Instant expected) {
        assertEquals(expected, RuleDates.read(text, BERLIN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0",
                "20301231",
                "5 Jan 30",
                "5 1 2030",
                "32 Jan 2030",
                "5 Jan 2030 25:00",
                "5 Jan 2030 12",
                "1/5/2030"
            })
    void ambiguousAndImpossibleDatesAreRefused(String text) {
        assertThrows(DateTimeException.class, () -> RuleDates.read(text, BERLIN));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Al0800-1800 | 2026-12-23T12:00:30 | 2026-12-23T17:01:00Z",
                        "MoWeTh | 2026-12-23T12:00 | 2026-12-24T23:00:00Z",
                "Any2300-0600 | 2026-12-27T23:30 | 2026-12-28T05:01:00Z",
                        "Any2300-0600 | 2026-03-28T23:30 | 2026-03-29T04:01:00Z",
                "Wk,Sa-Su0000-2400 | 2026-12-23T12:00 |"
            })
    void aLoginPeriodEndsAfterItsLastMinuteOnTheWallClock(
            String times, LocalDateTime now, Instant end) {
        assertEquals(Optional.ofNullable(end), LoginTimes.read(times).end(now.atZone(BERLIN)));
    }

    @ParameterizedTest
    @CsvSource({
        "DAY, 7200, 2026-12-22T23:00:00Z, 3600",
        "DAY, 3600, 2026-12-22T23:00:00Z, 0",
        "DAY, 50000, 2026-12-22T23:00:00Z, 93200",
        "WEEK, 50000, 2026-12-19T23:00:00Z, 46400",
        "MONTH, 50000, 2026-11-30T23:00:00Z, 46400",
        "TOTAL, 9003600, 1970-01-01T00:00:00Z, 9000000"
    })
    void aQuotaCountsFromItsResetAndContinuesIntoTheNextPeriod(
            QuotaType.Period period, String limit, Instant start, long remaining) {
        ZonedDateTime now = LocalDateTime.parse("2026-12-23T12:00").atZone(BERLIN);
        Quota quota = Quota.parse(new QuotaType(QuotaType.Measure.TIME, period), limit, "");
        assertEquals(start, period.start(now));
        assertEquals(remaining, quota.remaining(3600, now));
    }
}
