package io.understudy.backup.cluster;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds failed and overdue cluster backups and drills in the plan, which all nodes share. */
record PlanFaults(BackupPlan plan, Instant now, boolean backupRunning) {

    List<Fault> find() {
        return Stream.of(failed().or(this::overdue), incomplete(), drill())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns whether a warning of a backup means that data or its second copy is at risk. */
    static boolean isFlaw(Phrase warning) {
        return warning.key().startsWith("backup.flaw-")
                || warning.key().equals("backup.without-unread");
    }

    private Optional<Fault> incomplete() {
        return Stream.ofNullable(plan.lastSuccess())
                .flatMap(run -> run.warnings().stream())
                .filter(PlanFaults::isFlaw)
                .findFirst()
                .map(flaw -> Fault.of("CLUSTER_BACKUP_INCOMPLETE", Severity.WARNING, flaw));
    }

    private Optional<Fault> failed() {
        return plan.state(now) == BackupState.FAILED
                ? failure("CLUSTER_BACKUP_FAILED", plan.lastFailure(), plan.schedule())
                : Optional.empty();
    }

    /**
     * A new schedule counts from when it was set, however old the last backup is. One that is dated
     * far in the future is reported too.
     */
    private Optional<Fault> overdue() {
        RunSummary last = plan.lastSuccess();
        Instant since =
                last != null && last.ended().isAfter(plan.settledUntil())
                        ? last.ended()
                        : plan.settledUntil();
        return Schedule.of(plan.schedule())
                .longestPause()
                .filter(
                        pause ->
                                !backupRunning
                                        && Duration.between(since, now)
                                                        .abs()
                                                        .compareTo(pause.multipliedBy(2))
                                                > 0)
                .map(
                        pause ->
                                Fault.of(
                                        "CLUSTER_BACKUP_LATE",
                                        Severity.WARNING,
                                        RunSummary.seconds(since),
                                        plan.schedule()));
    }

    private Optional<Fault> drill() {
        return failure("CLUSTER_DRILL_FAILED", plan.lastDrill(), plan.options().drill())
                .map(
                        fault ->
                                plan.passphrase().isEmpty()
                                        ? fault.withNext(Phrase.of("backup.drill-in-console"))
                                        : fault);
    }

    /** Turning a schedule off ends the alarm of its last run. */
    private static Optional<Fault> failure(String code, RunSummary run, String schedule) {
        if (run == null
                || run.error() == null
                || (run.scheduled() && Schedule.of(schedule).isOff())) {
            return Optional.empty();
        }
        return Optional.of(
                Fault.of(
                        code,
                        Severity.WARNING,
                        run.node(),
                        new Failure(run.error(), run.next()).whole()));
    }
}
