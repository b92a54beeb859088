package io.understudy.storage.mariadb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BinlogRetentionTest {

    private static final long ANY = Long.MAX_VALUE;

    /** Returns logs of 10 bytes, numbered from 1 and one minute apart. */
    private static List<BinlogRetention.Log> logs(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> new BinlogRetention.Log(n, 10, Instant.EPOCH.plusSeconds(60L * n)))
                .toList();
    }

    @Test
    void logsStayForAnHourOrTheSitesExpiryHoweverManyTheyAre() {
        assertEquals(139, new BinlogRetention(Duration.ZERO, ANY).firstKept(logs(200), ANY));
        assertEquals(0, new BinlogRetention(Duration.ofDays(10), ANY).firstKept(logs(200), ANY));
    }

    @Test
    void logsThatTheStandbyNeedsStayWithinTheBudget() {
        assertEquals(4, new BinlogRetention(Duration.ZERO, ANY).firstKept(logs(200), 5));
        assertEquals(190, new BinlogRetention(Duration.ZERO, 100).firstKept(logs(200), 5));
        assertEquals(199, new BinlogRetention(Duration.ZERO, 1).firstKept(logs(200), 5));
    }
}
