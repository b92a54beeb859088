package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/** The lease as the voters report it, and this node's own right to serve. */
final class LeaseState extends Situation.Part {

    /** A lease is read at least so often: the hint that it has changed hands may be lost. */
    static final Duration READ_EVERY = Duration.ofSeconds(1);

    /** The delay after a request without an answer. */
    private static final Duration RETRY = Duration.ofMillis(100);

    /**
     * An unanswered request to the voters; there is at most one.
     *
     * @param right for how long this node may serve if it is granted; zero for a read
     */
    record Call(Moment asked, Epoch epoch, Duration right) {}

    private boolean everRead;
    private Lease lease = Lease.NONE;
    private Moment leaseSince;
    private Moment leaseRead;
    private Optional<Call> leaseCall = Optional.empty();
    private Moment leaseDue;
    private boolean votersAnswer;

    private Epoch epoch = Epoch.NONE;
    private Epoch promisedElsewhere = Epoch.NONE;
    private Moment claimingSince;
    private boolean held;
    private boolean beyond;
    private Moment validUntil;
    private Optional<Moment> renewedByGuard = Optional.empty();
    private Duration right = Duration.ZERO;

    LeaseState(Moment now) {
        leaseSince = now;
        leaseRead = now;
        leaseDue = now;
        claimingSince = now;
        validUntil = now;
    }

    void beginCall(Call call, Moment next) {
        leaseCall = Optional.of(call);
        leaseDue = next;
    }

    /** Ends the open request without regard to its answer. */
    void dropCall() {
        leaseCall = Optional.empty();
    }

    /** Ends the open claim or renewal, and returns it. */
    Call endCall(boolean answered) {
        Call call = leaseCall.orElseThrow();
        leaseCall = Optional.empty();
        votersAnswer = answered;
        return call;
    }

    void readFailed(Moment now) {
        leaseCall = Optional.empty();
        votersAnswer = false;
        askBy(now.plus(RETRY));
    }

    /**
     * Takes the voters' answer to a read. A lease that lasts is read again when it would be over.
     *
     * @param length the configured length of a lease
     */
    void read(Lease read, Moment now, Duration length, boolean peerHeard) {
        boolean couldClaim = votersAnswer && lease.isFree();
        if (!read.isFree()) {
            Moment end = now.plus(read.left());
            leaseSince = Moment.earlier(now, end.minus(length));
            // A hint that came during the request still has the lease read at once.
            leaseDue = leaseDue.isAfter(now) ? Moment.earlier(end, now.plus(READ_EVERY)) : now;
        } else if (!lease.isSameTenure(read)
                // The peer's turn does not pass while the voters give no vote, as after a start.
                || (!couldClaim && read.holder().isEmpty() && peerHeard)) {
            leaseSince = now;
        }
        leaseCall = Optional.empty();
        votersAnswer = true;
        everRead = true;
        lease = read;
        leaseRead = now;
    }

    /** Makes the next read or renewal due at that moment. */
    void askAt(Moment moment) {
        leaseDue = moment;
    }

    /** Makes the next read or renewal due no later than that moment. */
    void askBy(Moment moment) {
        leaseDue = Moment.earlier(leaseDue, moment);
    }

    void renewalFailed(Moment now) {
        leaseDue = now.plus(RETRY);
    }

    /** A peer whose turn it is gets its whole time from when it is first heard. */
    void peerAppeared(Moment now) {
        if (lease.holder().isEmpty()) {
            leaseSince = now;
        }
    }

    /** Assumes that the holder is gone; only for a copy that is then discarded. */
    void supposeExpired() {
        lease = new Lease(lease.holder(), lease.epoch(), Duration.ZERO);
    }

    void beginClaim(Epoch next, Moment now) {
        held = false;
        epoch = next;
        claimingSince = now;
    }

    /** Notes that the ledger has promised this epoch, so a claim must exceed it. */
    void promised(Epoch other) {
        promisedElsewhere = Epoch.later(promisedElsewhere, other);
    }

    /** Repeats the claim at once, with a higher epoch. */
    void raiseEpoch(Epoch next, Moment now) {
        epoch = next;
        leaseDue = now;
    }

    /** The voters have granted a claim or a renewal; the right counts from {@code from}. */
    void granted(NodeName self, Call call, Moment from) {
        held = true;
        lease = new Lease(Optional.of(self), call.epoch(), Duration.ZERO);
        leaseSince = call.asked();
        right = call.right();
        Moment end = from.plus(right);
        validUntil = Moment.later(end, renewedByGuard.orElse(end));
    }

    /** The guard has kept the right alive until then. */
    void guardRenewed(Moment until) {
        if (held && until.isAfter(validUntil)) {
            renewedByGuard = Optional.of(until);
            validUntil = until;
        }
    }

    /** The voters' clocks have run for so long while this node's stood still. */
    void suspended(Duration time, Moment now) {
        validUntil = validUntil.minus(time);
        renewedByGuard = Optional.empty();
        leaseCall = leaseCall.map(call -> new Call(call.asked.minus(time), call.epoch, call.right));
        askBy(now);
    }

    /** Extends the right by one lease without the voters. */
    void extendBeyond(Moment now) {
        validUntil = now.plus(right);
        beyond = true;
    }

    void backWithinLease() {
        beyond = false;
    }

    void endTenure() {
        renewedByGuard = Optional.empty();
        held = false;
        beyond = false;
    }

    /** This node no longer asks for votes, and reads the lease again. */
    void released(NodeName self, Moment now) {
        if (lease.isHeldBy(self)) {
            lease = new Lease(Optional.empty(), lease.epoch(), Duration.ZERO);
            leaseSince = now;
        }
        leaseDue = now;
    }

    /** Returns the lease as last read or granted. */
    Lease current() {
        return lease;
    }

    /** Returns when the lease was last renewed, or since when it has been seen unchanged. */
    Moment since() {
        return leaseSince;
    }

    Moment readAt() {
        return leaseRead;
    }

    boolean everRead() {
        return everRead;
    }

    Optional<Call> call() {
        return leaseCall;
    }

    Moment due() {
        return leaseDue;
    }

    boolean votersAnswer() {
        return votersAnswer;
    }

    /** Returns the epoch of this node's present or last tenure. */
    Epoch epoch() {
        return epoch;
    }

    /** Returns the highest epoch that this node has seen granted, promised or claimed. */
    Epoch highestEpoch() {
        return Epoch.later(lease.epoch(), Epoch.later(promisedElsewhere, epoch));
    }

    Moment claimedAt() {
        return claimingSince;
    }

    boolean held() {
        return held;
    }

    /** Returns whether the right has been extended without the voters. */
    boolean beyond() {
        return beyond;
    }

    Moment validUntil() {
        return validUntil;
    }

    Duration right() {
        return right;
    }
}
