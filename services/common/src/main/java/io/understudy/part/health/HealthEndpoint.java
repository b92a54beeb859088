package io.understudy.part.health;

import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ControlServer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Answers the node's health requests on loopback. It has its own threads, so a long import in the
 * console does not look like a hang, and it opens before the service, so a start that hangs does.
 */
public final class HealthEndpoint implements Closeable {

    /** The environment variable in which the node names the file for the port and access key. */
    public static final String FILE_VARIABLE = "UNDERSTUDY_HEALTH_FILE";

    private final ControlServer server;
    private volatile Optional<MonitoredService> service = Optional.empty();

    /** The response body. {@code keyFingerprint} is empty without a key. */
    record Response(Health health, String keyFingerprint, List<ServiceFault> faults) {}

    /** Starts to listen, and writes the port to {@code file}. */
    public HealthEndpoint(Path file) throws IOException {
        server = new ControlServer(file, "health", this::route);
    }

    private Optional<ControlRoutes.Route> route(String method, String path) {
        return switch (method + " " + path) {
            case "GET health" -> Optional.of(request -> respond());
            case "GET probe" -> Optional.of(request -> probe(request.name()));
            default -> Optional.empty();
        };
    }

    private boolean probe(String address) {
        return ProbeTargets.parse(List.of(address)).stream()
                .anyMatch(target -> service.filter(one -> one.answersAt(target)).isPresent());
    }

    /** Reports on this service from now on. */
    public void monitor(MonitoredService started) {
        service = Optional.of(started);
    }

    private synchronized Response respond() {
        return service.map(
                        one ->
                                new Response(
                                        one.checkHealth(),
                                        one.keyFingerprint().orElse(""),
                                        one.faults()))
                .orElseGet(
                        () ->
                                new Response(
                                        Health.of(Health.Status.STARTING, "heard.health-starting"),
                                        "",
                                        List.of()));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
