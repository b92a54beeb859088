package io.understudy.cluster.peer;

import io.understudy.cluster.peer.Reception.Guest;
import io.understudy.cluster.tls.MemberTls;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Answers the calls of the other members, by encrypted connections on which both ends are proven;
 * see {@link MemberTls} and {@link Frame}. While this is open it holds its TCP port: a refused
 * connection is a peer's first half of the proof that this process is gone, so it is to be closed
 * last.
 */
public final class PeerServer implements AutoCloseable {

    /** No body but a stream's may be larger. */
    public static final int MAXIMUM_BODY = 1024 * 1024;

    /** The path at which a member asks whether it may start. */
    public static final String ADMISSION_PATH = "/introduce";

    /** The path at which a member names its disk before it votes. */
    public static final String ENROLMENT_PATH = "/member/disk";

    private static final System.Logger LOG = System.getLogger(PeerServer.class.getName());
    private static final int THREADS = 16;
    private static final int WAITING = 256;
    private static final int CONNECTIONS = 256;
    private static final int STREAMS = 6;
    private static final Duration STREAM_STALL = Duration.ofMinutes(1);
    private static final Duration ANSWER_STALL = Duration.ofSeconds(10);

    /** Callers look after their connections every five seconds. */
    private static final int SILENCE_MILLIS = 30_000;

    private final NodeConfiguration node;
    private final Gate gate;
    private final PeerCounters counters = new PeerCounters();
    private final Map<String, PeerHandler<byte[], ?>> handlers = new ConcurrentHashMap<>();
    private final Map<String, PeerStreamHandler<byte[]>> streams = new ConcurrentHashMap<>();
    private final Map<String, Duration> stallLimits = new ConcurrentHashMap<>();
    private final Map<String, PeerChannelHandler> channels = new ConcurrentHashMap<>();
    private final Set<String> forAllMembers = ConcurrentHashMap.newKeySet();
    private final Semaphore streamPermits = new Semaphore(STREAMS);
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final Reception reception;
    private final Doors doors;
    private final ThreadPoolExecutor threads;
    private final ExecutorService listeners;
    private final ScheduledExecutorService scheduler;

    /**
     * Binds the peer port; nothing is answered until {@link #start}.
     *
     * @param version what this member runs: callers too far apart are refused
     * @throws IOException if the port cannot be bound; the message names address and port
     */
    public PeerServer(NodeConfiguration node, Secret secret, String version) throws IOException {
        this(node, node.peerPort(), secret, version);
    }

    /**
     * Binds another port with the same protocol, for the guard.
     *
     * @param port TCP port on the member's address
     * @throws IOException if the port cannot be bound; the message names address and port
     */
    public PeerServer(NodeConfiguration node, int port, Secret secret) throws IOException {
        this(node, port, secret, "");
    }

    private PeerServer(NodeConfiguration node, int port, Secret secret, String version)
            throws IOException {
        this.node = node;
        this.gate = new Gate(node, version);
        this.threads =
                Threads.prestarted("understudy-peer-server-" + node.name(), THREADS, WAITING);
        String guests = "understudy-peer-guest-" + node.name();
        this.listeners = Threads.unqueued(guests, CONNECTIONS);
        this.scheduler = Threads.scheduler("understudy-peer-server-watch-" + node.name());
        this.reception = new Reception(tls(secret, node), counters, scheduler);
        try {
            this.doors = new Doors(node, port, this::receive, Threads.named(guests), scheduler);
        } catch (IOException e) {
            end();
            throw e;
        }
    }

    /** Returns what proves this member to others, and others to it. */
    static MemberTls tls(Secret secret, NodeConfiguration node) {
        String cluster = " certificates of cluster " + node.clusterName();
        return new MemberTls(
                secret.derive("members'" + cluster),
                secret.onlyOfNodes().map(own -> own.derive("nodes'" + cluster)),
                node.name());
    }

    /** Begins to answer. */
    public void start() {
        doors.start();
    }

    /**
     * Answers an endpoint's calls, before or after {@link #start}.
     *
     * @throws IllegalStateException if the endpoint has a handler already
     */
    public <Q, R> void handle(PeerEndpoint<Q, R> endpoint, PeerHandler<Q, R> handler) {
        PeerHandler<byte[], R> parsing = json -> handler.handle(PeerRequest.read(endpoint, json));
        if (endpoint.kind() == PeerEndpoint.Kind.MEMBER_CALL) {
            forAllMembers.add(endpoint.path());
        }
        if (endpoint.kind() == PeerEndpoint.Kind.NODE_CALL) {
            add(
                    streams,
                    endpoint.path(),
                    (json, out) -> out.write(PeerJson.write(parsing.handle(json))));
        } else {
            add(handlers, endpoint.path(), parsing);
        }
    }

