package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Durations;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.view.OperationView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy switchover}, {@code failback}, {@code recover} and {@code db resync}: asks a
 * node to do something with an instance, and waits for it if told to.
 */
public class ActionCommand extends RemoteCommand {

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration USUAL_WAIT = Duration.ofSeconds(60);

    private final String action;
    private String shown;
    private long shownAt;

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Option(names = "--wait", paramLabel = "DURATION")
    private String wait;

    @Option(names = "--comment", paramLabel = "TEXT", defaultValue = "")
    private String comment;

    /**
     * @param action the last part of the address in REST
     */
    public ActionCommand(Console console, String action) {
        super(console);
        this.action = action;
    }

    /** Returns whether the operator accepts that acknowledged writes are lost. */
    boolean acceptsLoss() {
        return false;
    }

    /** Completes the request before it is sent, and returns the client to send it with. */
    NodeClient prepare(NodeClient client, Map<String, Object> body) {
        return client;
    }

    @Override
    public Integer call() {
        Duration limit = Durations.waitLimit(console, wait, USUAL_WAIT);

        Map<String, Object> body = new LinkedHashMap<>();
        body.put("acceptLoss", acceptsLoss());
        body.put("comment", comment);
        NodeClient client = prepare(node.client(console), body);
        JsonNode answer = client.post(RestPath.ofInstance(instance) + "/" + action, body);
        OperationView operation = client.as(answer, OperationView.class);
        long began = System.nanoTime();
        long end = began + limit.toNanos();
        while (operation.state().equals("RUNNING") && end - System.nanoTime() > 0) {
            LockSupport.parkNanos(LOOK_NANOS);
            Optional<JsonNode> fresh = look(client, operation, end);
            answer = fresh.orElse(answer);
            operation = client.as(answer, OperationView.class);
            if (fresh.isPresent() && hasProgress(operation)) {
                showProgress(operation);
                end = wait == null ? System.nanoTime() + limit.toNanos() : end;
            }
        }
        return conclude(operation, answer, Duration.ofNanos(System.nanoTime() - began));
    }

    /** Returns whether the move is making a last copy, or waiting for the standby. */
    private static boolean hasProgress(OperationView operation) {
        List<OperationView.Phase> phases = operation.phases();
        return phases != null
                && !phases.isEmpty()
                && List.of(EventCode.LAST_COPY_STARTED.name(), EventCode.MOVE_WAITING.name())
                        .contains(phases.get(phases.size() - 1).name());
    }

    /** Prints a line when the progress has changed, at most one a second. */
    private void showProgress(OperationView operation) {
        String line = operation.words().message();
        boolean due = shown == null || System.nanoTime() - shownAt >= PROGRESS_NANOS;
        if (!node.json() && due && !line.equals(shown)) {
            shown = line;
            shownAt = System.nanoTime();
            console.out().println(line);
            console.out().flush();
        }
    }

    /** The node that is asked may itself change places or restart meanwhile: ask again. */
    private Optional<JsonNode> look(NodeClient client, OperationView operation, long end) {
        try {
            return Optional.of(client.get(RestPath.ofOperation(operation.id())));
        } catch (Failure e) {
            if (e.exitCode() == ExitCode.UNREACHABLE && end - System.nanoTime() > 0) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private int conclude(OperationView operation, JsonNode answer, Duration took) {
        if (node.json()) {
            console.out().println(answer.toPrettyString());
            console.out().flush();
        }
        return switch (operation.state()) {
            case "DONE" -> {
                if (!node.json()) {
                    console.say(
                            "act.done",
                            operation.words().message(),
                            Durations.show(took.toMillis()));
                }
                yield ExitCode.DONE;
            }
            case "RUNNING" -> {
                if (!node.json()) {
                    console.say("act.running", operation.words().message(), operation.id());
                }
                yield ExitCode.IN_PROGRESS;
            }
            default ->
                    throw new Failure(
                            ExitCode.FAILED,
                            operation.words().message()
                                    + (operation.code() == null
                                            ? ""
                                            : " [" + operation.code() + "]"),
                            operation.next() == null ? "" : operation.words().next());
        };
    }
}
