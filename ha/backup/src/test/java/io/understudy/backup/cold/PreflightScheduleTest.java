package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PreflightScheduleTest {

    private static final InstanceName NMS = new InstanceName("nms");

    private long now = -1;
    private final PreflightSchedule schedule = new PreflightSchedule(() -> now);

    private boolean isDueAfter(Duration time, boolean active) {
        now += time.toNanos();
        return schedule.claimRun(NMS, active);
    }

    @Test
    void runsFiveMinutesAfterATakeoverAndThenDaily() {
        assertFalse(isDueAfter(Duration.ZERO, true));
        assertFalse(isDueAfter(Duration.ofMinutes(4), true));
        assertTrue(isDueAfter(Duration.ofMinutes(1), true));
        assertFalse(isDueAfter(Duration.ofHours(23), true));
        assertTrue(isDueAfter(Duration.ofHours(2), true));
    }

    @Test
    void waitsAgainAfterEachTakeover() {
        assertFalse(isDueAfter(Duration.ZERO, true));
        assertFalse(isDueAfter(Duration.ofDays(2), false));
        assertFalse(isDueAfter(Duration.ofDays(2), true));
        assertTrue(isDueAfter(Duration.ofMinutes(5), true));
    }
}
