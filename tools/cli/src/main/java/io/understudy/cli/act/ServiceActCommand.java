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
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy service start}, {@code stop} and {@code restart}: one service by hand, and
 * waits until it is as it was asked to be.
 */
public final class ServiceActCommand extends RemoteCommand {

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

    @Option(names = "--node", paramLabel = "NAME", descriptionKey = "service.node")
    private String target;

    @Option(names = "--yes")
    private boolean yes;

    /**
     * @param action the last part of the address in REST, and of the text's key
     * @param wanted the condition in which it is done
     */
    public ServiceActCommand(Console console, String action, String wanted) {
        super(console);
        this.action = action;
        this.wanted = wanted;
    }

    @Override
    public Integer call() {
        Duration limit = Durations.waitLimit(console, wait, USUAL_WAIT);
        NodeClient client = node.client(console);
        ClusterView view = view(client);
        if (console.terminal() && !yes && !action.equals("start")) {
            confirmInterruption(view);
        }
        JsonNode answer = client.post(path(), Map.of());
        String acting = answer.path("node").asText(view.node());
        tell(answer, () -> console.say("service." + action + ".begun", service, instance, acting));
        // A service that runs already is restarted only when it is another process.
        Optional<ClusterView.Service> before =
                copyOn(view, acting).filter(s -> action.equals("restart") && isRunning(s));
        return await(client, acting, before, limit);
    }

    private String path() {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (action.equals("stop")) {
            query.add("confirm=" + yes);
        }
        if (target != null) {
            query.add("node=" + RestPath.encoded(target));
        }
        return RestPath.ofService(instance, service) + "/" + action + query;
    }

    /** Warns and asks if the command ends the process that serves the clients. */
    private void confirmInterruption(ClusterView view) {
        String active = instanceIn(view).map(ClusterView.Instance::active).orElse("");
        boolean runsHere = copyOn(view, view.node()).filter(s -> s.pid() != null).isPresent();
        String acting = Objects.requireNonNullElse(target, runsHere ? view.node() : active);
        if (acting.equals(active)
                && copyOn(view, active).filter(ServiceActCommand::isRunning).isPresent()) {
            console.err()
                    .println(
                            console.messages()
                                    .text(
                                            "service." + action + ".warning",
                                            service,
                                            instance,
                                            active));
            new OperatorConsent(console).require(false, "service.interrupt");
        }
    }

    private static boolean isRunning(ClusterView.Service copy) {
        return "RUNNING".equals(copy.condition());
    }

    private int await(
            NodeClient client,
            String acting,
            Optional<ClusterView.Service> before,
            Duration limit) {
        long began = System.nanoTime();
        boolean comparable = before.isEmpty() || before.get().pid() != null;
        while (comparable && System.nanoTime() - began < limit.toNanos()) {
            Optional<ClusterView.Service> now = seen(client, acting);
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
            if (now.filter(ClusterView.Service::restartsFailed).isPresent()
                    && took.compareTo(OLD) > 0) {
                String why =
                        now.get().problem() == null
                                ? condition
                                : now.get().problem().in(console.messages().locale());
                throw console.failure(
                        ExitCode.FAILED, "service.failed", service, instance, why, acting);
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return comparable && !limit.isZero() ? ExitCode.IN_PROGRESS : ExitCode.DONE;
    }

    private static boolean isSame(
            Optional<ClusterView.Service> before, Optional<ClusterView.Service> now) {
        return before.isPresent() && Objects.equals(before.get().pid(), now.get().pid());
    }

    private static ClusterView view(NodeClient client) {
        return client.as(client.get("/api/v1/cluster"), ClusterView.class);
    }

    private Optional<ClusterView.Instance> instanceIn(ClusterView view) {
        return view.groups().stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> i.name().equals(instance))
                .findFirst();
    }

    private Optional<ClusterView.Service> copyOn(ClusterView view, String name) {
        return instanceIn(view).stream()
                .flatMap(i -> i.services().stream())
                .filter(s -> s.name().equals(service) && s.node().equals(name))
                .findFirst();
    }

    /** Returns the service on the acting node; empty if it is not known at this moment. */
    private Optional<ClusterView.Service> seen(NodeClient client, String acting) {
        try {
            return copyOn(view(client), acting);
        } catch (Failure e) {
            if (e.exitCode() == ExitCode.UNREACHABLE) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
