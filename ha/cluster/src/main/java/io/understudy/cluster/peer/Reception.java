package io.understudy.cluster.peer;

import io.understudy.cluster.peer.Dialling.Connection;
import io.understudy.cluster.tls.MemberTls;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.ResourceStack;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Finds out who has connected. A stranger gets no further, and can hold up no member: each address
 * has a few greetings under way at a time, and each of those has two seconds.
 */
final class Reception {

    private static final System.Logger LOG = System.getLogger(Reception.class.getName());
    private static final long GREETING_MILLIS = 2_000;
    private static final int GREETINGS = 32;
    private static final int TOLD = 256;
    private static final int BUFFER = 64 * 1024;

    private final MemberTls tls;
    private final PeerCounters counters;
    private final ScheduledExecutorService timer;
    private final Map<String, Integer> greeting = new ConcurrentHashMap<>();
    private final Set<String> told = ConcurrentHashMap.newKeySet();

    Reception(MemberTls tls, PeerCounters counters, ScheduledExecutorService timer) {
        this.tls = tls;
        this.counters = counters;
        this.timer = timer;
    }

    /**
     * A member that is connected.
     *
     * @param name proven by the cluster's secret
     * @param introduction what it says of itself
     */
    record Guest(NodeName name, String introduction, Connection connection) {}

    /** Returns whether one more connection of this address may greet; {@link #over} must follow. */
    boolean admits(Socket plain) {
        return greeting.merge(address(plain), 1, Integer::sum) <= GREETINGS;
    }

    /** Says that a connection greets no more, whatever came of it. */
    void over(Socket plain) {
        greeting.computeIfPresent(address(plain), (at, now) -> now > 1 ? now - 1 : null);
    }

    /** Returns who it is; empty for strangers, and for who only looks whether the port is there. */
    Optional<Guest> greet(Socket plain) {
        Future<?> late = null;
        try {
            late =
                    timer.schedule(
                            () -> ResourceStack.closeQuietly(plain),
                            GREETING_MILLIS,
                            TimeUnit.MILLISECONDS);
            plain.setTcpNoDelay(true);
            SSLSocket socket = tls.answer(plain);
            DataInputStream in =
                    new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER));
            DataOutputStream out =
                    new DataOutputStream(
                            new BufferedOutputStream(socket.getOutputStream(), BUFFER));
            Optional<NodeName> name = member(plain, socket);
            Frame hello = Frame.read(in);
            Frame.of(name.isPresent() ? Frame.Kind.WELCOME : Frame.Kind.STRANGER).write(out);
            out.flush();
            if (name.isEmpty()) {
                return Optional.empty();
            }
            Connection connection = new Connection(plain, in, out, tls.isNode(socket));
            return Optional.of(new Guest(name.get(), hello.text(), connection));
        } catch (SSLException e) {
            if (!(e.getCause() instanceof IOException)) {
                counters.notAuthentic.increment();
                tell(plain, "they are not encrypted.");
            }
            return Optional.empty();
        } catch (EOFException | SocketException ended) {
            // A peer looks like this whether the port is held.
            return Optional.empty();
        } catch (IOException | RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "A greeting broke off", e);
            return Optional.empty();
        } finally {
            if (late != null) {
                late.cancel(false);
            }
        }
    }

    private Optional<NodeName> member(Socket plain, SSLSocket socket) throws IOException {
        try {
            return Optional.of(tls.peer(socket));
        } catch (MemberTls.StrangerException e) {
            counters.notAuthentic.increment();
            tell(
                    plain,
                    "not made with this cluster's secret. If it is a member, compare"
                            + " cluster.secret-file and cluster.name of both.");
            return Optional.empty();
        }
    }

    private void tell(Socket plain, String why) {
        String who = address(plain);
        if (told.size() < TOLD && told.add(who)) {
            LOG.log(System.Logger.Level.WARNING, "Calls from {0} are refused: {1}", who, why);
        }
    }

    private static String address(Socket plain) {
        return plain.getInetAddress().getHostAddress();
    }
}
