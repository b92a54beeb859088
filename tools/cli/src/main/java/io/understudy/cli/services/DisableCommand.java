package io.understudy.cli.services;

import io.understudy.cli.Console;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy service disable}: stops a built-in service, and keeps its data. */
@Command(name = "disable")
public final class DisableCommand extends ChangeCommand {

    @Option(names = "--group", paramLabel = "NAME", descriptionKey = "services.only-group")
    private String group;

    public DisableCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        String path = path() + "/disable";
        NodeClient client = client();
        return change(client, true, query -> client.post(path + withGroup(query), Map.of()));
    }

    private String withGroup(String query) {
        if (group == null) {
            return query;
        }
        return query + (query.isEmpty() ? "?" : "&") + "group=" + RestPath.encoded(group);
    }
}
