package io.understudy.cluster.heartbeat;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.trouble.SystemError;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.Loss;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.time.Moment;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Proves that a peer's process is gone: its host refuses the connection to the peer port, which the
 * process holds as long as it lives, and the guard's port is refused too or the guard says, signed
 * with the cluster's secret, that everything is stopped. A process that hangs does not pass: the
 * kernel accepts for it. No answer proves nothing.
 *
 * <p>For a process that hangs the guard, which need not hang with it, is asked to end it: where
 * this member is ready to go on in its place ({@link #fenceWhere}), and only if the guard finds for
 * itself that the process has not moved for most of a lease. What is ended is proven gone by the
 * next question.
 *
 * <p>A firewall that <em>rejects</em> (rather than drops) both ports looks like a refusal; the
 * heartbeat ends such a proof as soon as beats come through again, and a voter that still hears the
 * accused does not believe it.
 */
public final class ProofOfDeath implements DeathProof, HeartbeatListener, AutoCloseable {

    /** Asks a node's guard whether everything there has stopped. */
    public static final PeerEndpoint<Void, GuardAnswer> GUARD =
            PeerEndpoint.memberCall("/guard", Void.class, GuardAnswer.class);

    /** Has a node's guard end a server process that hangs. */
    public static final PeerEndpoint<Void, GuardAnswer> FENCE =
            PeerEndpoint.memberCall("/guard/fence", Void.class, GuardAnswer.class);

    private static final System.Logger LOG = System.getLogger(ProofOfDeath.class.getName());
    private static final int THREADS = 4;

    /**
     * The kernel gives up a connection after 3 s at the earliest. Where the locale's character set
     * lacks the letters of its language, that error and a refusal both read as question marks.
     */
    private static final long BEFORE_ANY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The answer of a host at a port. */
    private enum Port {
        REFUSED,
        ACCEPTED,
        /** Nothing, or that the host is not there. */
        SILENT
    }

    private final Map<NodeName, String> addresses = new ConcurrentHashMap<>();
    private final int peerPort;
    private final int guardPort;
    private final PeerClient client;
    private final Duration limit;
    private final LongSupplier nanoTime;
    private final ThreadPoolExecutor threads;
    private final Losses losses;
    private final TakeoverNotices notices;
    private final Map<NodeName, Moment> confirmedByGuard = new ConcurrentHashMap<>();
    private volatile Predicate<NodeName> mayFence = peer -> false;

    /**
     * What a guard answers at {@code GET /guard} and {@code POST /guard/fence}.
     *
     * @param node whose guard it is
     * @param jvm alive or dead
     * @param stopped whether the JVM is dead and every registered child gone
     * @param hung whether the guard ended it because it hung
     */
    public record GuardAnswer(String node, String jvm, boolean stopped, boolean hung) {}

    /**
     * @param node this member
     * @param client asks the guards; closed by its owner
     * @param limit for each connection and answer; short, 200 ms by default
     * @param nanoTime the monotonic clock
     */
    public ProofOfDeath(
            NodeConfiguration node, PeerClient client, Duration limit, LongSupplier nanoTime) {
        addMembers(node);
        this.peerPort = node.peerPort();
        this.guardPort = node.guardPort();
        this.client = client;
        this.limit = limit;
        this.nanoTime = nanoTime;
        this.losses = new Losses(nanoTime);
        this.notices = new TakeoverNotices(client, guardPort);
        this.threads = Threads.unqueued("understudy-proof-" + node.name(), THREADS);
        // Learned now, so that the first proof does not wait for it.
        SystemError.CONNECTION_REFUSED.text();
        // No handshake may lie between a loss and its proof.
        client.keepOpen(guardPort);
        client.keepOpen(peerPort);
    }

    /**
     * Says where a peer that hangs is to be ended by its guard; nowhere until this is called.
     *
     * @param ready whether this member would go on at once with what the peer holds; called on the
     *     threads of this proof
     */
    public void fenceWhere(Predicate<NodeName> ready) {
        mayFence = Objects.requireNonNull(ready, "ready");
    }

    /** Returns the notices, which go with each question, and once more when a peer is heard. */
    public TakeoverNotices notices() {
        return notices;
    }

    /** Learns the addresses of new members. */
    public void addMembers(NodeConfiguration node) {
        node.members().forEach(member -> addresses.put(member.name(), member.address()));
    }

    /** Returns whether a peer is gone by its guard's signed answer, not only by refused ports. */
    public boolean isConfirmedByGuard(PeerFacts peer) {
        return peer.since().equals(confirmedByGuard.get(peer.name()));
    }

    /** Returns what the questions found out of how a peer was lost; empty: nothing. */
    public Optional<Loss> loss(NodeName peer) {
        return losses.of(peer);
    }

    /** A peer that is heard again has not been lost; the next time it is in a way of its own. */
    @Override
    public void contactChanged(PeerFacts facts) {
        if (facts.contact() == Contact.HEARD) {
            losses.forget(facts.name());
            notices.send(facts.name(), true);
        }
    }

    @Override
    public CompletionStage<Optional<Moment>> ask(NodeName peer) {
        Moment before = new Moment(nanoTime.getAsLong());
        return soon(
                peer,
                answered -> {
                    if (answered == Port.REFUSED) {
                        return;
                    }
                    notices.send(peer, answered == Port.ACCEPTED);
                    if (mayFence.test(peer)) {
                        fence(peer);
                    }
                },
                before);
    }

    @Override
    public void lookAgain(NodeName peer) {
        soon(peer, answered -> {}, new Moment(nanoTime.getAsLong()));
    }

    private CompletionStage<Optional<Moment>> soon(
            NodeName peer, Consumer<Port> then, Moment before) {
        CompletableFuture<Optional<Moment>> result = new CompletableFuture<>();
        try {
            threads.execute(() -> then.accept(ask(peer, before, result)));
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "too many proofs under way", e);
            result.complete(Optional.empty());
        }
        return result;
    }

    /** Returns what the peer port answered. */
    private Port ask(NodeName peer, Moment before, CompletableFuture<Optional<Moment>> result) {
        Port answered = knock(peer, peerPort);
        if (answered != Port.REFUSED) {
            if (answered == Port.ACCEPTED) {
                losses.accepted(peer);
            } else {
                losses.silent(peer);
                askWhetherItHangs(peer);
            }
            result.complete(Optional.empty());
        } else if (knock(peer, guardPort) == Port.REFUSED) {
            losses.ended(peer);
            result.complete(Optional.of(before));
        } else {
            client.callAt(peer, guardPort, GUARD, limit)
                    .whenComplete(
                            (answer, error) -> {
                                boolean its = answer != null && peer.value().equals(answer.node());
                                boolean stopped = its && answer.stopped();
                                if (its) {
                                    losses.guarded(peer, answer.hung());
                                }
                                if (stopped) {
                                    confirmedByGuard.put(peer, before);
                                }
                                result.complete(stopped ? Optional.of(before) : Optional.empty());
                            });
        }
        return answered;
    }

    /**
     * The kernel stops accepting connections for a hung server when its backlog is full, which
     * these questions achieve within seconds. Only its guard can then tell it from a lost host.
     */
    private void askWhetherItHangs(NodeName peer) {
        client.callAt(peer, guardPort, GUARD, limit).thenAccept(answer -> noteHang(peer, answer));
    }

    private void noteHang(NodeName peer, GuardAnswer answer) {
        if (answer == null || !peer.value().equals(answer.node())) {
            return;
        }
        if (answer.hung()) {
            losses.guarded(peer, true);
        } else if ("alive".equals(answer.jvm())) {
            losses.accepted(peer);
        }
    }

    private void fence(NodeName peer) {
        client.callAt(peer, guardPort, FENCE, limit)
                .whenComplete(
                        (answer, error) -> {
                            // The guard forgets the hang as soon as it starts another server.
                            noteHang(peer, answer);
                            LOG.log(
                                    System.Logger.Level.DEBUG,
                                    "asked the guard of {0} to end a process that hangs: {1}",
                                    peer,
                                    error == null ? answer : error.getMessage());
                        });
    }

    private Port knock(NodeName peer, int port) {
        long began = System.nanoTime();
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(addresses.get(peer), port), (int) limit.toMillis());
            return Port.ACCEPTED;
        } catch (ConnectException e) {
            // Other reasons (timed out, host down) come with other words and prove nothing.
            boolean refused =
                    SystemError.CONNECTION_REFUSED.isIn(e.getMessage())
                            && System.nanoTime() - began < BEFORE_ANY_TIMEOUT_NANOS;
            return refused ? Port.REFUSED : Port.SILENT;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.TRACE, "no proof about " + peer, e);
            return Port.SILENT;
        }
    }

    /** Ends the threads; questions under way end without proof. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
