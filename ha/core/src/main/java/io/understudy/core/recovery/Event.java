package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What happened. Every event is data: it can be recorded and replayed. */
public sealed interface Event {

    /** Returns the column of the transition table. */
    default EventKind kind() {
        return EventKind.of(this);
    }

    /** The recovery manager begins with this instance. */
    record Start() implements Event {}

    /**
     * A deadline came due.
     *
     * @param nudged true if the lease may have changed hands: read it now
     */
    record Wake(boolean nudged) implements Event {}

    /**
     * The answer to {@link Effect.ReadLease}.
     *
     * @param lease empty if two voters did not answer
     */
    record LeaseRead(Optional<Lease> lease) implements Event {}

    /** The answer to {@link Effect.HoldLease}. */
    record LeaseAnswered(LeaseOutcome outcome) implements Event {}

    /** The guard has renewed the lease without a gap, while this process stood still. */
    record GuardRenewed(Moment validUntil) implements Event {}

    /** The guard has ended the tenure of this epoch, before a renewal reached it. */
    record GuardFroze(Epoch epoch) implements Event {}

    /** The host was suspended for so long, which the monotonic clock has not counted. */
    record HostResumed(Duration suspended) implements Event {}

    /** The ledger may have lost a tenure: after a split, an operator's order or a lost disk. */
    record HistoryLost() implements Event {}

    /**
     * The casting vote is about to change.
     *
     * @param peerLost this node takes it, and was not cut off itself a moment ago
     */
    record CastingVote(boolean peerLost) implements Event {}

    /** The answer to {@link Effect.ReadLedger}. */
    record LedgerRead(Optional<LedgerEntry> newest) implements Event {}

    /** The answer to {@link Effect.ClaimLedger}. */
    record LedgerClaimed(Ledger.Claim claim) implements Event {}

    /** The answer to {@link Effect.WriteLedger}. */
    record LedgerWritten(LedgerEntry entry, Ledger.Written written) implements Event {}

    /** No quorum for a call of the ledger. */
    record LedgerUnknown(Phrase why) implements Event {}

    /**
     * Contact with the peer changed.
     *
     * @param mainLost whether it is heard by the direct link only
     * @param shifting whether one of two paths to it was doubted or lost just now, so that what
     *     went by it moves to the other
     */
    record PeerContact(Contact contact, boolean mainLost, boolean shifting) implements Event {
        /** For a peer that is heard by the network of the leases, if it is heard. */
        public PeerContact(Contact contact) {
            this(contact, false, false);
        }

        /** Refuses nulls. */
        public PeerContact {
            Objects.requireNonNull(contact, "contact");
        }
    }

    /**
     * The peer told about itself.
     *
     * @param phase its phase for this instance
     * @param able whether it could serve, by its own word
     * @param databasePrimary whether its copies take writes
     * @param failed whether a start failed there and has not succeeded since, or what runs there
     *     failed
     * @param onBoth the condition there of each service that runs on both nodes, by name
     * @param frozen whether the instance is frozen there
     * @param impaired whether it is overloaded, or cannot direct clients to itself
     */
    record PeerReport(
            Phase phase,
            boolean able,
            boolean databasePrimary,
            boolean failed,
            Map<String, ServiceCondition> onBoth,
            boolean frozen,
            boolean impaired)
            implements Event {
        /** Copies the map. */
        public PeerReport {
            onBoth = Map.copyOf(onBoth);
        }

        /** Of a peer on which the instance is not frozen. */
        public PeerReport(
                Phase phase,
                boolean able,
                boolean databasePrimary,
                boolean failed,
                Map<String, ServiceCondition> onBoth) {
            this(phase, able, databasePrimary, failed, onBoth, false, false);
        }

        /** Of an instance without services that run on both nodes. */
        public PeerReport(Phase phase, boolean able, boolean databasePrimary, boolean failed) {
            this(phase, able, databasePrimary, failed, Map.of());
        }

        /** Of a peer on which nothing has failed. */
        public PeerReport(Phase phase, boolean able, boolean databasePrimary) {
            this(phase, able, databasePrimary, false);
        }
    }

    /**
     * The peer that is not heard is found to be away, or no longer.
     *
     * @param away true: its host is off, or nothing starts there; false: it may be heard soon
     */
    record PeerAway(boolean away) implements Event {}

    /** All services of the instance on this node, as observed now. */
    record Services(List<ServiceFacts> facts) implements Event {
        /** Copies the list. */
        public Services {
            facts = List.copyOf(facts);
        }
    }

    /** All databases of the instance on this node, as observed now. */
    record Databases(List<DatabaseFacts> facts) implements Event {
        /** Copies the list. */
        public Databases {
            facts = List.copyOf(facts);
        }
    }

    /**
     * How many of the three voters there are changed.
     *
     * @param missing true if the loss of one more leaves no majority
     */
    record Voters(boolean missing) implements Event {}

    /**
     * A step ended.
     *
     * @param ticket names the {@link Effect.Execute}
     * @param problem one sentence unless done
     */
    record StepEnded(long ticket, StepOutcome outcome, Optional<Phrase> problem) implements Event {}

    /**
     * An operator asks.
     *
     * @param id names the request in {@link Effect.Conclude}
     * @param acceptLoss the operator accepts the stated loss of acknowledged data
     * @param beforeStop the move is the hand-over of a node that is about to stop
     */
    record Operator(String id, OperatorAction action, boolean acceptLoss, boolean beforeStop)
            implements Event {
        /** For a request that is not part of a stop. */
        public Operator(String id, OperatorAction action, boolean acceptLoss) {
            this(id, action, acceptLoss, false);
        }
    }

    /**
     * The instance is held for maintenance, or no longer.
     *
     * @param time until when; empty: it is released
     */
    record Hold(Optional<HoldTime> time) implements Event {
        /** Refuses null. */
        public Hold {
            Objects.requireNonNull(time, "time");
        }
    }

    /**
     * When a hold ends.
     *
     * @param until it ends by itself then
     * @param reminder when to say that it ends soon; before {@code until}
     */
    record HoldTime(Moment until, Moment reminder) {
        /** Refuses nulls. */
        public HoldTime {
            Objects.requireNonNull(until, "until");
            Objects.requireNonNull(reminder, "reminder");
        }
    }

    /**
     * The instance's failures here no longer count: failed mode is to be left on both nodes, or
     * another configuration is in force, which may have mended the cause.
     */
    record TryAgain() implements Event {}

    /**
     * This node is to stop.
     *
     * @param handOver true: move the instance to the peer first; false: park it, nobody takes over
     */
    record Stop(boolean handOver) implements Event {}
}
