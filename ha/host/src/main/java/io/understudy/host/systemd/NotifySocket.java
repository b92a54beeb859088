package io.understudy.host.systemd;

import com.sun.jna.LastErrorException;
import io.understudy.host.address.Sockets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * The datagram socket that {@code NOTIFY_SOCKET} names (sd_notify(3), "Notes"). Java's own sockets
 * of this family are streams.
 */
final class NotifySocket implements Notifications {

    private static final int UNIX = 1;
    private static final int DATAGRAM = 2;
    private static final int NEVER_WAIT = 0x40;

    private final Sockets calls;
    private final int socket;
    private final byte[] address;

    /**
     * Opens a socket.
     *
     * @param name the receiver's path, or its abstract name behind {@code @}
     * @throws IOException if the kernel or this virtual machine refuses it
     */
    NotifySocket(String name) throws IOException {
        address = address(name);
        try {
            calls = Sockets.load();
            socket = calls.socket(UNIX, DATAGRAM | Sockets.CLOEXEC, 0);
        } catch (LastErrorException | LinkageError e) {
            throw new IOException("no socket to systemd: " + e.getMessage(), e);
        }
    }

    private static byte[] address(String name) throws IOException {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 107 || bytes.length < 2 || bytes[0] != '@' && bytes[0] != '/') {
            throw new IOException("NOTIFY_SOCKET is neither a path nor an abstract name: " + name);
        }
        if (bytes[0] == '@') {
            bytes[0] = 0;
        }
        return ByteBuffer.allocate(2 + bytes.length)
                .order(ByteOrder.nativeOrder())
                .putShort((short) UNIX)
                .put(bytes)
                .array();
    }

    @Override
    public void send(String assignments) throws IOException {
        byte[] bytes = assignments.getBytes(StandardCharsets.UTF_8);
        try {
            calls.sendto(socket, bytes, bytes.length, NEVER_WAIT, address, address.length);
        } catch (LastErrorException e) {
            throw new IOException("systemd does not take notifications: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        calls.close(socket);
    }
}
