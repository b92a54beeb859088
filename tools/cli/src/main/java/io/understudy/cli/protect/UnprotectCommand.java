package io.understudy.cli.protect;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.NodeClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy instance unprotect}: hands an application back to the active node's host. */
@Command
public final class UnprotectCommand extends ApplicationCommand {

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Option(names = "--yes")
    private boolean yes;

    public UnprotectCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        NodeClient client = client();
        new OperatorConsent(console).require(yes, "unprotect");
        JsonNode ended = follow(client, instance, client.delete(path(instance, "protection")));
        tell(ended, () -> console.say("unprotect.done", instance, ended.path("node").asText()));
        return ExitCode.DONE;
    }
}
