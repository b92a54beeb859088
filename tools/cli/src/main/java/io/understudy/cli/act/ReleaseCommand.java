package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy instance maintenance off}: ends the maintenance of an instance. */
@Command(name = "release")
public final class ReleaseCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    public ReleaseCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        JsonNode answer = node.client(console).delete(HoldCommand.path(instance));
        tell(answer, () -> console.say("release.done", instance));
        return ExitCode.DONE;
    }
}
