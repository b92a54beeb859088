package io.understudy.presence.home;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomingTest {

    @ParameterizedTest(name = "{0} ({1} pinned), {2} ({3} pinned) and {4} without a home: {5}")
    @CsvSource({
        "0, 0, 0, 0, 5, ' a 3; b 2'",
        "2, 0, 3, 0, 0, ''",
        "2, 0, 3, 0, 1, ' a 1'",
        "1, 0, 5, 0, 0, 'b a 2'",
        "0, 0, 6, 5, 0, 'b a 1'",
        "9, 9, 0, 0, 2, ' b 2'",
        "7, 0, 0, 0, 1, ' b 1;a b 3'"
    })
    void asFewUsersAsPossibleChangeTheirHome(
            long a, long pinnedA, long b, long pinnedB, long homeless, String expected) {
        List<Homing.Rehoming> changes =
                Homing.even(
                        List.of(
                                new Homing.Share("a", a, pinnedA),
                                new Homing.Share("b", b, pinnedB)),
                        homeless);
        assertEquals(
                expected,
                changes.stream()
                        .map(one -> one.from() + " " + one.to() + " " + one.users())
                        .collect(Collectors.joining(";")));
    }

    @Test
    void withoutHomesNobodyGetsOne() {
        assertEquals(List.of(), Homing.even(List.of(), 3));
    }

    @ParameterizedTest(name = "{0} with {1} ms left: {2}")
    @CsvSource({
        "7500, , 5",
        "3, , 3",
        "7500, 61500, 32",
        "7500, 4000, 750",
        "7500, 1000, 7500",
        "7500, -5, 7500"
    })
    void theWavesGetEverybodyAwayInTime(int going, Long millis, int expected) {
        assertEquals(
                expected, Waves.least(going, Optional.ofNullable(millis).map(Duration::ofMillis)));
    }

    @Test
    void aNodesWordRunsOutAndOneThatWasOvertakenIsNotHeard() {
        AtomicLong nanos = new AtomicLong();
        ServedHomes served = new ServedHomes(nanos::get);
        GroupHomes group = new GroupHomes("BALANCED", 0, 0, List.of());
        served.hear("a", new ServedHomes.HomeClaim(2, ServedHomes.Stage.LEFT, 0, group));
        served.hear("a", new ServedHomes.HomeClaim(1, ServedHomes.Stage.SERVES, 1000, group));
        served.hear("b", new ServedHomes.HomeClaim(3, ServedHomes.Stage.SERVES, 1000, group));
        assertEquals(List.of("b"), served.served());
        nanos.set(TimeUnit.MILLISECONDS.toNanos(1001));
        assertEquals(List.of(), served.served());
        assertEquals(Optional.empty(), served.group());
    }
}
