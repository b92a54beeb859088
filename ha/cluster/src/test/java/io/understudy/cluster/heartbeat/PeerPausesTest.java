package io.understudy.cluster.heartbeat;

import static io.understudy.cluster.testing.TestNodes.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.peer.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The peer beats to two members every 100 ms, so its number rises by 20 a second. */
class PeerPausesTest {

    private final PeerPauses pauses = new PeerPauses(Duration.ofMillis(100));
    private final List<Duration> found = new ArrayList<>();

    private void beat(long boot, long counter, long millis) {
        pauses.heard(BETA, boot, counter, 2, millis * 1_000_000)
                .map(Pause::length)
                .ifPresent(found::add);
    }

    @BeforeEach
    void hear() {
        beat(1, 98, 900);
        beat(1, 100, 1_000);
    }

    @Test
    void aSilenceWithoutBeatsIsAPauseThoughThePeerHurriesAfterwards() {
        beat(1, 102, 2_200);
        beat(1, 104, 2_220);
        beat(1, 110, 2_300);
        beat(1, 112, 2_400);

        assertEquals(List.of(Duration.ofMillis(1_200)), found);
    }

    @Test
    void lostBeatsAreNoPause() {
        beat(1, 138, 3_000);
        beat(1, 140, 3_100);

        assertEquals(List.of(), found);
    }

    @Test
    void beatsThatWereHeldUpAreNoPause() {
        for (long counter = 102; counter <= 140; counter += 2) {
            beat(1, counter, 3_000);
        }
        beat(1, 142, 3_100);

        assertEquals(List.of(), found);
    }

    @Test
    void aRestartIsNoPause() {
        beat(2, 2, 9_000);
        beat(2, 4, 9_100);

        assertEquals(List.of(), found);
    }
}
