package io.understudy.cli.show;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.remote.NodeClient;
import io.understudy.core.view.ClusterView;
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
        return StatusScreen.lines(client.as(answer, ClusterView.class), console, services);
    }
}
