package io.understudy.cli.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.core.view.SplitReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy instance split show}: shows the tables that differ. */
@Command(name = "show")
final class SplitShowCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "ID", descriptionKey = "split.id")
    private String id;

    SplitShowCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console).waiting(SplitCommands.LIMIT);
        JsonNode answer = client.get(SplitCommands.path(id));
        ReportScreen screen = new ReportScreen(console, client.as(answer, SplitReport.class));
        tell(answer, screen::print);
        screen.requireComplete();
        return ExitCode.DONE;
    }
}
