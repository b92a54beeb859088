package io.understudy.backup.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;

/** A wire between two nodes that can be cut after any number of bytes, and counts them. */
final class Relay implements AutoCloseable {

    private final ServerSocket door = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final AtomicLong forwarded = new AtomicLong();
    private volatile int to;
    private volatile long cutAt = Long.MAX_VALUE;

    Relay(int to) throws IOException {
        this.to = to;
        start("relay", this::accept);
    }

    private static void start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return door.getLocalPort();
    }

    /** Leads new connections to another port. */
    void lead(int port) {
        to = port;
    }

    /** Cuts when so many more bytes have gone to the server. */
    void cutAfter(long bytes) {
        cutAt = forwarded.get() + bytes;
    }

    /** Returns how many bytes have gone to the server. */
    long forwarded() {
        return forwarded.get();
    }

    private void accept() {
        while (!door.isClosed()) {
            try {
                Socket client = door.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), to);
                start("relay-there", () -> pump(client, server, true));
                start("relay-back", () -> pump(server, client, false));
            } catch (IOException e) {
                // Closed, or the server is not there: the client finds out.
                continue;
            }
        }
    }

    private void pump(Socket from, Socket into, boolean counted) {
        byte[] bytes = new byte[16 << 10];
        try (from;
                into) {
            InputStream in = from.getInputStream();
            OutputStream out = into.getOutputStream();
            int read = in.read(bytes);
            while (read >= 0) {
                if (counted && forwarded.addAndGet(read) > cutAt) {
                    return;
                }
                out.write(bytes, 0, read);
                read = in.read(bytes);
            }
        } catch (IOException e) {
            // One end is gone; closing tells the other.
            return;
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
