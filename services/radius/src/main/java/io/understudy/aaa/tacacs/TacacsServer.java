package io.understudy.aaa.tacacs;

import io.understudy.aaa.drop.DropReason;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.traffic.PortMonitor;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The port of TACACS+ on several addresses, which come and go while it is open. Each connection of
 * a known device has a thread; there are so many at most, in all and for one device.
 */
public final class TacacsServer implements Closeable {

    private static final System.Logger LOG = System.getLogger(TacacsServer.class.getName());
    private static final long LOOK_MILLIS = 250;
    private static final int MOST = 500;
    private static final int MOST_OF_ONE = 60;

    private final int port;
    private final Supplier<Set<InetAddress>> addresses;
    private final Supplier<Optional<Policy>> policies;
    private final PortMonitor monitor;
    private final TacacsDesk desk;
    private final Selector selector = Selector.open();
    private final Map<InetAddress, ServerSocketChannel> open = new HashMap<>();
    private final Set<InetAddress> refused = new HashSet<>();
    private final Map<SocketChannel, InetAddress> connections = new ConcurrentHashMap<>();
    private final Thread thread = Threads.create("tacacs", this::run);
    private final ThreadPoolExecutor threads = Threads.unqueued("tacacs-device", MOST);

    /**
     * Opens the port.
     *
     * @throws IOException if it cannot be opened at any address
     */
    public TacacsServer(
            int port,
            Supplier<Set<InetAddress>> addresses,
            Supplier<Optional<Policy>> policies,
            PortMonitor monitor,
            TacacsDesk desk)
            throws IOException {
        this.port = port;
        this.addresses = addresses;
        this.policies = policies;
        this.monitor = monitor;
        this.desk = desk;
        look();
        if (open.isEmpty()) {
            selector.close();
            throw new BindException("port " + port + " cannot be opened on any address");
        }
        thread.start();
    }

    private void run() {
        long looked = System.nanoTime();
        while (selector.isOpen()) {
            try {
                selector.select(this::accept, LOOK_MILLIS);
                if (selector.isOpen()
                        && System.nanoTime() - looked
                                > TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS)) {
                    looked = System.nanoTime();
                    look();
                }
            } catch (ClosedSelectorException e) {
                return;
            } catch (IOException | RuntimeException | Error e) {
                LOG.log(System.Logger.Level.ERROR, "port " + port + " goes on after an error", e);
            }
        }
    }

    private void look() throws IOException {
        Set<InetAddress> present = addresses.get();
        for (InetAddress address : Set.copyOf(open.keySet())) {
            if (!present.contains(address)) {
                open.remove(address).close();
            }
        }
        refused.retainAll(present);
        for (InetAddress address : present) {
            if (!open.containsKey(address)) {
                open(address);
            }
        }
    }

    private void open(InetAddress address) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.bind(new InetSocketAddress(address, port));
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_ACCEPT);
            open.put(address, channel);
            refused.remove(address);
        } catch (IOException e) {
            channel.close();
            if (refused.add(address)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cannot listen at {0} port {1} yet: {2}",
                        address.getHostAddress(),
                        Integer.toString(port),
                        e.getMessage());
            }
        }
    }

    private void accept(SelectionKey key) {
        try {
            SocketChannel channel = ((ServerSocketChannel) key.channel()).accept();
            if (channel != null) {
                DropReason reason = begin(channel);
                if (reason != null) {
                    monitor.dropped(reason, (InetSocketAddress) channel.getRemoteAddress());
                    channel.close();
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a connection ended as it began", e);
        }
    }

    /** Returns why a connection is not served; null if it is. */
    private DropReason begin(SocketChannel channel) throws IOException {
        InetSocketAddress from = (InetSocketAddress) channel.getRemoteAddress();
        InetAddress address = from.getAddress();
        // Without users there are no devices either, and so no secret by which to say "error".
        Policy policy = policies.get().orElse(null);
        if (policy == null) {
            return DropReason.CANNOT_KNOW;
        }
        Device device = policy.device(address).orElse(null);
        if (device == null) {
            return DropReason.UNKNOWN_DEVICE;
        }
        if (connections.values().stream().filter(address::equals).count() >= MOST_OF_ONE) {
            return DropReason.TOO_MANY;
        }
        connections.put(channel, address);
        try {
            threads.execute(() -> serve(channel, device, from));
            return null;
        } catch (RejectedExecutionException e) {
            connections.remove(channel);
            return DropReason.BUSY;
        }
    }

    private void serve(SocketChannel channel, Device device, InetSocketAddress from) {
        try (channel) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            DropReason reason =
                    new TacacsConnection(channel.socket(), device, desk, monitor).serve();
            if (reason != null) {
                monitor.dropped(reason, from);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a device has gone in the middle", e);
        } catch (RuntimeException | Error e) {
            monitor.dropped(DropReason.FAILED, from);
            LOG.log(System.Logger.Level.ERROR, "a connection of " + from + " failed", e);
        } finally {
            connections.remove(channel);
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        Threads.join(thread, 5_000);
        for (ServerSocketChannel channel : open.values()) {
            channel.close();
        }
        for (SocketChannel channel : connections.keySet()) {
            channel.close();
        }
        threads.shutdownNow();
    }
}
