package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.SetAsideView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy db set-aside}: lists the set-aside database copies of both nodes. */
@Command(name = "set-aside")
public final class SetAsideListCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    public SetAsideListCommand(Console console) {
        super(console);
    }

    static String path(String instance) {
        return RestPath.ofInstance(instance) + "/set-aside";
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(path(instance));
        tell(answer, () -> show(client.as(answer, SetAsideView.class)));
        return ExitCode.DONE;
    }

    private void show(SetAsideView view) {
        for (SetAsideView.SetAsideCopy copy : view.copies()) {
            String megabytes = Long.toString((copy.bytes() + 999_999) / 1_000_000);
            console.say(
                    "set-aside.copy", copy.id(), copy.time(), megabytes, copy.node(), copy.path());
        }
        view.unanswered().forEach(silent -> console.say("set-aside.unanswered", silent));
        if (!view.copies().isEmpty()) {
            console.say("set-aside.hint", instance);
        } else if (view.unanswered().isEmpty()) {
            console.say("set-aside.none", instance);
        }
    }
}
