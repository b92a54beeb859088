package io.understudy.host.address;

import io.understudy.core.config.address.IpAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Asks an Ethernet link who has an address, by ARP or neighbour solicitation. Not thread safe. */
public final class NeighbourProbe implements AutoCloseable {
    private static final int MOST_QUEUED = 4096;
    private static final HexFormat MAC = HexFormat.ofDelimiter(":");

    private final PacketSocket socket;
    private final byte[] mac;

    private NeighbourProbe(PacketSocket socket) {
        this.socket = socket;
        this.mac = socket.mac();
    }

    /**
     * Opens a packet socket for one address family.
     *
     * @throws IOException if the interface is not Ethernet, or raw sockets are not available
     */
    public static NeighbourProbe open(String device, boolean v6) throws IOException {
        int protocol = v6 ? Frames.ETHERTYPE_IPV6 : Frames.ETHERTYPE_ARP;
        return new NeighbourProbe(PacketSocket.open(device, protocol, FrameFilter.claims()));
    }

    /** Discards the answers to earlier requests. */
    public void discardAnswers() throws IOException {
        int left = MOST_QUEUED;
        while (left > 0 && socket.receive(Duration.ZERO).length > 0) {
            left--;
        }
    }

    /**
     * Sends an ordinary request from an address of this host.
     *
     * @param knownMac where to send it; empty: to the whole link
     */
    public void request(IpAddress source, IpAddress target, Optional<String> knownMac)
            throws IOException {
        socket.send(
                Frames.request(mac, source.bytes(), target.bytes(), knownMac.map(MAC::parseHex)));
    }

    /** Sends a request without a source address, which works in any subnet. */
    public void probe(IpAddress target) throws IOException {
        socket.send(
                target.isV6()
                        ? Frames.solicitation(mac, target.bytes())
                        : Frames.arpProbe(mac, target.bytes()));
    }

    /**
     * Waits for an answer about one of the targets from an accepted MAC address, and returns that.
     */
    public Optional<String> answer(
            List<IpAddress> targets, Predicate<String> accepted, Duration limit)
            throws IOException {
        return socket.await(
                frame ->
                        Frames.answer(frame, frame.length)
                                .filter(claim -> isAbout(claim, targets))
                                .map(claim -> MAC.formatHex(claim.mac()))
                                .filter(accepted),
                limit);
    }

    private static boolean isAbout(Frames.Claim claim, List<IpAddress> targets) {
        return targets.stream().anyMatch(target -> Arrays.equals(target.bytes(), claim.address()));
    }

    @Override
    public void close() {
        socket.close();
    }
}
