package io.understudy.part.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DatabaseStatusTest {
    private long now;
    private final DatabaseStatus status = DatabaseStatus.ofRequests(() -> now);

    private void failThreeTimes(SQLException error) {
        for (int i = 0; i < 3; i++) {
            assertEquals(Optional.empty(), status.fault());
            status.failed(error);
        }
        assertTrue(status.fault().isPresent());
        now += TimeUnit.SECONDS.toNanos(6);
    }

    @Test
    void requestsThatFailedInAFailoverAreSoonForgotten() {
        failThreeTimes(new SQLException("refused", "08001"));
        assertEquals(Optional.empty(), status.fault());
    }

    @Test
    void refusalLastsUntilASuccessAndQuotesNoValues() {
        SQLException batch = new SQLException("INSERT ('hunter2')");
        batch.setNextException(new SQLException("denied\n Detail: hunter2", "42501"));
        failThreeTimes(batch);
        assertEquals(Map.of("error", "denied"), status.fault().orElseThrow().details());
        status.succeeded();
        assertEquals(Optional.empty(), status.fault());
    }
}
