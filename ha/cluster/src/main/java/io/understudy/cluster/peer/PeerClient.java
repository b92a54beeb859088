package io.understudy.cluster.peer;

import io.understudy.cluster.peer.Dialling.Connection;
import io.understudy.cluster.peer.PeerException.Kind;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.PeerFacts;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Calls the other members. Methods that return a stage do not block; stages complete within the
 * call's limit, exceptionally with {@link PeerException}, on this client's threads: what is chained
 * to them must not block.
 */
public final class PeerClient implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(PeerClient.class.getName());

    /** A peer that has greeted says at once whether a stream or a channel begins. */
    private static final int BEGIN_MILLIS = 10_000;

    private final NodeName self;
    private final Set<Integer> keptPorts = ConcurrentHashMap.newKeySet();
    private final Routes routes;
    private final int peerPort;
    private final Dialling dialling;
    private final Lines lines;
    private final ExecutorService threads;
    private final ScheduledThreadPoolExecutor timer;
    private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();
    private volatile NodeConfiguration node;
    private volatile boolean closed;

    /**
     * @param version what this member runs; empty to leave that out
     */
    public PeerClient(NodeConfiguration node, Secret secret, String version) {
        this.self = node.name();
        this.node = node;
        this.routes = new Routes(node);
        this.peerPort = node.peerPort();
        this.threads = Threads.blocking("understudy-peer-client-" + node.name(), 4);
        this.timer = Threads.scheduler("understudy-peer-client-timer-" + node.name());
        this.dialling =
                new Dialling(
                        PeerServer.tls(secret, node),
                        peer -> Introduction.of(node(), version).to(peer).encoded());
        this.lines = new Lines(dialling, "understudy-peer-line-" + node.name(), threads, timer);
    }

    /** Returns all other members, in the order of this one's node file. */
    public List<NodeName> others() {
        return node.members().stream()
                .map(NodeConfiguration.Member::name)
                .filter(name -> !name.equals(self))
                .toList();
    }

    /** Returns this member's configuration, with the members in force. */
    public NodeConfiguration node() {
        return node;
    }

    /**
     * Calls the members of a cluster whose members or their addresses have changed.
     *
     * @param reconnect whether to introduce this member again to those that stay
     */
    public void useMembers(NodeConfiguration changed, boolean reconnect) {
        List<NodeName> unchanged =
                changed.members().stream()
                        .filter(node.members()::contains)
                        .map(NodeConfiguration.Member::name)
                        .toList();
        routes.useMembers(changed);
        node = changed;
        lines.drop(peer -> reconnect || !unchanged.contains(peer));
        keptPorts.forEach(this::keepOpen);
    }

    /**
     * Says by which networks peers are reached; by that of {@code cluster.members} only until this
     * is called. The order is that of {@link PeerFacts#callAddresses} for calls and {@link
     * PeerFacts#addresses} for streams; what cannot be connected to by one is tried by the next.
     *
     * @param facts of members that are observed; must not block
     */
    public void routeBy(Function<NodeName, Optional<PeerFacts>> facts) {
        routes.observe(facts);
    }

    /**
     * Keeps connections to a port of all other members open from now on: what is asked there after
     * a loss is answered without a handshake first.
     */
    public void keepOpen(int port) {
        keptPorts.add(port);
        others().forEach(
                        peer ->
                                routes.main(peer)
                                        .forEach(address -> lines.keep(peer, address, port)));
    }

    /**
     * Sends a call.
     *
     * @param limit for everything together, connecting included
     */
    public <Q, R> CompletionStage<R> call(
            NodeName peer, PeerEndpoint<Q, R> endpoint, Q body, Duration limit) {
        return exchange(peer, endpoint, body, limit).thenApply(PeerResponse::body);
    }

    /** As {@link #call}, for a caller that must know whether a node or a witness has responded. */
    public <Q, R> CompletionStage<PeerResponse<R>> exchange(
            NodeName peer, PeerEndpoint<Q, R> endpoint, Q body, Duration limit) {
        return send(peer, routes.calls(peer), peerPort, endpoint, body, limit, false);
    }

    /**
     * Sends a call or a node call, and waits for the response.
     *
     * @param limit for a call as a whole; for a node call, for each wait
     * @throws IOException with the {@link PeerException} as its cause, if there is one
     */
    public <Q, R> R ask(NodeName peer, PeerEndpoint<Q, R> endpoint, Q body, Duration limit)
            throws IOException {
        if (endpoint.kind() != PeerEndpoint.Kind.NODE_CALL) {
            return await(call(peer, endpoint, body, limit));
        }
        try (InputStream in = await(stream(peer, endpoint.path(), body, limit))) {
            return PeerJson.read(in.readAllBytes(), endpoint.response());
        }
    }

    /**
     * As {@link #ask}, but empty if the peer is down, cut off, refuses, or does not know the call.
     */
    public <Q, R> Optional<R> tryAsk(
            NodeName peer, PeerEndpoint<Q, R> endpoint, Q body, Duration limit) {
        try {
            return Optional.ofNullable(ask(peer, endpoint, body, limit));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "no answer of " + peer, e);
            return Optional.empty();
        }
    }

    /** Needs no timeout: this client completes every stage within its limit, or when it closes. */
    private static <T> T await(CompletionStage<T> stage) throws IOException {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }

    /** Sends a call to another port of the peer's address, such as the guard's. */
    public <R> CompletionStage<R> callAt(
            NodeName peer, int port, PeerEndpoint<Void, R> endpoint, Duration limit) {
        return send(peer, routes.main(peer), port, endpoint, null, limit, false)
                .thenApply(PeerResponse::body);
    }

    /**
     * As {@link #callAt}, on a connection of its own. The shared one may be waiting for a host that
     * was silent a moment ago.
     */
    public <Q, R> CompletionStage<R> callOnNewConnection(
            NodeName peer, int port, PeerEndpoint<Q, R> endpoint, Q body, Duration limit) {
        return send(peer, routes.main(peer), port, endpoint, body, limit, true)
                .thenApply(PeerResponse::body);
    }

    private <R> CompletionStage<PeerResponse<R>> send(
            NodeName peer,
            List<String> hosts,
            int port,
            PeerEndpoint<?, R> endpoint,
            Object body,
            Duration limit,
            boolean newConnection) {
        String path = endpoint.path();
        byte[] bytes = PeerJson.write(body);
        if (bytes.length > PeerServer.MAXIMUM_BODY) {
            return CompletableFuture.failedFuture(
                    new PeerException(
                            Kind.REFUSED,
                            Phrase.of(
                                    "peer.too-large",
                                    peer,
                                    path,
                                    bytes.length,
                                    PeerServer.MAXIMUM_BODY)));
        }
        long began = System.nanoTime();
        CompletableFuture<PeerResponse<byte[]>> result = wanted(peer, path, limit);
        byHosts(
                peer,
                hosts,
                result,
                host ->
                        (newConnection
                                        ? lines.once(peer, host, port, result)
                                        : lines.to(peer, host, port))
                                .thenCompose(
                                        line ->
                                                line.ask(path, bytes, began, result)
                                                        .thenApply(
                                                                answer ->
                                                                        new PeerResponse<>(
                                                                                answer,
                                                                                line.isToNode()))));
        return result.thenApply(
                answer ->
                        new PeerResponse<>(
                                parse(peer, path, answer.body(), endpoint.response()),
                                answer.fromNode()));
    }

    /**
     * Waits for what a peer answers.
     *
     * @return empty if it is down, cut off, or of a version that does not know the question, or if
     *     this thread is interrupted
     */
    public static <R> Optional<R> answered(
            NodeName peer, CompletionStage<R> answer, Duration limit) {
        try {
            return Optional.ofNullable(
                    answer.toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "no answer of " + peer, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /**
     * Opens a peer's stream; blocks until it begins.
     *
     * @param limit for the stream to open, and later for each wait for more of it
     * @return a stream of which a cut, a stall or an error at the other side is an {@link
     *     IOException}, never an early end; to be closed by the caller
     */
    public <Q> InputStream open(
            NodeName peer, PeerEndpoint<Q, InputStream> endpoint, Q body, Duration limit)
            throws IOException {
        return await(stream(peer, endpoint.path(), body, limit));
    }

    private CompletionStage<InputStream> stream(
            NodeName peer, String path, Object body, Duration limit) {
        byte[] bytes = PeerJson.write(body);
        CompletableFuture<InputStream> result = wanted(peer, path, limit);
        byHosts(
                peer,
                routes.streams(peer),
                result,
                host -> lines.run(() -> stream(peer, host, new Call(path, bytes), limit, result)));
        return result;
    }

    /**
     * Opens a channel to a peer, as {@link PeerServer#handleChannel} hands it over there; blocks.
     *
     * @return to be closed by the caller
     * @throws PeerException if there is none
     */
    public PeerChannel channel(NodeName peer, PeerEndpoint<Void, PeerChannel> endpoint) {
        boolean data = endpoint.kind() == PeerEndpoint.Kind.CHANNEL;
        // Votes avoid the direct link: a node that clients do not reach must keep no lease.
        List<String> hosts = data ? routes.streams(peer) : routes.main(peer);
        PeerException last =
                new PeerException(Kind.FAILED, Phrase.of("peer.not-a-member", peer, self));
        for (String host : hosts) {
            try {
                Connection connection = dialling.open(peer, host, peerPort);
                if (data) {
                    requireNode(peer, connection);
                }
                begin(peer, connection, Frame.Kind.CHANNEL, new Call(endpoint.path(), new byte[0]));
                return new PeerChannel(peer, connection);
            } catch (PeerException e) {
                last = e;
                if (e.kind() != Kind.NOT_CONNECTED) {
                    break;
                }
            }
        }
        throw last;
    }

    /** A stream has a connection of its own: what is large must not hold up what is urgent. */
    private InputStream stream(
            NodeName peer, String host, Call call, Duration limit, CompletableFuture<?> wanted) {
        Connection connection = openWithRetry(peer, host, wanted);
        wanted.whenComplete(
                (stream, error) -> {
                    if (error != null) {
                        connection.close();
                    }
                });
        requireNode(peer, connection);
        begin(peer, connection, Frame.Kind.STREAM, call);
        return new FramedInput(
                connection, Phrase.of("peer.path-of", call.path(), peer), limit, timer);
    }

    /**
     * One lost packet uses up the time for connecting, and an operator's command has no next round.
     */
    private Connection openWithRetry(NodeName peer, String host, CompletableFuture<?> wanted) {
        try {
            return dialling.open(peer, host, peerPort);
        } catch (PeerException e) {
            if (wanted.isDone()
                    || !(e.getCause() instanceof SocketTimeoutException)
                    || routes.streams(peer).size() > 1) {
                throw e;
            }
            return dialling.open(peer, host, peerPort);
        }
    }

    /** Closes the connection to a member that is no node: data is for those only. */
    private static void requireNode(NodeName peer, Connection connection) {
        if (!connection.node()) {
            connection.close();
            throw new PeerException(Kind.REFUSED, Phrase.of("peer.not-a-node", peer));
        }
    }

    /** Asks for what a connection is to be used for, and closes it if that is not given. */
    private static void begin(NodeName peer, Connection connection, Frame.Kind kind, Call call) {
        try {
            // It may hang by now, or its host be gone without a word.
            connection.plain().setSoTimeout(BEGIN_MILLIS);
            new Frame(kind, 0, call.encoded()).write(connection.out());
            connection.out().flush();
            Frame first = Frame.read(connection.in());
            connection.plain().setSoTimeout(0);
            switch (first.kind()) {
                case ANSWER -> {
                    return;
                }
                case REFUSAL -> throw new PeerException(Kind.REFUSED, first.message());
                default ->
                        throw new PeerException(
                                Kind.FAILED,
                                Phrase.of("peer.failed", peer, call.path(), first.message()));
            }
        } catch (IOException e) {
            connection.close();
            throw new PeerException(
                    Kind.UNREACHABLE, Phrase.of("peer.not-begun", call.path(), peer, e), e);
        } catch (PeerException e) {
            connection.close();
            throw e;
        }
    }

    private <R> R parse(NodeName peer, String path, byte[] answer, Class<R> reply) {
        try {
            return PeerJson.read(answer, reply);
        } catch (IOException e) {
            throw new PeerException(
                    Kind.FAILED,
                    Phrase.of("peer.wrong-answer", peer, path, reply.getSimpleName(), e),
                    e);
        }
    }

    /** Returns what is completed by its limit at the latest. */
    private <R> CompletableFuture<R> wanted(NodeName peer, String path, Duration limit) {
        CompletableFuture<R> result = new CompletableFuture<>();
        underWay.add(result);
        PeerException late = PeerException.late(peer, path, limit);
        Future<?> expiry;
        try {
            expiry =
                    timer.schedule(
                            () -> result.completeExceptionally(late),
                            limit.toNanos(),
                            TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            expiry = CompletableFuture.completedFuture(null);
        }
        if (closed) {
            result.completeExceptionally(closed(path));
        }
        Future<?> scheduled = expiry;
        result.whenComplete(
                (answer, error) -> {
                    scheduled.cancel(false);
                    underWay.remove(result);
                });
        return result;
    }

    /** Completes {@code result} with what one of the peer's addresses gives. */
    private <R> void byHosts(
            NodeName peer,
            List<String> hosts,
            CompletableFuture<R> result,
            Function<String, CompletableFuture<R>> attempt) {
        if (hosts.isEmpty()) {
            result.completeExceptionally(
                    new PeerException(Kind.FAILED, Phrase.of("peer.not-a-member", peer, self)));
        }
        if (result.isDone()) {
            return;
        }
        Routes.first(hosts, attempt)
                .whenComplete(
                        (answer, error) -> {
                            if (error != null) {
                                result.completeExceptionally(PeerException.unwrapped(error));
                            } else if (!result.complete(answer)
                                    && answer instanceof FramedInput unread) {
                                unread.discard();
                            }
                        });
    }

    private static PeerException closed(String path) {
        return new PeerException(Kind.UNREACHABLE, Phrase.of("peer.stopping", path));
    }

    /** Completes calls under way exceptionally and ends the client's threads. */
    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        for (CompletableFuture<?> call : underWay) {
            call.completeExceptionally(closed("…"));
        }
        lines.close();
        threads.shutdownNow();
    }
}
