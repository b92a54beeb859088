package io.understudy.cli.notice;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.NoticesView.Trial;
import io.understudy.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy alerts test}: tells a destination from every node that it is tried. */
@Command(name = "test")
final class TryNoticeCommand extends RemoteCommand {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Parameters(paramLabel = "DESTINATION", descriptionKey = "DESTINATION")
    private String name;

    TryNoticeCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console).waiting(LIMIT);
        String path = NoticeCommands.ALL + "/destinations/" + RestPath.encoded(name) + "/test";
        JsonNode answer = client.change("POST", path, Map.of());
        List<Trial> trials = new ArrayList<>();
        answer.forEach(one -> trials.add(client.as(one, Trial.class)));
        tell(answer, () -> trials.forEach(this::say));
        return trials.stream().allMatch(Trial::arrived) ? ExitCode.DONE : ExitCode.FAILED;
    }

    private void say(Trial trial) {
        if (trial.arrived()) {
            console.say("notices.arrived", trial.node(), trial.millis());
        } else {
            Messages words = Messages.in(console.messages().locale());
            console.say("notices.missed", trial.node(), words.text(trial.problem()));
        }
    }
}
