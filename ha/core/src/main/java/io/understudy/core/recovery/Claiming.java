package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Whether, when and how a node that stands by takes the instance. */
final class Claiming {

    private Claiming() {}

    /** Says what is in the way; an empty set means that the instance may be claimed now. */
    static Set<Obstacle> obstacles(Turn t) {
        EnumSet<Obstacle> found = EnumSet.noneOf(Obstacle.class);
        Situation s = t.s;
        boolean asked = s.askedToClaim();
        if (s.move.stopping() || s.phase == Phase.STOPPED) {
            found.add(Obstacle.STOPPING);
        }
        if (!s.lease.votersAnswer()) {
            found.add(Obstacle.NO_MAJORITY);
        }
        if (!s.lease.everRead()) {
            found.add(Obstacle.WATCHING);
        }
        if (!t.stepIdle()) {
            found.add(Obstacle.COPY_BUSY);
        }
        if (s.failedHere.filter(since -> !mayTryAgain(t, since)).isPresent() && !asked) {
            found.add(Obstacle.FAILED_HERE);
        }
        if (Holding.keepsFromTaking(t)) {
            found.add(Obstacle.HELD);
        }
        if (t.rules.standsAsideOnBadVolume() && s.unfit() && !asked) {
            found.addAll(Obstacle.ofFailed(s.facts.services()));
        }
        ledgerObstacles(t, found);
        turnObstacles(t, found);
        return found;
    }

    /**
     * With a peer that could serve, a failure here rests long; where there is nobody else, briefly.
     */
    private static boolean mayTryAgain(Turn t, Moment since) {
        boolean other = t.s.facts.heardByMain();
        Duration rest = other ? t.timers().failedRetry() : t.timers().failedRetry().dividedBy(12);
        return t.reached(since.plus(rest));
    }

    private static void ledgerObstacles(Turn t, Set<Obstacle> found) {
        Situation s = t.s;
        if (!s.ledger.known()) {
            found.add(Obstacle.LEDGER_UNKNOWN);
            return;
        }
        if (s.ledger.entry().isEmpty()) {
            if (t.settings.data().present()
                    && !t.self().equals(t.settings.home())
                    && !acceptsLoss(t)) {
                found.add(Obstacle.NEVER_RAN);
            }
            return;
        }
        LedgerEntry entry = s.ledger.entry().get();
        boolean ours = entry.assigned().equals(t.self()) || t.settings.alone();
        if (t.rules.parkedStays(entry) && !ours && !s.askedToClaim()) {
            found.add(Obstacle.PARKED);
        }
        if (t.settings.data().present()
                && !t.rules.holdsEverything(entry, t.self())
                && !acceptsLoss(t)) {
            found.add(Obstacle.NOT_IN_SYNC);
        }
        if (Pinning.byAnother(t, entry) && !acceptsLoss(t)) {
            found.add(Obstacle.PINNED);
        }
    }

    private static void turnObstacles(Turn t, Set<Obstacle> found) {
        Situation s = t.s;
        if (!s.lease.current().isFree()) {
            found.add(Obstacle.HOLDER_LIVES);
        }
        if (s.askedToClaim() || t.settings.alone()) {
            return;
        }
        // The peer has not given the instance away: to take it is a failover.
        Optional<LedgerEntry> peers =
                s.ledger
                        .entry()
                        .filter(
                                e ->
                                        e.writer().equals(t.peer())
                                                && e.assigned().equals(t.peer())
                                                && !e.parked());
        boolean held = s.lease.current().isHeldBy(t.peer());
        if ((held || peers.isPresent()) && !t.settings.automaticFailover()) {
            found.add(Obstacle.MANUAL);
        }
        boolean lost =
                held
                        || peers.filter(e -> !s.lease.current().epoch().isBefore(e.epoch()))
                                .isPresent();
        boolean mine =
                s.ledger
                        .entry()
                        .map(LedgerEntry::assigned)
                        .orElse(t.settings.home())
                        .equals(t.self());
        if ((!mine && !lost && !t.reached(peersTurnEnds(t)))
                || (peers.isPresent() && HeadStart.isGiven(t))) {
            found.add(Obstacle.PEERS_TURN);
        }
    }

    /**
     * Returns until when a free lease is left to the peer whose turn it is. After a power cut the
     * nodes do not come back in the same second: one that is starting is waited for.
     */
    static Moment peersTurnEnds(Turn t) {
        Timers timers = t.timers();
        boolean starting = !t.s.facts.everHeard() && !t.s.facts.peerAway();
        return t.s.lease
                .since()
                .plus(
                        t.s.facts.heardByMain()
                                ? timers.handOverLimit()
                                : starting ? timers.startLimit() : timers.lease());
    }

    private static boolean acceptsLoss(Turn t) {
        // Who is heard to serve lives: no word of an operator makes him one that is off.
        boolean peerServes =
                t.s.facts.contact() == Contact.HEARD
                        && t.s.facts.peer().filter(p -> p.phase().holdsLease()).isPresent();
        return !peerServes && t.s.request.filter(r -> r.claims() && r.acceptLoss()).isPresent();
    }

    /** Claims if nothing is in the way, and no question to the voters is open. */
    static void consider(Turn t) {
        // The first is one of the obstacles: nearly always there, and quickly found.
        if (t.s.lease.current().isFree() && t.leaseIdle() && obstacles(t).isEmpty()) {
            claim(t);
        }
    }

    /** Of all that is known, this node's own too: what it asked for in vain is not used again. */
    private static Epoch latest(Turn t) {

        Epoch kept = t.s.ledger.entry().map(LedgerEntry::epoch).orElse(Epoch.NONE);
        return Epoch.later(kept, t.s.lease.highestEpoch());
    }

