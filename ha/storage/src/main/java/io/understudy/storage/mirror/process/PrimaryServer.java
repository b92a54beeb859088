package io.understudy.storage.mirror.process;

import io.understudy.cluster.tls.MemberTls;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import io.understudy.storage.mirror.block.Copy;
import io.understudy.storage.mirror.block.CopyState;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.block.Message;
import io.understudy.storage.mirror.block.Primary;
import io.understudy.storage.mirror.block.Session;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs the primary's threads: it accepts the standby, catches it up and watches the connection. */
final class PrimaryServer implements FuseFile.Device {

    /** While no writer waits for the standby, a slow disk there is no reason to begin again. */
    private static final Duration CATCH_UP_SILENCE = Duration.ofMinutes(1);

    private static final Duration RESPONSIVE = MirrorMain.TICK.multipliedBy(3);
    private static final Duration CHECKPOINT_EVERY = Duration.ofSeconds(1);

    /** A region stays marked for so many checkpoints, so that a busy one is marked only once. */
    private static final long KEPT_ROUNDS = 60;

    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private record Connection(TlsLink link, Session session) {}

    private final Copy copy;
    private final Primary primary;
    private final MemberTls tls;
    private final Runnable changed;
    private final ByteBuffer chunk = Layout.buffer(Layout.STANDARD.chunk());
    private final TlsLink.Buffers buffers = TlsLink.Buffers.of(chunk.capacity(), CopyState.BYTES);
    private final Map<InetSocketAddress, ServerSocket> listeners = new HashMap<>();
    private final ExecutorService handshakes = Threads.unqueued("mirror-handshake", 4);
    private final BlockingQueue<TlsLink> greeted = new SynchronousQueue<>();
    private final Semaphore work = new Semaphore(0);
    private volatile Optional<TlsLink> link = Optional.empty();
    private volatile Optional<Connection> connection = Optional.empty();
    private volatile String error = "";
    private long checkpointAt = System.nanoTime();

    /**
     * @param changed is told when the standby has caught up or is lost
     */
    PrimaryServer(Copy copy, long epoch, MemberTls tls, Runnable changed) throws IOException {
        SecureRandom random = new SecureRandom();
        this.copy = copy;
        this.primary = new Primary(copy, epoch, () -> random.nextLong() | 1);
        this.tls = tls;
        this.changed = changed;
        MirrorMain.loop("mirror-session", () -> serve(greeted.take()));
        // Apart from all that touches the disk, so that a hanging one is not blamed on the standby.
        MirrorMain.loop(
                "mirror-ping",
                () -> {
                    TimeUnit.NANOSECONDS.sleep(MirrorMain.TICK.toNanos());
                    connection.ifPresent(
                            one ->
                                    one.link()
                                            .send(
                                                    new Message(
                                                            Message.Type.PING,
                                                            one.session().percent())));
                });
    }

    /** Goes on in this epoch, and accepts its standby at these addresses. */
    synchronized void lead(long epoch, List<InetSocketAddress> addresses) throws IOException {
        if (epoch != copy.state().ledEpoch()) {
            disconnect();
            primary.lead(epoch);
        }
        for (InetSocketAddress address : addresses) {
            if (!listeners.containsKey(address)) {
                listen(address);
            }
        }
    }

    /** An address that is down or in use is no reason not to serve. */
    private void listen(InetSocketAddress address) throws IOException {
        ServerSocket listener = new BufferedSocket.Listener();
        try {
            listener.setReuseAddress(true);
            listener.bind(address);
        } catch (IOException e) {
            listener.close();
            error = address.getHostString() + ":" + address.getPort() + ": " + e.getMessage();
            return;
        }
        listeners.put(address, listener);
        MirrorMain.loop("mirror-accept", () -> accept(listener));
    }

    private void accept(ServerSocket listener) throws InterruptedException {
        try {
            Socket socket = listener.accept();
            try {
                handshakes.execute(() -> greet(socket));
            } catch (RejectedExecutionException busy) {
                socket.close();
            }
        } catch (IOException e) {
            TimeUnit.NANOSECONDS.sleep(MirrorMain.TICK.toNanos());
        }
    }

    /** A standby that connects again has lost its last connection, which may look alive here. */
    private void greet(Socket socket) {
        try {
            TlsLink next = new TlsLink(tls, socket, false, buffers);
            disconnect();
            if (!greeted.offer(next, CATCH_UP_SILENCE.toSeconds(), TimeUnit.SECONDS)) {
                next.close();
            }
        } catch (IOException | InterruptedException stranger) {
            ResourceStack.closeQuietly(socket);
        }
    }

