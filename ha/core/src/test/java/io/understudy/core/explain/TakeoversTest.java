package io.understudy.core.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.Reason;
import io.understudy.core.move.Move;
import io.understudy.core.move.MoveKind;
import io.understudy.core.move.MovePhase;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.MoveView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The one estimate of a takeover. */
class TakeoversTest {

    private static MoveView move(long decide, long start, boolean succeeded) {
        return MoveView.of(
                new Move(
                        InstanceName.of("nms"),
                        MoveKind.FAILOVER,
                        NodeName.of("alpha"),
                        NodeName.of("beta"),
                        2,
                        Reason.PEER_DOWN,
                        succeeded,
                        Map.of(
                                MovePhase.DETECT,
                                300L,
                                MovePhase.DECIDE,
                                300 + decide,
                                MovePhase.FENCE,
                                800 + decide,
                                MovePhase.START,
                                800 + decide + start)),
                "2027-01-01T00:00:00Z");
    }

    private static ClusterView.Takeover after(MoveView... moves) {
        return Takeovers.of(Timers.FAST, true, "alpha", List.of(), List.of(moves), List.of());
    }

    @Test
    void bothTimesIncludeTheMeasuredStartOfTheServices() {
        ClusterView.Takeover estimate =
                after(move(0, 20_000, true), move(0, 9_000, true), move(0, 8_000, true));
        assertEquals(9_800, estimate.expectedMillis());
        assertEquals(after().longestMillis() + 20_000, estimate.longestMillis());
        assertEquals(3, estimate.measuredMoves());
    }

    @Test
    void failedMovesAndTheWaitForAnOperatorDoNotCount() {
        assertEquals(0, after(move(0, 60_000, false)).measuredMoves());
        assertEquals(9_800, after(move(3_600_000, 9_000, true)).expectedMillis());
    }
}
