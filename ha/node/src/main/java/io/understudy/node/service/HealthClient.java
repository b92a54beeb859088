package io.understudy.node.service;

import io.understudy.json.Json;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.Reader;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Asks a built-in service for its health, at the loopback port that it wrote to a file. */
record HealthClient(Path file) {

    /** The service's response; see {@code io.understudy.part.health.Health}. */
    record Response(Result health, String keyFingerprint, List<ReportedFault> faults) {}

    /** The status, and the key and values of the text that describes the problem. */
    record Result(String status, String problem, List<Object> values) {

        Phrase phrase() {
            Phrase phrase = new Phrase(problem, values);
            return phrase.known() ? phrase : Phrase.of("heard.not-well");
        }
    }

    /**
     * Returns the response; empty if the service has not written the file.
     *
     * @throws IOException if it gives no valid response within {@code timeout}
     */
    Optional<Response> request(Duration timeout) throws IOException {
        return get("/health", Response.class, timeout);
    }

    /** Returns whether the service's peer at an address answers it. */
    boolean probe(String address, Duration timeout) throws IOException {
        return get("/probe/" + address, Boolean.class, timeout).orElse(false);
    }

    private <T> Optional<T> get(String path, Class<T> type, Duration timeout) throws IOException {
        Properties endpoint = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            endpoint.load(reader);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        URI uri = URI.create("http://127.0.0.1:" + endpoint.getProperty("port") + path);
        HttpURLConnection connection =
                (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setRequestProperty("Authorization", "Bearer " + endpoint.getProperty("key"));
        // Jackson closes the stream, which keeps the connection for the next request.
        return Optional.of(Json.LENIENT.readValue(connection.getInputStream(), type));
    }

    /** Removes the file of an earlier process, whose port may belong to another program by now. */
    void reset() throws IOException {
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
    }
}
