package io.understudy.core.recovery;

import io.understudy.core.ledger.Reason;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Stable codes of the event log; also the keys of its messages. */
public enum EventCode {
    /** A failover begins: the holder hands over, or the standby takes over. */
    FAILOVER_INVOKED(Severity.WARNING),
    /** The way home begins. */
    FALLBACK_INVOKED(Severity.INFO),
    /** A planned move begins. */
    SWITCHOVER_INVOKED(Severity.INFO),
    /** This node begins to bring the instance up. */
    TAKING_OVER(Severity.INFO),
    /** The backup serves. */
    FAILOVER_ACTIVE(Severity.WARNING),
    /** The home node serves. */
    FALLBACK_COMPLETE(Severity.INFO),
    /** The lease was claimed. */
    LEASE_CLAIMED(Severity.INFO),
    /** The lease ran out or was lost; everything here was stopped. */
    LEASE_LOST(Severity.ALARM),
    /** The processes are frozen, and resume if this node gets the next lease. */
    INSTANCE_FROZEN(Severity.WARNING),
    /** The frozen processes run again. */
    INSTANCE_RESUMED(Severity.INFO),

    /** Goes on without a standby in sync. */
    UNPROTECTED(Severity.ALARM),
    /** A voter is missing: only the active node counts, so that it may go on. */
    PINNED(Severity.ALARM),
    /** No majority answers, and the active node goes on, as nobody else may serve. */
    GOES_ON(Severity.ALARM),
    /** A majority answers again, and the active node has renewed its lease. */
    RENEWED_AGAIN(Severity.INFO),
    /** The standby holds everything acknowledged. */
    IN_SYNC(Severity.INFO),
    /** The local copy begins to follow. */
    RESYNC_STARTED(Severity.INFO),
    /** The local copy follows. */
    RESYNC_DONE(Severity.INFO),
    /** The local copy could not follow; tried again. */
    RESYNC_FAILED(Severity.WARNING),
    /** A critical service failed. */
    SERVICE_FAILED(Severity.ALARM),
    /** The database failed. */
    DATABASE_FAILED(Severity.ALARM),
    /** Stopped on purpose: no failover. */
    PARKED(Severity.INFO),
    /** Could not be started here. */
    FAILED_MODE(Severity.ALARM),
    /** An operator or the retry tries again. */
    RECOVER(Severity.INFO),
    /** Maintenance of the instance ends soon by itself. */
    HOLD_ENDS_SOON(Severity.WARNING),
    /** Maintenance of the instance has ended by itself. */
    HOLD_ENDED(Severity.INFO),
    /** This node takes over because an operator has accepted a loss. */
    LOSS_ACCEPTED(Severity.ALARM),
    /** The tenure was refused by the ledger. */
    NOT_PROMOTABLE(Severity.WARNING),
    /** The services are being stopped for the last copy of a planned move. */
    LAST_COPY_STARTED(Severity.INFO),
    /** The last copy is restored on the peer. */
    LAST_COPY_DONE(Severity.INFO),
    /** The last copy cannot be made, so the instance does not move. */
    LAST_COPY_FAILED(Severity.WARNING),
    /** A planned move waits for the standby while the instance serves. */
    MOVE_WAITING(Severity.INFO),
    /** The standby cannot take over in time, so the instance does not move. */
    STANDBY_BEHIND(Severity.WARNING),
    /** A working service did not stop in time, and may not have saved its data. */
    SERVICE_KILLED(Severity.ALARM),
    /** The services run again after a move that turned back. */
    MOVE_CANCELLED(Severity.INFO);

    /** How urgent a line is. */
    public enum Severity {
        /** For the record. */
        INFO,
        /** Worth a look in the morning. */
        WARNING,
        /** Worth waking somebody. */
        ALARM
    }

    private static final Set<String> PLANNED =
            Set.of(Reason.ON_ADMIN_REQUEST.name(), Reason.AUTOMATIC_FALLBACK.name());

    private final Severity severity;

    EventCode(Severity severity) {
        this.severity = severity;
    }

    /** Returns whether a move for that reason was asked for, or comes when all is well. */
    public static boolean isPlanned(String reason) {
        return PLANNED.contains(reason);
    }

    /** Returns how urgent it is by itself. */
    public Severity severity() {
        return severity;
    }

    /**
     * Returns how urgent it is with what is told of it: what belongs to a planned move wakes
     * nobody.
     */
    public Severity severity(Map<String, ?> details) {
        if (!isPlanned(Objects.toString(details.get("reason"), ""))) {
            return severity;
        }
        return severity == Severity.ALARM ? Severity.WARNING : Severity.INFO;
    }
}
