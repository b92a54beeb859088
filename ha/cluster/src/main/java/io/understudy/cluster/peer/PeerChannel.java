package io.understudy.cluster.peer;

import io.understudy.cluster.peer.Dialling.Connection;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;

/** An encrypted connection to a member on which both ends say what they like. */
public final class PeerChannel implements AutoCloseable {

    private final NodeName peer;
    private final Connection connection;

    PeerChannel(NodeName peer, Connection connection) {
        this.peer = peer;
        this.connection = connection;
    }

    /** Returns who is at the other end; proven by the cluster's secret. */
    public NodeName peer() {
        return peer;
    }

    /** Returns what the other end says. */
    public InputStream in() {
        return connection.in();
    }

    /** Returns what the other end hears; buffered. */
    public OutputStream out() {
        return connection.out();
    }

    /** Has every wait for the other end's word end with an exception after so long. */
    public void limitSilence(Duration limit) throws IOException {
        connection.plain().setSoTimeout((int) limit.toMillis());
    }

    /** Ends it at once, for whatever waits on it too. */
    @Override
    public void close() {
        connection.close();
    }
}
