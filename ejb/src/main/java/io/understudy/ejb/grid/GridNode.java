package io.understudy.ejb.grid;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the data grid needs from its node. Nothing here blocks.
 *
 * @param peers the other members, except known witnesses, and whether each is online
 * @param leases the lease duration of each group
 * @param onMemberLeft told of each node that Hazelcast removes
 */
record GridNode(
        NodeConfiguration configuration,
        PeerServer server,
        PeerClient client,
        Supplier<Map<NodeName, Boolean>> peers,
        Supplier<List<Duration>> leases,
        Clock clock,
        EventSink events,
        Consumer<NodeName> onMemberLeft) {

    /** Writes to the cluster's event log. */
    interface EventSink {
        void write(String severity, String code, Map<String, String> details);
    }

    static GridNode of(NodeAccess node, Consumer<NodeName> onMemberLeft) {
        return new GridNode(
                node.node(),
                node.server(),
                node.client(),
                node::others,
                () -> node.groups().stream().map(group -> group.timers().lease()).toList(),
                node.wall(),
                (severity, code, details) -> node.tell(Optional.empty(), severity, code, details),
                onMemberLeft);
    }

    NodeName name() {
        return configuration.name();
    }

    GridAddresses addresses() {
        // A peer's address may have changed since the start.
        return new GridAddresses(client.node());
    }

    GridTimers timers() {
        return GridTimers.forLeases(leases.get());
    }
}
