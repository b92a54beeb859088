package io.understudy.cli.node;

import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Answers 503 on a node's HTTP port while the app server boots, which by itself would answer 404
 * and 500. When the application is loaded it connects to a control port on loopback; that
 * connection is closed once the HTTP port is free for the app server.
 */
final class StartupResponder implements AutoCloseable {

    /** The start of the JVM option that names the control port. */
    static final String OPTION = "-Dunderstudy.startup.port=";

    private static final System.Logger LOG = System.getLogger(StartupResponder.class.getName());

    /** Beyond this the oldest connection is closed. */
    private static final int MAX_CLIENTS = 64;

    private static final long CLOSE_MILLIS = 5000;

    private final Selector selector;
    private final ServerSocketChannel http;
    private final ServerSocketChannel control;
    private final byte[] response;
    private final Deque<SocketChannel> clients = new ArrayDeque<>();
    private final ByteBuffer discarded = ByteBuffer.allocate(8192);
    private final Thread thread = Threads.create("startup-responder", this::run);
    private volatile boolean closed;

    private StartupResponder(String node) throws IOException {
        this.selector = Selector.open();
        this.http = ServerSocketChannel.open();
        this.control = ServerSocketChannel.open();
        // No problem details: the command takes a 503 without a code as a reason to ask the peer.
        String body = "The node " + node + " is starting. Retry in a few seconds.\n";
        this.response =
                ("HTTP/1.1 503 Service Unavailable\r\nRetry-After: 2\r\nConnection: close\r\n"
                                + "Cache-Control: no-store\r\nContent-Type: text/plain\r\n"
                                + "Content-Length: "
                                + body.length()
                                + "\r\n\r\n"
                                + body)
                        .getBytes(StandardCharsets.US_ASCII);
    }

    /** Starts answering; empty if a port cannot be bound, which the app server then reports. */
    static Optional<StartupResponder> open(String node, InetSocketAddress address)
            throws IOException {
        StartupResponder responder = new StartupResponder(node);
        try {
            responder.listen(responder.http, address);
            responder.listen(
                    responder.control,
                    new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot listen at {0}: {1}", address, e);
            responder.release();
            return Optional.empty();
        }
        responder.thread.setDaemon(true);
        responder.thread.start();
        return Optional.of(responder);
    }

    private void listen(ServerSocketChannel channel, InetSocketAddress address) throws IOException {
        channel.bind(address).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    /** Returns the option for the app server's JVM. */
    String option() {
        return OPTION + control.socket().getLocalPort();
    }

    private void run() {
        SocketChannel application = null;
        try {
            while (!closed && application == null) {
                selector.select(this::serve);
                application = control.accept();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "no more answers until the node has started", e);
        } finally {
            release();
            closeQuietly(application);
        }
    }

    private void serve(SelectionKey key) {
        try {
            if (key.channel().equals(http)) {
                accept();
            } else if (key.channel() instanceof SocketChannel client) {
                answer(key, client);
            }
        } catch (IOException gone) {
            if (key.channel() instanceof SocketChannel client) {
                drop(client);
            }
        }
    }

    private void accept() throws IOException {
        SocketChannel client = http.accept();
        if (client != null) {
            clients.add(client);
            client.configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ, ByteBuffer.wrap(response));
        }
        if (clients.size() > MAX_CLIENTS) {
            drop(clients.getFirst());
        }
    }

    /** Reads on after the answer: closing with unread input would reset the connection. */
    private void answer(SelectionKey key, SocketChannel client) throws IOException {
        if (client.read(discarded.clear()) < 0) {
            drop(client);
        } else if (key.attachment() instanceof ByteBuffer unsent && unsent.hasRemaining()) {
            client.write(unsent);
            client.shutdownOutput();
        }
    }

    private void drop(SocketChannel client) {
        clients.remove(client);
        closeQuietly(client);
    }

    /** The selector goes first: a registered channel keeps its port when it is closed. */
    private void release() {
        ResourceStack.closeQuietly(selector);
        closeQuietly(http);
        clients.forEach(StartupResponder::closeQuietly);
        closeQuietly(control);
    }

    private static void closeQuietly(Channel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a socket did not close", e);
        }
    }

    /** Frees the ports; for an app server that ended before it took over. */
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        Threads.join(thread, CLOSE_MILLIS);
    }
}