    /** Answers with streams whose reader may pause for longer than the usual minute. */
    public <Q> void handleSlowStream(
            PeerEndpoint<Q, InputStream> endpoint,
            Duration stallLimit,
            PeerStreamHandler<Q> handler) {
        stallLimits.put(endpoint.path(), stallLimit);
        handleStream(endpoint, handler);
    }

    /** Answers with streams. At most six streams and node calls run at a time; more are refused. */
    public <Q> void handleStream(
            PeerEndpoint<Q, InputStream> endpoint, PeerStreamHandler<Q> handler) {
        add(
                streams,
                endpoint.path(),
                (json, out) -> handler.handle(PeerRequest.read(endpoint, json), out));
    }

    /** Hands over the channels that peers open. */
    public void handleChannel(
            PeerEndpoint<Void, PeerChannel> endpoint, PeerChannelHandler handler) {
        if (endpoint.kind() == PeerEndpoint.Kind.MEMBER_CHANNEL) {
            forAllMembers.add(endpoint.path());
        }
        add(channels, endpoint.path(), handler);
    }

    private static <T> void add(Map<String, T> all, String path, T handler) {
        if (all.putIfAbsent(path, handler) != null) {
            throw new IllegalStateException("peer path " + path + " has a handler already");
        }
    }

    /**
     * Names a further rule by which calls are refused: caller and path in, why out. Asked on
     * threads of this server at every call: must not block.
     */
    public void refuse(BiFunction<NodeName, String, Optional<Phrase>> rule) {
        gate.refuse(rule);
    }

    /** Accepts the members of a cluster whose witness was added or removed. */
    public void useMembers(NodeConfiguration changed) {
        gate.useMembers(changed);
    }

    /**
     * Names the rule that is asked before a member is refused for its address. If it agrees, the
     * member is expected at that address from then on.
     */
    public void allowMoves(Predicate<NodeConfiguration.Member> rule) {
        gate.allowMoves(rule);
    }

    /** Names where to look for changed members before a call is refused. */
    public void reloadMembersBy(Supplier<Optional<NodeConfiguration>> source) {
        gate.reloadBy(source);
    }

    /**
     * Names what hears of members that are refused because they contradict this one's node file;
     * each kind once in five minutes. Called on threads of this server: must not block.
     */
    public void whenRefused(RefusalListener listener) {
        gate.listen(
                refused ->
                        listener.refused(
                                refused.member(),
                                refused.why().name(),
                                refused.theirs(),
                                refused.ours()));
    }

    /** Hears of refused members. */
    @FunctionalInterface
    public interface RefusalListener {
        /**
         * @param member the name it gives
         * @param code of the event that tells of it
         * @param theirs what it says of itself
         * @param ours what is known here
         */
        void refused(NodeName member, String code, String theirs, String ours);
    }

    /** Returns what was seen so far. */
    public PeerCounters counters() {
        return counters;
    }

