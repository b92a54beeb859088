package io.understudy.storage.mirror.process;

import io.understudy.cluster.tls.MemberTls;
import io.understudy.storage.mirror.block.Copy;
import io.understudy.storage.mirror.block.CopyState;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.block.Message;
import io.understudy.storage.mirror.block.Standby;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Follows the primary of one epoch, and connects again whenever the connection is lost. */
final class StandbyClient {

    private static final int CONNECT_MILLIS = 1_000;

    private final Copy copy;
    private final MemberTls tls;
    private final Runnable changed;
    private final TlsLink.Buffers buffers =
            TlsLink.Buffers.of(CopyState.BYTES, Layout.STANDARD.chunk());

    /** Held while a connection writes to the copy. */
    private final Lock writing = new ReentrantLock(true);

    private final Semaphore retry = new Semaphore(0);
    private volatile Optional<Target> target = Optional.empty();
    private volatile Optional<TlsLink> link = Optional.empty();
    private volatile Optional<Standby> standby = Optional.empty();
    private volatile boolean applying;
    private volatile long appliedAt;
    private volatile boolean foreign;
    private volatile String error = "";
    private volatile int percent;
    private final AtomicLong work = new AtomicLong();
    private boolean mayCollect = true;

    private record Target(long epoch, List<InetSocketAddress> addresses) {}

    /**
     * @param changed is told when it has caught up or has lost the primary
     */
    StandbyClient(Copy copy, MemberTls tls, Runnable changed) {
        this.copy = copy;
        this.tls = tls;
        this.changed = changed;
        MirrorMain.loop("mirror-follow", this::attempt);
    }

    /** Keeps the present connection if nothing has changed. */
    void follow(long epoch, List<InetSocketAddress> addresses) {
        Optional<Target> next = Optional.of(new Target(epoch, addresses));
        if (!next.equals(target)) {
            stop();
            target = next;
            retry.release();
        }
    }

    /** Returns when nothing writes to the copy any more. */
    void stop() {
        target = Optional.empty();
        link.ifPresent(TlsLink::close);
        writing.lock();
        writing.unlock();
    }

    private void attempt() throws InterruptedException {
        Optional<Target> wanted = target;
        if (wanted.isEmpty()) {
            retry.acquire();
            return;
        }
        for (InetSocketAddress address : wanted.get().addresses()) {
            try (Socket socket = new BufferedSocket()) {
                socket.connect(address, CONNECT_MILLIS);
                link = Optional.of(new TlsLink(tls, socket, true, buffers));
                receive(link.get(), wanted);
            } catch (IOException e) {
                foreign = e instanceof Standby.ForeignCopyException;
                String cause =
                        Objects.requireNonNullElse(e.getMessage(), "the connection was closed");
                error = address.getHostString() + ":" + address.getPort() + ": " + cause;
            }
        }
        changed.run();
        var unused = retry.tryAcquire(MirrorMain.TICK.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void receive(TlsLink from, Optional<Target> wanted) throws IOException {
        writing.lock();
        try {
            if (!wanted.equals(target)) {
                return;
            }
            Standby next = new Standby(copy, from, wanted.orElseThrow().epoch(), mayCollect);
            standby = Optional.of(next);
            mayCollect = true;
            while (from.isOpen()) {
                apply(next, from.receive());
            }
        } finally {
            standby = Optional.empty();
            writing.unlock();
        }
    }

    private void apply(Standby to, Message message) throws IOException {
        boolean followed = to.isFollowing();
        applying = true;
        try {
            to.receive(message);
        } catch (IOException e) {
            mayCollect = !to.isCollecting();
            throw e;
        } finally {
            appliedAt = System.nanoTime();
            applying = false;
        }
        if (message.type() == Message.Type.PING) {
            percent = (int) message.number();
        } else if (!followed) {
            work.incrementAndGet();
        }
        if (to.isFollowing() != followed) {
            error = "";
            changed.run();
        }
    }

    /** Ends a silent connection. Does not block. */
    void tick(Duration silenceLimit) {
        if (!applying && System.nanoTime() - appliedAt > silenceLimit.toNanos()) {
            link.filter(one -> one.silence().compareTo(silenceLimit) > 0).ifPresent(TlsLink::close);
        }
    }

    MirrorStatus status() {
        CopyState state = copy.state();
        return new MirrorStatus(
                standby.filter(Standby::isFollowing).isPresent(),
                false,
                false,
                state.usable(),
                percent,
                work.get() + copy.replayed(),
                state.size(),
                state.position(),
                foreign,
                error);
    }
}
