package io.understudy.backup.preflight;

import static io.understudy.backup.testing.LoopbackNode.ALPHA;
import static io.understudy.backup.testing.LoopbackNode.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.copy.Finding;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerProbeTest {

    private static final int PIECE = 16 * 1024;

    private final int port = LoopbackNode.freePort();
    private LoopbackNode alpha;
    private LoopbackNode beta;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        alpha = new LoopbackNode(ALPHA, port, directory.resolve("alpha"));
        beta = new LoopbackNode(BETA, port, directory.resolve("beta"));
    }

    @AfterEach
    void stop() {
        alpha.close();
        beta.close();
    }

    @Test
    void aSlowLineShowsItsRateAndIsNotWaitedForLong() {
        // 16 KiB each 32 ms: 4 Mbit/s at most.
        beta.server().handleStream(PeerProbe.BYTES, (request, out) -> drip(out));
        long begun = System.nanoTime();
        Finding<Long> rate = new PeerProbe(alpha).receive(BETA);
        Timing.recordSince("bandwidth probe on a slow line", begun, Duration.ofSeconds(6));
        assertTrue(rate.value().isPresent(), () -> String.valueOf(rate.problem()));
        assertTrue(rate.value().get() > 0 && rate.value().get() < 4_500_000, rate::toString);
    }

    private static void drip(OutputStream out) throws IOException {
        long begun = System.nanoTime();
        for (int piece = 1; piece <= 16 * 16; piece++) {
            out.write(new byte[PIECE]);
            out.flush();
            long due = begun + piece * 32_000_000L;
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
        }
    }

    @Test
    void noMoreIsSentThanTheMost() {
        AtomicLong given = new AtomicLong();
        beta.server()
                .handleStream(
                        PeerProbe.BYTES,
                        (request, out) -> {
                            int bytes = request.body().bytes();
                            given.addAndGet(bytes);
                            PeerProbe.give(bytes, out);
                        });
        Finding<Long> rate = new PeerProbe(alpha).receive(BETA);
        assertTrue(rate.value().isPresent(), () -> String.valueOf(rate.problem()));
        assertTrue(given.get() <= 2L * PeerProbe.MOST_BYTES, given::toString);
    }

    @Test
    void aMemberThatDoesNotKnowTheQuestionIsAFinding() {
        Finding<PeerProbe.Rounds> rounds = new PeerProbe(alpha).rounds(BETA);
        assertTrue(rounds.value().isEmpty());
        assertEquals(
                "beta failed to answer /copies/link: beta does not know /copies/link.",
                rounds.problem().toString());
    }
}
