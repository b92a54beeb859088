package io.understudy.cli.show;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy status}: the whole state on one page. */
@Command(name = "status")
public final class StatusCommand extends WatchedCommand {

    @Option(names = "--services")
    private boolean services;

    public StatusCommand(Console console) {
        super(console);
    }

    @Override
    protected JsonNode ask(NodeClient client) {
        return client.get("/api/v1/cluster");
    }

    @Override
    protected List<String> lines(NodeClient client, JsonNode answer) {
        List<String> lines =
                new ArrayList<>(
                        StatusScreen.lines(
                                client.as(answer, ClusterView.class), console, services));
        lines.addAll(backupLines(client));
        return lines;
    }

    private List<String> backupLines(NodeClient client) {
        JsonNode backup;
        try {
            backup = client.staying().get("/api/v1/cluster-backup");
        } catch (Failure earlierRelease) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        // Failed and overdue backups are alarms.
        String reminders = backup.path("scheduled").asBoolean() ? "NONE" : "NONE|OLD";
        if (backup.path("state").asText().matches(reminders)) {
            lines.add(backup.path("message").asText());
        }
        for (JsonNode store : backup.path("stores")) {
            if (store.hasNonNull("gap") && backup.hasNonNull("lastSuccess")) {
                lines.add(store.path("gap").asText());
            }
            JsonNode window = store.path("windows").path(store.path("windows").size() - 1);
            if (window.isObject()) {
                lines.add(
                        console.messages()
                                .text(
                                        "archive.window",
                                        store.path("instance").asText()
                                                + "/"
                                                + store.path("name").asText(),
                                        window.path("from").asText(),
                                        window.path("to").asText()));
            }
        }
        backup.path("problems").forEach(problem -> lines.add(problem.asText()));
        return lines.stream().map(Columns::printable).toList();
    }
}
