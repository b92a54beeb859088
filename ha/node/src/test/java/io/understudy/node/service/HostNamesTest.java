package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HostNamesTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger asked = new AtomicInteger();
    private final CountDownLatch silence = new CountDownLatch(1);
    private volatile String address = "10.99.5.1";

    /** An empty address: no name server answers until the end of the silence. */
    private final HostNames names =
            new HostNames(
                    host -> {
                        asked.incrementAndGet();
                        if (address.isEmpty()) {
                            awaitEndOfSilence();
                            throw new UnknownHostException(host);
                        }
                        return InetAddress.getByName(address);
                    },
                    now::get);

    private void awaitEndOfSilence() {
        try {
            silence.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String find(Duration limit) throws IOException {
        return names.find("db.example", limit).getHostAddress();
    }

    @Test
    void aNameServerThatFallsSilentLetsTheLastAddressStand() throws IOException {
        assertEquals("10.99.5.1", find(LONG));
        address = "";
        for (int i = 0; i < 5; i++) {
            now.addAndGet(TimeUnit.MINUTES.toNanos(1));
            assertEquals("10.99.5.1", find(Duration.ZERO));
        }
        silence.countDown();
        assertTrue(asked.get() <= 2, "one question at a time: " + asked);
    }

    @Test
    void theFirstLookUpTakesNoLongerThanTheProbeMay() {
        address = "";
        IOException none = assertThrows(IOException.class, () -> find(Duration.ofMillis(20)));
        assertTrue(none.getMessage().contains("db.example"), none::getMessage);
        silence.countDown();
    }

    @Test
    void aNameThatMovesIsFollowed() throws IOException {
        assertEquals("10.99.5.1", find(LONG));
        address = "10.99.5.2";
        now.addAndGet(TimeUnit.MINUTES.toNanos(1));
        while (!find(LONG).equals("10.99.5.2")) {
            assertFalse(Thread.interrupted(), "the new address is not found");
            Thread.onSpinWait();
        }
    }

    @Test
    void numbersAreNotLookedUp() throws IOException {
        assertEquals("127.0.0.1", names.find("127.0.0.1", Duration.ZERO).getHostAddress());
        assertEquals("0:0:0:0:0:0:0:1", names.find("[::1]", Duration.ZERO).getHostAddress());
        assertEquals(0, asked.get());
    }
}
