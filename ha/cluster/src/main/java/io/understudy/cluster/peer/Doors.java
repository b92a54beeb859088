package io.understudy.cluster.peer;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The addresses of its own at which a member answers its peers: {@code node.address}, which must be
 * there, and the direct link's, which is tried again until it is.
 */
final class Doors implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Doors.class.getName());
    private static final int BACKLOG = 64;
    private static final long TRY_MILLIS = 1000;
    private static final long REST_MILLIS = 100;
    private static final long END_MILLIS = 1000;

    private final Optional<InetSocketAddress> second;
    private final Consumer<Socket> visitors;
    private final ThreadFactory threads;
    private final ScheduledExecutorService timer;
    private final ServerSocket main;
    private final List<Thread> waiting = new CopyOnWriteArrayList<>();
    private ServerSocket direct;
    private boolean told;
    private volatile boolean closed;

    /**
     * Binds the first; nothing is answered until {@link #start}.
     *
     * @param visitors gets each connection that comes; must not block
     * @param threads makes one for each address
     * @param timer owned by the caller
     * @throws IOException if the port cannot be bound; the message names address and port
     */
    Doors(
            NodeConfiguration node,
            int port,
            Consumer<Socket> visitors,
            ThreadFactory threads,
            ScheduledExecutorService timer)
            throws IOException {
        this.visitors = visitors;
        this.threads = threads;
        this.timer = timer;
        // The guard is asked at its main address only: what is proven there counts.
        this.second =
                node.directAddress()
                        .filter(address -> port == node.peerPort())
                        .map(address -> new InetSocketAddress(address, port));
        try {
            main = bound(new InetSocketAddress(node.address(), port));
        } catch (IOException e) {
            String why =
                    "The peer port %s:%d cannot be bound (%s). Is another process using it, or is"
                            + " node.address not an address of this host?";
            throw new IOException(why.formatted(node.address(), port, e.getMessage()), e);
        }
    }

    private static ServerSocket bound(InetSocketAddress address) throws IOException {
        ServerSocket door = new ServerSocket();
        try {
            door.setReuseAddress(true);
            door.bind(address, BACKLOG);
            return door;
        } catch (IOException e) {
            door.close();
            throw e;
        }
    }

    void start() {
        open(main);
        openDirect();
    }

    private void open(ServerSocket door) {
        Thread thread = threads.newThread(() -> welcome(door));
        waiting.add(thread);
        thread.start();
    }

    private void welcome(ServerSocket door) {
        while (!closed) {
            try {
                visitors.accept(door.accept());
            } catch (IOException e) {
                if (!closed) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "A member's connection could not be accepted",
                            e);
                    rest();
                }
            }
        }
    }

    /** Lets a host that is short of something recover, instead of asking it again at once. */
    private synchronized void rest() {
        try {
            wait(REST_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void openDirect() {
        if (second.isEmpty() || closed) {
            return;
        }
        try {
            direct = bound(second.get());
            open(direct);
        } catch (IOException e) {
            if (!told) {
                told = true;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "No calls by the direct link: {0} cannot be bound ({1}). Retrying;"
                                + " check node.direct-address and the interface.",
                        second.get(),
                        e.getMessage());
            }
            timer.schedule(this::openDirect, TRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Frees the ports at once, that of {@code node.address} last: it is what proves life. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            if (direct != null) {
                ResourceStack.closeQuietly(direct);
            }
        }
        ResourceStack.closeQuietly(main);
        awaitEnd();
    }

    /** The kernel frees a port when the last thread has let go of it, a moment after its end. */
    private void awaitEnd() {
        try {
            for (Thread thread : waiting) {
                thread.join(END_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
