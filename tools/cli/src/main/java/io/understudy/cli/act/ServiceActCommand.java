package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Durations;
import io.understudy.core.view.ClusterView;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy service start}, {@code stop} and {@code restart}: one service by hand, and
 * waits until it is as it was asked to be.
 */
public class ServiceActCommand extends RemoteCommand {

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration USUAL_WAIT = Duration.ofSeconds(60);

    /** For so long what is seen may be from before the request. */
    private static final Duration OLD = Duration.ofSeconds(2);

    private final String action;
    private final String wanted;

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Parameters(index = "1", paramLabel = "SERVICE", descriptionKey = "SERVICE")
    private String service;

    @Option(names = "--wait", paramLabel = "DURATION", descriptionKey = "wait")
    private String wait;

    /**
     * @param action the last part of the address in REST, and of the text's key
     * @param wanted the condition in which it is done
     */
    public ServiceActCommand(Console console, String action, String wanted) {
        super(console);
        this.action = action;
        this.wanted = wanted;
    }

    /** Returns what follows the address in REST. */
    String query() {
        return "";
    }

    @Override
    public final Integer call() {
        Duration limit = waitLimit();
        NodeClient client = node.client(console);
        // A service that runs already is restarted only when it is another process.
        Optional<ClusterView.Service> before =
                action.equals("restart") ? seen(client) : Optional.empty();
        String path = RestPath.ofService(instance, service) + "/" + action + query();
        JsonNode answer = client.post(path, Map.of());
        tell(answer, () -> console.say("service." + action + ".begun", service, instance));
        return await(client, before, limit);
    }

    private Duration waitLimit() {
        try {
            return wait == null ? USUAL_WAIT : Durations.parse(wait);
        } catch (IllegalArgumentException e) {
            throw console.failure(ExitCode.USAGE, "act.bad-wait", wait);
        }
    }

    private int await(NodeClient client, Optional<ClusterView.Service> before, Duration limit) {
        long began = System.nanoTime();
        boolean comparable = before.isEmpty() || before.get().pid() != null;
        while (comparable && System.nanoTime() - began < limit.toNanos()) {
            Optional<ClusterView.Service> now = seen(client);
            String condition = now.map(ClusterView.Service::condition).orElse("");
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            if (condition.equals(wanted) && !isSame(before, now)) {
                if (!node.json()) {
                    console.say(
                            "service." + wanted,
                            service,
                            instance,
                            Durations.show(took.toMillis()));
                }
                return ExitCode.DONE;
            }
            if (condition.equals("FAILED") && took.compareTo(OLD) > 0) {
                String why =
                        now.get().problem() == null
                                ? condition
                                : now.get().problem().in(console.messages().locale());
                throw console.failure(ExitCode.FAILED, "service.failed", service, instance, why);
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return comparable && !limit.isZero() ? ExitCode.IN_PROGRESS : ExitCode.DONE;
    }

    private static boolean isSame(
            Optional<ClusterView.Service> before, Optional<ClusterView.Service> now) {
        return before.isPresent() && Objects.equals(before.get().pid(), now.get().pid());
    }

    /**
     * Returns the service on the node that was asked, which may be the standby for a service on
     * both nodes; empty if it is not known at this moment.
     */
    private Optional<ClusterView.Service> seen(NodeClient client) {
        try {
            ClusterView view = client.as(client.get("/api/v1/cluster"), ClusterView.class);
            return view.groups().stream()
                    .flatMap(g -> g.instances().stream())
                    .filter(i -> i.name().equals(instance))
                    .flatMap(i -> i.services().stream())
                    .filter(s -> s.name().equals(service) && s.node().equals(view.node()))
                    .findFirst();
        } catch (Failure e) {
            if (e.exitCode() == ExitCode.UNREACHABLE) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
