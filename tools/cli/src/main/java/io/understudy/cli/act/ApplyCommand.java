package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code understudy config apply}: makes the groups as a file says, or as they were before, and
 * shows the difference first.
 */
@Command(name = "apply")
public final class ApplyCommand extends ConfigurationChangeCommand {

    private static final String ADDRESS = "/api/v1/configuration?dryRun=";

    @Spec private CommandSpec spec;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE")
    private Path file;

    @Option(names = "--previous")
    private boolean previous;

    public ApplyCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (file == null && !previous) {
            throw new CommandLine.MissingParameterException(
                    spec.commandLine(), OptionSpec.builder("--file").required(true).build(), "");
        }
        if (file != null && previous) {
            throw console.failure(ExitCode.USAGE, "apply.one-of");
        }
        String text = previous ? "" : GroupText.read(file, console);
        NodeClient client = node.client(console);
        String document = previous ? former(client) : text;
        return change(
                (dryRun, ifMatch) -> client.put(ADDRESS + dryRun, document, ifMatch),
                "apply.nothing");
    }

    /** Returns what was in force before, and says whose it is. */
    private String former(NodeClient client) {
        JsonNode newest = client.get("/api/v1/configuration/former").path(0);
        if (newest.isMissingNode()) {
            throw console.failure(ExitCode.FAILED, "apply.no-former");
        }
        announceRollback(newest);
        return newest.path("document").asText();
    }
}
