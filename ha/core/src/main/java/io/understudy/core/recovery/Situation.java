package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All that one node knows and intends about one instance. To the outside a value: only a decision
 * makes a new one, from a copy. Fields that mean "since" or "until" are moments of this node's
 * monotonic clock.
 */
public final class Situation implements Cloneable {

    /**
     * A question to the voters that has not been answered; there is at most one.
     *
     * @param right for how long this node may serve if it is given what it asks; zero for a read
     */
    record LeaseCall(Moment asked, Epoch epoch, Duration right) {}

    /** What the ledger was asked and has not answered; there is at most one. */
    record LedgerCall(Moment asked, Optional<Epoch> claim, Optional<LedgerEntry> entry) {}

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

    /** Why and where the instance is being moved. */
    record Move(NodeName to, Reason reason, boolean park, boolean markFailed) {}

    Phase phase = Phase.STANDBY;
    Moment started;

    // The lease, as read.
    boolean everRead;
    Lease lease = Lease.NONE;
    Moment leaseSince;
    Moment leaseRead;
    Optional<LeaseCall> leaseCall = Optional.empty();
    Moment leaseDue;
    boolean votersAnswer;
    // This node's tenure.
    Epoch epoch = Epoch.NONE;
    boolean held;
    boolean granted;
    boolean fresh;
    Set<NodeName> inSyncBefore = Set.of();
    boolean beyond;
    boolean consented;
    Moment validUntil;
    Duration right = Duration.ZERO;
    Moment claimingSince;
    boolean claimAcceptsLoss;
    Epoch promisedElsewhere = Epoch.NONE;

    // The ledger, as read or written.
    boolean ledgerKnown;
    Optional<LedgerEntry> ledger = Optional.empty();
    boolean turnSeen;
    boolean restarted;
    Epoch writtenEpoch = Epoch.NONE;
    long writtenRevision;
    Optional<LedgerEntry> shared = Optional.empty();
    Optional<LedgerEntry> consentAsked = Optional.empty();
    Optional<LedgerCall> ledgerCall = Optional.empty();
    Moment ledgerDue;
    Moment ledgerAsked;

    // Facts.
    Contact contact = Contact.SILENT;
    boolean mainLost;
    Optional<Moment> shiftedAt = Optional.empty();
    boolean peerAway;
    boolean everHeard;
    Optional<Event.PeerReport> peer = Optional.empty();

    List<ServiceFacts> services = List.of();
    boolean servicesOfBefore;
    List<DatabaseFacts> databases = List.of();
    Optional<Moment> voterMissingSince = Optional.empty();
    Optional<Moment> standbyGoneSince = Optional.empty();
    Optional<Moment> copyTroubledSince = Optional.empty();
    int databaseDownLooks;
    Optional<Moment> homeReadySince = Optional.empty();

    // What runs, what is intended.
    long tickets;
    Optional<Running> running = Optional.empty();
    Optional<Step> again = Optional.empty();
    Moment againDue;
    Replication replication = Replication.ALONE;
    Optional<Move> move = Optional.empty();
    Stage stage = Stage.RECORD;
    boolean stopAfterwards;
    boolean handOverAtStop;
    Optional<Request> request = Optional.empty();
    Optional<Moment> failedHere = Optional.empty();
    Optional<Reason> degraded = Optional.empty();

    /** Addresses and services were killed or never brought up; only a start of services helps. */
    boolean startNeeded;

    Moment mendDue;
    Moment replicateDue;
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

    // A planned move that waits for the standby.
    Optional<CatchUp.Wait> catchUp = Optional.empty();

    /** Present while a move may turn back: the ledger's reason before it began. */
    Optional<Reason> reasonBeforeMove = Optional.empty();

    /** Whether the standby's backlog, not a last copy, is what stopped the last move. */
    boolean standbyBehind;

    // A planned move with a last copy.
    Optional<Reason> planned = Optional.empty();
    boolean quiesced;
    boolean killedForCopy;
    boolean resuming;
    PlannedMove.Retry copyRetry = PlannedMove.Retry.FREE;
    Moment copyRetryDue;

