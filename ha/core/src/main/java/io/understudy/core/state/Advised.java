package io.understudy.core.state;

import io.understudy.core.recovery.OperatorAction;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The requests that an advice tells an operator to make as things are. What it says to do "then" is
 * advised anew once the situation is another one.
 */
final class Advised {

    private static final Map<OperatorAction, Set<String>> NOW =
            Map.of(
                    OperatorAction.RECOVER,
                    names(
                            "stopped-on-purpose failed-start failed-service failed-database"
                                    + " failed-take-over failed-take-back failed standby-failed"
                                    + " home-failed home-failed-nobody-serves backup-failed"
                                    + " backup-failed-alone stand-alone-failed"),
                    OperatorAction.FAILOVER,
                    names("home-unseen"),
                    OperatorAction.FALLBACK,
                    names(
                            "idle idle-home-restarted idle-both-restarted idle-backup-restarted"
                                    + " failed-over-unseen-at-start"));

    private Advised() {}

    private static Set<String> names(String advice) {
        return Set.of(advice.split(" "));
    }

    /** Returns the actions that {@code advice}, a name without prefix, asks for. */
    static Set<OperatorAction> now(String advice) {
        EnumSet<OperatorAction> actions = EnumSet.copyOf(NOW.keySet());
        actions.removeIf(action -> !NOW.get(action).contains(advice));
        return actions;
    }

    /** Returns the advice to give in place of one that asks for what would be refused. */
    static String inForce(String advice, PairSituation s) {
        Set<OperatorAction> asked = now(advice);
        if (asked.isEmpty()) {
            return advice;
        }
        if (s.maintained()) {
            return "held";
        }
        if (!s.majority() && !Standing.anybodyServes(s)) {
            return "no-majority";
        }
        if (advice.equals("stopped-on-purpose") && Standing.onlyTheStoppedHasAll(s)) {
            return "stopped-with-data";
        }
        return asked.contains(OperatorAction.FALLBACK) ? fallback(advice, s) : advice;
    }

    private static String fallback(String advice, PairSituation s) {
        if (Standing.of(s, s.home()) == Standing.UNABLE) {
            return s.homeFacts().databaseFailed() ? "failed-over-database" : "failed-over-service";
        }
        return s.standbyInSync() ? advice : "failed-over";
    }
}
