package io.understudy.ejb.grid;

import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Carries Hazelcast's connections through the nodes' mutual TLS, which its open edition lacks.
 *
 * <p>The tunnel listens at a peer's published address only while that peer is online and runs a
 * compatible Hazelcast. Otherwise connections are refused, which Hazelcast handles much faster than
 * ones that are accepted and never answered.
 */
final class GridTunnel implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(GridTunnel.class.getName());
    private static final PeerEndpoint<Void, Boolean> RUNNING =
            PeerEndpoint.call("/hazelcast/{name}", Void.class, Boolean.class);
    private static final PeerEndpoint<Void, PeerChannel> TUNNEL =
            PeerEndpoint.channel("/hazelcast/{name}");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Hazelcast needs two. Beyond this the oldest is closed, such as one to a crashed host. */
    private static final int MAX_CONNECTIONS_PER_PEER = 8;

    /** The first byte of a channel: the peer has reached its Hazelcast. */
    private static final int CONNECTED = 1;

    private final GridNode node;
    private final String gridName;
    private final ThreadFactory threads = Threads.named("understudy-grid-tunnel");
    private final ScheduledExecutorService timer = Threads.scheduler(1, threads);
    private final Map<NodeName, ServerSocket> listeners = new ConcurrentHashMap<>();
    private final Map<NodeName, Deque<TunnelConnection>> connections = new HashMap<>();
    private volatile boolean enabled;

    /**
     * @param gridName only nodes with the same name are connected
     */
    GridTunnel(GridNode node, String gridName) {
        this.node = node;
        this.gridName = gridName;
    }

    void start() {
        node.server().handle(RUNNING.named(gridName), request -> enabled);
        node.server().handleChannel(TUNNEL.named(gridName), this::receive);
        timer.scheduleWithFixedDelay(this::refresh, 1, 1, TimeUnit.SECONDS);
    }

    /** Opens the tunnel, because this node's Hazelcast is starting. */
    void enable() {
        enabled = true;
        refresh();
    }

    /** Closes all listeners and connections, because this node's Hazelcast has stopped. */
    synchronized void disable() {
        enabled = false;
        listeners.forEach(this::stopListening);
        connections.values().forEach(open -> open.forEach(TunnelConnection::close));
    }

    private void refresh() {
        if (enabled) {
            node.peers().get().forEach(this::refresh);
        }
    }

    private void refresh(NodeName peer, boolean online) {
        ServerSocket listener = listeners.get(peer);
        if (online && listener == null) {
            node.client()
                    .call(peer, RUNNING.named(gridName), null, TIMEOUT)
                    .thenAcceptAsync(
                            running -> {
                                if (running) {
                                    listen(peer);
                                }
                            },
                            timer);
        } else if (!online && listener != null) {
            stopListening(peer, listener);
        }
    }

    private synchronized void listen(NodeName peer) {
        if (!enabled || listeners.containsKey(peer)) {
            return;
        }
        InetSocketAddress address = node.addresses().published(peer);
        try {
            ServerSocket listener =
                    new ServerSocket(
                            address.getPort(), MAX_CONNECTIONS_PER_PEER, address.getAddress());
            listeners.put(peer, listener);
            threads.newThread(() -> accept(peer, listener)).start();
        } catch (IOException e) {
            // Normal if a third node on this host listens there: its tunnel leads to the same peer.
            LOG.log(System.Logger.Level.DEBUG, "Cannot listen at " + address, e);
        }
    }

    private void stopListening(NodeName peer, ServerSocket listener) {
        ResourceStack.closeQuietly(listener);
        listeners.remove(peer, listener);
    }

    private void accept(NodeName peer, ServerSocket listener) {
        try {
            while (!listener.isClosed()) {
                forward(listener.accept(), peer, listener);
            }
        } catch (IOException | PeerException e) {
            LOG.log(System.Logger.Level.DEBUG, "The tunnel to " + peer + " is closed", e);
        } finally {
            stopListening(peer, listener);
        }
    }

    private void forward(Socket local, NodeName peer, ServerSocket listener) throws IOException {
        PeerChannel remote;
        try {
            remote = node.client().channel(peer, TUNNEL.named(gridName));
        } catch (PeerException e) {
            listener.close();
            local.close();
            throw e;
        }
        TunnelConnection connection = new TunnelConnection(local, remote);
        try {
            remote.limitSilence(TIMEOUT);
            if (remote.in().read() != CONNECTED) {
                throw new IOException("Hazelcast is not running on " + peer);
            }
        } catch (IOException e) {
            listener.close();
            connection.close();
            throw e;
        }
        threads.newThread(() -> relay(connection)).start();
    }

    private void receive(PeerChannel remote) throws IOException {
        if (enabled) {
            try (Socket local = new Socket()) {
                local.connect(node.addresses().listener(), (int) TIMEOUT.toMillis());
                remote.out().write(CONNECTED);
                remote.out().flush();
                relay(new TunnelConnection(local, remote));
            }
        }
    }

    private void relay(TunnelConnection connection) {
        register(connection);
        try {
            connection.relay();
        } finally {
            unregister(connection);
        }
    }

    private synchronized void register(TunnelConnection connection) {
        Deque<TunnelConnection> open =
                connections.computeIfAbsent(connection.remote().peer(), peer -> new ArrayDeque<>());
        open.addLast(connection);
        if (!enabled) {
            connection.close();
        } else if (open.size() > MAX_CONNECTIONS_PER_PEER) {
            open.removeFirst().close();
        }
    }

    private synchronized void unregister(TunnelConnection connection) {
        connections.get(connection.remote().peer()).remove(connection);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        disable();
    }
}
