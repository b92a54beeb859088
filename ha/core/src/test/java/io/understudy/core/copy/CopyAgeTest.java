package io.understudy.core.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.copy.CopyAge.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyAgeTest {

    private static final Instant NOW = Instant.parse("2024-05-10T12:00:00Z");

    /** Late after 36 hours. */
    @ParameterizedTest
    @CsvSource({
        "true,  2024-05-10T03:00:00Z, GOOD, PT9H",
        "true,  2024-05-09T00:00:01Z, GOOD, PT35H59M59S",
        "true,  2024-05-09T00:00:00Z, LATE, PT36H",
        "true,  2024-05-10T12:00:30Z, GOOD, PT0S",
        "true,                      , NONE,",
        "false, 2024-05-01T12:00:00Z, OFF,  PT216H",
        "false,                     , OFF,",
    })
    void the_age_of_the_newest_copy(boolean copied, Instant newest, Level level, Duration age) {
        assertEquals(
                new CopyAge(level, Optional.ofNullable(age)),
                CopyAge.of(copied, Optional.ofNullable(newest), Duration.ofHours(36), NOW));
    }
}
