package io.understudy.cli.protect;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.procedure.Polling;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Base of the commands that follow the nodes' work on an application. */
abstract class ApplicationCommand extends RemoteCommand {

    static final String API = "/api/v1/applications";

    ApplicationCommand(Console console) {
        super(console);
    }

    final NodeClient client() {
        return node.client(console).waiting(Duration.ofMinutes(4));
    }

    static String path(String instance, String action) {
        return API + "/" + RestPath.encoded(instance) + "/" + action;
    }

    final void note(String key, Object... values) {
        if (!node.json()) {
            console.say(key, values);
            console.out().flush();
        }
    }

    /** Waits for the start or the end of a protection, to which the node sets a limit. */
    final JsonNode follow(NodeClient client, String instance, JsonNode begun)
            throws InterruptedException {
        JsonNode progress =
                Polling.follow(
                        client,
                        path(instance, "protection?node=" + begun.path("node").asText()),
                        begun,
                        now ->
                                Set.of("STARTING", "RELEASING")
                                        .contains(now.path("stage").asText()));
        if (progress.path("stage").asText().equals("FAILED")) {
            throw console.failure(
                    ExitCode.FAILED, "protect.failed", message(progress, "problem").orElse(""));
        }
        return progress;
    }

    /** Returns the instance once it is served and its standby, if it has one, can take over. */
    final JsonNode awaitReady(NodeClient client, String instance, Duration limit)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        String path = "/api/v1/cluster?instance=" + RestPath.encoded(instance);
        Set<String> shown = new HashSet<>();
        // The reports of the nodes lag a moment behind what they have just done.
        TimeUnit.SECONDS.sleep(2);
        return Polling.follow(
                        client,
                        path,
                        client.get(path),
                        cluster -> {
                            JsonNode now = cluster.at("/groups/0/instances/0");
                            if (now.hasNonNull("active")
                                    && (now.path("promotable").asBoolean()
                                            || now.path("home").equals(now.path("backup")))) {
                                return false;
                            }
                            if (now.isMissingNode() || System.nanoTime() - deadline > 0) {
                                throw console.failure(
                                        ExitCode.IN_PROGRESS, "protect.standby-late", instance);
                            }
                            Stream.of("databases", "files", "services")
                                    .flatMap(key -> now.path(key).valueStream())
                                    .forEach(
                                            part ->
                                                    message(part, "problem")
                                                            .filter(shown::add)
                                                            .ifPresent(
                                                                    problem ->
                                                                            note(
                                                                                    "protect.on-node",
                                                                                    part.path(
                                                                                                    "node")
                                                                                            .asText(),
                                                                                    problem)));
                            return true;
                        })
                .at("/groups/0/instances/0");
    }
}
