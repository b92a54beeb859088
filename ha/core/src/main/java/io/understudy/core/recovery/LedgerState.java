package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.util.Optional;
import java.util.Set;

/** The ledger as this node has read or written it, and what it has granted to this tenure. */
final class LedgerState extends Situation.Part {

    /** An unanswered request to the ledger; there is at most one. */
    record Call(Moment asked, Optional<Epoch> claim, Optional<LedgerEntry> entry) {}

    private boolean ledgerKnown;
    private Optional<LedgerEntry> ledger = Optional.empty();
    private boolean turnSeen;
    private boolean restarted;
    private Epoch writtenEpoch = Epoch.NONE;
    private long writtenRevision;
    private Optional<LedgerEntry> shared = Optional.empty();
    private Optional<Call> ledgerCall = Optional.empty();
    private Moment ledgerDue;
    private Moment ledgerAsked;

    private boolean claimAcceptsLoss;
    private boolean granted;
    private boolean fresh;
    private Set<NodeName> inSyncBefore = Set.of();
    private Optional<LedgerEntry> consentAsked = Optional.empty();
    private boolean consented;

    LedgerState(Moment now) {
        ledgerDue = now;
        ledgerAsked = now;
    }

    void beginRead(Moment now) {
        ledgerCall = Optional.of(new Call(now, Optional.empty(), Optional.empty()));
        ledgerAsked = now;
    }

    void beginClaim(Moment now, Epoch epoch) {
        ledgerCall = Optional.of(new Call(now, Optional.of(epoch), Optional.empty()));
    }

    /**
     * Returns the entry to write. A write without an answer may have been stored, and a voter
     * refuses two entries with one revision, so each write gets its own.
     */
    LedgerEntry beginWrite(Moment now, LedgerEntry wanted, NodeName self) {
        writtenRevision =
                writtenEpoch.equals(wanted.epoch())
                        ? Math.max(wanted.revision(), writtenRevision + 1)
                        : wanted.revision();
        writtenEpoch = wanted.epoch();
        LedgerEntry entry = wanted.atRevision(writtenRevision);
        if (!entry.inSync().equals(Set.of(self))) {
            shared = Optional.of(entry);
        }
        ledgerCall = Optional.of(new Call(now, Optional.empty(), Optional.of(entry)));
        return entry;
    }

    void endCall() {
        ledgerCall = Optional.empty();
    }

    /** Makes the next request due at that moment. */
    void askAt(Moment moment) {
        ledgerDue = moment;
    }

    /**
     * Takes the newest entry. An assignment that was there at this node's first read, and has not
     * changed since, is older than this node's start.
     */
    void learn(Optional<LedgerEntry> newest) {
        boolean same = ledger.map(LedgerState::turnOf).equals(newest.map(LedgerState::turnOf));
        restarted = turnSeen ? restarted && same : newest.isPresent();
        turnSeen = true;
        ledger = newest;
    }

    private static String turnOf(LedgerEntry entry) {
        return entry.assigned() + " " + entry.reason();
    }

    /** Takes what a majority has answered to a read or a claim. */
    void read(Optional<LedgerEntry> newest) {
        learn(newest);
        ledgerKnown = true;
    }

    /** The entry may be outdated, and must be read before a claim. */
    void invalidate() {
        ledgerKnown = false;
    }

    /** An entry that was requested at that moment or later is as new as a lease read then. */
    void invalidateIfReadBefore(Moment moment) {
        ledgerKnown &= !ledgerAsked.isBefore(moment);
    }

    /** The entry that this node has just written needs no read until {@code until}. */
    void trustOwnEntry(boolean written, Moment until) {
        ledgerKnown = written;
        ledgerDue = until;
    }

    void beginTenure(boolean acceptsLoss) {
        granted = false;
        claimAcceptsLoss = acceptsLoss;
    }

    /** The ledger has granted the claim, with the entry that {@link #read} has taken. */
    void grant(NodeName self) {
        granted = true;
        // A first tenure that ended before its databases were created leaves that to the next.
        fresh =
                ledger.map(entry -> (fresh || entry.neverRan()) && entry.writer().equals(self))
                        .orElse(true);
        inSyncBefore = ledger.map(LedgerEntry::inSync).orElse(Set.of(self));
    }

    void databasesExist() {
        fresh = false;
    }

    /** Sets the nodes that are recorded as in sync if this tenure gives the instance up. */
    void leaveInSync(Set<NodeName> nodes) {
        inSyncBefore = nodes;
    }

    /** The write that has just begun asks whether a holder beyond its lease is still the last. */
    void awaitConsent() {
        consentAsked = ledgerCall.flatMap(Call::entry);
    }

    /** Returns whether this stored entry is the one that {@link #awaitConsent} waits for. */
    boolean takeConsent(LedgerEntry stored) {
        boolean awaited = consentAsked.filter(stored::equals).isPresent();
        consented |= awaited;
        return awaited;
    }

    void forgetConsent() {
        consented = false;
        consentAsked = Optional.empty();
    }

    void endTenure(Moment now) {
        granted = false;
        claimAcceptsLoss = false;
        forgetConsent();
        ledgerKnown = false;
        ledgerDue = now;
    }

    Optional<LedgerEntry> entry() {
        return ledger;
    }

    /** Returns whether the entry was read since the lease last changed hands. */
    boolean known() {
        return ledgerKnown;
    }

    boolean everRead() {
        return turnSeen;
    }

    /** Returns whether this node started after the assignment last changed. */
    boolean restarted() {
        return restarted;
    }

    /** Returns the last entry that this node wrote with another node in sync. */
    Optional<LedgerEntry> shared() {
        return shared;
    }

    Optional<Call> call() {
        return ledgerCall;
    }

    Moment due() {
        return ledgerDue;
    }

    boolean claimAcceptsLoss() {
        return claimAcceptsLoss;
    }

    boolean granted() {
        return granted;
    }

    /** Returns whether the databases are still to be created. */
    boolean fresh() {
        return fresh;
    }

    Set<NodeName> inSyncBefore() {
        return inSyncBefore;
    }

    boolean consented() {
        return consented;
    }
}
