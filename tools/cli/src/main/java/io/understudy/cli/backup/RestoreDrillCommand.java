package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import java.util.Map;
import picocli.CommandLine.Command;

/**
 * {@code understudy cluster-backup drill}: restores the newest backup beside the live data, reads
 * it and deletes it.
 */
@Command(name = "drill")
final class RestoreDrillCommand extends RemoteCommand {

    RestoreDrillCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonNode run =
                ClusterBackupCommands.run(console, node.client(console), "/drills", Map.of());
        tell(
                run,
                () ->
                        console.say(
                                "archive.drilled",
                                run.path("archive").asText(),
                                run.path("node").asText()));
        return ExitCode.DONE;
    }
}
