package io.understudy.aaa.change;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The addresses of this server at which devices have asked last. They take orders from no other
 * one.
 */
public final class Contacts {

    private static final int MOST = 100_000;

    private final Map<InetAddress, DatagramChannel> last = new ConcurrentHashMap<>();

    /** Notes a proven request. */
    public void heard(InetAddress device, DatagramChannel at) {
        if (last.get(device) != at && last.size() < MOST) {
            last.put(device, at);
        }
    }

    /** Returns where the device has asked; empty if it has not, or that address has gone. */
    Optional<InetAddress> of(InetAddress device) {
        DatagramChannel channel = last.get(device);
        if (channel == null) {
            return Optional.empty();
        }
        try {
            return channel.getLocalAddress() instanceof InetSocketAddress local
                    ? Optional.of(local.getAddress())
                    : Optional.empty();
        } catch (IOException e) {
            last.remove(device, channel);
            return Optional.empty();
        }
    }
}
