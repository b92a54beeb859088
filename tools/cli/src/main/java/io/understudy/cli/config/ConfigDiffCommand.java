package io.understudy.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.DiffLines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy config diff}: compares two versions. */
@Command(name = "diff")
final class ConfigDiffCommand extends RemoteCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FROM",
            descriptionKey = "config.default-previous")
    private String from;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TO",
            descriptionKey = "config.default-current")
    private String to;

    ConfigDiffCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        String query =
                (from == null ? "" : "?from=" + RestPath.encoded(from))
                        + (to == null ? "" : "&to=" + RestPath.encoded(to));
        JsonNode diff = node.client(console).get(ConfigCommands.PATH + "/diff" + query);
        tell(diff, () -> print(diff));
        return ExitCode.DONE;
    }

    private void print(JsonNode diff) {
        JsonNode lines = diff.path("differences");
        console.say(
                lines.isEmpty() ? "config.same" : "config.differences",
                diff.path("from").asText(),
                diff.path("to").asText());
        lines.forEach(line -> DiffLines.of(line.asText()).forEach(console.out()::println));
    }
}
