package io.understudy.node.pairing;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.HostInventory;
import io.understudy.storage.registry.InstalledServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Asks a node which units and database servers its host has. */
final class HostInventories {

    private static final System.Logger LOG = System.getLogger(HostInventories.class.getName());
    private static final PeerEndpoint<Void, HostInventory> INVENTORY =
            PeerEndpoint.nodeCall("/pairing/inventory", Void.class, HostInventory.class);
    private static final Duration LIMIT = Duration.ofSeconds(18);

    private final NodeName self;
    private final PeerClient client;

    /** Answers other nodes from now on. */
    HostInventories(NodeName self, PeerServer server, PeerClient client) {
        this.self = self;
        this.client = client;
        server.handle(INVENTORY, request -> of(self));
    }

    HostInventory of(NodeName node) {
        try {
            return node.equals(self) ? own() : client.ask(node, INVENTORY, null, LIMIT);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot list what is installed on " + node, e);
            return HostInventory.unknown(node.value());
        }
    }

    private HostInventory own() throws IOException {
        return new HostInventory(
                self.value(),
                true,
                InstalledUnits.list(),
                InstalledServers.below(Path.of("/var/lib")));
    }
}
