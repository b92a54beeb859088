package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the takeover of an imaginary instance, and carries nothing out. A node does this at its
 * start, so that its first real takeover finds the code loaded and linked.
 */
public final class TakeoverRehearsal {

    private static final int MOST_DECISIONS = 200;
    private static final InstanceName INSTANCE = InstanceName.of("rehearsal");
    private static final NodeName PEER = NodeName.of("peer");
    private static final NodeName SELF = NodeName.of("self");
    private static final Epoch EPOCH = new Epoch(1);
    private static final LedgerEntry ENTRY =
            new LedgerEntry(
                    INSTANCE,
                    EPOCH,
                    0,
                    PEER,
                    Set.of(PEER, SELF),
                    PEER,
                    Reason.NORMAL,
                    false,
                    Set.of());
    private static final Settings SETTINGS =
            new Settings(
                            SELF,
                            INSTANCE,
                            PEER,
                            SELF,
                            Timers.FAST,
                            true,
                            false,
                            Settings.Data.CONTINUE,
                            false)
                    .guarded(true);

    private TakeoverRehearsal() {}

    /** Returns the decisions, from the start until the instance is active. */
    public static List<Decision> run() {
        Recovery recovery = new Recovery(SETTINGS);
        Moment now = new Moment(0);
        Situation situation = Situation.begin(now);
        Deque<Event> events = new ArrayDeque<>();
        events.add(new Event.Start());
        events.add(new Event.PeerContact(Contact.GONE));
        events.add(new Event.Services(List.of()));
        events.add(
                new Event.Databases(
                        List.of(DatabaseFacts.of("data", DatabaseRole.STANDBY, Optional.empty()))));
        List<Decision> decisions = new ArrayList<>();
        while (situation.phase() != Phase.ACTIVE && decisions.size() < MOST_DECISIONS) {
            Event event = events.isEmpty() ? new Event.Wake(false) : events.remove();
            Decision decision = recovery.decide(situation, event, now);
            decision.effects().forEach(effect -> success(effect).ifPresent(events::add));
            decisions.add(decision);
            situation = decision.situation();
            now = events.isEmpty() ? Moment.later(now, decision.wakeAt()) : now;
        }
        return decisions;
    }

    private static Optional<Event> success(Effect effect) {
        if (effect instanceof Effect.ReadLease) {
            Lease expired = new Lease(Optional.of(PEER), EPOCH, Duration.ZERO);
            return Optional.of(new Event.LeaseRead(Optional.of(expired)));
        } else if (effect instanceof Effect.HoldLease) {
            return Optional.of(new Event.LeaseAnswered(LeaseOutcome.GIVEN));
        } else if (effect instanceof Effect.ReadLedger) {
            return Optional.of(new Event.LedgerRead(Optional.of(ENTRY)));
        } else if (effect instanceof Effect.ClaimLedger claim) {
            return Optional.of(
                    new Event.LedgerClaimed(
                            new Ledger.Claim(true, Optional.of(ENTRY), claim.epoch())));
        } else if (effect instanceof Effect.WriteLedger write) {
            return Optional.of(new Event.LedgerWritten(write.entry(), Ledger.Written.STORED));
        } else if (effect instanceof Effect.Execute step) {
            return Optional.of(
                    new Event.StepEnded(step.ticket(), StepOutcome.DONE, Optional.empty()));
        }
        return Optional.empty();
    }
}
