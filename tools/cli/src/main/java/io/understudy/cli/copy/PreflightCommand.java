package io.understudy.cli.copy;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.PreflightView;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy backup standby check}: whether two nodes are fit to copy to one another. */
@Command(name = "preflight")
public final class PreflightCommand extends RemoteCommand {

    /** The nodes measure bandwidth, which takes up to a minute. */
    private static final Duration LOOK_LIMIT = Duration.ofSeconds(100);

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Option(names = "--now")
    private boolean now;

    public PreflightCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        String path = RestPath.ofCopies(instance) + "/preflight";
        JsonNode last = now ? null : client.get(path);
        boolean known = !now && client.as(last, PreflightView.class).time() != null;
        JsonNode answer = known ? last : look(client, path);
        PreflightView view = client.as(answer, PreflightView.class);
        tell(answer, () -> PreflightTable.lines(view, console).forEach(console.out()::println));
        return view.passed() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private JsonNode look(NodeClient client, String path) {
        if (!node.json()) {
            console.say("preflight.looking", instance);
        }
        return client.waiting(LOOK_LIMIT).post(path, Map.of());
    }
}
