package io.understudy.node.service;

import io.understudy.core.instance.InstanceName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Has a built-in service on this node send a real request to itself, on demand. */
public final class BuiltInCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    /**
     * The outcome.
     *
     * @param problem why it failed, or a warning although it passed; null if there is none
     */
    public record Result(boolean passed, Phrase problem) {}

    private BuiltInCheck() {}

    /** Runs the check, and blocks for some seconds at most. */
    public static Result run(Path data, InstanceName instance, String service) {
        try {
            Optional<HealthClient.Response> response =
                    new HealthClient(endpointFile(data, instance, service)).request(TIMEOUT);
            if (response.isEmpty()) {
                return new Result(false, Phrase.of("heard.health-starting"));
            }
            HealthClient.Result health = response.get().health();
            return switch (health.status()) {
                case "HEALTHY" -> new Result(true, null);
                case "DEGRADED" -> new Result(true, health.phrase());
                default -> new Result(false, health.phrase());
            };
        } catch (IOException e) {
            return new Result(false, Phrase.of("heard.health-hung", TIMEOUT.toSeconds()));
        }
    }

    /** Has this node's service send a request to an address. Returns whether it was answered. */
    public static boolean answersAt(
            Path data, InstanceName instance, String service, String address) {
        try {
            return new HealthClient(endpointFile(data, instance, service)).probe(address, TIMEOUT);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns where a service writes the port of its health endpoint. */
    static Path endpointFile(Path data, InstanceName instance, String service) {
        return data.toAbsolutePath()
                .resolve("run")
                .resolve("health-of-" + instance + "~" + service);
    }
}
