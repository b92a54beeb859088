package io.understudy.cli.protect;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.procedure.Polling;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.OperationView;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy db restart}: restarts the standby's servers, and then the others by a
 * switchover.
 */
@Command
public final class DatabaseRestartCommand extends ApplicationCommand {

    private static final Duration LIMIT = Duration.ofMinutes(15);

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    public DatabaseRestartCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        NodeClient client = client();
        client.post(path(instance, "restart-standby"), Map.of());
        note("db-restart.waiting");
        JsonNode before = awaitReady(client, instance, LIMIT);
        if (!before.path("home").equals(before.path("backup"))) {
            note("db-restart.moving", before.path("active").asText());
            JsonNode begun =
                    client.post(
                            RestPath.ofInstance(instance) + "/switchover",
                            Map.of("acceptLoss", false, "comment", "db restart"));
            long deadline = System.nanoTime() + LIMIT.toNanos();
            JsonNode moved =
                    Polling.follow(
                            client,
                            RestPath.ofOperation(begun.path("id").asText()),
                            begun,
                            now ->
                                    now.path("state").asText().equals("RUNNING")
                                            && System.nanoTime() - deadline < 0);
            if (!moved.path("state").asText().equals("DONE")) {
                throw console.failure(
                        ExitCode.FAILED,
                        "db-restart.not-moved",
                        client.as(moved, OperationView.class).words().message(),
                        instance);
            }
        }
        JsonNode after = awaitReady(client, instance, LIMIT);
        tell(after, () -> console.say("db-restart.done", instance, after.path("active").asText()));
        return ExitCode.DONE;
    }
}
