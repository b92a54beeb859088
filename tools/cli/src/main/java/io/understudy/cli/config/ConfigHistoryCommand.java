package io.understudy.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.show.LocalTimes;
import io.understudy.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code understudy config history}: lists the versions, newest first. */
@Command(name = "history")
final class ConfigHistoryCommand extends RemoteCommand {

    ConfigHistoryCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        JsonNode history = node.client(console).get(ConfigCommands.VERSIONS);
        tell(history, () -> print(history));
        return ExitCode.DONE;
    }

    private void print(JsonNode history) {
        if (history.isEmpty()) {
            console.say("config.empty");
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(console.messages().text("config.columns").split(",", -1)));
        for (JsonNode entry : history) {
            String version = entry.path("version").asText();
            rows.add(
                    List.of(
                            rows.size() == 1
                                    ? console.messages().text("config.current", version)
                                    : version,
                            LocalTimes.show(entry.path("time").asText()),
                            entry.path("by").asText(),
                            entry.path("node").asText(),
                            message(entry, "summary").orElse("")));
        }
        Table.print(console, rows);
    }
}
