package io.understudy.part.sheet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dates are read if they have one meaning, and refused otherwise. */
class DatesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2028-09-05",
                "2028/9/5",
                "2028.9.5",
                "2028. 9. 5.",
                "2028年9月5日",
                "2028년 9월 5일",
                "２０２８／９／５",
                "20280905",
                "5 Sep 2028",
                "05-SEP-2028",
                "5 Sept. 2028",
                "September 5, 2028"
            })
    void aDateMeansTheEndOfTheDay(String text) {
        assertEquals(
                Optional.of(Instant.parse("2028-09-05T23:59:59Z")),
                Dates.end(text, ZoneOffset.UTC));
    }

    @ParameterizedTest
    @CsvSource({
        "2028/9/5 18:00, 2028-09-05T10:00:00Z",
        "5 Sep 2028 6:00:30 pm, 2028-09-05T10:00:30Z",
        "Oct 5 2028 12:30 AM, 2028-10-04T16:30:00Z",
        "2028-09-05T18:00:00-02:00, 2028-09-05T20:00:00Z"
    })
    void aTimeIsLocalUnlessItHasAnOffset(String text, Instant expected) {
        assertEquals(Optional.of(expected), Dates.end(text, ZoneOffset.ofHours(8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "05/09/2028",
                "5-Sep-28",
                "46387",
                "01021012",
                "30 Feb 2028",
                "5 Sap 2028",
                "2028-09-05 18:00 AM"
            })
    void ambiguousAndImpossibleDatesAreRefused(String text) {
        assertEquals(Optional.empty(), Dates.end(text, ZoneOffset.UTC));
    }
}
