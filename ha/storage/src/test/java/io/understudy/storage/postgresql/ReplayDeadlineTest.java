package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplayDeadlineTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private long now;
    private final ReplayDeadline deadline = new ReplayDeadline(30 * SECOND, () -> now);

    private boolean hasPassedAt(int seconds, String position) {
        now = seconds * SECOND;
        return deadline.hasPassed(() -> Optional.ofNullable(position));
    }

    @Test
    void theLimitCountsFromTheLastProgress() {
        for (int seconds = 10; seconds <= 100; seconds += 10) {
            assertFalse(hasPassedAt(seconds, "segment " + seconds));
        }
        assertFalse(hasPassedAt(130, "segment 100"));
        assertTrue(hasPassedAt(131, "segment 100"));
    }

    @Test
    void aPositionThatComesAndGoesIsNoProgress() {
        assertFalse(hasPassedAt(10, "segment 1"));
        assertFalse(hasPassedAt(20, null));
        assertTrue(hasPassedAt(31, "segment 1"));
    }
}
