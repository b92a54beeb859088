package io.understudy.cli.protect;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy instance recover-files}: brings back what a failed node had not sent. */
@Command
public final class RecoverFilesCommand extends ApplicationCommand {

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    public RecoverFilesCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        JsonNode result = client().post(path(instance, "recover-files"), Map.of());
        tell(
                result,
                () -> {
                    result.path("recovered")
                            .forEach(one -> console.say("recover-files.added", one.asText()));
                    result.path("conflicts")
                            .forEach(one -> console.say("recover-files.conflict", one.asText()));
                    console.say(
                            "recover-files.done",
                            result.path("recoveredCount").asText(),
                            result.path("conflictCount").asText());
                });
        return ExitCode.DONE;
    }
}
