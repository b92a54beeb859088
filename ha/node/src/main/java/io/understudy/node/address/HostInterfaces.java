package io.understudy.node.address;

import io.understudy.core.address.CardChoice;
import io.understudy.core.address.HostInterface;
import io.understudy.core.address.HostInterface.Own;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.node.NodeName;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** This host's network interfaces and their addresses. */
public final class HostInterfaces {

    private static final System.Logger LOG = System.getLogger(HostInterfaces.class.getName());

    private HostInterfaces() {}

    /** Returns them as they are now; none if the kernel does not tell. */
    static List<HostInterface> read() {
        try {
            return NetworkInterface.networkInterfaces().map(HostInterfaces::of).toList();
        } catch (SocketException e) {
            LOG.log(System.Logger.Level.WARNING, "this host's interfaces cannot be read", e);
            return List.of();
        }
    }

    /**
     * Returns an address on the interface that carries it here; empty: this host has none for it.
     */
    public static Optional<VirtualAddress> place(NodeName self, ConfiguredAddress address) {
        Optional<VirtualAddress> named =
                address.deviceOn(self).map(address::at).filter(VirtualAddresses::hasDevice);
        return named.isPresent() ? named : CardChoice.on(self, address, read(), Set.of());
    }

    /** Returns all addresses that this host has now. */
    public static Set<IpAddress> ownAddresses() {
        return read().stream()
                .flatMap(device -> device.own().stream())
                .map(Own::address)
                .collect(Collectors.toSet());
    }

    /** Returns whether an interface of this host has a MAC address, lower case with colons. */
    public static boolean hasMac(String mac) {
        try {
            return ownMacs().contains(mac);
        } catch (SocketException e) {
            LOG.log(System.Logger.Level.WARNING, "this host's interfaces cannot be read", e);
            return false;
        }
    }

    /** Returns the MAC addresses of this host's interfaces. */
    public static Set<String> ownMacs() throws SocketException {
        Set<String> macs = new TreeSet<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            Optional.ofNullable(device.getHardwareAddress())
                    .map(HexFormat.ofDelimiter(":")::formatHex)
                    .ifPresent(macs::add);
        }
        return macs;
    }

    private static HostInterface of(NetworkInterface device) {
        List<Own> own =
                device.getInterfaceAddresses().stream()
                        .flatMap(
                                a ->
                                        number(a.getAddress())
                                                .map(n -> new Own(n, a.getNetworkPrefixLength()))
                                                .stream())
                        .toList();
        // Labels (eth0:1) are addresses of the same interface.
        List<Own> labelled = device.subInterfaces().flatMap(sub -> of(sub).own().stream()).toList();
        return new HostInterface(
                device.getName(), Stream.concat(own.stream(), labelled.stream()).toList());
    }

    private static Optional<IpAddress> number(InetAddress address) {
        return IpAddress.parse(address.getHostAddress().replaceFirst("%.*", ""));
    }
}
