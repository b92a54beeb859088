package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy backup replace-live}: puts a restored database in the place of the live one.
 */
@Command(name = "replace-live")
public final class ReplaceLiveCommand extends RemoteCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DATABASE",
            descriptionKey = "archive.option.live-database")
    private String database;

    @Option(names = "--yes")
    private boolean yes;

    public ReplaceLiveCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        NodeClient client = node.client(console);
        JsonNode restored = RecoverCommand.named(console, client, database);
        String name = RecoverCommand.name(restored);
        console.err()
                .println(
                        console.messages()
                                .text("archive.replacing", name, restored.path("time").asText()));
        new OperatorConsent(console).require(yes, "archive.replace");
        JsonNode run =
                ClusterBackupCommands.run(
                        console,
                        client,
                        "/restores/" + RestPath.encoded(restored.path("id").asText()) + "/replace",
                        Map.of());
        tell(run, () -> console.say("archive.replaced", name, restored.path("instance").asText()));
        return ExitCode.DONE;
    }
}
