package io.understudy.cli.show;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.core.view.ClusterView;
import picocli.CommandLine.Command;

/** {@code understudy node list}: the members, as the status shows them. */
@Command
public final class NodeListCommand extends RemoteCommand {
    public NodeListCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode cluster = client.get("/api/v1/cluster");
        tell(
                cluster.path("members"),
                () ->
                        StatusScreen.memberLines(client.as(cluster, ClusterView.class), console)
                                .forEach(console.out()::println));
        return ExitCode.DONE;
    }
}
