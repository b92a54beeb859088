package io.understudy.node.hostcheck;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.node.NodeName;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/** Runs a {@link HostCheck} on several nodes at once. Thread-safe. */
public final class HostCheckRunner implements AutoCloseable {

    /** Long, because a busy host is still fit. A node that is off is given up within seconds. */
    static final Duration DEADLINE = Duration.ofSeconds(30);

    private static final PeerEndpoint<Request, Reply> CHECK =
            PeerEndpoint.nodeCall("/host/check", Request.class, Reply.class);
    private static final long RETRY_MILLIS = 500;
    private static final int THREADS = 4;
    private static final int QUEUED = 256;

    /** On the wire. */
    record Request(String check, String question) {}

    /** On the wire: the facts, or why there are none. */
    record Reply(String facts, Phrase problem) {}

    private final PeerClient client;
    private final Predicate<NodeName> recentlyHeard;
    private final Map<String, HostCheck.Collector<String, String>> collectors =
            new ConcurrentHashMap<>();
    private final ThreadPoolExecutor threads =
            Threads.shrinking("understudy-host-check", THREADS, QUEUED);

    /**
     * Answers other nodes from now on.
     *
     * @param recentlyHeard whether a node whose connection fails is worth another attempt
     */
    public HostCheckRunner(
            PeerServer server, PeerClient client, Predicate<NodeName> recentlyHeard) {
        this.client = client;
        this.recentlyHeard = recentlyHeard;
        server.handle(CHECK, request -> answer(request.body()));
    }

    /** Names what answers a check for this host. */
    public <Q, F> void register(HostCheck<Q, F> check, HostCheck.Collector<Q, F> collector) {
        collectors.put(
                check.name(),
                question -> write(collector.collect(read(question, check.question()))));
    }

    private Reply answer(Request request) {
        HostCheck.Collector<String, String> collector = collectors.get(request.check());
        try {
            return collector == null
                    ? new Reply(null, Phrase.of("host-check.unknown"))
                    : new Reply(collector.collect(request.question()), null);
        } catch (IOException e) {
            return new Reply(null, Trouble.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply(null, Phrase.of("service.node-stopping"));
        }
    }

    /**
     * Asks these nodes. Blocks for this host's own check, and for the others until the deadline.
     */
    public <Q, F> HostAnswers<F> ask(
            HostCheck<Q, F> check, Collection<NodeName> nodes, Q question) {
        NodeName self = client.node().name();
        Request request = new Request(check.name(), write(question));
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        Map<NodeName, Future<Reply>> replies = new LinkedHashMap<>();
        for (NodeName node : nodes) {
            replies.computeIfAbsent(
                    node,
                    any ->
                            node.equals(self)
                                    ? new FutureTask<>(() -> answer(request))
                                    : threads.submit(() -> call(node, request, deadline)));
        }
        if (replies.get(self) instanceof Runnable own) {
            own.run();
        }
        HostAnswers<F> answers = new HostAnswers<>(new LinkedHashMap<>(), new LinkedHashMap<>());
        replies.forEach(
                (node, reply) -> {
                    try {
                        answers.facts().put(node, read(await(reply, deadline), check.facts()));
                    } catch (IOException e) {
                        answers.silent().put(node, Phrase.cause(e));
                    }
                });
        return answers;
    }

    private Reply call(NodeName node, Request request, long deadline)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return client.ask(node, CHECK, request, DEADLINE);
            } catch (IOException e) {
                if (!isTransient(e)
                        || !recentlyHeard.test(node)
                        || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    /** A busy host is late with its handshake, or has no stream free. */
    private static boolean isTransient(IOException e) {
        return e.getCause() instanceof PeerException failure
                && failure.kind() != PeerException.Kind.FAILED
                && !(failure.getCause() instanceof ConnectException);
    }

    private static String await(Future<Reply> pending, long deadline) throws IOException {
        try {
            Reply reply = pending.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (reply.problem() != null) {
                throw new PhrasedIOException(reply.problem());
            }
            return reply.facts();
        } catch (ExecutionException e) {
            throw new PhrasedIOException(Trouble.describe(e.getCause()));
        } catch (TimeoutException e) {
            throw new PhrasedIOException("host-check.late", DEADLINE.toSeconds());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PhrasedIOException("service.node-stopping");
        } finally {
            pending.cancel(true);
        }
    }

    private static String write(Object value) {
        return new String(PeerJson.write(value), UTF_8);
    }

    private static <T> T read(String json, Class<T> type) throws IOException {
        return PeerJson.read(json.getBytes(UTF_8), type);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
