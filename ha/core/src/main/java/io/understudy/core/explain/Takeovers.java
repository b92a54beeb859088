package io.understudy.core.explain;

import io.understudy.core.move.MovePhase;
import io.understudy.core.timing.Outage;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.MoveView;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Estimates a takeover from the latest moves, or else from docs/internals/outage-model.md. */
public final class Takeovers {

    private static final int MOVES = 5;

    private Takeovers() {}

    /**
     * Returns what it would cost if the active node failed now.
     *
     * @param timers the group's
     * @param lossless whether the standby's copy holds everything acknowledged, or there is none
     * @param active the name of the node that serves, null if none does
     * @param databases as observed on both nodes
     * @param moves newest first
     * @param unreplicated the paths with data that only one node has
     */
    public static ClusterView.Takeover of(
            Timers timers,
            boolean lossless,
            String active,
            List<ClusterView.Database> databases,
            List<MoveView> moves,
            List<String> unreplicated) {
        boolean whole = lossless && unreplicated.isEmpty();
        Long loss = lossless ? null : lag(active, databases);
        List<MoveView> latest = moves.stream().filter(MoveView::succeeded).limit(MOVES).toList();
        if (latest.isEmpty()) {
            return new ClusterView.Takeover(
                    expectedMillis(timers), longestMillis(timers), whole, loss, 0, unreplicated);
        }
        long[] downtimes = latest.stream().mapToLong(Takeovers::downtime).sorted().toArray();
        long start =
                latest.stream()
                        .mapToLong(
                                move ->
                                        downtime(move)
                                                - took(move, MovePhase.DETECT, MovePhase.FENCE))
                        .max()
                        .orElseThrow();
        return new ClusterView.Takeover(
                downtimes[downtimes.length / 2],
                Math.max(downtimes[downtimes.length - 1], longestMillis(timers) + start),
                whole,
                loss,
                latest.size(),
                unreplicated);
    }

    /**
     * Leaves out the decision: clients are still served then, or it waits for an operator or for
     * quorum.
     */
    private static long downtime(MoveView move) {
        long served =
                phases(move, MovePhase.START)
                        .mapToLong(MoveView.Phase::endMillis)
                        .findFirst()
                        .orElse(move.totalMillis());
        return Math.max(0, served - took(move, MovePhase.DECIDE));
    }

    private static long took(MoveView move, MovePhase... wanted) {
        return phases(move, wanted).mapToLong(MoveView.Phase::millis).sum();
    }

    private static Stream<MoveView.Phase> phases(MoveView move, MovePhase... wanted) {
        return move.phases().stream()
                .filter(
                        phase ->
                                phase.millis() != null
                                        && List.of(wanted)
                                                .contains(MovePhase.valueOf(phase.phase())));
    }

    /** How long writes stand still if the active's processes die while its host answers. */
    static long expectedMillis(Timers timers) {
        return Outage.of(Outage.Fault.KILLED_WITH_PROOF, timers).expectedTotal().toMillis();
    }

    /** How long writes stand still at the longest if the active's host is lost. */
    static long longestMillis(Timers timers) {
        return Outage.of(Outage.Fault.HOST_LOST, timers).worstTotal().toMillis();
    }

    /**
     * The log that the standby's copies lack by the active node's word, or null if it says none.
     */
    static Long lag(String active, List<ClusterView.Database> databases) {
        return databases.stream()
                .filter(d -> d.node().equals(active))
                .map(ClusterView.Database::lagBytes)
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(null);
    }
}
