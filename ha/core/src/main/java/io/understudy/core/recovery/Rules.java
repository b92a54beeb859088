package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;

/**
 * The rules on which safety rests, one method each, so that each can be broken on purpose: the
 * simulator must notice (its mutants override one rule at a time).
 */
class Rules {

    /** The rules as they are. */
    static final Rules STANDARD = new Rules();

    /** R1. A renewal counts from before it was asked for: a voter may have given its vote then. */
    Moment validFrom(Moment asked, Moment answered) {
        return asked;
    }

    /** R2. The holder stops serving when its right ends, a margin before the votes are free. */
    boolean leaseOver(Moment now, Moment validUntil) {
        return !now.isBefore(validUntil);
    }

    /** R5. Only a copy that holds everything acknowledged may become the primary. */
    boolean holdsEverything(LedgerEntry entry, NodeName node) {
        return entry.inSync().contains(node);
    }

    /** R6. A tenure that the ledger refused is none. */
    boolean mustBeGranted() {
        return true;
    }

    /** R7. That the standby is out of sync is recorded before commits stop waiting for it. */
    boolean recordsBeforeRelaxing() {
        return true;
    }

    /** R8. That the standby is in sync is recorded only after it has everything. */
    boolean joinsBeforeRecording() {
        return true;
    }

    /** R9. What was stopped on purpose stays stopped. */
    boolean parkedStays(LedgerEntry entry) {
        return entry.parked();
    }

    /** R10. Each change of holder raises the epoch. */
    Epoch nextEpoch(Epoch latest) {
        return latest.next();
    }

    /** R12. Before the lease is given back, services and databases have been stopped. */
    boolean stopsBeforeReleasing() {
        return true;
    }

    /** R14. By itself an instance goes home only to a copy that holds everything. */
    boolean goesHomeOnlyInSync() {
        return true;
    }

    /** R15. What failed is moved by itself only to a copy that holds everything. */
    boolean relievedOnlyInSync() {
        return true;
    }

    /** R16. A held instance is not moved, started or mended by itself; a copy may follow. */
    boolean handsOffWhileHeld() {
        return true;
    }

    /** R18. A node on which a volume has failed takes nothing over by itself. */
    boolean standsAsideOnBadVolume() {
        return true;
    }

    /**
     * R19. That the standby is gone is believed only of a database that answers: one that hangs on
     * its disk cannot tell, and its standby is the only one that could take over.
     */
    boolean believesOnlyWhatAnswers() {
        return true;
    }

    /** R21. Without a majority only a holder goes on beside which nobody may serve. */
    boolean goesOn(boolean pinned) {
        return pinned;
    }

    /** R22. Who lets its time run out, for instance while it was paused, has lost its right. */
    boolean goesOnAfterItsEnd() {
        return false;
    }

    /**
     * R23. From when an entry that lets another serve begins to be written nothing earlier counts.
     */
    boolean pinnedBy(LedgerEntry stored, Optional<LedgerEntry> shared) {
        return shared.filter(s -> s.compareTo(stored) > 0).isEmpty();
    }

    /** R24. Who alone may serve is on record also for an instance without a database. */
    boolean pinCountsWithoutData() {
        return true;
    }

    /** FROZEN_FIRST. The lease is released only after every process is frozen. */
    boolean freezesBeforeReleasing() {
        return true;
    }

    /** NEXT_TENURE. Nobody has served since the freeze if the newest entry is of that tenure. */
    boolean isFrozenTenure(Optional<LedgerEntry> newest, NodeName self, Epoch frozen) {
        return newest.filter(e -> e.writer().equals(self) && e.epoch().equals(frozen)).isPresent();
    }

    /** RECORD_FIRST. Processes are thawed only once the new tenure is stored. */
    boolean recordsBeforeThawing() {
        return true;
    }

    /** WHOLE_HISTORY. A ledger that may have lost a tenure proves nothing. */
    boolean needsWholeHistory() {
        return true;
    }

    /** KILL_FIRST. Frozen processes are killed before this node follows the peer, or stops. */
    boolean killsBeforeFollowing() {
        return true;
    }

    /** BOUNDED. Frozen processes are killed after this long. */
    Duration freezeLimit(Timers timers) {
        return timers.freezeLimit();
    }

    /** BOUNDED. A frozen peer is waited for so long. */
    Duration headStart() {
        return HeadStart.LIMIT;
    }

    /** BOUNDED. The guard renews for so long after the recovery manager last did. */
    Duration delegation(Timers timers) {
        return timers.managerTimeout();
    }

    /** Healthy-looking services do not end a recovery that has not restored the addresses yet. */
    boolean restoresAllAfterKill() {
        return true;
    }

    /** A planned move keeps the lease until the standby has applied everything. */
    boolean turnsBack() {
        return true;
    }

    /** An instance that moved because of a failed service does not move straight back. */
    boolean movesOnlyOnce() {
        return true;
    }

    /** A tenure that begins with an accepted loss says so in the ledger. */
    boolean recordsAcceptedLoss() {
        return true;
    }
}
