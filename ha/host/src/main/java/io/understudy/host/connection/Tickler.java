package io.understudy.host.connection;

import com.sun.jna.LastErrorException;
import io.understudy.host.address.Sockets;
import io.understudy.host.connection.TcpConnection.Address;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Sends tickle segments from one of this host's addresses. The client answers one with its true
 * sequence numbers, and this host's kernel resets the connection unless it has it.
 */
public final class Tickler implements AutoCloseable {
    private static final int IPPROTO_RAW = 255;
    private static final int SO_SNDBUFFORCE = 32;
    private static final int MSG_DONTWAIT = 0x40;
    private static final byte TCP = 6;
    private static final byte HOPS = 64;
    private static final short TCP_BYTES = 20;

    /** Segments for clients whose MAC address is not known yet wait in this buffer. */
    private static final int BUFFER_BYTES = 16 << 20;

    /** The flags of a tickle. */
    public enum Segment {
        /** Passes Linux's stateful firewalls, and leaves no state in this host's. */
        SYN_ACK(0x12),
        /** For clients and firewalls that ignore the other. */
        ACK(0x10);
        private final byte flags;

        Segment(int flags) {
            this.flags = (byte) flags;
        }
    }

    private final Sockets sockets;
    private final int socket;

    /** Opens a raw socket, which needs CAP_NET_RAW. */
    public Tickler(Address source) throws IOException {
        try {
            sockets = Sockets.load();
            socket =
                    sockets.socket(family(source), Sockets.SOCK_RAW | Sockets.CLOEXEC, IPPROTO_RAW);
        } catch (LastErrorException | LinkageError e) {
            throw new IOException("raw socket: " + e.getMessage(), e);
        }
        try {
            // For source-based routing.
            byte[] from = socketAddress(source);
            sockets.bind(socket, from, from.length);
            byte[] size =
                    ByteBuffer.allocate(4)
                            .order(ByteOrder.nativeOrder())
                            .putInt(BUFFER_BYTES)
                            .array();
            sockets.setsockopt(socket, Sockets.SOL_SOCKET, SO_SNDBUFFORCE, size, size.length);
        } catch (LastErrorException e) {
            System.getLogger(Tickler.class.getName())
                    .log(System.Logger.Level.DEBUG, "the raw socket keeps its defaults", e);
        }
    }

    /** Returns whether the segment was sent. Does not block. */
    public boolean send(TcpConnection connection, Segment segment) {
        byte[] packet = packet(connection, segment);
        byte[] to = socketAddress(connection.remote());
        try {
            return sockets.sendto(socket, packet, packet.length, MSG_DONTWAIT, to, to.length) > 0;
        } catch (LastErrorException unreachable) {
            return false;
        }
    }

    static int family(Address address) {
        return address.isV6() ? Sockets.AF_INET6 : Sockets.AF_INET;
    }

    static byte[] socketAddress(Address address) {
        return ByteBuffer.allocate(28)
                .order(ByteOrder.nativeOrder())
                .putShort((short) family(address))
                .put(address.isV6() ? 8 : 4, address.bytes())
                .array();
    }

    /** The kernel fills in the length and checksum of an IPv4 header. */
    private static byte[] packet(TcpConnection connection, Segment segment) {
        boolean v6 = connection.local().isV6();
        ByteBuffer out = ByteBuffer.allocate((v6 ? 40 : 20) + TCP_BYTES);
        if (v6) {
            out.putInt(0x6000_0000).putShort(TCP_BYTES).put(TCP).put(HOPS);
        } else {
            out.putInt(0x4500_0000).putInt(0).put(HOPS).put(TCP).putShort((short) 0);
        }
        int addresses = out.position();
        out.put(connection.local().bytes()).put(connection.remote().bytes());
        out.putChar((char) connection.localPort()).putChar((char) connection.remotePort());
        out.putLong(0).put((byte) 0x50).put(segment.flags).putShort((short) 1024);
        int sum = TCP + TCP_BYTES;
        for (int at = addresses; at < out.position(); at += 2) {
            sum += out.getChar(at);
            sum = (sum & 0xFFFF) + (sum >>> 16);
        }
        return out.putChar((char) ~sum).array();
    }

    @Override
    public void close() {
        sockets.close(socket);
    }
}
