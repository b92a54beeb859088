package io.understudy.cli.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.EndOptions;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.show.HeadlineLines;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmsView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Changes the state of one alarm, and shows it afterwards. */
abstract class AlarmStateCommand extends RemoteCommand {

    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ID", descriptionKey = "alarms.id")
    private String id;

    AlarmStateCommand(Console console) {
        super(console);
    }

    abstract Map<String, Object> body();

    @Override
    public Integer call() {
        // An ignored --url would send the request to another cluster.
        requireUrlLast(spec, console);
        NodeClient client = node.client(console);
        String path = AlarmsCommand.PATH + "/" + RestPath.encoded(id) + "/" + spec.name();
        JsonNode answer = client.post(path, body());
        AlarmsView view = client.as(answer, AlarmsView.class);
        List<AlarmView> changed = view.alarms().stream().filter(a -> a.id().equals(id)).toList();
        tell(
                answer,
                () ->
                        HeadlineLines.ofAlarms(changed, true, view.time(), console)
                                .forEach(console.out()::println));
        return ExitCode.DONE;
    }

    @Command(name = "acknowledge")
    static final class Acknowledge extends AlarmStateCommand {
        @Option(names = "--comment", paramLabel = "TEXT", descriptionKey = "alarms.comment")
        private String comment = "";

        Acknowledge(Console console) {
            super(console);
        }

        @Override
        Map<String, Object> body() {
            return Map.of("comment", comment);
        }
    }

    @Command(name = "silence")
    static final class Silence extends AlarmStateCommand {
        @ArgGroup(multiplicity = "1")
        private EndOptions end;

        @Option(names = "--comment", paramLabel = "TEXT", descriptionKey = "alarms.comment")
        private String comment = "";

        Silence(Console console) {
            super(console);
        }

        @Override
        Map<String, Object> body() {
            Map<String, Object> body = new HashMap<>(end.fields(console));
            body.put("comment", comment);
            return body;
        }
    }

    @Command(name = "resume")
    static final class Resume extends AlarmStateCommand {
        Resume(Console console) {
            super(console);
        }

        @Override
        Map<String, Object> body() {
            return Map.of();
        }
    }

    /** Refuses an address that the parent command has taken: another cluster might answer. */
    static void requireUrlLast(CommandSpec spec, Console console) {
        if (spec.parent().commandLine().getParseResult().hasMatchedOption("--url")) {
            throw new ParameterException(
                    spec.commandLine(), console.messages().text("alarms.url-last", spec.name()));
        }
    }
}
