package io.understudy.web.backup;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.Passphrase;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** Cluster backups in memory, for tests of routes and pages. Runs end at once. */
public final class FakeClusterBackups implements ClusterBackups {

    public static final byte[] CONTENT = "an archive".getBytes(StandardCharsets.US_ASCII);

    private static final String TIME = "2026-03-01T02:30:00Z";
    private static final BackupSchedule OFF =
            new BackupSchedule("off", "cluster-backups", 7, false, null);

    public final List<BackupArchive> archives = new CopyOnWriteArrayList<>();
    public final List<BackupRun> runs = new CopyOnWriteArrayList<>();

    /** The passphrase of the last request; null if it had none. */
    public volatile String passphrase;

    public volatile BackupState state = BackupState.NONE;
    public volatile BackupSchedule schedule = OFF;

    /** Forgets all archives, runs and the schedule. */
    public void reset() {
        archives.clear();
        runs.clear();
        passphrase = null;
        state = BackupState.NONE;
        schedule = OFF;
    }

    /** Returns a source that answers with this fake. */
    public ClusterBackupSource source() {
        return new ClusterBackupSource() {
            @Override
            public ClusterBackups backups() {
                return FakeClusterBackups.this;
            }
        };
    }

    @Override
    public ClusterBackupView status(Locale locale) {
        BackupRun last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
        Phrase message =
                switch (state) {
                    case NONE -> Phrase.of("backup.state-none");
                    case OK -> Phrase.of("backup.state-ok", TIME);
                    case OLD -> Phrase.of("backup.state-old", TIME);
                    case FAILED ->
                            Phrase.of("backup.state-failed", Phrase.of("heard.backup-disk-full"));
                };
        return new ClusterBackupView(
                state,
                message.in(locale),
                last,
                null,
                null,
                !schedule.schedule().equals("off"),
                schedule.nextRun());
    }

    @Override
    public BackupArchives archives() {
        return new BackupArchives(List.copyOf(archives), List.of());
    }

    @Override
    public BackupRun create(String given, boolean local, String by)
            throws InvalidConfigurationException {
        check(given);
        String name = "campus-" + (runs.size() + 1) + "-alpha-manual.backup";
        archives.add(
                0, new BackupArchive(name, "alpha", "/b/" + name, CONTENT.length, TIME, false));
        state = BackupState.OK;
        return ended(BackupRunKind.CREATE, name, by);
    }

    @Override
    public BackupRun verify(String archive, String given, String by)
            throws RefusedException, InvalidConfigurationException {
        check(given);
        return ended(BackupRunKind.VERIFY, find(archive).name(), by);
    }

    private void check(String given) throws InvalidConfigurationException {
        passphrase = given;
        if (given != null || !schedule.passphraseSet()) {
            Optional<Problem> problem = Passphrase.of(given == null ? "" : given).problem();
            if (problem.isPresent()) {
                throw new InvalidConfigurationException(List.of(problem.get()));
            }
        }
    }

    private BackupRun ended(BackupRunKind kind, String archive, String by) {
        BackupRun run =
                new BackupRun(
                        "run-" + runs.size(),
                        kind,
                        BackupRunState.DONE,
                        "alpha",
                        by,
                        false,
                        archive,
                        TIME,
                        TIME,
                        CONTENT.length,
                        null,
                        null,
                        List.of());
        runs.add(run);
        return run;
    }

    @Override
    public BackupRun run(String id, Locale locale) throws RefusedException {
        return runs.stream()
                .filter(run -> run.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.UNKNOWN_OPERATION,
                                        Phrase.of("backup.no-run", id)));
    }

    @Override
    public CompletionStage<BackupRun> completion(String id) throws RefusedException {
        return CompletableFuture.completedFuture(run(id, Locale.ROOT));
    }

    @Override
    public Download download(String archive) throws RefusedException {
        return new Download(find(archive), new ByteArrayInputStream(CONTENT));
    }

    @Override
    public BackupArchive delete(String archive) throws RefusedException {
        BackupArchive found = find(archive);
        archives.remove(found);
        return found;
    }

    private BackupArchive find(String name) throws RefusedException {
        return archives.stream()
                .filter(archive -> archive.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_FOUND, Phrase.of("backup.no-archive", name)));
    }

    @Override
    public BackupSchedule schedule() {
        return schedule;
    }

    @Override
    public BackupSchedule changeSchedule(BackupScheduleChange change, String by)
            throws InvalidConfigurationException {
        String times = Objects.requireNonNullElse(change.schedule(), schedule.schedule());
        if (change.passphrase() != null || !times.equals("off")) {
            check(change.passphrase());
        }
        schedule =
                new BackupSchedule(
                        times,
                        Objects.requireNonNullElse(change.directory(), schedule.directory()),
                        Objects.requireNonNullElse(change.keep(), schedule.keep()),
                        schedule.passphraseSet() || change.passphrase() != null,
                        times.equals("off") ? null : TIME);
        return schedule;
    }
}
