package io.understudy.core.casting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.time.Moment;
import org.junit.jupiter.api.Test;

class AnswerStreakTest {
    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000);
    }

    @Test
    void gapOf600MillisecondsEndsTheStreakEvenIfNobodyLooked() {
        AnswerStreak streak = new AnswerStreak(at(0), at(0)).answered(at(599));
        assertEquals(at(0), streak.first());
        assertTrue(streak.lastsUntil(at(1198)));
        assertFalse(streak.lastsUntil(at(1199)));
        assertEquals(at(1199), streak.answered(at(1199)).first());
    }
}
