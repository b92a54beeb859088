package io.understudy.os.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThreadsTest {

    @Test
    void whoHandsOverWorkNeverWaitsForAThreadToBegin() throws Exception {
        ThreadPoolExecutor pool = Threads.prestarted("understudy-test", 8, 8);
        try {
            assertEquals(8, pool.getPoolSize());
            CountDownLatch all = new CountDownLatch(8);
            for (int i = 0; i < 8; i++) {
                pool.execute(all::countDown);
            }
            assertTrue(all.await(10, TimeUnit.SECONDS));
            assertEquals(8, pool.getPoolSize());
            assertFalse(pool.allowsCoreThreadTimeOut());
        } finally {
            pool.shutdownNow();
        }
    }
}
