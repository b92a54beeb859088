package io.understudy.core.explain;

import io.understudy.core.time.DurationText;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClusterView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** The conditions and texts of the headlines that only a pair without a witness has. */
final class CastingSituations {

    /** Roles change briefly after every restart and switchover; an arbiter answers as quickly. */
    private static final long SETTLING_MILLIS = 10_000;

    private CastingSituations() {}

    private static boolean holds(Observed o, Predicate<CastingView> condition) {
        return o.view().casting() != null && condition.test(o.view().casting());
    }

    static boolean isAlone(Observed o) {
        return holds(o, CastingView::alone);
    }

    static boolean waitsForPeer(Observed o) {
        return holds(o, c -> !o.served() && !c.alone() && !o.heard(c.peer()));
    }

    /** An automatic failover is under way, so nobody should be told to force one. */
    static boolean asksArbiter(Observed o) {
        if (!waitsForPeer(o) || !holds(o, c -> c.mayAsk() && !CastingView.blocks(c.problem()))) {
            return false;
        }
        Duration lease = DurationText.parse(o.group().timers().get("lease")).orElseThrow();
        return contactMillis(o) < lease.toMillis() + SETTLING_MILLIS;
    }

    /** A move cannot be recorded, and it has not gone on without the record. */
    static boolean diskBlocksMove(Observed o) {
        return o.phase("DEACTIVATING") && holds(o, CastingView::diskFails);
    }

    static String whileMoveBlocked(Observed o) {
        return needsOperator(o) ? "next.move-blocked-operator" : "next.move-blocked";
    }

    /** A failed volume has its own row, which names the directory. */
    static boolean cannotRejoin(Observed o) {
        return !o.otherSays("VOLUME_FAILED") && holds(o, c -> c.diskFails() || staysApart(o, c));
    }

    private static boolean staysApart(Observed o, CastingView casting) {
        return !casting.together()
                && o.heard(casting.peer())
                && Math.min(casting.sinceMillis(), contactMillis(o)) >= SETTLING_MILLIS;
    }

    static boolean arbiterLost(Observed o) {
        return holds(o, CastingView::arbiterLost);
    }

    static boolean arbitersDiffer(Observed o) {
        return holds(o, CastingView::arbitersDiffer);
    }

    static boolean needsOperator(Observed o) {
        return holds(o, c -> "OPERATOR".equals(c.arbiter()));
    }

    static Optional<String> split(Observed o) {
        return Optional.ofNullable(o.view().protection())
                .flatMap(p -> p.splits().stream().findFirst());
    }

    static String whyWaiting(Observed o) {
        CastingView casting = o.view().casting();
        if (!casting.paired()) {
            return "casting.never-paired";
        }
        if (!casting.together()) {
            return problemOr(o, "why.vote-elsewhere");
        }
        if (needsOperator(o)) {
            return "why.needs-operator";
        }
        return problemOr(o, casting.mayAsk() ? "why.peer-may-be-ahead" : "why.interrupted");
    }

    static String whileWaiting(Observed o) {
        return o.view().casting().paired() ? "next.peer-is-off" : "next.start-member";
    }

    static String problemOr(Observed o, String key) {
        return holds(o, c -> c.problem() == null && c.peerProblem() == null)
                ? key
                : "casting.problem";
    }

    /** How long the peer has been online, or unreachable. */
    private static long contactMillis(Observed o) {
        return o.member(o.view().casting().peer()).map(ClusterView.Member::sinceMillis).orElse(0L);
    }
}
