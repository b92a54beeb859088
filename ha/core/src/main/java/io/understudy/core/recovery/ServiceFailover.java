package io.understudy.core.recovery;

import io.understudy.core.ledger.Reason;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Moves an instance away from a failed service that runs on both nodes and works on the standby.
 * The rest of the instance still serves, so the move is a {@link PlannedMove}.
 *
 * <p>A service may fail only where it is active, and look healthy on every standby. So an instance
 * that came here because of a failed service leaves for that reason only after all such services
 * have worked here for {@code failed-retry}, and an automatic failback that ended in such a move is
 * not repeated.
 */
final class ServiceFailover {

    /** A failure this soon after an automatic failback counts as its result. */
    private static final Duration AFTER_FAILBACK = Duration.ofHours(1);

    private ServiceFailover() {}

    /** Watches the services, and begins the move when it is due. */
    static void duties(Turn t) {
        List<ServiceFacts> here = onBoth(t);
        watch(t, here);
        Optional<ServiceFacts> failed =
                here.stream().filter(s -> hasFailed(t, s) && worksAtPeer(t, s)).findFirst();
        if (failed.isEmpty() || wouldLoseService(t)) {
            // It has recovered, or the standby is no better: a move that still waits is dropped.
            if (t.s.move.catchUp().filter(wait -> isServiceFailure(wait.reason())).isPresent()) {
                t.s.move.endWait();
            }
        } else if (mayMove(t)) {
            if (PlannedMove.isNews(t)) {
                Phrase why = failed.get().problem().orElse(Phrase.plain(failed.get().name()));
                t.tell(EventCode.SERVICE_FAILED, Map.of("node", t.self().value(), "why", why));
            }
            PlannedMove.begin(
                    t,
                    t.self().equals(t.settings.home())
                            ? Reason.CRITICAL_SERVICE_DOWN
                            : Reason.AUTO_RECOVERY_CRITICAL_SERVICE_DOWN,
                    false);
        }
    }

    private static void watch(Turn t, List<ServiceFacts> here) {
        boolean down = here.stream().anyMatch(ServiceFailover::isDown);
        t.s.onBothDownSince = since(t, down, t.s.onBothDownSince);
        boolean well = !here.isEmpty() && here.stream().allMatch(s -> works(s) || s.byHand());
        t.s.onBothWellSince = since(t, well, t.s.onBothWellSince);
        t.s.onBothProven |= hasLasted(t, t.s.onBothWellSince, t.timers().failedRetry());
    }

    private static Optional<Moment> since(Turn t, boolean holds, Optional<Moment> before) {
        return holds ? before.or(() -> Optional.of(t.now)) : Optional.empty();
    }

    private static boolean hasLasted(Turn t, Optional<Moment> since, Duration time) {
        return since.isPresent() && t.reached(since.get().plus(time));
    }

    /** A service that no restart can help, such as one with a wrong key, stays down for good. */
    private static boolean hasFailed(Turn t, ServiceFacts service) {
        return isDown(service)
                && (service.condition() == ServiceCondition.FAILED
                        || hasLasted(t, t.s.onBothDownSince, t.timers().startLimit()));
    }

    private static boolean mayMove(Turn t) {
        return t.settings.automaticFailover()
                && !peerIsImpaired(t)
                && (t.s.onBothProven || !cameForFailure(t) || !t.rules.movesOnlyOnce())
                && t.s.degraded.isEmpty()
                && t.s.request.isEmpty()
                && t.stepIdle()
                && t.ledgerIdle()
                && PlannedMove.refusal(t).isEmpty()
                && PlannedMove.mayRetry(t);
    }

    /** Returns whether an automatic failback would only lead to another failure. */
    static boolean holdsBackFailback(Turn t) {
        boolean cameBack =
                t.s.failedBackAt
                        .filter(at -> t.s.lease.claimedAt().isBefore(at.plus(AFTER_FAILBACK)))
                        .isPresent();
        return wouldLoseService(t) || peerIsImpaired(t) || (cameBack && cameForFailure(t));
    }

    /** Returns whether a move would go back to an impaired node on which a service has failed. */
    static boolean wouldReturnInVain(Turn t) {
        return peerIsImpaired(t)
                && cameForFailure(t)
                && t.s.degraded.equals(Optional.of(Reason.CRITICAL_SERVICE_DOWN));
    }

    private static boolean peerIsImpaired(Turn t) {
        return t.s.facts.peer().filter(Event.PeerReport::impaired).isPresent();
    }

    /** An automatic failback begins. */
    static void failsBack(Turn t) {
        if (!atPeer(t).isEmpty()) {
            t.s.failedBackAt = Optional.of(t.now);
        }
    }

    /** Returns whether a service that works here has failed on the standby. */
    static boolean hasFailedAtPeer(Turn t) {
        return onBoth(t).stream()
                .anyMatch(s -> works(s) && atPeer(t).get(s.name()) == ServiceCondition.FAILED);
    }

    /** Forgets everything that belongs to the tenure. */
    static void reset(Turn t) {
        t.s.onBothDownSince = Optional.empty();
        t.s.onBothWellSince = Optional.empty();
        t.s.onBothProven = false;
    }

    private static boolean wouldLoseService(Turn t) {
        return onBoth(t).stream().anyMatch(s -> works(s) && !worksAtPeer(t, s));
    }

    private static boolean cameForFailure(Turn t) {
        return t.s.ledger.entry().filter(entry -> isServiceFailure(entry.reason())).isPresent();
    }

    private static boolean isServiceFailure(Reason reason) {
        return reason == Reason.CRITICAL_SERVICE_DOWN
                || reason == Reason.AUTO_RECOVERY_CRITICAL_SERVICE_DOWN;
    }

    /** These are not started with the instance, so observations from before its start hold. */
    private static List<ServiceFacts> onBoth(Turn t) {
        Map<String, ServiceCondition> atPeer = atPeer(t);
        return atPeer.isEmpty()
                ? List.of()
                : t.s.facts.services().stream().filter(s -> atPeer.containsKey(s.name())).toList();
    }

    private static Map<String, ServiceCondition> atPeer(Turn t) {
        return t.s.facts.peer().map(Event.PeerReport::onBoth).orElse(Map.of());
    }

    private static boolean worksAtPeer(Turn t, ServiceFacts service) {
        return atPeer(t).get(service.name()) == ServiceCondition.RUNNING;
    }

    private static boolean works(ServiceFacts service) {
        return service.condition() == ServiceCondition.RUNNING;
    }

    private static boolean isDown(ServiceFacts service) {
        return !service.byHand()
                && (service.condition() == ServiceCondition.DOWN
                        || service.condition() == ServiceCondition.FAILED);
    }
}
