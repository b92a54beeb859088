package io.understudy.cli.copy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.understudy.cli.Console;
import io.understudy.cli.Failure;
import io.understudy.cli.backup.ClusterBackupCommands;
import io.understudy.cli.backup.CoverageCommand;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.show.WatchedCommand;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.CopiesView;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy backup status}: the cluster's backups, and the sets of one instance or of all.
 */
@Command(name = "status")
public final class CopiesCommand extends WatchedCommand {

    @Parameters(arity = "0..1", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    public CopiesCommand(Console console) {
        super(console);
    }

    @Override
    protected JsonNode ask(NodeClient client) {
        if (instance != null) {
            return client.get(RestPath.ofCopies(instance));
        }
        ArrayNode answers = NodeClient.JSON.createArrayNode();
        withColdDatabases(client).forEach(n -> answers.add(client.get(RestPath.ofCopies(n))));
        return answers;
    }

    @Override
    protected List<String> lines(NodeClient client, JsonNode answer) {
        List<String> lines = new ArrayList<>(instance == null ? coverage(client) : List.of());
        for (JsonNode one : answer.isArray() ? answer : List.of(answer)) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(CopiesScreen.lines(client.as(one, CopiesView.class), console));
        }
        if (lines.isEmpty()) {
            lines.add(console.messages().text("backup.no-instance"));
        }
        return lines;
    }

    private List<String> coverage(NodeClient client) {
        try {
            ClusterBackupView view =
                    client.as(client.get(ClusterBackupCommands.PATH), ClusterBackupView.class);
            return CoverageCommand.lines(console, client, view);
        } catch (Failure refused) {
            // A role may see the sets but not the archives.
            return List.of(refused.getMessage());
        }
    }

    private static List<String> withColdDatabases(NodeClient client) {
        List<String> names = new ArrayList<>();
        for (JsonNode group : client.get("/api/v1/cluster").path("groups")) {
            for (JsonNode one : group.path("instances")) {
                if (one.path("copies").asBoolean()) {
                    names.add(one.path("name").asText());
                }
            }
        }
        return names;
    }
}
