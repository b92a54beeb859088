package io.understudy.node.publish;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.address.Confirmation;
import io.understudy.core.address.Confirmation.Verdict;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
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
import java.util.function.Predicate;

/**
 * Confirms that the network routes an address to this node. The other node sends a random token to
 * the address, by UDP to the peer port, and this node looks whether it arrives.
 */
public final class RouteProbe {

    /** The longest time that {@link #confirm} takes. */
    public static final Duration LIMIT = Duration.ofSeconds(3);

    private static final PeerEndpoint<Request, Void> SEND =
            PeerEndpoint.call("/publish/probe", Request.class, Void.class);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);
    private static final Duration ARRIVAL_LIMIT = Duration.ofMillis(500);
    private static final int COPIES = 3;
    private static final int MAX_TOKEN_BYTES = 64;

    private final PeerClient client;
    private final Executor threads;
    private final Predicate<IpAddress> isRouted;

    /** On the wire. */
    record Request(String address, String token) {}

    /**
     * Answers the other node from now on.
     *
     * @param isRouted whether the configuration has a routed address; nothing is sent to others
     */
    public RouteProbe(
            PeerServer server, PeerClient client, Predicate<IpAddress> isRouted, Executor threads) {
        this.threads = threads;
        this.client = client;
        this.isRouted = isRouted;
        server.handle(SEND, request -> send(request.body()));
    }

    private Void send(Request request) throws PeerRefusal {
        byte[] token = String.valueOf(request.token()).getBytes(StandardCharsets.UTF_8);
        IpAddress address =
                IpAddress.parse(String.valueOf(request.address()))
                        .filter(isRouted)
                        .filter(known -> token.length <= MAX_TOKEN_BYTES)
                        .orElseThrow(() -> new PeerRefusal(Phrase.of("peer.no-address")));
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < COPIES; i++) {
                socket.send(new DatagramPacket(token, token.length, endpoint(address)));
            }
        } catch (IOException e) {
            throw new PeerRefusal(Phrase.cause(e));
        }
        return null;
    }

    /** Has {@code sender} send to an address of this host. Does not block, and does not fail. */
    public CompletableFuture<Confirmation> confirm(IpAddress address, NodeName sender) {
        return CompletableFuture.supplyAsync(() -> probe(address, sender), threads);
    }

    private Confirmation probe(IpAddress address, NodeName sender) {
        String token = UUID.randomUUID().toString();
        try (DatagramSocket socket = new DatagramSocket(endpoint(address))) {
            client.ask(sender, SEND, new Request(address.toString(), token), CALL_LIMIT);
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
        byte[] buffer = new byte[MAX_TOKEN_BYTES];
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
