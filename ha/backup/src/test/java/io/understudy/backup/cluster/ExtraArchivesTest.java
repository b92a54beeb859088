package io.understudy.backup.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.time.Schedule;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtraArchivesTest {

    @ParameterizedTest
    @CsvSource({
        "0 24 48 72, 3, 0",
        "0 24 48 55 56 57, 3, 3",
        "0 7, 1, 1",
        "0 7 24, 1, 0",
        "0 7 24, 2, 1",
        "0 1 2 3 4 5 6 7 8 9 10 11 12, 1, 10"
    })
    void backupsBetweenTheScheduledTimesAreKeptInAddition(String hours, int keep, int extra) {
        ZonedDateTime first = ZonedDateTime.parse("2027-01-05T02:30:04+08:00");
        List<ZonedDateTime> archives =
                Stream.of(hours.split(" ")).map(Long::valueOf).map(first::plusHours).toList();
        assertEquals(extra, ExtraArchives.among(archives, Schedule.of("02:30"), keep));
    }
}