    private void serve(TlsLink next) throws InterruptedException {
        link = Optional.of(next);
        Optional<Thread> reader = Optional.empty();
        try (next) {
            Session session = primary.attach(next, next.receive());
            connection = Optional.of(new Connection(next, session));
            error = "";
            reader = Optional.of(Threads.start("mirror-answers", () -> read(next, session)));
            while (next.isOpen()) {
                boolean attached = session.isAttached();
                if (!session.step(chunk)) {
                    work.acquire();
                } else if (attached != session.isAttached()) {
                    changed.run();
                }
            }
        } catch (IOException e) {
            error = e instanceof EOFException ? "" : String.valueOf(e.getMessage());
        }
        primary.detach();
        connection = Optional.empty();
        changed.run();
        if (reader.isPresent()) {
            reader.get().join();
        }
        // A writer may still be sending from the buffers, which the next link takes over.
        next.send(new Message(Message.Type.PING, 0));
    }

    private void read(TlsLink from, Session session) {
        try (from) {
            while (true) {
                Message message = from.receive();
                session.receive(message);
                if (message.type() != Message.Type.FLUSHED && message.type() != Message.Type.PONG) {
                    work.release();
                }
            }
        } catch (IOException ended) {
            work.release();
        }
    }

    private void disconnect() {
        link.ifPresent(TlsLink::close);
    }

    /** Ends a silent connection, and asks for a checkpoint if one is due. Does not block. */
    void tick(Duration silenceLimit) {
        boolean streaming = connection.filter(one -> one.session().isStreaming()).isPresent();
        link.filter(one -> one.silence().compareTo(streaming ? silenceLimit : CATCH_UP_SILENCE) > 0)
                .ifPresent(TlsLink::close);
        if (System.nanoTime() - checkpointAt >= CHECKPOINT_EVERY.toNanos()) {
            checkpointAt = System.nanoTime();
            attached()
                    .filter(one -> one.session().checkpointedWrites() < primary.written())
                    .ifPresent(one -> requestCheckpoint(one, KEPT_ROUNDS));
        }
    }

    private void requestCheckpoint(Connection to, long keptRounds) {
        to.session().requestCheckpoint(keptRounds);
        work.release();
    }

    private Optional<Connection> attached() {
        return connection.filter(one -> one.link().isOpen() && one.session().isAttached());
    }

    MirrorStatus status() {
        Optional<Connection> standby = attached();
        return new MirrorStatus(
                standby.isPresent(),
                standby.filter(one -> one.link().silence().compareTo(RESPONSIVE) < 0).isPresent(),
                primary.isSynchronous(),
                true,
                0,
                0,
                size(),
                copy.state().position(),
                false,
                error);
    }

    /** Makes flushes wait or not, without asking the standby. */
    void setSynchronous(boolean now) {
        boolean responsive = status().responsive();
        if (!now && primary.isSynchronous() && !responsive) {
            // Writers would still wait for room on the link.
            disconnect();
        }
        primary.setSynchronous(now);
    }

    /** Returns whether the standby has confirmed all writes so far within the limit. */
    boolean confirm(Duration limit) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        long flush = primary.flush();
        return await(deadline, () -> primary.isConfirmed(flush));
    }

    /** As {@link #confirm}, after the last write. The next catch-up then has nothing to compare. */
    boolean finish(Duration limit) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        boolean confirmed = confirm(limit);
        attached().ifPresent(one -> requestCheckpoint(one, 0));
        var unused = await(deadline, () -> copy.state().marks().isEmpty());
        return confirmed;
    }

    private boolean await(long deadline, BooleanSupplier done) {
        while (attached().isPresent() && System.nanoTime() - deadline < 0) {
            if (done.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return false;
    }

    void grow(long size) throws IOException {
        primary.grow(size);
    }

    @Override
    public long size() {
        return primary.size();
    }

    @Override
    public void read(long offset, ByteBuffer into) throws IOException {
        primary.read(offset, into);
    }

    @Override
    public void write(long offset, ByteBuffer from) throws IOException {
        primary.write(offset, from);
    }

    @Override
    public void flush() throws IOException, InterruptedException {
        primary.awaitSafe(primary.flush());
    }
}
