package io.understudy.cli.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.show.Bytes;
import io.understudy.core.view.SplitsView;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.core.view.SplitsView.SplitSummary;
import picocli.CommandLine.Command;

/** {@code understudy instance split list}: lists the splits and what their losers keep. */
@Command(name = "list")
final class SplitListCommand extends RemoteCommand {

    SplitListCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(SplitCommands.PATH);
        tell(answer, () -> show(client.as(answer, SplitsView.class)));
        return ExitCode.DONE;
    }

    private void show(SplitsView view) {
        for (SplitSummary split : view.splits()) {
            console.say(
                    "split.summary",
                    split.id(),
                    split.partedAt(),
                    split.settledAt(),
                    split.winner(),
                    split.loser());
            for (SplitCopy copy : split.copies()) {
                console.say(
                        "split.copy." + copy.state(),
                        copy.instance() + "/" + copy.database(),
                        Bytes.show(copy.bytes()),
                        String.valueOf(copy.path()));
            }
            console.say("split.hint", split.id());
        }
        view.unanswered().forEach(silent -> console.say("set-aside.unanswered", silent));
        if (view.splits().isEmpty()) {
            console.say("split.none");
        }
    }
}
