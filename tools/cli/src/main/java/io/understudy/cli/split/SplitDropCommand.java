package io.understudy.cli.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy instance split drop}: deletes the loser's data and ends the alarm. */
@Command(name = "drop")
final class SplitDropCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "ID", descriptionKey = "split.id")
    private String id;

    @Option(names = "--yes")
    private boolean yes;

    SplitDropCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        new OperatorConsent(console).require(yes, "split");
        JsonNode answer =
                node.client(console).waiting(SplitCommands.LIMIT).delete(SplitCommands.path(id));
        tell(answer, () -> console.say("split.dropped", id));
        return ExitCode.DONE;
    }
}
