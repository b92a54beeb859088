package io.understudy.cli.setup;

import io.understudy.core.config.address.IpAddress;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The addresses that this host has. */
public final class OwnAddresses {

    private static final int DISCARD = 9;

    private OwnAddresses() {}

    /** Returns them as numbers; those of one link only are no address for members. */
    static List<IpAddress> all() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(a -> !a.isLinkLocalAddress())
                .map(a -> IpAddress.parse(a.getHostAddress().replaceAll("%.*", "")))
                .flatMap(Optional::stream)
                .collect(Collectors.toList());
    }

    /**
     * Returns the one by which another host is reached; empty without a way there. Nothing is sent.
     */
    public static Optional<String> towards(String other) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(other), DISCARD));
            InetAddress own = socket.getLocalAddress();
            return own.isAnyLocalAddress() ? Optional.empty() : Optional.of(own.getHostAddress());
        } catch (IOException | java.io.UncheckedIOException noWay) {
            return Optional.empty();
        }
    }
}
