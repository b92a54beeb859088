package io.understudy.aaa.server;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** All addresses that this host has at the moment. */
public final class AddressesHere implements Supplier<Set<InetAddress>> {

    private Set<InetAddress> last = Set.of();

    @Override
    public synchronized Set<InetAddress> get() {
        try {
            last =
                    NetworkInterface.networkInterfaces()
                            .flatMap(NetworkInterface::inetAddresses)
                            .collect(Collectors.toUnmodifiableSet());
        } catch (SocketException e) {
            // Interfaces change while they are listed: the next look sees them.
        }
        return last;
    }
}
