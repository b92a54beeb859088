package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.util.Map;
import java.util.Optional;

/** Watching, renewing and losing the lease. */
final class LeaseKeeping {

    private LeaseKeeping() {}

    /** Takes the answer to a read; a lease that has changed hands outdates the ledger's entry. */
    static void read(Turn t, Optional<Lease> read) {
        if (read.isEmpty()) {
            t.s.lease.readFailed(t.now);
            return;
        }
        Lease lease = read.get();
        HeadStart.read(t, lease);
        if (!t.s.lease.current().isSameTenure(lease)) {
            t.s.ledger.invalidateIfReadBefore(
                    t.s.lease.call().map(LeaseState.Call::asked).orElse(t.now));
            if (lease.isHeldBy(t.peer())) {
                Fulfilment.takenByPeer(t);
            }
        }
        if (lease.isFree() && !t.s.lease.current().isFree() && t.settings.goesOn()) {
            // The holder may serve on by a pin, which a claim's later epoch would end.
            t.s.ledger.invalidate();
        }
        t.s.lease.read(lease, t.now, t.timers().lease(), t.s.facts.heardByMain());
    }

    /** Keeps reading, for a node that does not hold the lease. */
    static void watch(Turn t) {
        if (t.leaseIdle() && t.reached(t.s.lease.due())) {
            t.readLease();
        }
    }

    /** Has the lease read now, as it may have changed hands or its holder may be gone. */
    static void doubt(Turn t) {
        if (!t.s.lease.held()) {
            t.s.lease.askBy(t.now);
        }
    }

    /** Keeps renewing, or raising the epoch, for the holder. */
    static void renew(Turn t) {
        if (t.leaseIdle() && t.reached(t.s.lease.due())) {
            t.holdLease();
        }
    }

    /** A renewal has its outcome. */
    static void renewed(Turn t, LeaseOutcome outcome) {
        LeaseState.Call call = answered(t, outcome);
        switch (outcome) {
            case GIVEN -> {
                if (Pinning.consented(t)) {
                    given(t, call);
                    Pinning.renewed(t);
                }
            }
            case REFUSED -> lose(t, Phrase.of("heard.votes-refused"));
            case UNANSWERED -> {
                t.s.ledger.forgetConsent();
                t.s.lease.renewalFailed(t.now);
            }
        }
    }

    /** Ends the open question, and returns it. */
    static LeaseState.Call answered(Turn t, LeaseOutcome outcome) {
        return t.s.lease.endCall(outcome != LeaseOutcome.UNANSWERED);
    }

    /** The right lasts for as long as was asked: the timers may be others by now. */
    static void given(Turn t, LeaseState.Call call) {
        t.s.lease.granted(t.self(), call, t.rules.validFrom(call.asked(), t.now));
        t.add(new Effect.Guard(t.s.lease.epoch(), Optional.of(t.s.lease.validUntil())));
        if (t.settings.guardRenews()) {
            Moment until = t.now.plus(t.rules.delegation(t.timers()));
            t.add(new Effect.DelegateRenewal(call.right(), t.s.lease.validUntil(), until));
        }
    }

    /** A lease has outlasted a suspend. The guard may have read a deadline from before it. */
    static void resumed(Turn t) {
        if (t.s.lease.held()) {
            t.add(new Effect.Guard(t.s.lease.epoch(), Optional.of(t.s.lease.validUntil())));
        }
    }

    /** Ends the tenure at once if its time is over. */
    static void checkEnd(Turn t) {
        if (!t.s.lease.held() || t.s.phase == Phase.KILLING) {
            return;
        }
        boolean over = t.rules.leaseOver(t.now, t.s.lease.validUntil());
        if (over && !(t.rules.goesOnAfterItsEnd() && Pinning.mayGoOn(t))) {
            expire(t);
        } else {
            Pinning.goOn(t);
            t.wakeBy(t.s.lease.validUntil());
        }
    }

    /** The lease has run out: freeze or kill whatever serves. */
    static void expire(Turn t) {
        Phrase why = Phrase.of("heard.not-renewed");
        if (!Freezing.applies(t)) {
            lose(t, why);
            return;
        }
        tellLoss(t, why);
        forgetTenure(t);
        t.s.phase = Phase.KILLING;
        Freezing.begin(t);
    }

    private static void tellLoss(Turn t, Phrase why) {
        t.tell(
                EventCode.LEASE_LOST,
                Map.of(
                        "node",
                        t.self().value(),
                        "epoch",
                        t.s.lease.epoch().toString(),
                        "why",
                        why));
    }

    /** The tenure is over: kill whatever serves. */
    static void lose(Turn t, Phrase why) {
        tellLoss(t, why);
        boolean mayServe = t.s.phase != Phase.CLAIMING;
        boolean waits = t.s.move.catchUp().isPresent() || t.s.move.planned().isPresent();
        if (waits || t.s.move.resuming() || PlannedMove.copying(t)) {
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
        if (step == Step.FREEZE) {
            Freezing.freezeEnded(t, outcome);
        } else if (step == Step.KILL && outcome == StepOutcome.DONE) {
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
        t.s.lease.released(t.self(), t.now);
        t.add(new Effect.ReleaseLease());
    }

    /** Forgets the right to serve, and tells the guard. */
    static void endTenure(Turn t) {
        forgetTenure(t);
        t.add(new Effect.Guard(t.s.lease.epoch(), Optional.empty()));
    }

    private static void forgetTenure(Turn t) {
        t.s.freeze.forgetOutage();
        t.s.lease.endTenure();
        t.s.ledger.endTenure(t.now);
        t.s.move.endTenure();
        ServiceFailover.reset(t);
        t.s.replication = Replication.ALONE;
        t.s.degraded = Optional.empty();
        t.s.startNeeded = false;
        t.s.standbyGoneSince = Optional.empty();
        t.s.homeReadySince = Optional.empty();
        t.s.followed = Epoch.NONE;
    }
}
