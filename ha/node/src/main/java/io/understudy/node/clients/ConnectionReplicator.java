package io.understudy.node.clients;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.core.node.NodeName;
import io.understudy.host.connection.ConnectionTable;
import io.understudy.host.connection.TcpConnection;
import io.understudy.host.connection.TcpConnection.Address;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Lists the connections of the instances that are active here, and sends the changes to their
 * standbys. For one thread at a time.
 */
final class ConnectionReplicator {
    static final PeerEndpoint<ConnectionList.Update, Receipt> UPDATE =
            PeerEndpoint.call("/clients/connections", ConnectionList.Update.class, Receipt.class);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

    /** An empty update finds a standby that has restarted. */
    private static final Duration KEEPALIVE = Duration.ofSeconds(1);

    /** On the wire. */
    record Receipt(boolean applied) {}

    private final ConnectionTable table;
    private final PeerClient client;
    private final LongSupplier nanos;
    private final Map<InstanceClients, ConnectionList> sent = new HashMap<>();
    private long keepaliveAt;
    private int count;
    private volatile Optional<Phrase> problem = Optional.empty();

    ConnectionReplicator(ConnectionTable table, PeerClient client, LongSupplier nanos) {
        this.table = table;
        this.client = client;
        this.nanos = nanos;
        this.keepaliveAt = nanos.getAsLong();
    }

    /** Returns why a standby would not know all connections. Any thread. */
    Optional<Phrase> problem() {
        return problem;
    }

    void replicate(List<InstanceClients> serving) {
        sent.keySet().retainAll(Set.copyOf(serving));
        Map<InstanceClients, Set<TcpConnection>> found = scan(serving);
        boolean keepalive = nanos.getAsLong() - keepaliveAt >= 0;
        if (keepalive) {
            keepaliveAt = nanos.getAsLong() + KEEPALIVE.toNanos();
        }
        Set<NodeName> failed = new HashSet<>();
        found.forEach(
                (instance, connections) -> {
                    NodeName peer = instance.configuration().peerOf(client.node().name());
                    if (instance.found(connections)
                            && !instance.configuration().alone()
                            && !failed.contains(peer)
                            && !send(instance, peer, connections, keepalive)) {
                        failed.add(peer);
                    }
                });
    }

    private Map<InstanceClients, Set<TcpConnection>> scan(List<InstanceClients> serving) {
        Map<InstanceClients, Set<TcpConnection>> found = new HashMap<>();
        Map<Address, Set<TcpConnection>> byAddress = new HashMap<>();
        for (InstanceClients instance : serving) {
            for (Address address : instance.localAddresses()) {
                byAddress.put(address, found.computeIfAbsent(instance, any -> new HashSet<>()));
            }
        }
        count = 0;
        Consumer<TcpConnection> collect =
                one -> {
                    Set<TcpConnection> connections = byAddress.get(one.local());
                    if (connections != null
                            && !one.remote().equals(one.local())
                            && ++count <= ConnectionList.LIMIT) {
                        connections.add(one);
                    }
                };
        try {
            if (!found.isEmpty()) {
                table.sockets(collect);
                table.forwarded(collect);
            }
            problem =
                    count > ConnectionList.LIMIT
                            ? Optional.of(Phrase.of("clients.too-many", ConnectionList.LIMIT))
                            : Optional.empty();
        } catch (IOException e) {
            problem = Optional.of(Phrase.cause(e));
        }
        return found;
    }

    /** Returns whether the peer can be asked. */
    private boolean send(
            InstanceClients instance,
            NodeName peer,
            Set<TcpConnection> connections,
            boolean keepalive) {
        ConnectionList copy = sent.computeIfAbsent(instance, any -> new ConnectionList());
        try {
            for (ConnectionList.Update update :
                    copy.updatesTo(instance.configuration().name().value(), connections)) {
                if (!keepalive && update.opened().isEmpty() && update.closed().isEmpty()) {
                    break;
                }
                if (!client.ask(peer, UPDATE, update, CALL_LIMIT).applied()) {
                    copy.clear();
                    break;
                }
                copy.apply(update);
            }
            return true;
        } catch (IOException e) {
            // The update may still arrive, in place of the next one with its number.
            copy.clear();
            return false;
        }
    }
}
