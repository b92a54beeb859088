package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseRole;
import io.understudy.core.lease.Epoch;
import io.understudy.core.peer.Contact;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Standing by: watch the lease, follow the data, and be ready. */
final class Standby {

    /** How often a standby refreshes what it knows of the ledger. */
    private static final Duration LEDGER_EVERY = Duration.ofSeconds(2);

    /** The same while nothing in it can matter before it is asked anyway. */
    private static final Duration LEDGER_CALM = Duration.ofSeconds(10);

    /** How long a copy may be in trouble before it is made to follow anew. */
    private static final Duration COPY_TROUBLE = Duration.ofSeconds(5);

    /** For how long the start of services comes before the copy. */
    private static final Duration START_FIRST = Duration.ofMillis(500);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(400);

    private static final Duration FOLLOW_RETRY = Duration.ofSeconds(1);

    private Standby() {}

    static void duties(Turn t) {
        LeaseKeeping.watch(t);
        Freezing.duties(t);
        if (t.s.move.stopping()) {
            stop(t);
            return;
        }
        forgiveFailure(t);
        readLedger(t);
        OperatorRequests.checkAgainstLedger(t);
        Fulfilment.endOutdatedConsent(t);
        Fulfilment.whileStandby(t);
        Claiming.consider(t);
        if (t.s.phase == Phase.STANDBY) {
            follow(t);
        }
    }

    private static void stop(Turn t) {
        if (!t.stepIdle()) {
            return;
        }
        boolean runs =
                t.s.facts.databases().stream()
                        .anyMatch(
                                d ->
                                        d.role() == DatabaseRole.STANDBY
                                                || d.role() == DatabaseRole.PRIMARY);
        if (runs) {
            t.execute(Step.DATABASE_STOP, latestKnown(t));
        } else {
            stopped(t);
        }
    }

    /** A copy that has followed a later tenure than this node's own refuses the older number. */
    private static Epoch latestKnown(Turn t) {

        return Epoch.later(
                Epoch.later(t.s.lease.epoch(), t.s.followed), t.s.lease.current().epoch());
    }

    static void stopped(Turn t) {
        t.s.phase = Phase.STOPPED;
        t.conclude(Optional.of(Refusal.STOPPING));
        t.add(new Effect.Stopped());
    }

    private static void forgiveFailure(Turn t) {
        t.s.failedHere =
                t.s.failedHere.filter(since -> !t.reached(since.plus(t.timers().failedRetry())));
    }

    private static void readLedger(Turn t) {
        boolean wanted = !t.s.ledger.known() || t.reached(t.s.ledger.due());
        if (wanted && t.ledgerIdle() && t.s.lease.everRead() && !Freezing.defersLedgerRead(t)) {
            t.s.ledger.askAt(t.nextBeat(LEDGER_EVERY));
            boolean first = t.now.isBefore(t.sinceBeat(LEDGER_CALM).plus(LEDGER_EVERY));
            if (first || !t.s.ledger.known() || !settled(t)) {
                t.readLedger();
            }
        }
    }

    /**
     * Returns whether the ledger says no more than the lease does: there is no data of which this
     * node may lack something, a holder that is heard, and nobody is kept out. A later tenure makes
     * the ledger unknown again, and who claims is told the newest entry.
     */
    private static boolean settled(Turn t) {
        return !t.settings.data().present()
                && t.s.facts.heardByMain()
                && t.s.ledger.entry().filter(entry -> !Pinning.byAnother(t, entry)).isPresent();
    }

    private static void follow(Turn t) {
        boolean frozen = t.s.frozen() && t.rules.killsBeforeFollowing();
        if (!t.settings.data().present() || !t.stepIdle() || frozen) {
            return;
        }
        boolean primaryHere =
                t.s.facts.databases().stream().anyMatch(d -> d.role() == DatabaseRole.PRIMARY);
        if (primaryHere) {
            // Seen from before the last kill, perhaps: once, until it was looked at again.
            if (t.reached(t.s.followDue)) {
                t.s.followDue = t.now.plus(LOOK_AGAIN);
                t.execute(Step.KILL, latestKnown(t));
            }
            return;
        }
        // A step that touches a disk that hangs would not end, and nothing could follow it.
        if (t.s.unfit()) {
            return;
        }

        boolean peerPrimary =
                t.s.facts.contact() == Contact.HEARD
                        && t.s.facts.peer().filter(Event.PeerReport::databasePrimary).isPresent();
        if (!peerPrimary) {
            t.s.peerPrimarySince = Optional.empty();
        }
        if (!t.s.lease.current().isHeldBy(t.peer())
                || !peerPrimary
                || !t.reached(t.s.followDue)
                || comesUp(t)) {
            return;
        }
        boolean newTenure = !t.s.followed.equals(t.s.lease.current().epoch());
        boolean wanted =
                Holding.handsOff(t)
                        ? newTenure && Holding.mayFollow(t)
                        : newTenure || copyTroubled(t);
        if (wanted) {
            t.s.copyTroubledSince = Optional.empty();
            t.s.followDue = t.now.plus(FOLLOW_RETRY);
            t.s.followOutdated = false;
            t.tell(EventCode.RESYNC_STARTED);
            t.execute(Step.DATABASE_STANDBY, t.s.lease.current().epoch());
        }
    }

    /**
     * Returns whether the peer's services are just starting, which clients wait for: to copy from
     * there at the same time would hold them up. For a moment only, as nobody else has the data.
     */
    private static boolean comesUp(Turn t) {
        if (t.s.peerPrimarySince.isEmpty()) {
            t.s.peerPrimarySince = Optional.of(t.now);
        }
        boolean up = t.s.facts.peer().filter(p -> p.phase() == Phase.ACTIVE).isPresent();
        return !up && !t.reached(t.s.peerPrimarySince.get().plus(START_FIRST));
    }

    private static boolean copyTroubled(Turn t) {
        boolean trouble =
                t.s.facts.databases().stream()
                        .anyMatch(
                                d ->
                                        d.problem().isPresent()
                                                || d.role() == DatabaseRole.STOPPED
                                                || d.role() == DatabaseRole.FAILED);
        if (!trouble) {
            t.s.copyTroubledSince = Optional.empty();
            return false;
        }
        if (t.s.copyTroubledSince.isEmpty()) {
            t.s.copyTroubledSince = Optional.of(t.now);
        }
        Moment due = t.s.copyTroubledSince.get().plus(COPY_TROUBLE);
        return t.reached(due);
    }

    static void stepEnded(
            Turn t, Step step, StepOutcome outcome, Epoch epoch, Optional<Phrase> problem) {
        if (step == Step.DATABASE_STOP && t.s.move.stopping()) {
            if (outcome == StepOutcome.DONE) {
                stopped(t);
            } else {
                t.execute(Step.KILL);
            }
        } else if (step == Step.KILL && t.s.move.stopping()) {
            if (outcome == StepOutcome.DONE) {
                stopped(t);
            } else {
                t.executeAgain(Step.KILL);
            }
        } else if (step == Step.KILL && t.s.frozen()) {
            t.executeAgain(Step.KILL);
        } else if (step == Step.DATABASE_STANDBY && !t.s.followOutdated) {
            if (outcome == StepOutcome.DONE) {
                t.s.followed = epoch;
                t.tell(EventCode.RESYNC_DONE);
            } else {
                Phrase why = Problems.of(t, step, outcome, problem);
                t.tell(EventCode.RESYNC_FAILED, Map.of("node", t.self().value(), "why", why));
            }
            Fulfilment.copied(t, outcome);
        }
    }
}
