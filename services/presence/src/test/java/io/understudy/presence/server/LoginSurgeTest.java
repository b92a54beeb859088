package io.understudy.presence.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoginSurgeTest {

    private final LoginSurge surge = new LoginSurge();

    private boolean after(int seconds, int sessions) {
        long nanos = TimeUnit.SECONDS.toNanos(seconds);
        surge.observe(sessions, nanos);
        return surge.isUnderWay(nanos);
    }

    @Test
    void aSurgeLastsWhileLoginsSucceedAndEndsWhenTheyStop() {
        assertFalse(after(0, 10));
        assertTrue(after(1, 30));
        assertTrue(after(9, 60));
        assertTrue(after(19, 60));
        assertFalse(after(20, 60));
    }

    @Test
    void ordinaryLoginsAreNoSurge() {
        for (int second = 0; second < 100; second++) {
            assertFalse(after(second, second));
        }
    }
}
