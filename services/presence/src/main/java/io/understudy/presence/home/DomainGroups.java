package io.understudy.presence.home;

import io.understudy.part.told.ToldState;
import io.understudy.presence.view.PresenceGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The groups that serve the chat domain, from the node's state file. The first one has the
 * database, the rooms and the uploaded files. A file that names no group stands for a single group
 * with high availability.
 *
 * @param addresses of their nodes, by name
 * @param active the node that runs the database; given to further groups only
 */
public record DomainGroups(
        List<PresenceGroup> groups, Map<String, String> addresses, Optional<String> active) {

    /** Reads the file's current lines. */
    public static DomainGroups read(ToldState state) {
        Map<String, String> lines = state.withPrefix("UNDERSTUDY_PRESENCE_");
        List<PresenceGroup> groups = new ArrayList<>();
        Map<String, String> addresses = new HashMap<>();
        for (int i = 1; lines.containsKey(i + "_GROUP"); i++) {
            List<String> nodes = new ArrayList<>();
            for (String member : lines.get(i + "_NODES").split(",", -1)) {
                String[] nameAndAddress = member.split("@", 2);
                nodes.add(nameAndAddress[0]);
                addresses.put(nameAndAddress[0], nameAndAddress[1]);
            }
            boolean automatic = "automatic".equals(lines.get(i + "_FAILOVER"));
            groups.add(new PresenceGroup(lines.get(i + "_GROUP"), nodes, automatic));
        }
        return new DomainGroups(
                groups,
                addresses,
                Optional.ofNullable(lines.get("ACTIVE")).filter(addresses::containsKey));
    }

    /** Returns whether a node is in the group that has the database. */
    public boolean isInFirstGroup(String node) {
        return groups.isEmpty() || groups.get(0).nodes().contains(node);
    }

    public boolean hasHighAvailability(String node) {
        return groups.stream()
                .filter(group -> group.nodes().contains(node))
                .allMatch(PresenceGroup::highAvailability);
    }

    /** Returns the nodes of all groups but that of {@code node}. */
    public List<String> nodesOfOtherGroups(String node) {
        return groups.stream()
                .filter(group -> !group.nodes().contains(node))
                .flatMap(group -> group.nodes().stream())
                .toList();
    }
}
