package io.understudy.backup.cluster;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.run.Run;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.TasksView.TaskOutcome;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** What the replicated plan keeps of a {@link Run}, for the other nodes. Absent values are null. */
record RunSummary(
        String id,
        BackupRunKind kind,
        String node,
        String by,
        boolean scheduled,
        String archive,
        Instant started,
        Instant ended,
        long bytes,
        Phrase error,
        Phrase next,
        List<Phrase> warnings,
        List<String> stores,
        String step,
        Long totalBytes,
        ArchiveHistory history) {
    /**
     * Names the part of a backup or verification, as released versions did; the others bear their
     * kind.
     */
    static final String CLUSTER = "cluster";

    static RunSummary of(Run run) {
        return of(run, null);
    }

    /** Returns the number of a backup; 0 for other runs, and those of 1.1.0 and earlier. */
    long number() {
        return archive == null || kind != BackupRunKind.CREATE
                ? 0
                : ArchiveName.parse(archive).map(ArchiveName::number).orElse(0L);
    }

    static RunSummary of(Run run, ArchiveHistory history) {
        CopyRunView.Part part = run.view().parts().get(0);
        boolean scheduled = run.request().by().equals(Run.SCHEDULE);
        return new RunSummary(
                run.id(),
                kind(run),
                part.node(),
                scheduled ? "schedule" : run.request().by(),
                scheduled,
                part.set(),
                run.begun(),
                run.endedAt().orElse(null),
                part.bytes(),
                part.problem(),
                part.next(),
                run.warnings(),
                run.stores().orElse(null),
                run.ended() ? null : part.step(),
                part.ofBytes(),
                history);
    }

    /** This run may have begun before its node knew of the one that it follows. */
    RunSummary after(RunSummary before) {
        if (history == null || before == null || before.archive == null) {
            return this;
        }
        return new RunSummary(
                id,
                kind,
                node,
                by,
                scheduled,
                archive,
                started,
                ended,
                bytes,
                error,
                next,
                warnings,
                stores,
                step,
                totalBytes,
                history.owning(ArchiveName.parse(before.archive).stream().toList()));
    }

    static BackupRunKind kind(Run run) {
        String part = run.request().databases().get(0);
        if (!part.equals(CLUSTER)) {
            return BackupRunKind.valueOf(part);
        }
        return run.request().kind() == CopyRequest.Kind.BACKUP
                ? BackupRunKind.CREATE
                : BackupRunKind.VERIFY;
    }

    BackupRun view(Locale locale) {
        BackupRunState end = error == null ? BackupRunState.DONE : BackupRunState.FAILED;
        return new BackupRun(
                id,
                kind,
                ended == null ? BackupRunState.RUNNING : end,
                node,
                by,
                scheduled,
                archive,
                seconds(started),
                ended == null ? null : seconds(ended),
                bytes,
                error == null ? null : error.in(locale),
                next == null ? null : next.in(locale),
                warnings.stream().map(warning -> warning.in(locale)).toList(),
                step,
                totalBytes);
    }

    TaskResult result() {
        TaskOutcome end = error == null ? TaskOutcome.DONE : TaskOutcome.FAILED;
        return TaskResult.of(ended == null ? TaskOutcome.RUNNING : end, started, error);
    }

    static String seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
