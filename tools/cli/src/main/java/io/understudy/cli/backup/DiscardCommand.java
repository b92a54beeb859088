package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy backup discard}: stops and deletes a restored database. */
@Command(name = "discard")
public final class DiscardCommand extends RemoteCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DATABASE",
            descriptionKey = "archive.option.live-database")
    private String database;

    public DiscardCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console).waiting(ClusterBackupCommands.START_LIMIT);
        JsonNode restored =
                client.delete(
                        ClusterBackupCommands.PATH
                                + "/restores/"
                                + RestPath.encoded(
                                        RecoverCommand.named(console, client, database)
                                                .path("id")
                                                .asText()));
        tell(restored, () -> console.say("archive.discarded", RecoverCommand.name(restored)));
        return ExitCode.DONE;
    }
}
