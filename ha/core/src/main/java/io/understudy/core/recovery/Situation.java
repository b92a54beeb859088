package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import java.util.List;
import java.util.Optional;

/**
 * All that one node knows and intends about one instance. To the outside a value: only a decision
 * makes a new one, from a copy. Fields that mean "since" or "until" are moments of this node's
 * monotonic clock.
 */
public final class Situation implements Cloneable {

    /**
     * A part of the situation that only its own methods change. Every field is an immutable value.
     * Recorded decisions hold the fields of all parts in one object, so their names must stay.
     */
    public abstract static class Part implements Cloneable {

        Part() {}

        final Part copy() {
            try {
                return (Part) clone();
            } catch (CloneNotSupportedException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    /** A step that has not ended; there is at most one besides a kill. */
    record Running(long ticket, Step step, Epoch epoch) {}

    /**
     * An operator's request that is being carried out.
     *
     * @param claims true: this node was asked to take the instance; false: to give it away
     */
    record Request(
            String id, OperatorAction action, boolean acceptLoss, Moment asked, boolean claims) {

        Request askedAt(Moment moment) {
            return new Request(id, action, acceptLoss, moment, claims);
        }
    }

    Phase phase = Phase.STANDBY;
    Moment started;

    LeaseState lease;
    LedgerState ledger;
    Observations facts = new Observations();
    MoveState move;
    FreezeState freeze = new FreezeState();

    // Since when a condition has held.
    Optional<Moment> standbyGoneSince = Optional.empty();
    Optional<Moment> copyTroubledSince = Optional.empty();
    Optional<Moment> homeReadySince = Optional.empty();

    // What runs, what is intended.
    long tickets;
    Optional<Running> running = Optional.empty();
    Optional<Step> again = Optional.empty();
    Moment againDue;
    Replication replication = Replication.ALONE;

    Optional<Request> request = Optional.empty();
    Optional<Moment> failedHere = Optional.empty();
    Optional<Reason> degraded = Optional.empty();

    /** Addresses and services were killed or never brought up; only a start of services helps. */
    boolean startNeeded;

    Moment mendDue;
    Moment replicateDue;

    /** Whether the last write to the ledger only records that a stopping node is alone. */
    boolean aloneWhileStopping;

    Optional<Event.HoldTime> hold = Optional.empty();
    boolean holdReminded;
    Epoch followed = Epoch.NONE;
    Moment followDue;

    /** The step that runs began before a resync was requested, so it rebuilds nothing. */
    boolean followOutdated;

    Optional<Moment> peerPrimarySince = Optional.empty();

    // Services that run on both nodes, while this node is active.
    Optional<Moment> onBothDownSince = Optional.empty();
    Optional<Moment> onBothWellSince = Optional.empty();
    boolean onBothProven;

    /** When this node last began an automatic failback of such services; outlives the tenure. */
    Optional<Moment> failedBackAt = Optional.empty();

    Situation(Moment now) {
        started = now;
        lease = new LeaseState(now);
        ledger = new LedgerState(now);
        move = new MoveState(now);

        followDue = now;
        mendDue = now;
        againDue = now;
        replicateDue = now;
    }

    /** Returns the situation of a node that has just begun with an instance. */
    public static Situation begin(Moment now) {
        return new Situation(now);
    }

    /** Returns a copy for the next decision. Every field but the parts is an immutable value. */
    Situation copy() {
        try {
            Situation copy = (Situation) clone();
            copy.lease = (LeaseState) lease.copy();
            copy.ledger = (LedgerState) ledger.copy();
            copy.facts = (Observations) facts.copy();
            copy.move = (MoveState) move.copy();
            copy.freeze = (FreezeState) freeze.copy();
            return copy;
        } catch (CloneNotSupportedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Whether something that is watched here at all times, a volume, has failed. */
    boolean unfit() {
        return phase == Phase.STANDBY && criticalFailed(facts.services());
    }

    /** Whether a critical service has failed. A loop, as each renewal of each lease asks. */
    static boolean criticalFailed(List<ServiceFacts> services) {
        for (ServiceFacts service : services) {
            if (service.critical() && service.condition() == ServiceCondition.FAILED) {
                return true;
            }
        }
        return false;
    }

    /** Whether an operator asked this node to take the instance. */
    boolean askedToClaim() {
        return request.filter(Request::claims).isPresent();
    }

    /** Returns whether an operator accepted a loss for this tenure. */
    public boolean lossAccepted() {
        return ledger.claimAcceptsLoss();
    }

    /** Returns the phase. */
    public Phase phase() {
        return phase;
    }

    /** Returns the epoch of this node's present or last tenure. */
    public Epoch epoch() {
        return lease.epoch();
    }

    /** Returns until when this node may serve; meaningful only while {@link Phase#holdsLease()}. */
    public Moment validUntil() {
        return lease.validUntil();
    }

    /** Returns whether the processes of this node's last tenure are frozen. */
    public boolean frozen() {
        return freeze.tenure().isPresent();
    }

    /** Returns whether the peer is away, as this node was told. */
    public boolean peerAway() {
        return facts.peerAway();
    }

    /** Returns whether a voter is missing, as this node was told. */
    public boolean voterMissing() {
        return facts.voterMissingSince().isPresent();
    }

    /** Returns whether this node serves beyond its lease, as nobody else may. */
    public boolean beyondLease() {
        return lease.held() && lease.beyond();
    }

    /** Returns the lease as last read or given. */
    public Lease lease() {
        return lease.current();
    }

    /** Returns when the lease was last renewed, or since when it has been seen as it is. */
    public Moment leaseSince() {
        return lease.since();
    }

    /** Returns whether two voters answered the last question. */
    public boolean votersAnswer() {
        return lease.votersAnswer();
    }

    /** Returns the ledger's newest entry as far as this node knows. */
    public Optional<LedgerEntry> ledger() {
        return ledger.entry();
    }

    /** Returns how replication stands; meaningful only while active. */
    public Replication replication() {
        return replication;
    }

    /** Returns what the peer last told of itself, while it is heard. */
    public Optional<Event.PeerReport> peer() {
        return facts.peer();
    }

    /** Returns the contact with the peer as last told. */
    public Contact contact() {
        return facts.contact();
    }

    /** Returns what has failed while this node serves, empty if nothing has. */
    public Optional<Reason> degraded() {
        return degraded;
    }

    /** Returns whether this node holds a right to serve at the moment of the last decision. */
    public boolean held() {
        return lease.held();
    }

    /**
     * Returns whether this node, by its own word, could serve if it were its turn: it stands by and
     * no start has failed here lately.
     */
    public boolean able() {
        return phase == Phase.STANDBY && failedHere.isEmpty() && !move.stopping() && !unfit();
    }

    /** Returns whether starting failed here and has not succeeded since, or what runs failed. */
    public boolean failed() {
        return failedHere.isPresent() || degraded.isPresent();
    }

    /** Returns whether the instance is held for maintenance, as of the last decision. */
    public boolean onHold() {
        return hold.isPresent();
    }

    /** Returns the peer's tenure that the copy here was made to follow; none if it was not. */
    public Epoch followed() {
        return followed;
    }

    /** Returns whether an operator has asked for this node's replicas to be rebuilt. */
    public boolean rebuildRequested() {
        return request.filter(asked -> asked.action() == OperatorAction.RESYNC).isPresent();
    }

    /** Returns whether an operator's request is being carried out here. */
    public boolean asked() {
        return request.isPresent();
    }

    /** Returns whether this standby waits to take over with an accepted loss. */
    public boolean hasPendingConsent() {
        return phase == Phase.STANDBY
                && request.filter(one -> one.claims() && one.acceptLoss()).isPresent();
    }

    /** Returns whether this node is to stop. */
    public boolean stopping() {
        return move.stopping();
    }

    /** Returns whether this node started after the turn last changed. */
    public boolean restarted() {
        return ledger.restarted();
    }

    /** Returns whether this node has not yet learned who holds the lease and whose turn it is. */
    public boolean initializing() {
        return phase == Phase.STANDBY && !(lease.everRead() && ledger.everRead());
    }

    /** Returns the step that runs, if one does. */
    public Optional<Step> runningStep() {
        return running.map(Running::step);
    }
}
