package io.understudy.host.address;

import com.sun.jna.LastErrorException;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/** Sends and receives Ethernet frames on one interface. One thread receives and closes it. */
public final class PacketSocket implements AutoCloseable {
    private static final int LINK_ADDRESS_BYTES = 20;
    private static final int ALL_PROTOCOLS = 3;
    private static final int DO_NOT_WAIT = 0x40;
    private static final int TRY_AGAIN = 11;
    private static final int INTERRUPTED = 4;
    private static final int LONGEST_FRAME = 192;

    private final Sockets sockets;
    private final int socket;
    private final byte[] mac;
    private boolean closed;

    private PacketSocket(Sockets sockets, int socket, byte[] mac) {
        this.sockets = sockets;
        this.socket = socket;
        this.mac = mac;
    }

    /** Opens a socket for the ARP, ICMP and ICMPv6 frames of one neighbour. */
    public static PacketSocket towards(String device, byte[] neighbourMac) throws IOException {
        return open(device, ALL_PROTOCOLS, FrameFilter.controlFramesOf(neighbourMac));
    }

    /**
     * Opens a socket for one Ethernet type.
     *
     * @throws IOException if the interface is not Ethernet, or raw sockets are not available
     */
    static PacketSocket open(String device, int protocol, FrameFilter filter) throws IOException {
        NetworkInterface link = NetworkInterface.getByName(device);
        byte[] mac = link == null || link.isPointToPoint() ? null : link.getHardwareAddress();
        if (mac == null || mac.length != 6) {
            throw new IOException(device + " is not an Ethernet interface");
        }
        ByteBuffer address = ByteBuffer.allocate(LINK_ADDRESS_BYTES).order(ByteOrder.nativeOrder());
        address.putShort((short) Sockets.AF_PACKET);
        address.put((byte) (protocol >> 8)).put((byte) protocol).putInt(link.getIndex());
        try {
            Sockets sockets = Sockets.load();
            return new PacketSocket(sockets, bind(sockets, address.array(), filter), mac);
        } catch (LastErrorException | LinkageError e) {
            throw new IOException("no packet socket on " + device + ": " + e.getMessage(), e);
        }
    }

    private static int bind(Sockets sockets, byte[] address, FrameFilter filter) {
        int socket = sockets.socket(Sockets.AF_PACKET, Sockets.SOCK_RAW | Sockets.CLOEXEC, 0);
        try {
            filter.attach(sockets, socket);
            sockets.bind(socket, address, address.length);
            return socket;
        } catch (LastErrorException e) {
            sockets.close(socket);
            throw e;
        }
    }

    /** Returns the interface's MAC address. */
    public byte[] mac() {
        return mac.clone();
    }

    /** Sends a frame without waiting. Any thread. */
    public synchronized void send(byte[] frame) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        try {
            sockets.send(socket, frame, frame.length, DO_NOT_WAIT);
        } catch (LastErrorException e) {
            throw sockets.failure("cannot send a frame", e);
        }
    }

    /** Returns the start of the next frame; no bytes if none has arrived within the limit. */
    public byte[] receive(Duration limit) throws IOException {
        byte[] frame = new byte[LONGEST_FRAME];
        try {
            sockets.receiveLimit(socket, limit.toMillis() + 1);
            int flags = limit.isZero() ? DO_NOT_WAIT : 0;
            return Arrays.copyOf(frame, sockets.recv(socket, frame, frame.length, flags));
        } catch (LastErrorException e) {
            if (e.getErrorCode() == TRY_AGAIN || e.getErrorCode() == INTERRUPTED) {
                return new byte[0];
            }
            throw sockets.failure("cannot receive frames", e);
        }
    }

    /** Waits for the first frame that the reader understands. */
    public <T> Optional<T> await(Function<byte[], Optional<T>> reader, Duration limit)
            throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        for (long left = limit.toNanos(); left > 0; left = end - System.nanoTime()) {
            Optional<T> read = reader.apply(receive(Duration.ofNanos(left)));
            if (read.isPresent()) {
                return read;
            }
        }
        return Optional.empty();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            sockets.close(socket);
        }
    }
}
