package io.understudy.backup.preflight;

import io.understudy.backup.preflight.Question.Reply;
import io.understudy.backup.preflight.Question.What;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.copy.Finding;
import io.understudy.core.copy.LinkFacts.Port;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Measures the way to another member. Every method blocks, for some seconds at most. */
final class PeerProbe {

    /** Where members give bytes to be measured with. */
    static final PeerEndpoint<Amount, InputStream> BYTES =
            PeerEndpoint.stream("/copies/bandwidth", Amount.class);

    /** Where members answer questions. */
    static final PeerEndpoint<Question, Reply> QUESTIONS =
            PeerEndpoint.call("/copies/link", Question.class, Reply.class);

    /** More than this is never sent for one round. */
    static final int MOST_BYTES = 16 * 1024 * 1024;

    private static final int FIRST_BYTES = 256 * 1024;

    /** Small, so that a slow line shows as slow and not as silent. */
    private static final int PIECE = 16 * 1024;

    private static final Duration STEP = Duration.ofSeconds(2);
    private static final Duration ENOUGH = Duration.ofMillis(250);
    private static final int ROUNDS = 9;
    private static final long RETRY_MILLIS = 200;

    private final NodeAccess access;

    PeerProbe(NodeAccess access) {
        this.access = access;
    }

    /** On the wire: how many bytes are wanted. */
    record Amount(int bytes) {}

    /** The result of rounds: how far the other's clock is ahead, and the usual round trip. */
    record Rounds(Duration ahead, Duration roundTrip) {}

    /**
     * Waits while a member has no handler for the questions. It registers one only some seconds
     * after its first cold database is configured. The measurements report any failure.
     */
    void awaitHandler(NodeName peer, Duration limit) {
        long end = access.nanos().getAsLong() + limit.toNanos();
        try {
            while (lacksHandler(peer) && access.nanos().getAsLong() - end < 0) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean lacksHandler(NodeName peer) throws InterruptedException {
        try {
            begin(peer, new Question(What.TIME, 0), STEP).toCompletableFuture().get();
            return false;
        } catch (ExecutionException e) {
            return PeerException.isUnknown(e.getCause(), QUESTIONS);
        }
    }

    /**
     * Asks for the time again and again. The quickest answer tells the clocks apart best: the other
     * read its clock at some moment of the round trip, so half of it is the largest error.
     */
    Finding<Rounds> rounds(NodeName peer) {
        List<Rounds> rounds = new ArrayList<>();
        long end = access.nanos().getAsLong() + STEP.toNanos();
        for (int i = 0; i <= ROUNDS && access.nanos().getAsLong() - end < 0; i++) {
            long wall = access.wall().millis();
            long begun = access.nanos().getAsLong();
            Finding<Reply> reply = ask(peer, new Question(What.TIME, 0), STEP);
            long took = access.nanos().getAsLong() - begun;
            if (reply.value().isEmpty()) {
                return Finding.none(reply.problem());
            }
            Duration trip = Duration.ofNanos(took);
            Duration ahead =
                    Duration.ofMillis(reply.value().get().wallMillis() - wall)
                            .minus(trip.dividedBy(2));
            rounds.add(new Rounds(ahead, trip));
        }
        if (rounds.size() > 1) {
            // The first one also connected.
            rounds.remove(0);
        }
        rounds.sort(Comparator.comparing(Rounds::roundTrip));
        return Finding.of(
                new Rounds(rounds.get(0).ahead(), rounds.get(rounds.size() / 2).roundTrip()));
    }

    /** Asks a member a question. */
    Finding<Reply> ask(NodeName peer, Question question, Duration limit) {
        return await(peer, begin(peer, question, limit));
    }

    /** Asks a member a question and does not wait; {@link #await} does. */
    CompletionStage<Reply> begin(NodeName peer, Question question, Duration limit) {
        return access.client().call(peer, QUESTIONS, question, limit);
    }

    /** Connects to a port of a member, at each of its addresses until one takes it. */
    Port connect(NodeName to, int port) {
        Optional<Phrase> refusal = Optional.empty();
        for (String address : access.addresses(to)) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), (int) STEP.toMillis());
                return new Port(port, Phrase.plain(""));
            } catch (IOException e) {
                refusal = refusal.or(() -> Optional.of(Trouble.describe(e)));
            }
        }
        return new Port(port, refusal.orElse(Phrase.plain("")));
    }

    /**
     * Receives from a member, more in each round until one lasts long enough to tell; about a
     * second on any line.
     *
     * @return bits per second
     */
    Finding<Long> receive(NodeName from) {
        long end = access.nanos().getAsLong() + STEP.toNanos();
        int bytes = FIRST_BYTES;
        while (true) {
            try (InputStream in = access.client().open(from, BYTES, new Amount(bytes), STEP)) {
                Round round = receive(in, end);
                boolean late = access.nanos().getAsLong() - end >= 0;
                if (late || round.nanos() >= ENOUGH.toNanos() || bytes >= MOST_BYTES) {
                    return Finding.of(round.bitsPerSecond());
                }
            } catch (IOException e) {
                return Finding.none(Phrase.cause(e));
            }
            bytes = Math.min(MOST_BYTES, 4 * bytes);
        }
    }

    private record Round(long bytes, long nanos) {
        long bitsPerSecond() {
            return (long) (bytes * 8e9 / Math.max(1, nanos));
        }
    }

    /** Reads to the end or until it is time; the first piece only starts the clock. */
    private Round receive(InputStream in, long end) throws IOException {
        byte[] piece = new byte[PIECE];
        in.readNBytes(piece, 0, PIECE);
        long begun = access.nanos().getAsLong();
        long now = begun;
        long bytes = 0;
        int count = in.read(piece);
        while (count >= 0) {
            bytes += count;
            now = access.nanos().getAsLong();
            count = now - end < 0 ? in.read(piece) : -1;
        }
        return new Round(bytes, now - begun);
    }

    /** Gives a member that measures the bytes it wants; they do not compress. */
    static void give(int bytes, OutputStream out) throws IOException {
        byte[] piece = new byte[PIECE];
        new Random(bytes).nextBytes(piece);
        for (int left = Math.min(bytes, MOST_BYTES); left > 0; left -= PIECE) {
            out.write(piece, 0, Math.min(PIECE, left));
            out.flush();
        }
    }

    /** Waits for an answer; one that does not come is a finding too. */
    static <T> Finding<T> await(NodeName peer, CompletionStage<T> stage) {
        try {
            T value = stage.toCompletableFuture().get();
            return value == null
                    ? Finding.none(Phrase.of("backup.peer-silent", peer))
                    : Finding.of(value);
        } catch (ExecutionException e) {
            return Finding.none(Phrase.cause(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Finding.none(Phrase.of("backup.node-stopping"));
        }
    }
}
