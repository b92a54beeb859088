package io.understudy.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.ConfigurationChangeCommand;
import io.understudy.cli.remote.NodeClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy config rollback}: restores the settings of an earlier version. */
@Command(name = "rollback")
final class ConfigRollbackCommand extends ConfigurationChangeCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "VERSION",
            descriptionKey = "config.default-previous")
    private String version;

    ConfigRollbackCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode history = client.get(ConfigCommands.VERSIONS);
        JsonNode target =
                version == null ? history.path(1) : ConfigCommands.find(history, version, console);
        if (target.isMissingNode()) {
            throw console.failure(ExitCode.FAILED, "apply.no-former");
        }
        announceRollback(target);
        String path =
                ConfigCommands.VERSIONS
                        + "/"
                        + target.path("version").asText()
                        + "/rollback?dryRun=";
        return change(
                (dryRun, ifMatch) -> client.postIfMatch(path + dryRun, ifMatch), "config.nothing");
    }
}
