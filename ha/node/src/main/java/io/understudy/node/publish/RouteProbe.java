package io.understudy.node.publish;

import io.understudy.cluster.neighbour.TestPackets;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.core.address.Confirmation;
import io.understudy.core.address.Confirmation.Verdict;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Confirms that the network routes an address to this node. Another member sends a random token to
 * the address, by UDP to the peer port, and this node looks whether it arrives.
 */
public final class RouteProbe {

    /** The longest time that {@link #confirm} takes. */
    public static final Duration LIMIT = Duration.ofSeconds(3);

    private static final Duration ARRIVAL_LIMIT = Duration.ofMillis(500);

    private final PeerClient client;
    private final Executor threads;

    public RouteProbe(PeerClient client, Executor threads) {
        this.client = client;
        this.threads = threads;
    }

    /** Has {@code sender} send to an address of this host. Does not block, and does not fail. */
    public CompletableFuture<Confirmation> confirm(IpAddress address, NodeName sender) {
        return CompletableFuture.supplyAsync(() -> probe(address, sender), threads);
    }

    private Confirmation probe(IpAddress address, NodeName sender) {
        String token = UUID.randomUUID().toString();
        try (DatagramSocket socket = new DatagramSocket(endpoint(address))) {
            TestPackets.request(client, sender, address, token);
            Verdict verdict =
                    arrives(socket, token, System.nanoTime() + ARRIVAL_LIMIT.toNanos())
                            ? Verdict.CONFIRMED
                            : Verdict.UNHEARD;
            return new Confirmation(verdict, Optional.of(sender), Optional.empty(), "");
        } catch (IOException e) {
            return Confirmation.unknown(sender + ": " + e.getMessage());
        }
    }

    private static boolean arrives(DatagramSocket socket, String token, long deadline)
            throws IOException {
        byte[] buffer = new byte[TestPackets.MAX_TOKEN_BYTES];
        for (long left = deadline - System.nanoTime();
                left > 0;
                left = deadline - System.nanoTime()) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            socket.setSoTimeout((int) Duration.ofNanos(left).toMillis() + 1);
            try {
                socket.receive(packet);
            } catch (SocketTimeoutException none) {
                return false;
            }
            if (token.equals(new String(buffer, 0, packet.getLength(), StandardCharsets.UTF_8))) {
                return true;
            }
        }
        return false;
    }

    private InetSocketAddress endpoint(IpAddress address) throws IOException {
        return new InetSocketAddress(
                InetAddress.getByAddress(address.bytes()), client.node().peerPort());
    }
}
