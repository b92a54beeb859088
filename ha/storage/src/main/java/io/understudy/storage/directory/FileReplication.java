package io.understudy.storage.directory;

import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Connects the replicated directories of a node to the peer protocol.
 *
 * @param data the node's data directory
 * @param setAside is told the directory to which an instance's local changes were moved
 */
public record FileReplication(
        Path data,
        PeerClient client,
        BiConsumer<InstanceName, String> setAside,
        Clock wall,
        LongSupplier nanos) {

    private static final PeerEndpoint<Void, PeerChannel> CHANNEL = PeerEndpoint.channel("/files");

    /**
     * Returns the directories of an instance, none at first.
     *
     * @param partner gives the instance's other node, if it has one
     */
    public ReplicatedFiles forInstance(
            InstanceName instance, Supplier<Optional<NodeName>> partner) {
        return new ReplicatedFiles(
                new FileContext(
                        instance,
                        data,
                        () -> connect(partner.get()),
                        directory -> setAside.accept(instance, directory),
                        wall,
                        nanos));
    }

    private Optional<FileConnection> connect(Optional<NodeName> peer) throws IOException {
        if (peer.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(FileConnection.of(client.channel(peer.get(), CHANNEL), nanos));
        } catch (PeerException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Accepts the connections of active nodes. */
    public void serve(PeerServer server, Function<InstanceName, Optional<ReplicatedFiles>> files) {
        server.handleChannel(
                CHANNEL,
                channel -> {
                    FileConnection connection = FileConnection.of(channel, nanos);
                    Handshake handshake = Handshake.read(connection.in());
                    Optional<ReplicatedFiles> target =
                            files.apply(InstanceName.of(handshake.instance()));
                    if (target.isPresent()) {
                        target.get().accept(handshake, connection);
                    }
                });
    }
}
