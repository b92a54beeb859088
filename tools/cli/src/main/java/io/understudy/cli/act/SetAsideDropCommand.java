package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy db drop-set-aside}: deletes a set-aside database copy. */
@Command(name = "drop-set-aside")
public final class SetAsideDropCommand extends RemoteCommand {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Parameters(index = "1", paramLabel = "ID", descriptionKey = "set-aside.id")
    private String id;

    @Option(names = "--yes")
    private boolean yes;

    public SetAsideDropCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        new OperatorConsent(console).require(yes, "set-aside");
        String path = SetAsideListCommand.path(instance) + "/" + RestPath.encoded(id);
        JsonNode answer = node.client(console).waiting(LIMIT).delete(path);
        tell(
                answer,
                () ->
                        console.say(
                                "set-aside.dropped",
                                answer.path("path").asText(),
                                answer.path("node").asText()));
        return ExitCode.DONE;
    }
}