    private static void claim(Turn t) {
        t.s.phase = Phase.CLAIMING;
        t.s.lease.beginClaim(t.rules.nextEpoch(latest(t)), t.now);
        t.s.ledger.beginTenure(acceptsLoss(t));
        t.holdLease();
    }

    /** While claiming: get the lease, then the ledger's consent. */
    static void duties(Turn t) {
        if (!t.s.lease.held()) {
            return;
        }
        if (t.s.move.stopping()) {
            // The instance has not begun here, so it needs no stop.
            Deactivation.release(t);
            return;
        }
        LeaseKeeping.renew(t);
        boolean listed = t.s.lease.current().epoch().equals(t.s.lease.epoch());
        if (listed && t.ledgerIdle() && t.reached(t.s.ledger.due())) {
            if (t.s.ledger.granted()) {
                t.writeLedger(firstEntry(t));
            } else {
                t.claimLedger(t.s.lease.epoch());
            }
        }
    }

    /** The voters answered the claim, or a renewal while the ledger is being asked. */
    static void answered(Turn t, LeaseOutcome outcome) {
        if (t.s.lease.held()) {
            LeaseKeeping.renewed(t, outcome);
            return;
        }
        LeaseState.Call call = LeaseKeeping.answered(t, outcome);
        if (outcome == LeaseOutcome.GIVEN) {
            t.s.ledger.askAt(t.now);
            t.tell(EventCode.LEASE_CLAIMED);
            LeaseKeeping.given(t, call);
            if (t.s.frozen() && !t.rules.recordsBeforeThawing()) {
                Freezing.thawOrKill(t);
            }
        } else {
            t.s.ledger.invalidate();
            LeaseKeeping.standBy(t);
        }
    }

    /** The ledger answered the claim: now it is certain what this tenure may do. */
    static void claimed(Turn t, Ledger.Claim claim) {
        if (!claim.granted() && t.rules.mustBeGranted()) {
            t.s.lease.promised(claim.promised());
            t.s.lease.raiseEpoch(t.rules.nextEpoch(latest(t)), t.now);
            return;
        }
        t.s.ledger.read(claim.newest());
        Freezing.claimGranted(t, claim.newest());
        EnumSet<Obstacle> found = EnumSet.noneOf(Obstacle.class);
        ledgerObstacles(t, found);
        if (t.s.ledger.claimAcceptsLoss()) {
            found.remove(Obstacle.NOT_IN_SYNC);
            found.remove(Obstacle.NEVER_RAN);
            found.remove(Obstacle.PINNED);
        }
        if (found.isEmpty()) {
            t.s.ledger.grant(t.self());
            t.writeLedger(firstEntry(t));
        } else {
            t.tell(
                    EventCode.NOT_PROMOTABLE,
                    Map.of("node", t.self().value(), "why", found.toString()));
            Deactivation.release(t);
        }
    }

    /** The entry with which a tenure begins: from now on only this copy counts, if there is one. */
    private static LedgerEntry firstEntry(Turn t) {
        Optional<LedgerEntry> before = t.s.ledger.entry();
        Set<NodeName> failed = before.map(LedgerEntry::failed).orElse(Set.of());
        return new LedgerEntry(
                t.settings.instance(),
                t.s.lease.epoch(),
                0,
                t.self(),
                Pinning.forAll(t) ? Pinning.both(t) : Set.of(t.self()),
                t.self(),
                reason(t, before),
                false,
                failed,
                t.s.ledger.claimAcceptsLoss() && t.rules.recordsAcceptedLoss()
                        ? t.s.lease.epoch()
                        : before.map(LedgerEntry::lossEpoch).orElse(Epoch.NONE));
    }

    private static Reason reason(Turn t, Optional<LedgerEntry> before) {
        if (before.map(LedgerEntry::neverRan).orElse(true)) {
            return Reason.NORMAL;
        }
        LedgerEntry entry = before.get();
        if (entry.assigned().equals(t.self())) {
            boolean wasParked = entry.parked() || entry.reason() == Reason.GRACEFUL_SHUTDOWN;
            return wasParked ? Reason.NORMAL : entry.reason();
        }
        if (t.s.askedToClaim()) {
            return Reason.ON_ADMIN_REQUEST;
        }
        if (t.self().equals(t.settings.home())) {
            return Reason.NORMAL;
        }
        if (t.s.facts.heardByMain()
                && t.s.facts.peer().filter(Event.PeerReport::failed).isPresent()) {
            // The peer could not record why it stopped.
            return Reason.CRITICAL_SERVICE_DOWN;
        }
        return t.s.facts.everHeard() ? Reason.PEER_DOWN : Reason.PEER_DOWN_DURING_INITIALIZATION;
    }

    /** The first entry is on a majority of disks: the tenure begins. */
    static void recorded(Turn t, LedgerEntry entry, Ledger.Written written) {
        if (written == Ledger.Written.REFUSED && t.rules.mustBeGranted()) {
            t.s.lease.promised(t.s.lease.epoch());
            Deactivation.release(t);
            return;
        }
        t.s.ledger.learn(Optional.of(entry));
        if (t.s.ledger.claimAcceptsLoss()) {
            t.tell(
                    EventCode.LOSS_ACCEPTED,
                    Map.of("node", t.self().value(), "peer", t.peer().value()));
        }
        if (t.settings.data().present()
                && !t.settings.alone()
                && t.s.ledger.inSyncBefore().contains(t.peer())) {
            t.tell(EventCode.UNPROTECTED, t.planned(Map.of("node", t.peer().value())));
        }
        Activation.begin(t);
    }
}
