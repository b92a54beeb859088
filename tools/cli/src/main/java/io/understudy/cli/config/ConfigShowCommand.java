package io.understudy.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy config show}: prints a version as a file for {@code apply}. */
@Command(name = "show")
final class ConfigShowCommand extends RemoteCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "VERSION",
            descriptionKey = "config.default-current")
    private String version;

    ConfigShowCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode answer =
                version == null
                        ? client.get(ConfigCommands.PATH)
                        : ConfigCommands.find(
                                client.get(ConfigCommands.VERSIONS), version, console);
        String document = answer.path("document").asText();
        if (document.isEmpty()) {
            throw console.failure(ExitCode.FAILED, "config.empty");
        }
        // A group file is UTF-8, whatever the terminal's encoding.
        tell(answer, () -> console.out().writeBytes(document.getBytes(StandardCharsets.UTF_8)));
        return ExitCode.DONE;
    }
}
