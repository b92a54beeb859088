package io.understudy.ejb.management;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.json.Json;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.part.view.SheetFault;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Semaphore;

/** Calls a daemon's loopback control port, for the few things that need the running process. */
@ApplicationScoped
public class ControlClient {

    private static final System.Logger LOG = System.getLogger(ControlClient.class.getName());
    private static final int MAX_CALLS = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Semaphore slots = new Semaphore(MAX_CALLS);
    private HttpClient client;

    @Inject private ServiceRegistry registry;

    @PostConstruct
    void start() {
        client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Duration.ofSeconds(2))
                        .build();
    }

    /**
     * Sends a request and returns the parsed response.
     *
     * @param path URL-encoded, without a leading slash
     * @param body sent as JSON, a byte array as it is; null for none
     * @throws ServiceException with the daemon's own reason, or because it does not answer
     */
    public <T> T call(
            BuiltInService service, String method, String path, Object body, Class<T> type)
            throws ServiceException {
        return call(service, method, path, body, type, TIMEOUT);
    }

    /** Sends a GET request with its own timeout. */
    public <T> T get(BuiltInService service, String path, Class<T> type, Duration timeout)
            throws ServiceException {
        return call(service, "GET", path, null, type, timeout);
    }

    private <T> T call(
            BuiltInService service,
            String method,
            String path,
            Object body,
            Class<T> type,
            Duration timeout)
            throws ServiceException {
        Properties endpoint = registry.registration(service);
        if (!slots.tryAcquire()) {
            throw new ServiceException(Kind.PART_SILENT, "part-busy", service.daemon());
        }
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(
                                    URI.create(
                                            "http://127.0.0.1:"
                                                    + endpoint.getProperty("port")
                                                    + "/"
                                                    + path))
                            .timeout(timeout)
                            .header("Authorization", "Bearer " + endpoint.getProperty("key"))
                            .method(method, HttpRequest.BodyPublishers.ofByteArray(bytes(body)))
                            .build();
            HttpResponse<String> response =
                    client.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw refusal(service, response.body());
            }
            return type == String.class
                    ? type.cast(response.body())
                    : Json.LENIENT.readValue(response.body(), type);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The service {0} does not answer: {1}",
                    service.daemon(),
                    e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            slots.release();
        }
        throw new ServiceException(Kind.PART_SILENT, "part-silent", service.daemon());
    }

    private static byte[] bytes(Object body) throws IOException {
        if (body == null) {
            return new byte[0];
        }
        return body instanceof byte[] raw ? raw : Json.LENIENT.writeValueAsBytes(body);
    }

    private static ServiceException refusal(BuiltInService service, String body)
            throws IOException {
        if (body.isEmpty()) {
            return new ServiceException(Kind.PART_SILENT, "part-failed", service.daemon());
        }
        JsonNode problem = Json.LENIENT.readTree(body);
        if (!problem.path("faults").isEmpty()) {
            return ServiceException.of(
                    List.of(Json.LENIENT.treeToValue(problem.get("faults"), SheetFault[].class)),
                    problem.path("detail").asText());
        }
        List<String> values = new ArrayList<>();
        problem.at("/phrase/values").forEach(value -> values.add(value.asText()));
        return new ServiceException(
                Kind.valueOf(problem.path("code").asText()),
                problem.at("/phrase/key").asText(problem.path("detail").asText()),
                values.toArray());
    }
}
