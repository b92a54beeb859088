package io.understudy.host.arbiter;

import io.understudy.core.config.address.IpAddress;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The gateway whose answers show that this host is connected.
 *
 * @param link how it is reached; empty if it is on no subnet of this host
 */
public record Gateway(IpAddress address, Optional<Link> link) {
    private static final int TEST_ATTEMPTS = 5;

    /** An interface, and the address of this host from which requests are sent. */
    public record Link(String device, IpAddress source) {}

    /** A gateway that has answered on an Ethernet interface of this host. */
    public record Neighbour(IpAddress address, String device, String mac) {}

    /**
     * Finds the configured gateway, or else that of the default route, preferably on the interface
     * of the node's own address. For a node on loopback the default is loopback. Sends nothing.
     *
     * @param members the addresses of both nodes, neither of which may be the gateway
     */
    public static Gateway find(Optional<String> configured, String ownAddress, List<String> members)
            throws PhrasedIOException {
        try {
            InetAddress own = InetAddress.getByName(ownAddress);
            if (configured.isEmpty() && own.isLoopbackAddress()) {
                return new Gateway(numeric(own), Optional.empty());
            }
            Gateway found =
                    configured.isPresent()
                            ? named(numeric(InetAddress.getByName(configured.get())), own)
                            : ofDefaultRoute(own);
            if (!own.isLoopbackAddress() && found.isNode(members)) {
                throw new PhrasedIOException("heard.arbiter.gateway-is-node", found.address);
            }
            return found;
        } catch (PhrasedIOException e) {
            throw e;
        } catch (IOException e) {
            throw new PhrasedIOException("heard.arbiter.gateway-unknown", e);
        }
    }

    /** Checks that the gateway answers, and returns its MAC address if it is a neighbour. */
    public Optional<String> test() throws PhrasedIOException {
        try (GatewayProbe probe = new GatewayProbe(this)) {
            boolean answered = false;
            for (int attempt = 0; attempt < TEST_ATTEMPTS; attempt++) {
                answered |= probe.answers(() -> {});
                if (probe.mac().isPresent()) {
                    return probe.mac();
                }
            }
            if (answered) {
                return Optional.empty();
            }
            throw new PhrasedIOException(probe.silence());
        }
    }

    /** Returns it as the neighbour with this MAC address; fails if it has none. */
    Neighbour at(Optional<String> mac) throws PhrasedIOException {
        if (mac.isEmpty()) {
            throw new PhrasedIOException("heard.arbiter.gateway-off-link", address);
        }
        return new Neighbour(address, link.orElseThrow().device(), mac.get());
    }

    private boolean isNode(List<String> members) throws IOException {
        InetAddress inet = InetAddress.getByAddress(address.bytes());
        return inet.isLoopbackAddress()
                || inet.isAnyLocalAddress()
                || NetworkInterface.getByInetAddress(inet) != null
                || members.stream().map(IpAddress::parse).anyMatch(Optional.of(address)::equals);
    }

    private static Gateway ofDefaultRoute(InetAddress own) throws IOException {
        NetworkInterface main = NetworkInterface.getByInetAddress(own);
        List<DefaultRoutes.Route> routes = DefaultRoutes.read();
        if (routes.isEmpty()) {
            throw new PhrasedIOException("heard.arbiter.no-gateway");
        }
        DefaultRoutes.Route route =
                routes.stream()
                        .filter(one -> main != null && one.device().equals(main.getName()))
                        .findFirst()
                        .orElse(routes.get(0));
        return new Gateway(
                route.gateway(),
                Optional.ofNullable(NetworkInterface.getByName(route.device()))
                        .flatMap(device -> link(device, route.gateway(), own)));
    }

    private static Gateway named(IpAddress address, InetAddress own) throws IOException {
        Stream<NetworkInterface> devices =
                Stream.concat(
                        Stream.ofNullable(NetworkInterface.getByInetAddress(own)),
                        NetworkInterface.networkInterfaces());
        return new Gateway(
                address,
                devices.flatMap(device -> link(device, address, own).stream()).findFirst());
    }

    /**
     * The source must not be a virtual address, or requests would draw its traffic after a
     * failover. So it is the node's own, or else the one that the kernel would choose.
     */
    private static Optional<Link> link(
            NetworkInterface device, IpAddress gateway, InetAddress own) {
        List<InetAddress> sources =
                device.getInterfaceAddresses().stream()
                        .filter(
                                one ->
                                        numeric(one.getAddress())
                                                .sharesPrefix(
                                                        gateway, one.getNetworkPrefixLength()))
                        .map(InterfaceAddress::getAddress)
                        .toList();
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        Optional<InetAddress> source =
                sources.contains(own)
                        ? Optional.of(own)
                        : gateway.isV6()
                                ? device.inetAddresses()
                                        .filter(
                                                one ->
                                                        one instanceof Inet6Address
                                                                && one.isLinkLocalAddress())
                                        .findFirst()
                                : kernelSource(gateway);
        return source.map(one -> new Link(device.getName(), numeric(one)));
    }

    private static Optional<InetAddress> kernelSource(IpAddress gateway) {
        try (DatagramSocket socket = new DatagramSocket()) {
            // Connecting a datagram socket looks up the route and sends nothing.
            socket.connect(new InetSocketAddress(InetAddress.getByAddress(gateway.bytes()), 9));
            return Optional.of(socket.getLocalAddress());
        } catch (IOException noRoute) {
            return Optional.empty();
        }
    }

    static IpAddress numeric(InetAddress address) {
        return IpAddress.parse(address.getHostAddress().replaceFirst("%.*", "")).orElseThrow();
    }
}
