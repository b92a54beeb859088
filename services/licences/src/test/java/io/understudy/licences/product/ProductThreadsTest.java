package io.understudy.licences.product;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One thread for all products, and a clock on which a second is gone at each look. */
class ProductThreadsTest {

    private static final String WHOLE = "GET / HTTP/1.1\r\n\r\n";
    private static final String ANSWERED = "HTTP/1.1 200";
    private static final int LIMIT_MILLIS = 20_000;

    private final AtomicLong now = new AtomicLong();
    private final Semaphore looks = new Semaphore(0);
    private final Semaphore begun = new Semaphore(0);
    private final CompletableFuture<Void> database = new CompletableFuture<>();
    private final ProductThreads threads = new ProductThreads(1, 8, this::later);
    private HttpServer server;

    private long later() {
        looks.release();
        return now.addAndGet(Duration.ofSeconds(1).toNanos());
    }

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
        server.setExecutor(
                request ->
                        threads.execute(
                                () -> {
                                    begun.release();
                                    request.run();
                                }));
        server.createContext("/", this::answer).getFilters().add(threads);
        server.start();
    }

    @AfterEach
    void stop() throws IOException {
        database.complete(null);
        server.stop(0);
        threads.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (!path.equals("/refused")) {
                exchange.getRequestBody().readNBytes(100);
            }
            if (path.equals("/database")) {
                database.join();
            }
            exchange.sendResponseHeaders(200, 1);
            exchange.getResponseBody().write(new byte[1]);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT / HT",
                "PUT / HTTP/1.1\r\nContent-Length: 9\r\n\r\nhalf",
                "PUT /refused HTTP/1.1\r\nContent-Length: 9\r\n\r\nhalf"
            })
    void aProductThatFallsSilentLosesItsThreadToOneThatWaits(String half) throws Exception {
        try (Socket silent = withTheThread(half);
                Socket next = send(WHOLE)) {
            assertEquals(ANSWERED, head(next));
            silent.getInputStream().readAllBytes();
            assertTrue(threads.crowdedCount() > 0, "the health check would take it for a hang");
        }
    }

    @Test
    void aSlowProductIsAnsweredWhileNoOtherWaits() throws Exception {
        try (Socket slow = withTheThread("GET / HT")) {
            outlastPatience();
            slow.getOutputStream().write("TP/1.1\r\n\r\n".getBytes(US_ASCII));
            assertEquals(ANSWERED, head(slow));
        }
    }

    @Test
    void aProductThatWaitsForTheDatabaseKeepsItsThread() throws Exception {
        try (Socket first = withTheThread("GET /database HTTP/1.1\r\n\r\n");
                Socket next = send(WHOLE)) {
            outlastPatience();
            database.complete(null);
            assertEquals(ANSWERED, head(first));
            assertEquals(ANSWERED, head(next));
        }
    }

    private void outlastPatience() throws InterruptedException {
        looks.drainPermits();
        int enough = (int) ProductThreads.PATIENCE.toSeconds() + 2;
        assertTrue(looks.tryAcquire(enough, LIMIT_MILLIS, TimeUnit.MILLISECONDS), "no looks");
    }

    private Socket withTheThread(String text) throws Exception {
        Socket product = send(text);
        assertTrue(begun.tryAcquire(LIMIT_MILLIS, TimeUnit.MILLISECONDS), "it has no thread");
        return product;
    }

    private Socket send(String text) throws IOException {
        Socket product =
                new Socket(InetAddress.getLoopbackAddress(), server.getAddress().getPort());
        product.setSoTimeout(LIMIT_MILLIS);
        product.getOutputStream().write(text.getBytes(US_ASCII));
        return product;
    }

    private static String head(Socket product) throws IOException {
        return new String(product.getInputStream().readNBytes(ANSWERED.length()), US_ASCII);
    }
}
