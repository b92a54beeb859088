package io.understudy.host.arbiter;

import io.understudy.core.casting.GatewayListener;
import io.understudy.core.casting.TokenReply;
import io.understudy.core.casting.TokenStep;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.host.address.NeighbourProbe;
import io.understudy.host.address.PacketSocket;
import io.understudy.host.address.TokenFrames;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** The device whose neighbour table holds the tokens. Any thread may send; one receives. */
final class TokenDevice implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(TokenDevice.class.getName());
    static final Duration WAIT = Duration.ofMillis(200);
    private static final int ATTEMPTS = 5;
    private static final int SILENT_READS = 2;

    private final Gateway.Neighbour neighbour;
    private final PacketSocket socket;
    private final TokenFrames frames;
    private final Tokens tokens;
    private final IpAddress address;
    private final String id;

    private TokenDevice(
            NodeConfiguration node, Gateway.Neighbour neighbour, PacketSocket socket, byte[] mac)
            throws IOException {
        this.neighbour = neighbour;
        this.socket = socket;
        frames = new TokenFrames(socket.mac(), mac);
        tokens = Tokens.of(node);
        address = tokens.own().isV6() ? findLinkLocal() : requireUsableTokens();
        boolean first = node.name().compareTo(node.otherVoter().name()) < 0;
        id = neighbour.mac() + " (" + tokens.describe(first) + ")";
    }

    /** Finds the address at which the gateway answers the tokens. Takes a second if it has none. */
    static TokenDevice open(NodeConfiguration node, Gateway.Neighbour neighbour)
            throws PhrasedIOException {
        Optional<String> shared = SharedMacs.owner(neighbour.mac());
        if (shared.isPresent()) {
            throw new PhrasedIOException(
                    "heard.arbiter.gateway-shared",
                    neighbour.address(),
                    neighbour.mac(),
                    shared.get());
        }
        byte[] mac = HexFormat.ofDelimiter(":").parseHex(neighbour.mac());
        try {
            PacketSocket socket = PacketSocket.towards(neighbour.device(), mac);
            try {
                return new TokenDevice(node, neighbour, socket, mac);
            } catch (IOException | RuntimeException e) {
                socket.close();
                throw e;
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static PhrasedIOException failure(IOException e) {
        return e instanceof PhrasedIOException known
                ? known
                : new PhrasedIOException("heard.arbiter.gateway-unknown", e);
    }

    private IpAddress findLinkLocal() throws IOException {
        Optional<IpAddress> own =
                ownSubnets().stream()
                        .map(InterfaceAddress::getAddress)
                        .filter(one -> one instanceof Inet6Address && one.isLinkLocalAddress())
                        .map(Gateway::numeric)
                        .findFirst();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            send(frames.askLinkLocal(own));
            Optional<IpAddress> found = socket.await(TokenFrames::linkLocalSource, WAIT);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new PhrasedIOException("heard.arbiter.gateway-no-ipv6", neighbour.address());
    }

    private List<InterfaceAddress> ownSubnets() throws IOException {
        NetworkInterface device = NetworkInterface.getByName(neighbour.device());
        return device == null ? List.of() : device.getInterfaceAddresses();
    }

    /** A host that answers for a token would write its entry behind the vote's back. */
    private IpAddress requireUsableTokens() throws IOException {
        List<IpAddress> both = List.of(tokens.own(), tokens.other());
        for (IpAddress token : both) {
            if (!isFreeInSubnet(token)) {
                throw new PhrasedIOException(
                        "heard.arbiter.token-unusable", token, neighbour.address());
            }
        }
        try (NeighbourProbe probe = NeighbourProbe.open(neighbour.device(), false)) {
            for (IpAddress token : both) {
                probe.probe(token);
            }
            // A gateway with proxy ARP answers for every address.
            Optional<String> user = probe.answer(both, mac -> !mac.equals(neighbour.mac()), WAIT);
            if (user.isPresent()) {
                throw new PhrasedIOException(
                        "heard.arbiter.token-in-use", tokens.own(), tokens.other(), user.get());
            }
        }
        return neighbour.address();
    }

    private boolean isFreeInSubnet(IpAddress token) throws IOException {
        return !token.equals(neighbour.address())
                && NetworkInterface.getByInetAddress(InetAddress.getByAddress(token.bytes()))
                        == null
                && ownSubnets().stream()
                        .filter(
                                subnet ->
                                        Gateway.numeric(subnet.getAddress())
                                                .sharesPrefix(
                                                        token, subnet.getNetworkPrefixLength()))
                        .map(InterfaceAddress::getNetworkPrefixLength)
                        .anyMatch(
                                prefix ->
                                        neighbour.address().sharesPrefix(token, prefix)
                                                && !token.hostBitsAre(prefix, true)
                                                && !token.hostBitsAre(prefix, false));
    }

    /** Identifies the device and both tokens. */
    String id() {
        return id;
    }

    Gateway.Neighbour neighbour() {
        return neighbour;
    }

    /** Sends a step's frames. One that cannot be sent counts as lost. */
    void send(TokenStep step) {
        try {
            send(
                    switch (step.kind()) {
                        case WRITE_OWN -> frames.write(address, tokens.own(), socket.mac());
                        case WRITE_OTHER -> frames.write(address, tokens.other(), socket.mac());
                        case READ_OWN -> List.of(frames.read(address, tokens.own(), step.number()));
                        case READ_OTHER ->
                                List.of(frames.read(address, tokens.other(), step.number()));
                        case ASK_PEER -> throw new IllegalArgumentException("not a frame: " + step);
                    });
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot send " + step, e);
        }
    }

    private void send(List<byte[]> all) throws IOException {
        for (byte[] frame : all) {
            socket.send(frame);
        }
    }

    /** Waits briefly for a frame, and returns whether it was a reply to one of the tokens. */
    boolean receive(GatewayListener listener) throws IOException {
        byte[] frame = socket.receive(WAIT);
        if (TokenFrames.asksFor(frame, tokens.own())) {
            if (address.isV6()) {
                socket.send(frames.confirm(address, tokens.own()));
            } else {
                listener.queried();
            }
        }
        Optional<TokenReply> reply = frames.reply(frame, List.of(tokens.own(), tokens.other()));
        reply.ifPresent(listener::replied);
        return reply.isPresent();
    }

    /**
     * Checks that the device answers by an entry that can be changed. This uses only the other
     * node's token, because writing the own one would bypass the rules of a running node.
     */
    void test() throws PhrasedIOException {
        try {
            take();
            byte[] nobody = socket.mac();
            nobody[0] = (byte) (nobody[0] == 2 ? 6 : 2);
            send(frames.write(address, tokens.other(), nobody));
            socket.await(frame -> Optional.empty(), WAIT);
            for (int read = 0; read < SILENT_READS; read++) {
                if (address.isV6()) {
                    socket.send(frames.confirm(address, tokens.other()));
                }
                if (isAnswered()) {
                    throw new PhrasedIOException(
                            "heard.arbiter.gateway-reflects", neighbour.address());
                }
            }
            take();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void take() throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            send(frames.write(address, tokens.other(), socket.mac()));
            if (isAnswered()) {
                return;
            }
        }
        throw new PhrasedIOException(
                "heard.arbiter.gateway-no-table", neighbour.address(), tokens.other());
    }

    private boolean isAnswered() throws IOException {
        TokenReply expected = new TokenReply(ThreadLocalRandom.current().nextLong(), true);
        socket.send(frames.read(address, tokens.other(), expected.number()));
        return socket.await(
                        frame ->
                                frames.reply(frame, List.of(tokens.other()))
                                        .filter(expected::equals),
                        WAIT)
                .isPresent();
    }

    @Override
    public void close() {
        socket.close();
    }
}
