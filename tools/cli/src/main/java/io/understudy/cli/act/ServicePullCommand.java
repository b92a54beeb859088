package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy service pull}: fetches a container's image on both nodes, and waits. */
public final class ServicePullCommand extends RemoteCommand {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final int SHORT_ID_LENGTH = 12;

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Parameters(index = "1", paramLabel = "SERVICE", descriptionKey = "SERVICE")
    private String service;

    @Option(names = "--image", paramLabel = "IMAGE", descriptionKey = "service.pull.image")
    private String image;

    @Option(names = "--wait", paramLabel = "DURATION", descriptionKey = "service.pull.wait")
    private String wait;

    public ServicePullCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Duration limit = Durations.waitLimit(console, wait, Duration.ofMinutes(30));
        NodeClient client = node.client(console);
        String path = RestPath.ofService(instance, service);
        String query = image == null ? "" : "?image=" + RestPath.encoded(image);
        JsonNode view = client.post(path + "/pull" + query, Map.of());
        if (!node.json()) {
            console.say("service.pull.begun", view.at("/pull/image").asText());
        }
        long began = System.nanoTime();
        while (is(view, "RUNNING") && System.nanoTime() - began < limit.toNanos()) {
            LockSupport.parkNanos(POLL.toNanos());
            view = client.get(path + "/image");
        }
        return report(view, limit);
    }

    private int report(JsonNode view, Duration limit) {
        JsonNode pull = view.path("pull");
        if (is(view, "RUNNING")) {
            tell(view, () -> console.say("service.pull.running"));
            return limit.isZero() ? ExitCode.DONE : ExitCode.IN_PROGRESS;
        }
        if (!is(view, "DONE")) {
            throw console.failure(
                    ExitCode.FAILED, "service.pull.failed", message(pull, "problem").orElse("-"));
        }
        tell(
                view,
                () ->
                        console.say(
                                "service.pull.done",
                                pull.path("image").asText(),
                                pull.path("id").asText().substring(0, SHORT_ID_LENGTH),
                                String.join(", ", view.path("nodes").findValuesAsText("node"))));
        return ExitCode.DONE;
    }

    private static boolean is(JsonNode view, String state) {
        return view.at("/pull/state").asText().equals(state);
    }
}