    /** On a door's thread: must not wait for who has come. */
    private void receive(Socket plain) {
        connections.add(plain);
        try {
            if (reception.admits(plain)) {
                listeners.execute(() -> serve(plain));
                return;
            }
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "Too many connections, or stopping", e);
        }
        reception.over(plain);
        leave(plain);
    }

    private void leave(Socket plain) {
        ResourceStack.closeQuietly(plain);
        connections.remove(plain);
    }

    private void serve(Socket plain) {
        try {
            Optional<Guest> guest;
            try {
                guest = reception.greet(plain);
            } finally {
                reception.over(plain);
            }
            if (guest.isPresent()) {
                plain.setSoTimeout(SILENCE_MILLIS);
                listen(plain, guest.get());
            }
        } catch (Frame.TooLargeException e) {
            counters.tooLarge.increment();
            LOG.log(System.Logger.Level.WARNING, "A member's call is refused", e);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A member's connection ended", e);
        } finally {
            leave(plain);
        }
    }

    private void listen(Socket plain, Guest guest) throws IOException {
        try (StallWatch watch =
                new StallWatch(scheduler, ANSWER_STALL, () -> ResourceStack.closeQuietly(plain))) {
            AnswerWriter answers = new AnswerWriter(guest.connection().out(), watch);
            while (true) {
                Frame frame = Frame.read(guest.connection().in());
                switch (frame.kind()) {
                    case PING -> answers.send(Frame.of(Frame.Kind.PONG));
                    case CALL -> handOver(guest, frame, answers);
                    case STREAM -> {
                        stream(plain, guest, Call.decode(frame.content()), answers);
                        return;
                    }
                    case CHANNEL -> {
                        channel(guest, Call.decode(frame.content()).path(), answers);
                        return;
                    }
                    default -> throw new IOException("a frame that asks nothing");
                }
            }
        }
    }

    private void handOver(Guest guest, Frame frame, AnswerWriter answers) throws IOException {
        Call call = Call.decode(frame.content());
        try {
            threads.execute(() -> answers.offer(answer(guest, call, frame.number())));
        } catch (RejectedExecutionException e) {
            Phrase why = Phrase.of("peer.calls-waiting", node.name(), WAITING);
            answers.send(Frame.error(Frame.Kind.FAILURE, frame.number(), why));
        }
    }

    private Frame answer(Guest guest, Call call, long number) {
        PeerHandler<byte[], ?> handler = handlers.get(call.path());
        Optional<Phrase> refusal = refusal(guest, call.path(), handlers);
        if (refusal.isPresent()) {
            return Frame.error(Frame.Kind.REFUSAL, number, refusal.get());
        }
        if (handler == null) {
            return Frame.error(Frame.Kind.FAILURE, number, unknown(call.path()));
        }
        try {
            byte[] body =
                    PeerJson.write(
                            handler.handle(
                                    new PeerRequest<>(
                                            guest.name(), guest.connection().node(), call.body())));
            if (body.length > MAXIMUM_BODY) {
                throw new IllegalStateException("the answer has " + body.length + " bytes");
            }
            counters.answered.increment();
            return new Frame(Frame.Kind.ANSWER, number, body);
        } catch (PeerRefusal e) {
            return Frame.error(Frame.Kind.REFUSAL, number, e.phrase());
        } catch (Exception e) {
            counters.failed.increment();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The call " + call.path() + " of " + guest.name() + " failed",
                    e);
            return Frame.error(Frame.Kind.FAILURE, number, Trouble.describe(e));
        }
    }

    private Optional<Phrase> refusal(Guest guest, String path, Map<String, ?> known) {
        boolean forNodes = known.containsKey(path) && !forAllMembers.contains(path);
        return gate.refusal(guest.name(), guest.introduction(), path)
                .or(
                        () ->
                                forNodes && !guest.connection().node()
                                        ? Optional.of(
                                                Phrase.of(
                                                        "peer.caller-not-a-node",
                                                        guest.name(),
                                                        node.name()))
                                        : Optional.empty());
    }

    private Phrase unknown(String path) {
        return Phrase.of("peer.unknown-path", node.name(), path);
    }

    /** Returns what answers to this path, or tells the caller why nothing does. */
    private <T> Optional<T> handler(
            Map<String, T> all, Guest guest, String path, AnswerWriter answers) throws IOException {
        T handler = all.get(path);
        Optional<Phrase> refusal = refusal(guest, path, all);
        if (refusal.isPresent()) {
            answers.send(Frame.error(Frame.Kind.REFUSAL, 0, refusal.get()));
            return Optional.empty();
        }
        if (handler == null) {
            answers.send(Frame.error(Frame.Kind.FAILURE, 0, unknown(path)));
        }
        return Optional.ofNullable(handler);
    }

    private void channel(Guest guest, String path, AnswerWriter answers) throws IOException {
        Optional<PeerChannelHandler> handler = handler(channels, guest, path, answers);
        if (handler.isPresent()) {
            answers.send(Frame.of(Frame.Kind.ANSWER));
            handler.get().handle(new PeerChannel(guest.name(), guest.connection()));
        }
    }

    private void stream(Socket plain, Guest guest, Call call, AnswerWriter answers)
            throws IOException {
        Optional<PeerStreamHandler<byte[]>> handler = handler(streams, guest, call.path(), answers);
        if (handler.isEmpty()) {
            return;
        }
        if (streamPermits.tryAcquire()) {
            try {
                answers.send(Frame.of(Frame.Kind.ANSWER));
                stream(plain, guest, call, handler.get());
            } finally {
                streamPermits.release();
            }
        } else {
            Phrase why = Phrase.of("peer.too-many-streams", STREAMS);
            answers.send(Frame.error(Frame.Kind.REFUSAL, 0, why));
        }
    }

    private void stream(Socket plain, Guest guest, Call call, PeerStreamHandler<byte[]> handler)
            throws IOException {
        // Closing it is what ends a write that the reader never takes.
        Duration limit = stallLimits.getOrDefault(call.path(), STREAM_STALL);
        try (StallWatch watch =
                new StallWatch(scheduler, limit, () -> ResourceStack.closeQuietly(plain))) {
            FramedOutput out = new FramedOutput(guest.connection().out(), watch);
            try {
                handler.handle(
                        new PeerRequest<>(guest.name(), guest.connection().node(), call.body()),
                        out);
                out.end();
                counters.answered.increment();
            } catch (Exception e) {
                counters.failed.increment();
                if (watch.stalled()) {
                    throw new IOException(guest.name() + " took nothing for " + limit, e);
                }
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The stream " + call.path() + " to " + guest.name() + " failed",
                        e);
                out.fail(Frame.error(Frame.Kind.FAILURE, 0, Phrase.cause(e)));
            }
        }
    }

    /** Frees the port at once, ends running handlers by interruption and the threads with them. */
    @Override
    public void close() {
        doors.close();
        connections.forEach(ResourceStack::closeQuietly);
        end();
    }

    private void end() {
        threads.shutdownNow();
        listeners.shutdownNow();
        scheduler.shutdownNow();
    }
}
