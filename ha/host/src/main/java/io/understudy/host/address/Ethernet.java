package io.understudy.host.address;

import com.sun.jna.LastErrorException;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Raw frames by packet(7): announces addresses, and hears what others claim, by ARP and by
 * neighbour advertisements. Announcing is for one thread at a time; two threads of its own, {@code
 * address-watch-4} and {@code -6}, listen; they end within two seconds after {@link #close}. The
 * kernel passes claims on and nothing else.
 */
final class Ethernet implements Wire, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Ethernet.class.getName());
    private static final int MAC_BYTES = 6;

    /** So long after the end a thread may still wait; each look at it costs. */
    private static final long LISTEN_MILLIS = 2_000;

    private static final long PAUSE_NANOS = 300_000_000L;
    private static final int LINK_ADDRESS_BYTES = 20;
    private static final int TRY_AGAIN = 11;
    private static final int INTERRUPTED = 4;
    private static final int MSG_PEEK = 0x02;
    private static final int MSG_DONTWAIT = 0x40;

    /** To look an interface up reads all addresses of the host: once for hundreds at a time. */
    private static final long KNOWN_NANOS = 100_000_000L;

    private final Map<String, Sender> senders = new HashMap<>();
    private final List<Integer> listening = new ArrayList<>();
    private final Sockets sockets;
    private final int sending;
    private volatile boolean closed;

    /** An interface as it was at a moment; without a hardware address {@code mac} is null. */
    private record Sender(int index, byte[] mac, long at) {}

    /**
     * Opens the sockets and listens.
     *
     * @param claims hears each ARP claim that this host receives, on the thread of this wire
     * @throws IOException if the kernel refuses them (CAP_NET_RAW)
     */
    Ethernet(Sockets sockets, Consumer<Frames.Claim> claims) throws IOException {
        this.sockets = sockets;
        try {
            int type = Sockets.SOCK_RAW | Sockets.CLOEXEC;
            sending = sockets.socket(Sockets.AF_PACKET, type, 0);
            hear(Frames.ETHERTYPE_ARP, "address-watch-4", claims);
            hear(Frames.ETHERTYPE_IPV6, "address-watch-6", claims);
        } catch (LastErrorException e) {
            closed = true;
            throw sockets.failure("no packet socket", e);
        }
    }

    private void hear(int protocol, String name, Consumer<Frames.Claim> claims) {
        // Protocol 0 hears nothing before the filter is there; binding opens it.
        int socket = sockets.socket(Sockets.AF_PACKET, Sockets.SOCK_RAW | Sockets.CLOEXEC, 0);
        try {
            sockets.receiveLimit(socket, LISTEN_MILLIS);
            FrameFilter.claims().attach(sockets, socket);
            sockets.bind(socket, everywhere(protocol), LINK_ADDRESS_BYTES);
        } catch (LastErrorException e) {
            sockets.close(socket);
            throw e;
        }
        listening.add(socket);
        Threads.start(name, () -> listen(socket, claims));
    }

    @Override
    public void announce(VirtualAddress address) throws IOException {
        Sender device = sender(address.device());
        byte[] mac = device.mac();
        if (mac == null || mac.length != MAC_BYTES) {
            // Loopback and tunnels: nobody to tell.
            return;
        }
        byte[] bytes = address.address().bytes();
        if (address.address().isV6()) {
            send(device.index(), Frames.advertisement(mac, bytes));
        } else {
            send(device.index(), Frames.arpRequest(mac, bytes));
            send(device.index(), Frames.arpAnswer(mac, bytes));
        }
    }

    @Override
    public void probe(VirtualAddress address) throws IOException {
        Sender device = sender(address.device());
        byte[] mac = device.mac();
        if (mac != null && mac.length == MAC_BYTES) {
            byte[] bytes = address.address().bytes();
            send(
                    device.index(),
                    address.address().isV6()
                            ? Frames.solicitation(mac, bytes)
                            : Frames.arpProbe(mac, bytes));
        }
    }

    @Override
    public boolean hasUnreadFrames() {
        return !closed && listening.stream().anyMatch(this::hasFrame);
    }

    private boolean hasFrame(int socket) {
        try {
            sockets.recv(socket, new byte[1], 1, MSG_PEEK | MSG_DONTWAIT);
            return true;
        } catch (LastErrorException empty) {
            return false;
        }
    }

    private Sender sender(String name) throws IOException {
        long now = System.nanoTime();
        Sender known = senders.get(name);
        if (known != null && known.mac() != null && now - known.at() < KNOWN_NANOS) {
            return known;
        }
        NetworkInterface device = NetworkInterface.getByName(name);
        Sender found =
                device == null
                        ? new Sender(0, null, now)
                        : new Sender(device.getIndex(), device.getHardwareAddress(), now);
        senders.put(name, found);
        return found;
    }

    /** A protocol on all interfaces (packet(7), struct sockaddr_ll). */
    private static byte[] everywhere(int protocol) {
        ByteBuffer address = ByteBuffer.allocate(LINK_ADDRESS_BYTES).order(ByteOrder.nativeOrder());
        address.putShort((short) Sockets.AF_PACKET);
        address.put((byte) (protocol >> 8)).put((byte) protocol);
        return address.array();
    }

    private void send(int device, byte[] frame) throws IOException {
        ByteBuffer to = ByteBuffer.allocate(LINK_ADDRESS_BYTES).order(ByteOrder.nativeOrder());
        to.putShort((short) Sockets.AF_PACKET).putShort((short) 0).putInt(device);
        to.putShort((short) 0).put((byte) 0).put((byte) MAC_BYTES).put(frame, 0, MAC_BYTES);
        try {
            sockets.sendto(sending, frame, frame.length, 0, to.array(), to.capacity());
        } catch (LastErrorException e) {
            throw sockets.failure("the announcement cannot be sent", e);
        }
    }

    private void listen(int socket, Consumer<Frames.Claim> claims) {
        byte[] frame = new byte[192];
        while (!closed) {
            try {
                // The frame stays in the socket until it has been passed on, for hasUnreadFrames.
                int length = sockets.recv(socket, frame, frame.length, MSG_PEEK);
                if (!closed) {
                    Frames.claim(frame, Math.min(length, frame.length)).ifPresent(claims);
                }
                sockets.recv(socket, frame, frame.length, MSG_DONTWAIT);
            } catch (LastErrorException e) {
                if (e.getErrorCode() != TRY_AGAIN && e.getErrorCode() != INTERRUPTED) {
                    // An interface that went down; whoever else is wrong must not spin.
                    LOG.log(System.Logger.Level.DEBUG, "listening for rivals", e);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
        sockets.close(socket);
    }

    /** Sends and tells nothing more; each thread closes its own socket when it ends. */
    @Override
    public void close() {
        closed = true;
        sockets.close(sending);
    }
}
