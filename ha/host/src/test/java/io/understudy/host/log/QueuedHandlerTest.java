package io.understudy.host.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueuedHandlerTest {

    private final CompletableFuture<Void> entered = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final ByteArrayOutputStream written =
            new ByteArrayOutputStream() {
                @Override
                public void flush() {
                    entered.complete(null);
                    released.join();
                }
            };

    @Test
    void aBlockedLogKeepsTheOldestRecordsInOrderAndCountsTheRest() throws InterruptedException {
        Handler handler = new QueuedHandler(flushingHandler());
        handler.publish(new LogRecord(Level.INFO, "first"));
        entered.join();
        for (int i = 0; i < WriteQueue.CAPACITY + 7; i++) {
            LogRecord record = new LogRecord(Level.INFO, "record {0}");
            record.setParameters(new Object[] {Integer.toString(i)});
            handler.publish(record);
        }
        released.complete(null);

        awaitText("dropped");
        handler.close();
        List<String> lines = text().lines().toList();
        assertEquals(List.of("first", "record 0", "record 1"), lines.subList(0, 3));
        assertEquals(WriteQueue.CAPACITY + 2, lines.size());
        assertTrue(lines.get(lines.size() - 1).startsWith("7 log records were dropped"));
    }

    @Test
    void printingGoesOnWhileTheOutputIsBlocked() throws InterruptedException {
        PrintStream out =
                new QueuedOutput(new PrintStream(written, false, StandardCharsets.UTF_8)).stream();
        for (String line : List.of("停止", "restarting")) {
            out.println(line);
            out.flush();
            entered.join();
        }
        assertEquals("停止\n", text());

        released.complete(null);
        awaitText("停止\nrestarting\n");
    }

    private Handler flushingHandler() {
        Formatter lines =
                new Formatter() {
                    @Override
                    public String format(LogRecord record) {
                        return formatMessage(record) + "\n";
                    }
                };
        return new StreamHandler(written, lines) {
            @Override
            public synchronized void publish(LogRecord record) {
                super.publish(record);
                flush();
            }
        };
    }

    private void awaitText(String expected) throws InterruptedException {
        while (!text().contains(expected)) {
            Thread.sleep(5);
        }
    }

    private String text() {
        return written.toString(StandardCharsets.UTF_8);
    }
}
