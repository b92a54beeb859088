package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.DiffLines;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code understudy apply}: makes the groups as a file says, or as they were before, and shows the
 * difference first.
 */
@Command(name = "apply")
public final class ApplyCommand extends RemoteCommand {

    private static final String ADDRESS = "/api/v1/configuration?dryRun=";

    @Spec private CommandSpec spec;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE")
    private Path file;

    @Option(names = "--previous")
    private boolean previous;

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Option(names = "--yes")
    private boolean yes;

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
        JsonNode difference = client.put(ADDRESS + true, document, "*");
        if (!node.json()) {
            show(difference);
        }
        if (dryRun || changes(difference).isEmpty()) {
            return conclude(difference, dryRun ? "apply.dry-run" : "apply.nothing");
        }
        if (difference.path("interrupts").asBoolean() && !yes && canAsk()) {
            new OperatorConsent(console).require(false, "apply.interrupts");
        }
        // What was shown is what is applied: if another came in between, the node says what.
        String condition = "\"" + difference.path("version").asText() + "\"";
        JsonNode answer = client.put(ADDRESS + false, document, condition);
        return conclude(answer, "apply.done");
    }

    /** A script that named what it wants goes on as ever. */
    private boolean canAsk() {
        return console.terminal() && System.console() != null;
    }

    /** Returns what was in force before, and says whose it is. */
    private String former(NodeClient client) {
        JsonNode newest = client.get("/api/v1/configuration/former").path(0);
        if (newest.isMissingNode()) {
            throw console.failure(ExitCode.FAILED, "apply.no-former");
        }
        if (!node.json()) {
            console.say(
                    "apply.former",
                    newest.path("version").asText(),
                    newest.path("by").asText(),
                    newest.path("time").asText());
        }
        return newest.path("document").asText();
    }

    private int conclude(JsonNode answer, String key) {
        tell(answer, () -> console.say(key, answer.path("version").asText()));
        return ExitCode.DONE;
    }

    private void show(JsonNode difference) {
        changes(difference)
                .forEach(line -> DiffLines.of(line.asText()).forEach(console.out()::println));
        console.out().flush();
    }

    private static JsonNode changes(JsonNode answer) {
        return answer.has("differences") ? answer.get("differences") : answer.path("changes");
    }
}
