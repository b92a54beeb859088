package io.understudy.cli.presence;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The switch for the high availability of a presence group. */
public final class HighAvailability {

    private HighAvailability() {}

    /** Returns whether a group runs presence, as far as the names of its services tell. */
    public static boolean isPresenceGroup(ClusterView.Group group) {
        return group.instances().stream()
                .flatMap(instance -> instance.services().stream())
                .anyMatch(service -> service.name().equals("presence"));
    }

    /**
     * Turns it on or off, and returns the node's answer.
     *
     * @param group empty for the only presence group
     */
    static JsonNode set(Console console, NodeClient client, String group, boolean on) {
        String name = group.isEmpty() ? onlyGroup(console, client) : group;
        return client.change(
                on ? "PUT" : "DELETE",
                "/api/v1/groups/" + RestPath.encoded(name) + "/high-availability",
                Map.of());
    }

    private static String onlyGroup(Console console, NodeClient client) {
        List<ClusterView.Group> all =
                client.as(client.get("/api/v1/cluster"), ClusterView.class).groups();
        List<ClusterView.Group> found =
                all.stream().filter(HighAvailability::isPresenceGroup).toList();
        if (found.size() != 1) {
            String names =
                    (found.isEmpty() ? all : found)
                            .stream()
                                    .map(ClusterView.Group::name)
                                    .collect(Collectors.joining(", "));
            throw console.failure(ExitCode.USAGE, "users.which-group", names);
        }
        return found.get(0).name();
    }
}
