package io.understudy.cluster.peer;

import io.understudy.cluster.peer.Dialling.Connection;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An open connection to a member that carries many calls at a time, so that a failover of two
 * hundred instances needs no two hundred connections. One thread writes and one reads: who calls
 * never waits for the network.
 */
final class Line {

    /** So many calls may wait to be written; a member that takes nothing fills it. */
    private static final int WAITING = 1024;

    private final NodeName peer;
    private final Connection connection;
    private final Executor answers;
    private final BlockingQueue<Frame> leaving = new ArrayBlockingQueue<>(WAITING);
    private final Map<Long, Question> questions = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private volatile long heard = System.nanoTime();
    private volatile long pinged;
    private volatile boolean doubted;
    private volatile boolean ended;

    private record Question(String path, CompletableFuture<byte[]> answer, long asked) {}

    /**
     * @param threads makes the two threads
     * @param answers completes what was asked
     */
    Line(NodeName peer, Connection connection, ThreadFactory threads, Executor answers) {
        this.peer = peer;
        this.connection = connection;
        this.answers = answers;
        threads.newThread(this::write).start();
        threads.newThread(this::read).start();
    }

    boolean isToNode() {
        return connection.node();
    }

    /** Returns whether calls may begin on it. */
    boolean isGood() {
        return !ended && !doubted;
    }

    /**
     * Asks.
     *
     * @param began when the call began. One that used its time up while this line was opened says
     *     nothing against it; on a slow link every new line would be closed again.
     * @param wanted when this is completed by anybody, the answer is no longer waited for
     * @return the answer's body, or a {@link PeerException}
     */
    CompletableFuture<byte[]> ask(
            String path, byte[] body, long began, CompletableFuture<?> wanted) {
        long number = numbers.incrementAndGet();
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        questions.put(number, new Question(path, answer, began));
        if (!leaving.offer(new Frame(Frame.Kind.CALL, number, new Call(path, body).encoded()))) {
            doubted = true;
            fail(number, Phrase.of("peer.backlog", peer, WAITING));
        } else if (ended) {
            // It ended in between: the end may have passed this one by.
            fail(number, broken(path));
        }
        wanted.whenComplete((result, error) -> forget(number));
        return answer;
    }

    /**
     * Ends waiting for an answer. A line that brought nothing at all since the question is doubted:
     * after a cut the kernel would try it again ever more seldom, so later calls take a new one.
     */
    private void forget(long number) {
        Question question = questions.remove(number);
        if (question != null && heard - question.asked() < 0) {
            doubted = true;
        }
        if (doubted && questions.isEmpty()) {
            close();
        }
    }

    /** Looks whether the other end is there; ends the line if it did not answer the last time. */
    void ping() {
        if (pinged != 0 && heard - pinged < 0) {
            close();
            return;
        }
        pinged = System.nanoTime();
        if (!leaving.offer(Frame.of(Frame.Kind.PING))) {
            close();
        }
    }

    private void write() {
        try {
            while (!ended) {
                Frame frame = leaving.take();
                while (frame != null) {
                    frame.write(connection.out());
                    frame = leaving.poll();
                }
                connection.out().flush();
            }
        } catch (IOException | InterruptedException e) {
            end(e);
        }
    }

    private void read() {
        try {
            while (!ended) {
                Frame frame = Frame.read(connection.in());
                heard = System.nanoTime();
                Question question = questions.remove(frame.number());
                if (question != null) {
                    answers.execute(() -> settle(question, frame));
                }
            }
        } catch (IOException | RuntimeException e) {
            end(e);
        }
    }

    private void settle(Question question, Frame frame) {
        switch (frame.kind()) {
            case ANSWER -> question.answer().complete(frame.content());
            case REFUSAL ->
                    question.answer()
                            .completeExceptionally(
                                    new PeerException(PeerException.Kind.REFUSED, frame.message()));
            default ->
                    question.answer()
                            .completeExceptionally(
                                    new PeerException(
                                            PeerException.Kind.FAILED,
                                            Phrase.of(
                                                    "peer.failed",
                                                    peer,
                                                    question.path(),
                                                    frame.message())));
        }
    }

    private void fail(long number, Phrase why) {
        Question question = questions.remove(number);
        if (question != null) {
            question.answer()
                    .completeExceptionally(new PeerException(PeerException.Kind.UNREACHABLE, why));
        }
    }

    private Phrase broken(String path) {
        return Phrase.of("peer.broken", peer, path);
    }

    private void end(Exception why) {
        ended = true;
        connection.close();
        // Wakes the thread that writes.
        leaving.clear();
        leaving.offer(Frame.of(Frame.Kind.PING));
        System.getLogger(Line.class.getName())
                .log(System.Logger.Level.DEBUG, "The line to " + peer + " ended", why);
        for (Map.Entry<Long, Question> left : questions.entrySet()) {
            fail(left.getKey(), broken(left.getValue().path()));
        }
    }

    /** Ends it; what is under way fails. */
    void close() {
        end(new IOException("closed"));
    }
}
