package io.understudy.part.control;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.understudy.json.Json;
import io.understudy.os.files.DurableFile;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Answers the console of this host. It listens on loopback, at a port that changes with each start;
 * a file that only this host's node can read says where, and the key without which nobody is
 * answered.
 */
public final class ControlServer implements Closeable {

    private static final System.Logger LOG = System.getLogger(ControlServer.class.getName());
    private static final int THREADS = 3;
    private static final int WAITING = 50;

    private final HttpServer server;
    private final ThreadPoolExecutor threads;
    private final ControlRoutes routes;
    private final byte[] key;
    private final Path told;

    /**
     * Begins to answer.
     *
     * @param told the file that says where
     * @param name of the threads
     */
    public ControlServer(Path told, String name, ControlRoutes routes) throws IOException {
        this(told, name, routes, new Properties());
    }

    /** Starts, and also publishes how the application finds the daemon's data. */
    public ControlServer(Path file, String name, ControlRoutes routes, ServiceDescriptor descriptor)
            throws IOException {
        this(file, name, routes, descriptor.toProperties());
    }

    private ControlServer(Path told, String name, ControlRoutes routes, Properties published)
            throws IOException {
        this.told = told;
        this.routes = routes;
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        String word = HexFormat.of().formatHex(random);
        key = ("Bearer " + word).getBytes(StandardCharsets.US_ASCII);
        threads = Threads.pool(name, THREADS, WAITING);
        server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), WAITING);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        StringWriter text = new StringWriter();
        text.write("port=" + server.getAddress().getPort() + "\nkey=" + word + "\n");
        if (!published.isEmpty()) {
            published.store(text, null);
        }
        tell(text.toString());
    }

    private void tell(String text) throws IOException {
        DurableFile.publish(told, text, DurableFile.PRIVATE);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String given = exchange.getRequestHeaders().getFirst("Authorization");
            if (given == null
                    || !MessageDigest.isEqual(key, given.getBytes(StandardCharsets.US_ASCII))) {
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            try {
                send(exchange, 200, work(exchange));
            } catch (ServiceException e) {
                refuse(exchange, e);
            } catch (SQLException e) {
                refuse(exchange, DatabaseErrors.translate(e));
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "an inquiry of the console failed", e);
                exchange.sendResponseHeaders(500, -1);
            }
        }
    }

    private Object work(HttpExchange exchange) throws IOException, SQLException, ServiceException {
        String[] path = exchange.getRequestURI().getRawPath().substring(1).split("/", 2);
        ControlRoutes.Route route =
                routes.route(exchange.getRequestMethod(), path[0])
                        .orElseThrow(
                                () ->
                                        new ServiceException(
                                                ServiceException.Kind.NOT_FOUND,
                                                "part-nothing-at",
                                                path[0]));
        return route.answer(ControlRequest.of(exchange, path.length > 1 ? path[1] : ""));
    }

    private static void refuse(HttpExchange exchange, ServiceException refusal) throws IOException {
        send(
                exchange,
                refusal.kind().status(),
                Map.of(
                        "code", refusal.kind().name(),
                        "detail", refusal.getMessage(),
                        "phrase", Map.of("key", refusal.key(), "values", refusal.values()),
                        "faults", refusal.faults()));
    }

    private static void send(HttpExchange exchange, int status, Object answer) throws IOException {
        byte[] body =
                answer instanceof String text
                        ? text.getBytes(StandardCharsets.UTF_8)
                        : Json.STRICT.writeValueAsBytes(answer);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(told);
        server.stop(0);
        threads.shutdownNow();
    }
}
