package io.understudy.cluster.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Test;

class LogSanitizerTest {

    private final List<String> written = new ArrayList<>();
    private long nanos;
    private final LogSanitizer filter = new LogSanitizer(null, () -> nanos);

    private void log(String logger, Throwable thrown, String message, Object... parameters) {
        LogRecord record = new LogRecord(Level.WARNING, message);
        record.setLoggerName(logger);
        record.setThrown(thrown);
        record.setParameters(parameters);
        if (filter.isLoggable(record)) {
            written.add(new SimpleFormatter().format(record));
        }
    }

    @Test
    void noTextInMessagesParametersOrExceptionsStartsALine() {
        Exception thrown = new IOException("a\nFORGED", new IOException("b\r\nFORGED"));
        thrown.addSuppressed(new IOException("c\nFORGED"));
        log("io.understudy.x", thrown, "d\nFORGED {0}", "e\u2028FORGED\u001b[2J");
        String text = written.get(0);
        assertFalse(text.matches("(?s).*(\\RFORGED|\u001b).*"), text);
        assertTrue(text.contains("d\\nFORGED e\\u2028FORGED\\u001b[2J"), text);
        assertTrue(text.contains("Caused by: java.io.IOException: b\\r\\nFORGED"), text);
        assertTrue(text.contains("\tat " + getClass().getName()), text);
    }

    @Test
    void aFloodFromRequestsIsCutAndCounted() {
        for (int i = 0; i < 300; i++) {
            log("io.understudy.web.x", new IOException("reset"), "failed");
        }
        assertEquals(LogRateLimiter.MAX_RECORDS, written.size());
        assertEquals(
                LogRateLimiter.MAX_TRACES,
                written.stream().filter(t -> t.contains("\tat ")).count());
        assertTrue(written.get(written.size() - 1).contains("IOException: reset"));
        nanos += LogRateLimiter.WINDOW.toNanos();
        log("io.understudy.web.x", null, "later");
        assertTrue(written.get(written.size() - 1).contains("240 earlier records"));
    }

    @Test
    void eventsAreNeverDropped() {
        for (int i = 0; i < 300; i++) {
            log("io.understudy.node.history.Happenings", null, "event");
        }
        assertEquals(300, written.size());
    }
}
