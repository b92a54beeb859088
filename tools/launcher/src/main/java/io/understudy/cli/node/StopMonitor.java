package io.understudy.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.ClusterView;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Waits until a node has stopped and the other node serves what was handed over. */
final class StopMonitor {

    private static final long PAUSE_MILLIS = 250;
    private static final Duration ASK_LIMIT = Duration.ofSeconds(2);
    private static final String CANCELLED = "NODE_STOP_CANCELLED";

    /** How far the stop has got. */
    enum Outcome {
        DONE,
        /** The node has stopped, and the other node cannot be asked from here. */
        UNCONFIRMED,
        IN_PROGRESS
    }

    private final NodeClient client;
    private final NodeClient asked;
    private final ClusterView before;
    private final String target;
    private final List<ClusterView.Instance> moving;
    private final Console console;
    private final HttpClient http = HttpClient.newBuilder().connectTimeout(ASK_LIMIT).build();

    /**
     * @param client has just answered with {@code before}
     * @param moving the instances that are handed over
     */
    StopMonitor(
            NodeClient client,
            ClusterView before,
            String target,
            List<ClusterView.Instance> moving,
            Console console) {
        this.client = client;
        this.asked = client.staying();
        this.before = before;
        this.target = target;
        this.moving = moving;
        this.console = console;
    }

    /**
     * Returns when it is done or the limit is over.
     *
     * @throws Failure if the stop was cancelled, or an instance was not handed over
     */
    Outcome await(Duration limit) throws InterruptedException {
        long began = System.nanoTime();
        Outcome outcome = look();
        while (outcome == Outcome.IN_PROGRESS && System.nanoTime() - began < limit.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            outcome = look();
        }
        return outcome;
    }

    private Outcome look() throws InterruptedException {
        try {
            ClusterView view = client.as(client.get("/api/v1/cluster"), ClusterView.class);
            if (isOnline(view)) {
                requireNotCancelled();
                return Outcome.IN_PROGRESS;
            }
            return handOverIn(view);
        } catch (Failure e) {
            if (e.exitCode() != ExitCode.UNREACHABLE && !e.getMessage().endsWith("[NOT_READY]")) {
                throw e;
            }
            boolean stopped = target.equals(before.node()) && isPortClosed();
            return stopped ? handOverAtPeer() : Outcome.IN_PROGRESS;
        }
    }

    private boolean isOnline(ClusterView view) {
        return view.members().stream()
                .anyMatch(
                        m ->
                                m.name().equals(target)
                                        && Set.of("SELF", "HEARD").contains(m.contact()));
    }

    /**
     * A node calls its stop off when a last copy fails, or the standby cannot take over in time.
     */
    private void requireNotCancelled() {
        if (moving.stream().noneMatch(StopMonitor::hasData)) {
            return;
        }
        String since = URLEncoder.encode(before.time(), StandardCharsets.UTF_8);
        JsonNode events =
                client.get(
                        "/api/v1/events?node="
                                + RestPath.encoded(target)
                                + "&code="
                                + CANCELLED
                                + "&since="
                                + since);
        if (events.findValuesAsText("code").contains(CANCELLED)) {
            throw console.failure(ExitCode.FAILED, "stop.cancelled", target);
        }
    }

    private static boolean hasData(ClusterView.Instance instance) {
        return instance.cold()
                || "SYNCHRONOUS".equals(instance.protection())
                || "UNPROTECTED".equals(instance.protection());
    }

    private Outcome handOverIn(ClusterView view) {
        Set<String> names =
                moving.stream().map(ClusterView.Instance::name).collect(Collectors.toSet());
        Outcome outcome = Outcome.DONE;
        for (ClusterView.Group group : view.only(i -> names.contains(i.name())).groups()) {
            for (ClusterView.Instance instance : group.instances()) {
                if (instance.parked()) {
                    throw console.failure(
                            ExitCode.FAILED, "stop.not-taken", target, instance.name());
                }
                if (instance.active() == null || instance.active().equals(target)) {
                    outcome = Outcome.IN_PROGRESS;
                }
            }
        }
        return outcome;
    }

    /** A node that hangs or is still ending accepts connections; it has not stopped. */
    private boolean isPortClosed() throws InterruptedException {
        try {
            status(URI.create(asked.url() + "/health/live"));
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** This host has no token of the other node, so it asks the route that needs none. */
    private Outcome handOverAtPeer() throws InterruptedException {
        URI own = URI.create(asked.url());
        for (ClusterView.Instance instance : moving) {
            String peer = target.equals(instance.home()) ? instance.backup() : instance.home();
            String address =
                    before.members().stream()
                            .filter(member -> member.name().equals(peer))
                            .map(ClusterView.Member::address)
                            .findFirst()
                            .orElseThrow();
            String path = RestPath.ofInstance(instance.name()) + "/active";
            try {
                int status =
                        status(
                                new URI(
                                        own.getScheme(),
                                        null,
                                        address,
                                        own.getPort(),
                                        path,
                                        null,
                                        null));
                if (status != 200) {
                    return status == 503 ? Outcome.IN_PROGRESS : Outcome.UNCONFIRMED;
                }
            } catch (IOException | URISyntaxException e) {
                return Outcome.UNCONFIRMED;
            }
        }
        return Outcome.DONE;
    }

    private int status(URI uri) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(uri)
                        .version(HttpClient.Version.HTTP_1_1)
                        .timeout(ASK_LIMIT)
                        .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
