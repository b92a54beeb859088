package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy node repair-vote}: lets a node's voter vote again after a file of it was
 * damaged.
 */
@Command(name = "readmit")
public final class ReadmitCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    public ReadmitCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode answer = client.post(RestPath.ofInstance(instance) + "/readmit", Map.of());
        tell(answer, () -> console.say("readmit.done", instance));
        return ExitCode.DONE;
    }
}
