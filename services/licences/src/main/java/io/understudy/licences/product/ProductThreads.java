package io.understudy.licences.product;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import io.understudy.os.threads.Threads;
import io.understudy.part.round.RepeatedWork;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.LongSupplier;

/**
 * The threads that answer products. The JDK's server gives a request its thread from the first byte
 * on, so products that fall silent in the middle, as when a switch fails, would keep them all.
 * While others wait for a thread, such a product loses its connection; it asks again.
 *
 * <p>As a filter it learns whether a thread waits for its product or for the database.
 */
final class ProductThreads extends Filter implements Executor, Closeable {

    /** A handshake and a request over a bad line take less. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    private final LongSupplier nanos;
    private final ThreadPoolExecutor threads;
    private final Closeable looks;
    private final Map<Thread, Turn> turns = new HashMap<>();
    private long crowded;

    private record Turn(Thread thread, long began, boolean waitsForProduct) {}

    ProductThreads(int count, int waiting, LongSupplier nanos) {
        this.nanos = nanos;
        this.threads = Threads.pool("licence-products", count, waiting);
        threads.allowCoreThreadTimeOut(true);
        this.looks = RepeatedWork.every(LOOK_EVERY, "licence-slow-products", this::makeRoom);
    }

    @Override
    public void execute(Runnable request) {
        threads.execute(
                () -> {
                    begin();
                    try {
                        request.run();
                    } finally {
                        end();
                    }
                });
    }

    private synchronized void begin() {
        Thread thread = Thread.currentThread();
        turns.put(thread, new Turn(thread, nanos.getAsLong(), true));
    }

    private synchronized void end() {
        turns.remove(Thread.currentThread());
    }

    private synchronized void waitsForProduct(boolean waits) {
        turns.computeIfPresent(
                Thread.currentThread(), (thread, turn) -> new Turn(thread, turn.began(), waits));
    }

    synchronized long crowdedCount() {
        return crowded;
    }

    /** An interrupt closes the connection that its thread reads or writes. */
    private synchronized void makeRoom() {
        if (!threads.getQueue().isEmpty()
                && turns.values().stream().anyMatch(Turn::waitsForProduct)) {
            crowded++;
        }
        long now = nanos.getAsLong();
        turns.values().stream()
                .filter(turn -> turn.waitsForProduct() && now - turn.began() > PATIENCE.toNanos())
                .sorted(Comparator.comparingLong(turn -> turn.began() - now))
                .limit(threads.getQueue().size())
                .forEach(turn -> turn.thread().interrupt());
    }

    @Override
    public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
        exchange.setStreams(
                new FilterInputStream(exchange.getRequestBody()) {
                    @Override
                    public int read(byte[] into, int offset, int length) throws IOException {
                        waitsForProduct(true);
                        int read = in.read(into, offset, length);
                        waitsForProduct(false);
                        return read;
                    }
                },
                new FilterOutputStream(exchange.getResponseBody()) {
                    @Override
                    public void write(byte[] from, int offset, int length) throws IOException {
                        // To the end: closing the answer reads what is left of the request.
                        waitsForProduct(true);
                        out.write(from, offset, length);
                    }
                });
        waitsForProduct(false);
        chain.doFilter(exchange);
    }

    @Override
    public String description() {
        return "notes which threads wait for their product";
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        looks.close();
    }
}