    Situation(Moment now) {
        started = now;
        leaseSince = now;
        leaseRead = now;
        leaseDue = now;
        ledgerDue = now;
        ledgerAsked = now;
        validUntil = now;
        claimingSince = now;

        followDue = now;
        mendDue = now;
        againDue = now;
        replicateDue = now;
        copyRetryDue = now;
    }

    /** Returns the situation of a node that has just begun with an instance. */
    public static Situation begin(Moment now) {
        return new Situation(now);
    }

    /**
     * Returns a copy for the next decision. Every field is a value, so that a shallow one is whole.
     */
    Situation copy() {
        try {
            return (Situation) clone();
        } catch (CloneNotSupportedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Whether something that is watched here at all times, a volume, has failed. */
    boolean unfit() {
        return phase == Phase.STANDBY && criticalFailed(services);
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

    /** Whether the volume of this node's databases cannot be written, for however short a time. */
    boolean dataVolumeBad() {
        return services.stream()
                .filter(f -> f.name().equals(ServiceFacts.DATA_VOLUME))
                .anyMatch(
                        f ->
                                f.condition() == ServiceCondition.DOWN
                                        || f.condition() == ServiceCondition.FAILED);
    }

    /** Returns what is known of what runs now: nothing, if it was observed before a new start. */
    List<ServiceFacts> present() {
        return servicesOfBefore ? List.of() : services;
    }

    /** Whether an operator asked this node to take the instance. */
    boolean askedToClaim() {
        return request.filter(Request::claims).isPresent();
    }

    /** Returns the phase. */
    public Phase phase() {
        return phase;
    }

    /** Returns the epoch of this node's present or last tenure. */
    public Epoch epoch() {
        return epoch;
    }

    /** Returns until when this node may serve; meaningful only while {@link Phase#holdsLease()}. */
    public Moment validUntil() {
        return validUntil;
    }

    /** Returns whether the peer is away, as this node was told. */
    public boolean peerAway() {
        return peerAway;
    }

    /** Returns whether a voter is missing, as this node was told. */
    public boolean voterMissing() {
        return voterMissingSince.isPresent();
    }

    /** Returns whether this node serves beyond its lease, as nobody else may. */
    public boolean beyondLease() {
        return held && beyond;
    }

    /** Returns the lease as last read or given. */
    public Lease lease() {
        return lease;
    }

    /** Returns when the lease was last renewed, or since when it has been seen as it is. */
    public Moment leaseSince() {
        return leaseSince;
    }

    /** Returns whether two voters answered the last question. */
    public boolean votersAnswer() {
        return votersAnswer;
    }

    /** Returns the ledger's newest entry as far as this node knows. */
    public Optional<LedgerEntry> ledger() {
        return ledger;
    }

    /** Returns how replication stands; meaningful only while active. */
    public Replication replication() {
        return replication;
    }

    /** Returns what the peer last told of itself, while it is heard. */
    public Optional<Event.PeerReport> peer() {
        return peer;
    }

    /**
     * Returns whether the peer is heard by the network that carries leases and clients, not only by
     * the direct link: without it, it could not take anything over.
     */
    boolean heardByMain() {
        return contact == Contact.HEARD && !mainLost;
    }

    /** Returns the contact with the peer as last told. */
    public Contact contact() {
        return contact;
    }

    /** Returns what has failed while this node serves, empty if nothing has. */
    public Optional<Reason> degraded() {
        return degraded;
    }

    /** Returns whether this node holds a right to serve at the moment of the last decision. */
    public boolean held() {
        return held;
    }

    /**
     * Returns whether this node, by its own word, could serve if it were its turn: it stands by and
     * no start has failed here lately.
     */
    public boolean able() {
        return phase == Phase.STANDBY && failedHere.isEmpty() && !stopAfterwards && !unfit();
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

    /** Returns whether this node is to stop. */
    public boolean stopping() {
        return stopAfterwards;
    }

    /** Returns whether this node started after the turn last changed. */
    public boolean restarted() {
        return restarted;
    }

    /** Returns whether this node has not yet learned who holds the lease and whose turn it is. */
    public boolean initializing() {
        return phase == Phase.STANDBY && !(everRead && turnSeen);
    }

    /** Returns the step that runs, if one does. */
    public Optional<Step> runningStep() {
        return running.map(Running::step);
    }
}
