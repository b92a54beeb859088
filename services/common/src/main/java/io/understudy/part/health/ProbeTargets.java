package io.understudy.part.health;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Chooses the addresses at which a service probes itself. Nothing is sent to another host. */
public final class ProbeTargets {

    private ProbeTargets() {}

    /**
     * Returns the virtual addresses that this host holds and the service should listen on. If there
     * are none, as on the standby, returns one of its other addresses, if it has any.
     *
     * @param listening where the service should listen; may contain the wildcard address
     * @param virtual the virtual addresses that this node serves now
     */
    public static List<InetAddress> of(Collection<InetAddress> listening, List<String> virtual) {
        boolean wildcard = listening.stream().anyMatch(InetAddress::isAnyLocalAddress);
        List<InetAddress> held =
                parse(virtual).stream()
                        .distinct()
                        .filter(address -> wildcard || listening.contains(address))
                        .filter(ProbeTargets::isLocal)
                        .toList();
        if (!held.isEmpty()) {
            return held;
        }
        if (wildcard) {
            return List.of(InetAddress.getLoopbackAddress());
        }
        return listening.stream()
                .sorted(
                        Comparator.comparing((InetAddress address) -> !address.isLoopbackAddress())
                                .thenComparing(address -> address.getAddress().length)
                                .thenComparing(InetAddress::getHostAddress))
                .filter(ProbeTargets::isLocal)
                .limit(1)
                .toList();
    }

    /** Parses addresses. One that is invalid is left out: nothing can listen on it. */
    public static List<InetAddress> parse(Collection<String> addresses) {
        List<InetAddress> parsed = new ArrayList<>();
        for (String address : addresses) {
            try {
                parsed.add(InetAddress.getByName(address));
            } catch (UnknownHostException e) {
                System.getLogger(ProbeTargets.class.getName())
                        .log(System.Logger.Level.DEBUG, "not probed: " + address, e);
            }
        }
        return parsed;
    }

    private static boolean isLocal(InetAddress address) {
        try (DatagramSocket socket = new DatagramSocket(0, address)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
