package io.understudy.ejb.aaa;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.os.threads.Threads;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class CachedQueryTest {
    private final CachedQuery<String> cache = new CachedQuery<>();

    @Test
    void aRequestDuringARunGetsItsResultAndALaterRevisionRunsAgain() throws Exception {
        FutureTask<String> second = new FutureTask<>(() -> cache.get("1", () -> "second run"));
        String first =
                cache.get(
                        "1",
                        () -> {
                            Thread other = Threads.start("second", second);
                            while (other.isAlive()
                                    && other.getState() != Thread.State.TIMED_WAITING) {
                                LockSupport.parkNanos(1_000_000);
                            }
                            return "first run";
                        });
        assertEquals("first run", first);
        assertEquals("first run", second.get(1, TimeUnit.MINUTES));
        assertEquals("third run", cache.get("2", () -> "third run"));
    }
}
