package io.understudy.host.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.address.WireReport;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.group.DuringMove;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.time.Moment;
import io.understudy.host.guard.GuardSocket;
import io.understudy.host.process.ChildKind;
import io.understudy.os.process.ProcessId;
import io.understudy.os.threads.Threads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The line to the guard over its Unix domain socket: tells it what to kill and when. No method
 * blocks or throws: a guard that cannot be told is lost, which the listener given at the connection
 * hears once, and {@link #guarded()} says from then on. Safe for use by several threads; what one
 * thread tells arrives in its order.
 *
 * <p>What is said of leases waits for up to a second where the kernel's buffer is full: a lease's
 * deadline stands in any case. A guard that has not read when a child is to be told, or for longer,
 * counts as lost.
 */
public final class GuardLink implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(GuardLink.class.getName());

    private static final String UNREAD = "it does not read";
    private static final long PATIENCE_NANOS = 1_000_000_000L;
    private static final long UNREAD_LOOK_MILLIS = 10;

    /** So long the first line of many waits for the others. */
    private static final long GATHERING_NANOS = 3_000_000L;

    private static final int MOST_PENDING = 1 << 18;

    private final SocketChannel channel;
    private final Selector selector;
    private final Runnable onLost;
    private final Thread reader;
    private final Object writing = new Object();
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private final GuardAnswers answers = new GuardAnswers();
    private final Optional<GuardedLeases> leases;
    private long unreadSince;
    private boolean unread;
    private volatile boolean lost;
    private volatile boolean closed;

    /**
     * @param channel null: there is no guard, and nobody to tell
     */
    private GuardLink(SocketChannel channel, Selector selector, boolean current, Runnable onLost) {
        this.leases = current ? Optional.of(new GuardedLeases(this, answers)) : Optional.empty();
        this.channel = channel;
        this.selector = selector;
        this.onLost = onLost;
        this.closed = channel == null;
        this.reader = Threads.create("understudy-guard-link", this::watch);
        this.reader.setPriority(Thread.MAX_PRIORITY);
    }

    /**
     * Returns a link for running without a guard: for tests, and for servers of another launcher.
     */
    public static GuardLink none() {
        return new GuardLink(null, null, false, () -> {});
    }

    /**
     * Connects and waits for the guard's {@code ready}.
     *
     * @param socket the guard's socket, {@code DATA/run/guard.sock}
     * @param limit how long connecting may take
     * @param onLost called once, on a thread of the link or of a caller, if the guard is lost; must
     *     not block
     * @throws IOException if nobody listens or the guard does not get ready: cause, next step
     */
    public static GuardLink connect(Path socket, Duration limit, Runnable onLost)
            throws IOException {
        SocketChannel channel = null;
        Selector selector = null;
        boolean current;
        try {
            channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
            channel.configureBlocking(false);
            selector = Selector.open();
            channel.register(selector, SelectionKey.OP_READ);
            awaitReady(channel, selector, limit);
            current = readVersion(channel);
        } catch (IOException e) {
            if (selector != null) {
                selector.close();
            }
            if (channel != null) {
                channel.close();
            }
            throw new IOException(
                    "the guard does not answer at %s (%s); start the node with 'understudy node'"
                            .formatted(socket, e.getMessage()),
                    e);
        }
        GuardLink link = new GuardLink(channel, selector, current, onLost);
        link.reader.start();
        return link;
    }

    /** The version comes in one piece with {@code ready}, or not at all. */
    private static boolean readVersion(SocketChannel channel) throws IOException {
        ByteBuffer expected = ByteBuffer.wrap((GuardSocket.VERSION + "\n").getBytes(UTF_8));
        ByteBuffer found = ByteBuffer.allocate(expected.remaining());
        channel.read(found);
        return found.flip().equals(expected);
    }

    /**
     * Returns the guard's freezing and renewing. Empty without a guard, and with the launcher of an
     * earlier release, which still runs between a package upgrade and the restart.
     */
    public Optional<GuardedLeases> leases() {
        return leases;
    }

    /** Returns whether a guard listens at this moment. */
    public boolean guarded() {
        return !lost && !closed;
    }

    /**
     * Returns whether a guard is meant to be there; if so and it is not {@link #guarded()}, nothing
     * that needs a lease may be started.
     */
    public boolean required() {
        return channel != null;
    }

    /** Returns what the guard last told of the wire. Any thread. */
    public WireReport heard() {
        return answers.last();
    }

    /** Returns whether the guard last told that the kernel ends addresses by whole seconds only. */
    public boolean ungated() {
        return !heard().gate().isEmpty();
    }

    /** Ends the line. The guard takes that as the end of the node and kills all children. */
    @Override
    public void close() {
        if (channel == null) {
            return;
        }
        synchronized (writing) {
            if (!lost && !closed) {
                flush().ifPresent(why -> LOG.log(System.Logger.Level.DEBUG, why));
            }
            closed = true;
        }
        selector.wakeup();
        Threads.join(reader, 1000);
        release();
    }

    /**
     * Tells the guard one of the lines of its protocol, before this returns: what it must know
     * cannot wait.
     */
    private void send(String line) {
        tell(line, true);
    }

    /**
     * Tells the guard a line soon, on the link's own thread: what many instances say in the same
     * moment goes in one piece, as the kernel's buffer takes few small ones.
     */
    void sendSoon(String line) {
        if (tell(line, false)) {
            selector.wakeup();
        }
    }

    /**
     * This process goes on; to be told several times a second. A guard that misses it, and whose
     * peers ask, ends a process that holds a lease and hangs.
     */
    public void alive() {
        sendSoon("alive");
    }

    /**
     * The instance's leased children may live until {@code validUntil} on this host's monotonic
     * clock.
     */
    public void lease(InstanceName instance, Epoch epoch, Moment validUntil) {
        // 0 is the protocol's word for "no lease".
        long nanos = validUntil.nanos() == 0 ? 1 : validUntil.nanos();
        sendSoon("lease " + instance + " " + epoch + " " + nanos);
        leases.ifPresent(told -> told.leaseSent(instance, epoch));
    }

    /** The instance's leased children may not live: it has no lease here. */
    public void noLease(InstanceName instance, Epoch epoch) {
        sendSoon("lease " + instance + " " + epoch + " 0");
        leases.ifPresent(told -> told.tenureEnded(instance));
    }

    /**
     * The instance's addresses are to be on this host while its lease holds.
     *
     * @param addresses at least one
     */
    public void addresses(
            InstanceName instance, List<VirtualAddress> addresses, DuringMove duringMove) {
        boolean refuse = duringMove == DuringMove.REFUSE && leases.isPresent();
        send("addresses " + instance + " " + list(addresses) + (refuse ? " refuse" : ""));
    }

    /** The instance's addresses are to go at once. */
    public void noAddresses(InstanceName instance) {
        send("noaddresses " + instance);
    }

    /** The instance's addresses are to be announced again: another host finds them elsewhere. */
    public void announce(InstanceName instance) {
        sendSoon("announce " + instance);
    }

    /** These addresses are about to come: the wire is asked who has them. */
    public void probe(List<VirtualAddress> addresses) {
        if (!addresses.isEmpty()) {
            sendSoon("probe " + list(addresses));
        }
    }

    /** These ports of the instance are open to other hosts only while its lease holds. */
    public void ports(InstanceName instance, List<Integer> ports) {
        String numbers = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
        sendSoon(ports.isEmpty() ? "noports " + instance : "ports " + instance + " " + numbers);
    }

    /** Asks what was heard on the wire; {@link #heard} tells soon after. */
    public void look() {
        sendSoon("look");
    }

    /** A child was started. */
    public void child(InstanceName instance, ProcessId process, ChildKind kind) {
        String id = process.pid() + " " + process.startTicks();
        send("child " + instance + " " + id + " " + kind.word());
    }

    /** A child's kind changed, for example at a promotion. */
    public void kind(ProcessId process, ChildKind kind) {
        send("kind " + process.pid() + " " + kind.word());
    }

    /**
     * The guard takes all that lives in this enclosure, now or later, for children. Told again, its
     * kind changes.
     *
     * @param name of an {@link io.understudy.host.process.Enclosure}
     */
    public void group(InstanceName instance, String name, ChildKind kind) {
        send("group " + instance + " " + name + " " + kind.word());
    }

    /** The enclosure is empty. */
    public void ungroup(String name) {
        send("ungroup " + name);
    }

    /** A child has ended. */
    public void gone(ProcessId process) {
        sendSoon("gone " + process.pid());
    }

    private static String list(List<VirtualAddress> addresses) {
        return addresses.stream()
                .map(a -> a.toString().replace(" dev ", "@"))
                .collect(Collectors.joining(","));
    }

    /** Returns whether the link's own thread is to be woken for it. */
    private boolean tell(String line, boolean now) {
        if (lost || closed) {
            return false;
        }
        Optional<String> reason;
        boolean first;
        synchronized (writing) {
            first = pending.size() == 0;
            pending.writeBytes((line + "\n").getBytes(UTF_8));
            reason = now ? flush() : Optional.empty();
            if (now && reason.isEmpty() && pending.size() > 0) {
                reason = Optional.of(UNREAD);
            }
        }
        reason.ifPresent(this::lose);
        return first && !now;
    }

    /** Writes what the kernel takes; says why the guard is lost if it is. */
    private Optional<String> flush() {
        if (pending.size() == 0) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(pending.toByteArray());
        try {
            channel.write(bytes);
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        pending.reset();
        if (!bytes.hasRemaining()) {
            unreadSince = 0;
            return Optional.empty();
        }
        pending.write(bytes.array(), bytes.position(), bytes.remaining());
        long now = System.nanoTime();
        unreadSince = unreadSince == 0 ? now : unreadSince;
        boolean tooLong = now - unreadSince > PATIENCE_NANOS || pending.size() > MOST_PENDING;
        return tooLong ? Optional.of(UNREAD) : Optional.empty();
    }

    private void watch() {
        ByteBuffer bytes = ByteBuffer.allocate(1024);
        try {
            while (!closed && !lost) {
                selector.select(unread ? UNREAD_LOOK_MILLIS : 1000);
                selector.selectedKeys().clear();
                gather();
                Optional<String> reason;
                synchronized (writing) {
                    reason = flush();
                    unread = pending.size() > 0;
                }
                reason.ifPresent(this::lose);
                bytes.clear();
                if (!lost && channel.read(bytes) < 0) {
                    lose("it closed the line");
                }
                answers.take(bytes.flip());
            }
        } catch (IOException e) {
            lose(e.getMessage());
        }
    }

    /** Messages of the same moment go in one piece, and wake this host's guard once. */
    private void gather() {
        boolean some;
        synchronized (writing) {
            some = !unread && !closed && pending.size() > 0;
        }
        if (some) {
            LockSupport.parkNanos(GATHERING_NANOS);
        }
    }

    private void lose(String reason) {
        synchronized (writing) {
            if (lost || closed) {
                return;
            }
            lost = true;
        }
        LOG.log(
                System.Logger.Level.ERROR,
                "the guard is lost ({0}); nothing that needs a lease is started until the node is"
                        + " restarted by ''understudy node''",
                reason);
        selector.wakeup();
        release();
        onLost.run();
    }

    private void release() {
        try {
            channel.close();
            selector.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "closing the line to the guard", e);
        }
    }

    private static void awaitReady(SocketChannel channel, Selector selector, Duration limit)
            throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        ByteBuffer one = ByteBuffer.allocate(1);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (true) {
            one.clear();
            int read = channel.read(one);
            if (read < 0) {
                throw new IOException("it closed the line before it was ready");
            }
            if (read == 1 && one.get(0) == '\n') {
                if ("ready".equals(line.toString(UTF_8).trim())) {
                    return;
                }
                throw new IOException("it said '" + line.toString(UTF_8) + "' instead of 'ready'");
            }
            if (read == 1) {
                line.write(one.get(0));
                continue;
            }
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                throw new IOException("it is not ready after " + limit.toMillis() + " ms");
            }
            selector.select(left);
            selector.selectedKeys().clear();
        }
    }
}
