package io.understudy.ejb.grid;

import io.understudy.cluster.peer.PeerChannel;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;

/** One Hazelcast connection: copies bytes between a loopback socket and a TLS channel. */
record TunnelConnection(Socket local, PeerChannel remote) implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(TunnelConnection.class.getName());
    private static final ThreadFactory THREADS = Threads.named("understudy-grid-relay");
    private static final int BUFFER_BYTES = 8192;

    /** Copies in both directions until either side ends. */
    void relay() {
        try {
            local.setTcpNoDelay(true);
            // Hazelcast may use a connection in one direction only. Its heartbeat detects silence.
            remote.limitSilence(Duration.ZERO);
            InputStream outgoing = local.getInputStream();
            THREADS.newThread(() -> copy(outgoing, remote.out())).start();
            copy(remote.in(), local.getOutputStream());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot relay to " + remote.peer(), e);
            close();
        }
    }

    private void copy(InputStream from, OutputStream to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.write(buffer, 0, count);
                to.flush();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "The connection to " + remote.peer() + " ended", e);
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        ResourceStack.closeQuietly(local);
        remote.close();
    }
}
