package io.understudy.host.connection;

import com.sun.jna.LastErrorException;
import io.understudy.host.address.Sockets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A netlink socket for dump requests; see netlink(7). For one thread at a time. */
final class NetlinkDump implements AutoCloseable {
    private static final int HEADER = 16;
    private static final short REQUEST_DUMP = 0x301;
    private static final int ERROR = 2;
    private static final int DONE = 3;
    private static final int TYPE_MASK = 0x3FFF;

    /** The received bytes, in network order. */
    final ByteBuffer network = ByteBuffer.allocate(32_768);

    /** The same bytes, in this host's order. */
    final ByteBuffer host = network.duplicate().order(ByteOrder.nativeOrder());

    private final int protocol;
    private Sockets sockets;
    private int socket = -1;

    /** Takes the bounds of one message's payload in the buffers. */
    interface MessageHandler {
        void accept(int start, int end);
    }

    NetlinkDump(int protocol) {
        this.protocol = protocol;
    }

    void dump(int type, byte[] request, MessageHandler handler) throws IOException {
        try {
            if (socket < 0) {
                sockets = Sockets.load();
                socket =
                        sockets.socket(
                                Sockets.AF_NETLINK, Sockets.SOCK_RAW | Sockets.CLOEXEC, protocol);
                sockets.receiveLimit(socket, 1_000);
            }
            host.clear()
                    .putInt(HEADER + request.length)
                    .putShort((short) type)
                    .putShort(REQUEST_DUMP)
                    .putLong(0)
                    .put(request);
            sockets.send(socket, host.array(), host.position(), 0);
            receive(handler);
        } catch (LastErrorException | LinkageError e) {
            // The rest of this dump must not be taken for the next one.
            close();
            throw new IOException("netlink: " + e.getMessage(), e);
        }
    }

    private void receive(MessageHandler handler) throws IOException {
        while (true) {
            int length = sockets.recv(socket, host.array(), host.capacity(), 0);
            for (int at = 0; at < length; at += aligned(host.getInt(at))) {
                int type = host.getShort(at + 4);
                if (type == DONE || type == ERROR) {
                    int error = -host.getInt(at + HEADER);
                    if (error > 0) {
                        throw new IOException("netlink: " + sockets.strerror(error));
                    }
                    return;
                }
                handler.accept(at + HEADER, at + host.getInt(at));
            }
        }
    }

    /** Returns where the value of a nested attribute begins, or -1. */
    int attribute(int start, int end, int... path) {
        int at = start;
        int limit = end;
        for (int type : path) {
            while (at < limit && (host.getChar(at + 2) & TYPE_MASK) != type) {
                at += aligned(host.getChar(at));
            }
            if (at >= limit) {
                return -1;
            }
            limit = at + host.getChar(at);
            at += 4;
        }
        return at;
    }

    private static int aligned(int length) {
        return Math.max(4, (length + 3) & ~3);
    }

    @Override
    public void close() {
        if (socket >= 0) {
            sockets.close(socket);
            socket = -1;
        }
    }
}
