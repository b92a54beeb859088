package io.understudy.host.arbiter;

import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/** The addresses of two nodes in different subnets, which no neighbour table has both of. */
record SeparateSubnets(IpAddress own, IpAddress peer) {
    private static final int IPV6_LINK_PREFIX = 64;

    /**
     * Compares the peer's address with the subnets of this node's interface. Sends nothing.
     *
     * @return empty if the nodes share a subnet, or do not use the gateway arbiter
     * @throws IOException if this host does not have the node's address
     */
    static Optional<SeparateSubnets> find(NodeConfiguration node) throws IOException {
        if (node.arbiter().filter(settings -> settings.kind() == Arbiter.GATEWAY).isEmpty()) {
            return Optional.empty();
        }
        InetAddress own = InetAddress.getByName(node.address());
        if (own.isLoopbackAddress()) {
            return Optional.empty();
        }
        NetworkInterface device = NetworkInterface.getByInetAddress(own);
        if (device == null) {
            throw new SocketException("no interface has the address " + node.address());
        }
        IpAddress peer = Gateway.numeric(InetAddress.getByName(node.otherVoter().address()));
        return device.getInterfaceAddresses().stream().anyMatch(subnet -> contains(subnet, peer))
                ? Optional.empty()
                : Optional.of(new SeparateSubnets(Gateway.numeric(own), peer));
    }

    private static boolean contains(InterfaceAddress subnet, IpAddress peer) {
        IpAddress own = Gateway.numeric(subnet.getAddress());
        int prefix = subnet.getNetworkPrefixLength();
        // DHCPv6 assigns /128 addresses, which do not show the prefix of their link.
        return own.sharesPrefix(
                peer, own.isV6() && prefix == own.bits() ? IPV6_LINK_PREFIX : prefix);
    }
}
