package io.understudy.storage.mirror.process;

import io.understudy.cluster.tls.MemberTls;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.block.Link;
import io.understudy.storage.mirror.block.Message;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.ssl.SSLSocket;

/** A connection to the other node's mirror, which has proved that it has the same key. */
final class TlsLink implements Link, Closeable {

    private static final int HANDSHAKE_MILLIS = 3_000;

    /** The payload of one TLS record. */
    private static final int BUFFER_BYTES = 1 << 14;

    private final Socket plain;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final Buffers buffers;
    private volatile long heardAt = System.nanoTime();

    /** The memory for one connection at a time. */
    record Buffers(byte[] sent, byte[] received, ByteBuffer data) {
        /**
         * @param sent the longest data that this side sends
         * @param received the longest that it receives
         */
        static Buffers of(int sent, int received) {
            return new Buffers(new byte[sent], new byte[received], Layout.buffer(received));
        }
    }

    /** Closes the socket if the handshake fails. */
    TlsLink(MemberTls tls, Socket plain, boolean calls, Buffers buffers) throws IOException {
        this.plain = plain;
        this.buffers = buffers;
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(HANDSHAKE_MILLIS);
            SSLSocket socket = calls ? tls.call(plain) : tls.answer(plain);
            tls.peer(socket);
            plain.setSoTimeout(0);
            in =
                    new DataInputStream(
                            new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
            out =
                    new DataOutputStream(
                            new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public synchronized void send(Message message) {
        try {
            if (isOpen()) {
                message.write(out, buffers.sent());
                // The standby would only hold a write until the next message.
                if (message.type() != Message.Type.WRITE) {
                    out.flush();
                }
            }
        } catch (IOException broken) {
            close();
        }
    }

    /** For one thread. The data is valid until the next call. */
    Message receive() throws IOException {
        Message message = Message.read(in, buffers.received(), buffers.data());
        heardAt = System.nanoTime();
        return message;
    }

    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - heardAt);
    }

    boolean isOpen() {
        return !plain.isClosed();
    }

    /** Does not block, and ends every wait for the link. */
    @Override
    public void close() {
        ResourceStack.closeQuietly(plain);
    }
}
