package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy db compare}: compares the standby's tables and files with the active node's.
 */
@Command(name = "compare")
public final class CompareCommand extends RemoteCommand {
    @Parameters(paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    public CompareCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonNode run =
                ClusterBackupCommands.run(
                        console,
                        node.client(console),
                        "/content-checks",
                        Map.of("instance", instance));
        tell(run, () -> console.say("archive.equal", instance));
        return ExitCode.DONE;
    }
}
