package io.understudy.cli.notice;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.core.view.NoticesView;
import io.understudy.core.view.NoticesView.Reached;
import io.understudy.text.Messages;
import picocli.CommandLine.Command;

/** {@code understudy alerts show}: who is told, and whether that arrives. */
@Command(name = "show")
final class ShowNoticesCommand extends RemoteCommand {

    ShowNoticesCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(NoticeCommands.ALL);
        tell(answer, () -> show(client.as(answer, NoticesView.class)));
        return ExitCode.DONE;
    }

    private void show(NoticesView view) {
        if (view.destinations().isEmpty()) {
            console.say("notices.none");
        }
        view.destinations().forEach(this::show);
    }

    private void show(Reached one) {
        if (one.failures() > 0) {
            Messages words = Messages.in(console.messages().locale());
            String why = words.text(one.problem());
            console.say("notices.fails", one.name(), one.failures(), why);
        } else if (one.reached() == null) {
            console.say("notices.never", one.name());
        } else {
            console.say("notices.reached", one.name(), one.reached());
        }
    }
}
