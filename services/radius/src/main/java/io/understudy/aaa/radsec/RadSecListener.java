package io.understudy.aaa.radsec;

import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.aaa.traffic.FailureCause;
import io.understudy.aaa.traffic.PortMonitor;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/** Accepts RadSec connections from the addresses of known devices. Each has its own thread. */
public final class RadSecListener implements Closeable {

    private static final System.Logger LOG = System.getLogger(RadSecListener.class.getName());
    private static final int MAX_CONNECTIONS = 1_000;
    private static final int MAX_PER_ADDRESS = 64;
    private static final int IDLE_MILLIS = 3_600_000;
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long ACCEPT_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final int port;
    private final Supplier<Set<InetAddress>> addresses;
    private final RadSecTls tls;
    private final Function<InetAddress, Optional<Device>> devices;
    private final Handler handler;
    private final PortMonitor monitor;
    private final Map<InetAddress, ServerSocket> listening = new HashMap<>();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private long lastWarningNanos = System.nanoTime() - WARNING_INTERVAL_NANOS;

    /** Receives requests, from several threads. */
    public interface Handler {
        void handle(Packet request, Device device, InetSocketAddress from, Consumer<byte[]> reply);
    }

    /**
     * @throws IOException if the port cannot be opened at any address
     */
    public RadSecListener(
            int port,
            Supplier<Set<InetAddress>> addresses,
            RadSecTls tls,
            Function<InetAddress, Optional<Device>> devices,
            PortMonitor monitor,
            Handler handler)
            throws IOException {
        this.monitor = monitor;
        this.port = port;
        this.addresses = addresses;
        this.tls = tls;
        this.devices = devices;
        this.handler = handler;
        followAddresses();
        if (listening.isEmpty()) {
            throw new IOException(
                    "TCP port "
                            + port
                            + " cannot be opened: stop the program that uses it, or change "
                            + RadiusKeys.RADSEC_PORT);
        }
    }

    /** Listens at addresses that have appeared, and leaves those that are gone. */
    public synchronized void followAddresses() {
        Set<InetAddress> present = addresses.get();
        for (InetAddress address : List.copyOf(listening.keySet())) {
            if (!present.contains(address)) {
                ResourceStack.closeQuietly(listening.remove(address));
                connections.stream()
                        .filter(socket -> socket.getLocalAddress().equals(address))
                        .forEach(ResourceStack::closeQuietly);
            }
        }
        present.stream().filter(address -> !listening.containsKey(address)).forEach(this::listen);
    }

    private void listen(InetAddress address) {
        try {
            ServerSocket server = new ServerSocket(port, MAX_CONNECTIONS, address);
            listening.put(address, server);
            Threads.start("radsec-listener", () -> accept(server));
        } catch (IOException e) {
            warn("cannot listen at " + address.getHostAddress() + " yet: " + e.getMessage());
        }
    }

    private void accept(ServerSocket server) {
        while (!server.isClosed()) {
            try {
                admit(server, server.accept());
            } catch (IOException e) {
                if (!server.isClosed()) {
                    warn("cannot accept connections: " + e.getMessage());
                    LockSupport.parkNanos(ACCEPT_RETRY_NANOS);
                }
            }
        }
    }

    private synchronized void admit(ServerSocket server, Socket socket) throws IOException {
        InetAddress peer = socket.getInetAddress();
        long ofPeer = connections.stream().map(Socket::getInetAddress).filter(peer::equals).count();
        if (devices.apply(peer).isEmpty()) {
            warn(peer.getHostAddress() + " is refused: add its address as a device");
        } else if (connections.size() >= MAX_CONNECTIONS || ofPeer >= MAX_PER_ADDRESS) {
            warn(peer.getHostAddress() + " is refused: too many connections are open");
            monitor.failed(FailureCause.OVERLOAD, peer);
        } else if (!server.isClosed()) {
            connections.add(socket);
            Threads.start("radsec-client", () -> serve(socket));
            return;
        }
        socket.close();
    }

    private void serve(Socket socket) {
        InetSocketAddress from = (InetSocketAddress) socket.getRemoteSocketAddress();
        byte[] secret = RadSecSettings.SECRET.getBytes(StandardCharsets.US_ASCII);
        try (socket;
                RadSecStream stream = tls.accept(socket)) {
            socket.setSoTimeout(IDLE_MILLIS);
            while (true) {
                Packet request = stream.read();
                monitor.served(from.getAddress());
                Device device =
                        devices.apply(from.getAddress())
                                .orElseThrow(() -> new IOException("it is no longer a device"));
                handler.handle(
                        request,
                        new Device(device.name(), secret, Device.Demand.NO),
                        from,
                        stream::send);
            }
        } catch (EOFException | SocketException | SocketTimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "a RadSec connection has ended", e);
        } catch (IOException e) {
            warn(from.getAddress().getHostAddress() + " is disconnected: " + e.getMessage());
            // A port monitor connects and leaves without a handshake.
            if (!(e.getCause() instanceof EOFException
                    || e.getCause() instanceof SocketException)) {
                monitor.failed(
                        e instanceof SSLException ? FailureCause.TLS : FailureCause.MALFORMED,
                        from.getAddress());
            }
        } finally {
            connections.remove(socket);
        }
    }

    private synchronized void warn(String message) {
        if (System.nanoTime() - lastWarningNanos >= WARNING_INTERVAL_NANOS) {
            lastWarningNanos = System.nanoTime();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "RadSec: {0}",
                    message.replaceAll("\\p{Cntrl}", " "));
        }
    }

    @Override
    public synchronized void close() {
        listening.values().forEach(ResourceStack::closeQuietly);
        connections.forEach(ResourceStack::closeQuietly);
    }
}
