package io.understudy.cluster.neighbour;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Sends a node's token to its routed address, by UDP to the peer port. A witness does this too. */
public final class TestPackets {
    public static final int MAX_TOKEN_BYTES = 64;
    private static final PeerEndpoint<Request, Void> SEND =
            PeerEndpoint.call("/publish/probe", Request.class, Void.class);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);
    private static final int COPIES = 3;

    /** On the wire. */
    record Request(String address, String token) {}

    private TestPackets() {}

    /** Answers the nodes from now on. */
    public static void serve(PeerServer server, int port) {
        server.handle(SEND, request -> send(request.body(), port));
    }

    /** Returns when the member has sent them. */
    public static void request(PeerClient client, NodeName sender, IpAddress address, String token)
            throws IOException {
        client.ask(sender, SEND, new Request(address.toString(), token), CALL_LIMIT);
    }

    private static Void send(Request request, int port) throws PeerRefusal {
        byte[] token = String.valueOf(request.token()).getBytes(StandardCharsets.UTF_8);
        IpAddress address =
                IpAddress.parse(String.valueOf(request.address()))
                        .filter(one -> one.isHost() && token.length <= MAX_TOKEN_BYTES)
                        .orElseThrow(() -> new PeerRefusal(Phrase.of("peer.no-address")));
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < COPIES; i++) {
                socket.send(
                        new DatagramPacket(
                                token,
                                token.length,
                                InetAddress.getByAddress(address.bytes()),
                                port));
            }
        } catch (IOException e) {
            throw new PeerRefusal(Phrase.cause(e));
        }
        return null;
    }
}
