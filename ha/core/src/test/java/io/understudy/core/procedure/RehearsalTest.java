package io.understudy.core.procedure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.procedure.Rehearsal.RehearsedService;
import io.understudy.core.procedure.RehearsalSettings.RehearsalMode;
import io.understudy.text.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

class RehearsalTest {

    private static final RehearsalSettings SETTINGS =
            new RehearsalSettings(RehearsalMode.SWITCHOVER, 0, 1_000);

    @Test
    void anOutageLastsFromTheLastAnswerToTheNext() {
        OutageMeter meter = new OutageMeter(0);
        meter.record(100, 110, true);
        assertEquals(10, meter.takeLongest());
        meter.record(210, 710, false);
        assertFalse(meter.answersSince(0));
        meter.record(810, 820, true);
        assertTrue(meter.answersSince(800));
        assertEquals(710, meter.takeLongest());
        meter.record(920, 2_920, true);
        assertEquals(2_000, meter.takeLongest());
        assertEquals(List.of(3L, 1L), List.of(meter.answered(), meter.unanswered()));
    }

    @Test
    void aLongOutageInEitherDirectionOrALostRowFailsIt() {
        assertEquals(List.of(), findings(1_000, 1_000L, 0L));
        assertEquals(List.of("rehearsal.too-long"), findings(1_001, null, null));
        assertEquals(
                List.of("rehearsal.too-long", "rehearsal.lost-writes"), findings(0, 1_001L, 1L));
    }

    private static List<String> findings(long outage, Long back, Long missing) {
        return new RehearsedService("db", "WRITE", 9, 1, outage, back, missing)
                .findings(SETTINGS).stream().map(Phrase::key).toList();
    }
}
