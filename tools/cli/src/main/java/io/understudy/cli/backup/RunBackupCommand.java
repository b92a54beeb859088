package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Columns;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code understudy cluster-backup run}: makes a backup now, into the places of the schedule. */
@Command(name = "run")
final class RunBackupCommand extends RemoteCommand {

    RunBackupCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonNode run =
                ClusterBackupCommands.run(console, node.client(console), "/archives", Map.of());
        tell(
                run,
                () -> {
                    run.path("warnings")
                            .forEach(
                                    warning ->
                                            console.out()
                                                    .println(Columns.printable(warning.asText())));
                    console.say(
                            "archive.ran", run.path("archive").asText(), run.path("node").asText());
                });
        return ExitCode.DONE;
    }
}
