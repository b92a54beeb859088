package io.understudy.core.recovery;

import io.understudy.core.ledger.Reason;
import io.understudy.text.Phrase;
import java.util.Map;
import java.util.Optional;

/** Bringing the instance up: databases, then services. */
final class Activation {

    private Activation() {}

    static void begin(Turn t) {
        t.s.phase = Phase.ACTIVATING;
        t.s.degraded = Optional.empty();
        t.s.replication = Replication.ALONE;
        t.tell(EventCode.TAKING_OVER);
        t.add(new Effect.Nudge());
    }

    static void duties(Turn t) {
        LeaseKeeping.renew(t);
        if (!t.stepIdle()) {
            return;
        }
        if (t.s.frozen()) {
            Freezing.thawOrKill(t);
        } else if (t.s.move.stage() == Stage.RECORD && t.settings.data().present()) {
            t.s.move.advanceTo(Stage.DATABASE);
            t.execute(t.s.ledger.fresh() ? Step.DATABASE_CREATE : Step.DATABASE_PRIMARY);
        } else if (t.s.move.stage() != Stage.SERVICES) {
            t.s.move.advanceTo(Stage.SERVICES);
            t.execute(Step.SERVICES_START);
        }
    }

    static void stepEnded(Turn t, Step step, StepOutcome outcome, Optional<Phrase> problem) {
        if (step == Step.THAW || step == Step.KILL) {
            Freezing.thawOrKillEnded(t, step, outcome);
            return;
        }
        if (outcome == StepOutcome.DONE) {
            t.s.ledger.databasesExist();
            if (step == Step.SERVICES_START && t.s.move.resuming()) {
                begun(t);
                PlannedMove.resumed(t);
            } else if (step == Step.SERVICES_START) {
                begun(t);
                boolean home = t.self().equals(t.settings.home());
                t.tellOfTenure(home ? EventCode.FALLBACK_COMPLETE : EventCode.FAILOVER_ACTIVE);
                t.add(new Effect.Nudge());
                Fulfilment.servesHere(t);
            }
            return;
        }
        Map<String, Object> details =
                Map.of("node", t.self().value(), "why", Problems.of(t, step, outcome, problem));
        t.s.failedHere = Optional.of(t.now);
        t.s.move.endResuming();
        if (step == Step.SERVICES_START) {
            t.tell(EventCode.FAILED_MODE, details);
            begun(t);
            t.add(new Effect.Nudge());
            Reason otherwise = Reason.START_OF_CRITICAL_SERVICES_FAILED;
            t.s.startNeeded = outcome == StepOutcome.FAILED;
            boolean users = outcome == StepOutcome.USERS_NOT_TAKEN;
            t.s.degraded = Optional.of(users ? Deactivation.whyNotTaken(t, otherwise) : otherwise);
            t.s.mendDue = t.now.plus(t.timers().failedRetry());
            Fulfilment.failsHere(t);
        } else {
            t.tell(EventCode.DATABASE_FAILED, details);
            Deactivation.giveUp(t, outcome == StepOutcome.FAILED);
        }
    }

    private static void begun(Turn t) {
        t.s.phase = Phase.ACTIVE;
        t.s.move.advanceTo(Stage.RECORD);
        t.s.degraded = Optional.empty();
        if (t.s.running.isEmpty()) {
            t.s.failedHere = Optional.empty();
        }
    }
}
