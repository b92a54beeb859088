package io.understudy.aaa.server;

import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.part.health.Health;
import io.understudy.part.health.PortProbe;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Probes one of the server's own ports with Status-Server requests (RFC 5997). They use the sockets
 * and the thread that serve devices, with a secret that never leaves this process, so the probe
 * needs no entry in the device list and appears in no log. For a rehearsal, the two servers of a
 * pair probe each other in the same way, with a secret from their shared key.
 */
final class StatusProbe {

    private static final Duration TIMEOUT = Duration.ofMillis(2000);

    /** So many datagrams during a probe can fill the receive buffer and delay or drop it. */
    private static final int FLOOD = 100;

    private final int port;
    private final int responseCode;
    private final byte[] secret = new byte[32];
    private final RadiusRequests requests;
    private final AtomicLong datagrams = new AtomicLong();
    private final SecureRandom random;
    private volatile SocketAddress source;
    private volatile byte[] pairSecret;

    StatusProbe(int port, int responseCode, SecureRandom random) {
        this.port = port;
        this.random = random;
        this.responseCode = responseCode;
        random.nextBytes(secret);
        this.requests = new RadiusRequests(random, secret);
    }

    /** Returns a receiver that answers the probe and passes everything else to {@code devices}. */
    Door.Visitor before(Door.Visitor devices) {
        return (datagram, from, back) -> {
            if (from.equals(source)) {
                answer(datagram, from, back, secret);
            } else if (isFromPair(datagram)) {
                answer(datagram, from, back, pairSecret);
            } else {
                devices.receive(datagram, from, back);
                datagrams.incrementAndGet();
            }
        };
    }

    void sharePairSecret(byte[] shared) {
        pairSecret = shared.clone();
    }

    private boolean isFromPair(ByteBuffer datagram) {
        try {
            return datagram.hasRemaining()
                    && datagram.get(datagram.position()) == Packet.STATUS_SERVER
                    && pairSecret != null
                    && Proof.hasMessageAuthenticator(Packet.read(datagram.duplicate()), pairSecret);
        } catch (MalformedPacketException e) {
            // The devices' receiver counts it.
            return false;
        }
    }

    /** Returns whether the server of this pair that has an address answers there. */
    boolean answersAt(InetAddress address) {
        return pairSecret != null
                && PortProbe.answers(
                        address,
                        port,
                        (target, timeout) -> {
                            try (DatagramSocket socket = new DatagramSocket()) {
                                socket.connect(target);
                                exchange(socket, new RadiusRequests(random, pairSecret), timeout);
                            }
                        });
    }

    private void answer(
            ByteBuffer datagram, InetSocketAddress from, DatagramChannel back, byte[] key) {
        try {
            RadiusCall.send(
                    Proof.answer(Packet.read(datagram), responseCode, List.of(), key), from, back);
        } catch (MalformedPacketException e) {
            throw new IllegalStateException("the probe sent a malformed packet", e);
        }
    }

    /** Returns how many datagrams of devices the port has handled. */
    long datagrams() {
        return datagrams.get();
    }

    /** Returns the problem, if there is one. A port that is flooded but working has none. */
    Optional<Health> check(Supplier<List<InetAddress>> targets) {
        long before = datagrams.get();
        Optional<InetSocketAddress> silent =
                PortProbe.findSilent(targets, port, TIMEOUT, this::send);
        boolean flooded = datagrams.get() - before >= FLOOD;
        return silent.filter(target -> !flooded)
                .map(target -> PortProbe.noAnswer(Health.Status.HUNG, target));
    }

    private void send(InetSocketAddress target, Duration timeout) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, target.getAddress())) {
            socket.connect(target);
            source = socket.getLocalSocketAddress();
            exchange(socket, requests, timeout);
        }
    }

    private static void exchange(DatagramSocket socket, RadiusRequests sender, Duration timeout)
            throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
        byte[] request = sender.status();
        socket.send(new DatagramPacket(request, request.length));
        DatagramPacket response = new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
        socket.receive(response);
        String stranger = "another program answers at " + socket.getRemoteSocketAddress();
        try {
            if (!sender.isAnswered(
                    request,
                    Packet.read(ByteBuffer.wrap(response.getData(), 0, response.getLength())))) {
                throw new IOException(stranger);
            }
        } catch (MalformedPacketException e) {
            throw new IOException(stranger, e);
        }
    }
}
