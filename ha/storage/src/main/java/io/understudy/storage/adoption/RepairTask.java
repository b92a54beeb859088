package io.understudy.storage.adoption;

import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.PeriodicTask;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Restores something of Understudy's that an administrator has removed from a running server or
 * changed there. A dump drops each object just before it creates it, so only damage that two checks
 * in a row find is repaired.
 */
public final class RepairTask {

    private static final System.Logger LOG = System.getLogger(RepairTask.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int CHECKS_BEFORE_REPAIR = 2;
    private static final int CHECKS_BEFORE_RETRY = 30;

    private final Target target;
    private final DatabaseEvents events;
    private final PeriodicTask task;
    private int damagedChecks;

    /** The object that is repaired. */
    public interface Target {
        /** Throws if the server cannot tell now. */
        boolean isIntact() throws IOException, SQLException;

        void repair() throws IOException, SQLException, InterruptedException;

        /** Says what was repaired. */
        Phrase repaired();
    }

    public RepairTask(Target target, DatabaseEvents events, Executor workers, LongSupplier nanos) {
        this.target = target;
        this.events = events;
        this.task = new PeriodicTask(INTERVAL, workers, nanos);
    }

    /** Does not block. */
    public void startIfDue() {
        task.startIfDue(this::check);
    }

    private void check() {
        try {
            damagedChecks = target.isIntact() ? 0 : damagedChecks + 1;
        } catch (IOException | SQLException unknown) {
            damagedChecks = 0;
        }
        if (damagedChecks % CHECKS_BEFORE_RETRY == CHECKS_BEFORE_REPAIR && repairNow()) {
            damagedChecks = 0;
        }
    }

    /** Repairs any damage on this thread, and returns whether the target is intact afterwards. */
    public boolean repairNow() {
        try {
            if (!target.isIntact()) {
                target.repair();
                events.report(DatabaseEvent.Code.DATABASE_REPAIRED, target.repaired());
            }
            return true;
        } catch (IOException | SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a repair has failed and is repeated: {0}",
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
