package io.understudy.backup.cluster;

import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The other nodes, as backups use them. Everything is a stream, which a witness cannot open. */
record Peers(NodeAccess node) {

    /** Returns each other node and whether it is reachable. */
    Map<NodeName, Boolean> all() {
        Set<NodeName> grouped = new HashSet<>();
        node.groups().forEach(group -> grouped.addAll(group.nodes()));
        Map<NodeName, Boolean> others = new TreeMap<>(node.others());
        // A member that was never reached may be a witness.
        others.entrySet().removeIf(other -> !other.getValue() && !grouped.contains(other.getKey()));
        others.keySet().removeIf(node::isRemoved);
        return others;
    }
}
