package io.understudy.cli.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.show.HeadlineLines;
import io.understudy.cli.show.WatchedCommand;
import io.understudy.core.view.AlarmsView;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy alarms}: the open alarms, the most urgent first. */
@Command(name = "alarms")
public final class AlarmsCommand extends WatchedCommand {

    static final String PATH = "/api/v1/alarms";

    @Option(names = "--all")
    private boolean all;

    private AlarmsCommand(Console console) {
        super(console);
    }

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        return new CommandLine(new AlarmsCommand(console))
                .addSubcommand(new AlarmStateCommand.Acknowledge(console))
                .addSubcommand(new AlarmStateCommand.Silence(console))
                .addSubcommand(new AlarmStateCommand.Resume(console));
    }

    @Override
    protected JsonNode ask(NodeClient client) {
        return client.get(PATH);
    }

    @Override
    protected List<String> lines(NodeClient client, JsonNode answer) {
        AlarmsView view = client.as(answer, AlarmsView.class);
        return HeadlineLines.ofAlarms(view.alarms(), all, view.time(), console);
    }
}
