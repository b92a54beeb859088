package io.understudy.cli.copy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.backup.ArchiveList;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.CopySetView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy backup list}: the cluster's archives, or the sets of an instance. */
@Command(name = "list")
public final class SetsCommand extends RemoteCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "INSTANCE|SOURCE",
            descriptionKey = "backup.list.what")
    private String instance;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DATABASE",
            descriptionKey = "backup.list.database")
    private String database;

    @Option(
            names = "--rclone-config",
            paramLabel = "FILE",
            descriptionKey = "archive.option.rclone")
    private Path rcloneConfig;

    public SetsCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (instance == null) {
            return new ArchiveList(console).show(node);
        } else if (instance.matches(".*[/:].*|\\.")) {
            return new ArchiveList(console).show(instance, rcloneConfig);
        }
        NodeClient client = node.client(console);
        ArrayNode chosen = NodeClient.JSON.createArrayNode();
        for (JsonNode set : client.get(path(instance))) {
            if (database == null || database.equals(set.path("database").asText())) {
                chosen.add(set);
            }
        }
        if (node.json()) {
            console.out().println(chosen.toPrettyString());
        } else if (chosen.isEmpty()) {
            console.say("backup.no-sets", instance);
        } else {
            SetLines.of(views(client, chosen), console).forEach(console.out()::println);
        }
        console.out().flush();
        return ExitCode.DONE;
    }

    /** Returns the sets that the node of {@code client} keeps, newest first. */
    static List<CopySetView> sets(NodeClient client, String instance) {
        return views(client, client.get(path(instance)));
    }

    private static String path(String instance) {
        return RestPath.ofCopies(instance) + "/sets";
    }

    private static List<CopySetView> views(NodeClient client, JsonNode sets) {
        List<CopySetView> views = new ArrayList<>();
        sets.forEach(set -> views.add(client.as(set, CopySetView.class)));
        return views;
    }
}
