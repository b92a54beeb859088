package io.understudy.aaa.proxy;

import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.proxy.ProxySettings.Server;
import io.understudy.aaa.radsec.RadSecStream;
import io.understudy.aaa.radsec.RadSecTls;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * One UDP socket or TLS connection to a home server, with up to 256 open requests. Its own thread
 * resolves the name, connects and reads, so no caller blocks. After an error it stays closed.
 */
final class HomeConnection {

    private static final int IDENTIFIERS = 256;
    private static final long RETRANSMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Server server;
    private final int port;
    private final Map<Integer, Pending> pending = new HashMap<>();
    private final long openedNanos = System.nanoTime();
    private int nextIdentifier;
    private Closeable socket = () -> {};
    private Optional<Consumer<byte[]>> sender = Optional.empty();
    private boolean retired;
    private volatile boolean closed;

    /** A request and its future response. */
    private static final class Pending {
        private final ForwardedRequest request;
        private final byte[] bytes;
        private final CompletableFuture<Packet> response = new CompletableFuture<>();
        private final long startNanos = System.nanoTime();
        private long retransmitAfterNanos = RETRANSMIT_NANOS;
        private String failure = "no response";

        Pending(ForwardedRequest request, int identifier) {
            this.request = request;
            this.bytes = request.encode(identifier);
        }
    }

    HomeConnection(Server server, int port) {
        this.server = server;
        this.port = port;
    }

    /** Connects, and then sends the requests that wait. */
    void start(Optional<RadSecTls> tls) {
        Thread reader = Threads.create("radius-proxy-" + server.name(), () -> run(tls));
        // A name lookup cannot be interrupted.
        reader.start();
    }

    boolean isClosed() {
        return closed;
    }

    /** Takes no more requests, and closes after the last one. A new connection is left alone. */
    synchronized void retire() {
        retired = System.nanoTime() - openedNanos > server.timeout().toNanos();
    }

    /** Returns the future response; empty if this connection is full or closed. */
    synchronized Optional<CompletableFuture<Packet>> send(ForwardedRequest request) {
        if (closed || retired || pending.size() == IDENTIFIERS) {
            return Optional.empty();
        }
        do {
            nextIdentifier = (nextIdentifier + 1) % IDENTIFIERS;
        } while (pending.containsKey(nextIdentifier));
        Pending added = new Pending(request, nextIdentifier);
        pending.put(nextIdentifier, added);
        sender.ifPresent(out -> out.accept(added.bytes));
        return Optional.of(added.response);
    }

    /** Fails the requests that have timed out, and retransmits the others over UDP. */
    void tick() {
        List<Pending> expired = new ArrayList<>();
        synchronized (this) {
            for (Pending one : pending.values()) {
                long age = System.nanoTime() - one.startNanos;
                if (age > server.timeout().toNanos()) {
                    expired.add(one);
                } else if (age > one.retransmitAfterNanos && server.certificateName().isEmpty()) {
                    one.retransmitAfterNanos *= 2;
                    sender.ifPresent(out -> out.accept(one.bytes));
                }
            }
            pending.values().removeAll(expired);
            if (retired && pending.isEmpty()) {
                closed = true;
                ResourceStack.closeQuietly(socket);
            }
        }
        expired.forEach(
                one -> one.response.completeExceptionally(new TimeoutException(one.failure)));
    }

    private void run(Optional<RadSecTls> tls) {
        try {
            InetSocketAddress address =
                    new InetSocketAddress(InetAddress.getByName(server.host()), port);
            if (server.certificateName().isPresent()) {
                runTls(address, tls.orElseThrow());
            } else {
                runUdp(address);
            }
        } catch (PortUnreachableException e) {
            close("port " + port + " is closed");
        } catch (IOException | RuntimeException e) {
            close(Objects.toString(e.getMessage(), "the connection was closed"));
        }
    }

    private void runTls(InetSocketAddress address, RadSecTls tls) throws IOException {
        try (Socket tcp = new Socket()) {
            tcp.connect(address, (int) server.timeout().toMillis());
            try (RadSecStream stream = tls.connect(tcp, server.certificateName().orElseThrow())) {
                connected(stream, stream::send);
                while (!closed) {
                    received(stream.read());
                }
            }
        }
    }

    private void runUdp(InetSocketAddress address) throws IOException {
        try (DatagramSocket udp = new DatagramSocket()) {
            udp.connect(address);
            udp.setReceiveBufferSize(IDENTIFIERS * Packet.LONGEST);
            AtomicReference<IOException> sendError = new AtomicReference<>();
            connected(
                    udp,
                    bytes -> {
                        try {
                            udp.send(new DatagramPacket(bytes, bytes.length));
                        } catch (IOException e) {
                            sendError.compareAndSet(null, e);
                            ResourceStack.closeQuietly(udp);
                        }
                    });
            byte[] buffer = new byte[Packet.LONGEST];
            while (!closed) {
                DatagramPacket datagram = new DatagramPacket(buffer, buffer.length);
                try {
                    udp.receive(datagram);
                    received(Packet.read(ByteBuffer.wrap(buffer, 0, datagram.getLength())));
                } catch (MalformedPacketException e) {
                    // Like a lost response: the request is retransmitted.
                } catch (IOException e) {
                    throw Objects.requireNonNullElse(sendError.get(), e);
                }
            }
        }
    }

    private synchronized void connected(Closeable opened, Consumer<byte[]> out) {
        socket = opened;
        sender = Optional.of(out);
        pending.values().forEach(one -> out.accept(one.bytes));
    }

    private void received(Packet response) {
        Pending answered;
        synchronized (this) {
            answered = pending.get(response.identifier());
            if (answered == null) {
                return;
            }
            Optional<String> problem = answered.request.problemOf(answered.bytes, response);
            if (problem.isPresent()) {
                answered.failure = problem.get();
                return;
            }
            pending.remove(response.identifier());
        }
        answered.response.complete(response);
    }

    /** Fails all open requests. Their callbacks run in this thread, so hold no lock. */
    void close(String reason) {
        List<Pending> failed;
        synchronized (this) {
            closed = true;
            ResourceStack.closeQuietly(socket);
            failed = List.copyOf(pending.values());
            pending.clear();
        }
        failed.forEach(one -> one.response.completeExceptionally(new IOException(reason)));
    }
}
