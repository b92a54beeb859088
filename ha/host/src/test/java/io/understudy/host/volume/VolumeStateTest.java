package io.understudy.host.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class VolumeStateTest {

    private static final Duration DELAY = Duration.ofSeconds(5);
    private static final long BAD_SINCE = -3;
    private static final UnaryOperator<Duration> OVERLOAD = delay -> delay.multipliedBy(10);

    private static VolumeState with(Optional<Phrase> problem, boolean refused) {
        return new VolumeState(true, problem, refused, BAD_SINCE, OptionalInt.empty(), 0);
    }

    private static Optional<Duration> failsIn(Duration after) {
        return with(Optional.of(Phrase.plain("No space left on device")), true)
                .failsIn(DELAY, OVERLOAD, BAD_SINCE + after.toNanos());
    }

    @Test
    void aProblemMayLastAsLongAsTheDelay() {
        assertEquals(Optional.of(DELAY), failsIn(Duration.ZERO));
        assertEquals(Optional.of(Duration.ofNanos(1)), failsIn(DELAY.minusNanos(1)));
        assertEquals(Optional.of(Duration.ZERO), failsIn(DELAY));
        assertEquals(Optional.of(Duration.ZERO), failsIn(DELAY.plusSeconds(9)));
    }

    @Test
    void overloadExtendsTheDelayOnlyForASlowWrite() {
        VolumeState slow = with(Optional.of(Phrase.plain("a write does not end")), false);

        assertEquals(Optional.of(DELAY.multipliedBy(10)), slow.failsIn(DELAY, OVERLOAD, BAD_SINCE));
    }

    @Test
    void aGoodVolumeNeverFails() {
        assertEquals(
                Optional.empty(),
                with(Optional.empty(), false).failsIn(DELAY, OVERLOAD, Long.MAX_VALUE));
    }
}
