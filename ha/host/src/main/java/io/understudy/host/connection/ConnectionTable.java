package io.understudy.host.connection;

import io.understudy.host.address.Sockets;
import io.understudy.host.connection.TcpConnection.Address;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Reads this host's TCP connections from the kernel. Thread-safe. */
public final class ConnectionTable implements AutoCloseable {
    // From linux/sock_diag.h and linux/inet_diag.h.
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int INET_DIAG_INFO = 2;
    private static final int DIAG_REQUEST_BYTES = 56;
    private static final int DIAG_MESSAGE_BYTES = 72;
    private static final byte TCP = 6;

    /** ESTABLISHED, SYN_RECV, FIN_WAIT1, CLOSE_WAIT and LAST_ACK: the client may still wait. */
    private static final int STATES = (1 << 1) | (1 << 3) | (1 << 4) | (1 << 8) | (1 << 9);

    // From linux/netfilter/nfnetlink_conntrack.h.
    private static final int NETLINK_NETFILTER = 12;
    private static final int CT_GET = 0x101;
    private static final int CTA_TUPLE_ORIG = 1;
    private static final int CTA_TUPLE_IP = 1;
    private static final int CTA_TUPLE_PROTO = 2;
    private static final short CTA_STATUS = 3;
    private static final int CTA_PROTOINFO = 4;
    private static final byte IPS_DST_NAT = 0x20;
    private static final int CT_SYN_RECV = 2;
    private static final int CT_CLOSE_WAIT = 5;
    private static final Path CT_COUNT = Path.of("/proc/sys/net/netfilter/nf_conntrack_count");

    private final NetlinkDump diag = new NetlinkDump(NETLINK_SOCK_DIAG);
    private final NetlinkDump conntrack = new NetlinkDump(NETLINK_NETFILTER);

    /** Reports the connections of this host's own sockets. */
    public synchronized void sockets(Consumer<TcpConnection> each) throws IOException {
        dumpSockets(0, (start, end) -> each.accept(socket(start)));
    }

    /** Reports them with their recent traffic, which costs more. */
    public synchronized void activity(BiConsumer<TcpConnection, SocketActivity> each)
            throws IOException {
        dumpSockets(
                1 << (INET_DIAG_INFO - 1),
                (start, end) -> each.accept(socket(start), readActivity(start, end)));
    }

    private void dumpSockets(int extensions, NetlinkDump.MessageHandler handler)
            throws IOException {
        for (int family : List.of(Sockets.AF_INET, Sockets.AF_INET6)) {
            ByteBuffer request =
                    ByteBuffer.allocate(DIAG_REQUEST_BYTES).order(ByteOrder.nativeOrder());
            request.put((byte) family).put(TCP).put((byte) extensions).put((byte) 0).putInt(STATES);
            diag.dump(SOCK_DIAG_BY_FAMILY, request.array(), handler);
        }
    }

    /** Reads a struct inet_diag_msg. */
    private TcpConnection socket(int at) {
        ByteBuffer in = diag.network;
        boolean v6 = in.get(at) == Sockets.AF_INET6;
        return new TcpConnection(
                Address.read(in, at + 8, v6),
                in.getChar(at + 4),
                Address.read(in, at + 24, v6),
                in.getChar(at + 6));
    }

    /** Reads the two queue lengths, and a struct tcp_info. A handshake has none yet. */
    private SocketActivity readActivity(int start, int end) {
        int info = diag.attribute(start + DIAG_MESSAGE_BYTES, end, INET_DIAG_INFO);
        return info < 0 || info + 160 > end
                ? new SocketActivity(true, 0, 0, 0, 0, 0)
                : new SocketActivity(
                        diag.host.getLong(start + 56) != 0,
                        unsigned(info + 52),
                        unsigned(info + 44),
                        unsigned(info + 68) / 1_000,
                        unsigned(info + 152),
                        unsigned(info + 156));
    }

    private long unsigned(int at) {
        return Integer.toUnsignedLong(diag.host.getInt(at));
    }

    /**
     * Reports the connections that this host forwards by NAT, as to a container's published port.
     */
    public synchronized void forwarded(Consumer<TcpConnection> each) throws IOException {
        // A request would load the module on a host that does not use it.
        if (!Files.exists(CT_COUNT) || Files.readString(CT_COUNT).startsWith("0")) {
            return;
        }
        ByteBuffer request = ByteBuffer.allocate(12).order(ByteOrder.nativeOrder());
        request.putInt(0).putShort((short) 8).putShort(CTA_STATUS).put(11, IPS_DST_NAT);
        conntrack.dump(
                CT_GET, request.array(), (start, end) -> readForwarded(start, end).ifPresent(each));
    }

    private Optional<TcpConnection> readForwarded(int start, int end) {
        ByteBuffer in = conntrack.network;
        int first = start + 4;
        int status = conntrack.attribute(first, end, CTA_STATUS);
        int state = conntrack.attribute(first, end, CTA_PROTOINFO, 1, 1);
        // Kernels before 5.15 ignore the filter.
        if (status < 0
                || (in.getInt(status) & IPS_DST_NAT) == 0
                || state < 0
                || in.get(state) < CT_SYN_RECV
                || in.get(state) > CT_CLOSE_WAIT) {
            return Optional.empty();
        }
        boolean v6 = in.get(start) == Sockets.AF_INET6;
        int source = conntrack.attribute(first, end, CTA_TUPLE_ORIG, CTA_TUPLE_IP, v6 ? 3 : 1);
        int target = conntrack.attribute(first, end, CTA_TUPLE_ORIG, CTA_TUPLE_IP, v6 ? 4 : 2);
        int sourcePort = conntrack.attribute(first, end, CTA_TUPLE_ORIG, CTA_TUPLE_PROTO, 2);
        int targetPort = conntrack.attribute(first, end, CTA_TUPLE_ORIG, CTA_TUPLE_PROTO, 3);
        return Optional.of(
                new TcpConnection(
                        Address.read(in, target, v6),
                        in.getChar(targetPort),
                        Address.read(in, source, v6),
                        in.getChar(sourcePort)));
    }

    @Override
    public synchronized void close() {
        diag.close();
        conntrack.close();
    }
}
