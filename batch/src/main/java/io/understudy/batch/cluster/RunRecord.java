package io.understudy.batch.cluster;

import io.understudy.cluster.backup.BackupException;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A run as it is stored, with texts that are not translated yet. Absent values are null. */
record RunRecord(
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
        List<Phrase> warnings) {

    RunRecord withProgress(long done, List<Phrase> found) {
        return new RunRecord(
                id, kind, node, by, scheduled, archive, started, ended, done, error, next, found);
    }

    RunRecord endedAt(Instant time, Optional<BackupException> failure) {
        return new RunRecord(
                id,
                kind,
                node,
                by,
                scheduled,
                archive,
                started,
                time,
                bytes,
                failure.map(BackupException::problem).orElse(null),
                failure.map(BackupException::next).orElse(null),
                warnings);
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
                warnings.stream().map(warning -> warning.in(locale)).toList());
    }

    static String seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
