package io.understudy.core.recovery;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of {@link Event}: the columns of the transition table. */
public enum EventKind {
    /** The recovery manager begins with this instance. */
    START(Event.Start.class),
    /** A deadline came due, or the lease may have changed hands. */
    WAKE(Event.Wake.class),
    /** The lease was read, or two voters did not answer. */
    LEASE_READ(Event.LeaseRead.class),
    /** A claim or a renewal has its outcome. */
    LEASE_ANSWERED(Event.LeaseAnswered.class),
    /** The guard has renewed the lease. */
    GUARD_RENEWED(Event.GuardRenewed.class),
    /** The guard has frozen the instance. */
    GUARD_FROZE(Event.GuardFroze.class),
    /** The host was suspended. */
    HOST_RESUMED(Event.HostResumed.class),
    /** The ledger may have lost a tenure. */
    HISTORY_LOST(Event.HistoryLost.class),
    /** The casting vote is about to change. */
    CASTING_VOTE(Event.CastingVote.class),
    /** The ledger answered a plain read. */
    LEDGER_READ(Event.LedgerRead.class),
    /** The ledger answered a claim. */
    LEDGER_CLAIMED(Event.LedgerClaimed.class),
    /** The ledger answered a write. */
    LEDGER_WRITTEN(Event.LedgerWritten.class),
    /** The ledger had no quorum; a claim's or write's outcome is unknown. */
    LEDGER_UNKNOWN(Event.LedgerUnknown.class),
    /** Contact with the peer changed. */
    PEER_CONTACT(Event.PeerContact.class),
    /** The peer told about itself. */
    PEER_REPORT(Event.PeerReport.class),
    /** The peer that is not heard is found to be away, or no longer. */
    PEER_AWAY(Event.PeerAway.class),
    /** Services were observed. */
    SERVICES(Event.Services.class),
    /** Databases were observed. */
    DATABASES(Event.Databases.class),
    /** A voter is missing, or none any more. */
    VOTERS(Event.Voters.class),
    /** A step ended. */
    STEP_ENDED(Event.StepEnded.class),
    /** An operator asks. */
    OPERATOR(Event.Operator.class),
    /** Maintenance of the instance begins, changes or ends. */
    HOLD(Event.Hold.class),
    /** What failed here is to be tried again. */
    TRY_AGAIN(Event.TryAgain.class),
    /** This node is to stop. */
    STOP(Event.Stop.class);

    private static final Map<Class<?>, EventKind> ALL =
            Stream.of(values()).collect(Collectors.toMap(kind -> kind.event, kind -> kind));

    private final Class<? extends Event> event;

    EventKind(Class<? extends Event> event) {
        this.event = event;
    }

    static EventKind of(Event event) {
        return ALL.get(event.getClass());
    }
}
