package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.text.Phrase;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Watching, renewing and losing the lease. */
final class LeaseKeeping {

    /** After no answer: soon, but not in a tight loop. */
    private static final Duration RETRY = Duration.ofMillis(100);

    /** A lease is read at least so often: the hint that it has changed hands may be lost. */
    static final Duration READ_EVERY = Duration.ofSeconds(1);

    private LeaseKeeping() {}

    /** Takes in what was read. A lease that lasts is read again when it would be over. */
    static void read(Turn t, Optional<Lease> read) {
        Moment asked = t.s.leaseCall.map(Situation.LeaseCall::asked).orElse(t.now);
        t.s.leaseCall = Optional.empty();
        boolean couldClaim = t.s.votersAnswer && t.s.lease.isFree();
        t.s.votersAnswer = read.isPresent();
        if (read.isEmpty()) {
            t.s.leaseDue = Moment.earlier(t.s.leaseDue, t.now.plus(RETRY));
            return;
        }
        Lease lease = read.get();
        if (!t.s.lease.isSameTenure(lease)) {
            // An entry that was asked for with this lease, or later, is as new as it.
            t.s.ledgerKnown &= !t.s.ledgerAsked.isBefore(asked);
            t.s.leaseSince = t.now;
            if (lease.isHeldBy(t.peer())) {
                Fulfilment.takenByPeer(t);
            }
        }
        if (lease.isFree() && !t.s.lease.isFree() && t.settings.goesOn()) {
            // The holder may serve on by a pin, which a claim's later epoch would end.
            t.s.ledgerKnown = false;
        }
        if (!lease.isFree()) {
            Moment end = t.now.plus(lease.left());
            t.s.leaseSince = Moment.earlier(t.now, end.minus(t.timers().lease()));
            // A hint that came while this was asked for still has it read at once.
            t.s.leaseDue =
                    t.s.leaseDue.isAfter(t.now)
                            ? Moment.earlier(end, t.now.plus(READ_EVERY))
                            : t.now;
        }
        if (!couldClaim && lease.isFree() && lease.holder().isEmpty() && t.s.heardByMain()) {
            // The peer's turn does not pass while the voters give no vote, as after their start.
            t.s.leaseSince = t.now;
        }
        t.s.lease = lease;
        t.s.leaseRead = t.now;
        t.s.everRead = true;
    }

    /** Keeps reading, for a node that does not hold the lease. */
    static void watch(Turn t) {
        if (t.leaseIdle() && t.reached(t.s.leaseDue)) {
            t.readLease();
        }
    }

    /** Has the lease read now, as it may have changed hands or its holder may be gone. */
    static void doubt(Turn t) {
        if (!t.s.held) {
            t.s.leaseDue = Moment.earlier(t.s.leaseDue, t.now);
        }
    }

    /** Keeps renewing, or raising the epoch, for the holder. */
    static void renew(Turn t) {
        if (t.leaseIdle() && t.reached(t.s.leaseDue)) {
            t.holdLease();
        }
    }

    /** A renewal has its outcome. */
    static void renewed(Turn t, LeaseOutcome outcome) {
        Situation.LeaseCall call = answered(t, outcome);
        switch (outcome) {
            case GIVEN -> {
                if (Pinning.consented(t)) {
                    given(t, call);
                    Pinning.renewed(t);
                }
            }
            case REFUSED -> lose(t, Phrase.of("heard.votes-refused").toString());
            case UNANSWERED -> {
                Pinning.forgetConsent(t);
                t.s.leaseDue = t.now.plus(RETRY);
            }
        }
    }

    /** Ends the open question, and returns it. */
    static Situation.LeaseCall answered(Turn t, LeaseOutcome outcome) {
        Situation.LeaseCall call = t.s.leaseCall.orElseThrow();
        t.s.leaseCall = Optional.empty();
        t.s.votersAnswer = outcome != LeaseOutcome.UNANSWERED;
        return call;
    }

    /** The right lasts for as long as was asked: the timers may be others by now. */
    static void given(Turn t, Situation.LeaseCall call) {
        t.s.lease = new Lease(Optional.of(t.self()), call.epoch(), Duration.ZERO);
        t.s.leaseSince = call.asked();
        t.s.right = call.right();
        t.s.validUntil = t.rules.validFrom(call.asked(), t.now).plus(call.right());
        t.add(new Effect.Guard(t.s.epoch, Optional.of(t.s.validUntil)));
    }

    /** Ends the tenure at once if its time is over. */
    static void checkEnd(Turn t) {
        if (!t.s.held || t.s.phase == Phase.KILLING) {
            return;
        }
        boolean over = t.rules.leaseOver(t.now, t.s.validUntil);
        if (over && !(t.rules.goesOnAfterItsEnd() && Pinning.mayGoOn(t))) {
            lose(t, Phrase.of("heard.not-renewed").toString());
        } else {
            Pinning.goOn(t);
            t.wakeBy(t.s.validUntil);
        }
    }

    /** The tenure is over: kill whatever serves. */
    static void lose(Turn t, String why) {
        t.tell(
                EventCode.LEASE_LOST,
                Map.of("node", t.self().value(), "epoch", t.s.epoch.toString(), "why", why));
        boolean mayServe = t.s.phase != Phase.CLAIMING;
        boolean waits = t.s.catchUp.isPresent() || t.s.planned.isPresent();
        if (waits || t.s.resuming || PlannedMove.copying(t)) {
            // If the peer takes over now, it is a failover without the last copy.
            t.conclude(Optional.of(Refusal.DID_NOT_SUCCEED));
        }
        endTenure(t);
        Fulfilment.leaseLost(t);
        if (mayServe) {
            t.s.phase = Phase.KILLING;
            t.execute(Step.KILL);
        } else {
            standBy(t);
        }
    }

    /** What was to be killed was, or has to be killed again. */
    static void killed(Turn t, Step step, StepOutcome outcome) {
        if (step == Step.KILL && outcome == StepOutcome.DONE) {
            standBy(t);
        } else {
            t.executeAgain(Step.KILL);
        }
    }

    /**
     * Takes the instance out of this node's list, the only place that does: nothing of it may serve
     * here any more. No claim follows before the voters have said that the lease is free.
     */
    static void standBy(Turn t) {
        t.s.phase = Phase.STANDBY;
        if (t.s.lease.isHeldBy(t.self())) {
            t.s.lease = new Lease(Optional.empty(), t.s.lease.epoch(), Duration.ZERO);
            t.s.leaseSince = t.now;
        }
        t.s.leaseDue = t.now;
        t.add(new Effect.ReleaseLease());
    }

    /** Forgets the right to serve and all that hangs on it. */
    static void endTenure(Turn t) {
        t.s.held = false;
        t.s.granted = false;

        t.s.beyond = false;
        Pinning.forgetConsent(t);
        t.s.claimAcceptsLoss = false;
        t.s.move = Optional.empty();
        PlannedMove.reset(t);
        ServiceFailover.reset(t);
        t.s.stage = Stage.RECORD;
        t.s.replication = Replication.ALONE;
        t.s.degraded = Optional.empty();
        t.s.startNeeded = false;
        t.s.standbyGoneSince = Optional.empty();
        t.s.homeReadySince = Optional.empty();
        t.s.ledgerKnown = false;
        t.s.ledgerDue = t.now;
        t.s.followed = Epoch.NONE;
        t.add(new Effect.Guard(t.s.epoch, Optional.empty()));
    }
}
