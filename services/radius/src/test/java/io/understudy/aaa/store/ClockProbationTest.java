package io.understudy.aaa.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClockProbationTest {
    @Test
    void aJumpBeginsTheProbationAgain() {
        ClockProbation probation = new ClockProbation();
        Instant start = Instant.parse("2027-01-01T00:00:00Z");
        long week = Duration.ofDays(7).toNanos();
        assertTrue(probation.hasJumped(start, 0));
        assertFalse(probation.hasJumped(start.plusNanos(week), week));
        assertTrue(probation.isOver(week));
        assertTrue(probation.hasJumped(start.plus(Duration.ofDays(365)), week));
        assertFalse(probation.isOver(week));
    }
}
