package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Writes rows from the client's host to a database of an installed pair. */
final class WriteLoad implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final int STEADY_WRITES = 50;

    /** Shared, or the rows of an earlier load on the same pair would hide a loss. */
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final BareHosts hosts;
    private final IncreasingWriter writer;

    /** Starts writing, and returns once writes are acknowledged. */
    WriteLoad(BareHosts hosts, IncreasingWriter.Connector database) {
        this.hosts = hosts;
        writer = new IncreasingWriter(database, NUMBERS);
        hosts.lab().place(BareHosts.CLIENT).run(writer::start);
        try {
            awaitWrites();
        } catch (AssertionError e) {
            writer.close();
            throw e;
        }
    }

    /** Waits for further acknowledged writes. */
    void awaitWrites() {
        long since = System.nanoTime();
        Await.until(
                "writes go on",
                LIMIT,
                writer::lastRefusal,
                () -> writer.acknowledgedSince(since) >= STEADY_WRITES);
    }

    /** Returns whether a write was acknowledged between two times. */
    boolean wroteBetween(long fromNanos, long untilNanos) {
        return writer.acknowledged().stream()
                .anyMatch(write -> write.nanos() - fromNanos > 0 && write.nanos() - untilNanos < 0);
    }

    /** Returns the longest time without an acknowledged write since {@code nanos}. */
    Duration outageSince(long nanos) {
        return writer.longestGap(nanos, System.nanoTime()).length();
    }

    /** Fails unless writes go on and the database has every acknowledged row. */
    void assertNothingLost() throws IOException {
        Await.withoutRetry(this::awaitWrites);
        assertNothingLostBefore(System.nanoTime());
    }

    /** Fails unless the database has every row that was acknowledged before {@code nanos}. */
    void assertNothingLostBefore(long nanos) throws IOException {
        assertEquals(List.of(), lostBefore(nanos), "acknowledged rows are lost");
    }

    /**
     * Returns the rows that were acknowledged before {@code nanos}, and that the database lacks.
     */
    List<Long> lostBefore(long nanos) throws IOException {
        return hosts.lab().asClient(() -> writer.lostBefore(nanos));
    }

    @Override
    public void close() {
        writer.close();
    }
}
