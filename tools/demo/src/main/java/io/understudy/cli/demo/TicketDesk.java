package io.understudy.cli.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ExecutorService;

/**
 * The demo's service: hands out tickets and keeps them in the instance's database. {@code POST
 * /tickets} answers only when the ticket is safe, {@code GET /tickets} tells how many there are,
 * {@code GET /health} whether the desk is open.
 */
public final class TicketDesk {

    private static final System.Logger LOG = System.getLogger(TicketDesk.class.getName());
    private static final int LONGEST_TEXT = 1000;
    private static final int THREADS = 8;

    private final TicketStore store;

    TicketDesk(TicketStore store) {
        this.store = store;
    }

    /**
     * Takes address and port; learns of the database by the environment that a node gives. With the
     * demo's directory as third argument the database is a file of H2 in the node's own.
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2 && arguments.length != 3) {
            System.err.println("usage: TicketDesk ADDRESS PORT [DIRECTORY]");
            System.exit(2);
        }
        InetSocketAddress address =
                new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
        TicketStore store =
                arguments.length == 2
                        ? store(System.getenv())
                        : TicketStore.cold(Path.of(arguments[2], System.getenv("UNDERSTUDY_NODE")));
        HttpServer server = new TicketDesk(store).open(address);
        // A JVM that ends waits 300 ms for threads inside system calls, as one that listens is.
        Runtime.getRuntime()
                .addShutdownHook(Threads.create("ticket-desk-end", () -> server.stop(0)));
    }

    private static TicketStore store(Map<String, String> environment) {
        for (String prefix : new String[] {"UNDERSTUDY_DATABASE_1_", "UNDERSTUDY_DATABASE_0_"}) {
            if (environment.containsKey(prefix + "HOST")) {
                return new TicketStore(
                        "jdbc:postgresql://"
                                + environment.get(prefix + "HOST")
                                + ":"
                                + environment.get(prefix + "PORT")
                                + "/"
                                + environment.get(prefix + "NAME"),
                        environment.get(prefix + "USER"),
                        Path.of(environment.get(prefix + "PASSWORD_FILE")));
            }
        }
        throw new IllegalStateException(
                "no UNDERSTUDY_DATABASE_1_HOST in the environment: run it as a node's service");
    }

    HttpServer open(InetSocketAddress address) throws IOException {
        HttpServer server = HttpServer.create(address, 64);
        ExecutorService threads = Threads.blocking("ticket-desk", THREADS);
        server.setExecutor(threads);
        server.createContext("/health", exchange -> answer(exchange, 200, "open\n"));
        server.createContext("/tickets", this::tickets);
        server.start();
        // Starting a logger takes a sixth of the start, for which clients wait after a failover.
        System.out.println("open at " + address);
        return server;
    }

    private void tickets(HttpExchange exchange) throws IOException {
        try {
            switch (exchange.getRequestMethod()) {
                case "POST" -> {
                    byte[] body = exchange.getRequestBody().readNBytes(LONGEST_TEXT);
                    long id = store.add(new String(body, StandardCharsets.UTF_8));
                    answer(exchange, 201, "{\"id\":" + id + "}\n");
                }
                case "GET" -> answer(exchange, 200, store.summary() + "\n");
                default -> answer(exchange, 405, "GET or POST\n");
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.WARNING, "the database refuses: {0}", e.getMessage());
            answer(exchange, 503, "{\"error\":\"The database is not available now.\"}\n");
        }
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders()
                    .set("Content-Type", text.startsWith("{") ? "application/json" : "text/plain");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
