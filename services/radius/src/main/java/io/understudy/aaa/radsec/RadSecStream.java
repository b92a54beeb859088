package io.understudy.aaa.radsec;

import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import javax.net.ssl.SSLSocket;

/** RADIUS packets on a TLS connection. One thread reads; any thread may send without blocking. */
public final class RadSecStream implements Closeable {

    private static final int MAX_QUEUED = 1_024;

    private final Socket socket;
    private final DataInputStream input;
    private final OutputStream output;
    private final BlockingQueue<byte[]> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final Thread writer = Threads.create("radsec-writer", this::write);

    RadSecStream(Socket socket, SSLSocket tls) throws IOException {
        this.socket = socket;
        this.input = new DataInputStream(tls.getInputStream());
        this.output = tls.getOutputStream();
        writer.start();
    }

    /**
     * Waits for the next packet.
     *
     * @throws IOException also for a malformed packet, after which the stream cannot be trusted
     */
    public Packet read() throws IOException {
        int header = input.readInt();
        int length = header & 0xffff;
        if (length < Integer.BYTES || length > Packet.LONGEST) {
            throw new IOException("a packet states a length of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        input.readFully(bytes, Integer.BYTES, length - Integer.BYTES);
        try {
            return Packet.read(ByteBuffer.wrap(bytes).putInt(0, header));
        } catch (MalformedPacketException e) {
            throw new IOException("a packet is malformed: " + e.getMessage(), e);
        }
    }

    /** Queues a packet. A peer that has stopped reading is disconnected. */
    public void send(byte[] packet) {
        if (!queue.offer(packet)) {
            close();
        }
    }

    private void write() {
        try {
            while (!socket.isClosed()) {
                output.write(queue.take());
            }
        } catch (IOException e) {
            close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the TCP socket, because closing the TLS layer would wait for a blocked write. */
    @Override
    public void close() {
        ResourceStack.closeQuietly(socket);
        writer.interrupt();
    }
}
