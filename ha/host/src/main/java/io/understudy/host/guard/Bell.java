package io.understudy.host.guard;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * Wakes a thread that waits under a lock. Unlike a signal it is not lost where the thread has just
 * woken by itself and waits for the lock, which whoever rings holds: it is heard at the next wait.
 * Used under the lock.
 */
final class Bell {

    private final Condition condition;
    private boolean rung;

    Bell(Lock lock) {
        this.condition = lock.newCondition();
    }

    void ring() {
        rung = true;
        condition.signalAll();
    }

    /** Ends a wait without ringing: the thread sees anew how long it may wait. */
    void nudge() {
        condition.signalAll();
    }

    /** Waits for at most {@code nanos}; returns whether it has rung since it was last heard. */
    boolean await(long nanos) throws InterruptedException {
        if (!rung) {
            condition.awaitNanos(nanos);
        }
        boolean heard = rung;
        rung = false;
        return heard;
    }
}
