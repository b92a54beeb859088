package io.understudy.web.backup;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.Passphrase;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupActivity;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.ClusterBackupView.BackupStorage;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.core.view.ClusterBackupView.StoreCoverage;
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
    private static final BackupSchedule OFF = off("cluster-backups", 7);

    public final List<BackupArchive> archives = new CopyOnWriteArrayList<>();
    public final List<BackupRun> runs = new CopyOnWriteArrayList<>();

    /** The passphrase of the last request; null if it had none. */
    public volatile String passphrase;

    public volatile BackupState state = BackupState.NONE;
    public volatile BackupSchedule schedule = OFF;

    public volatile List<StoreCoverage> stores = List.of();
    public volatile List<String> problems = List.of();
    public final List<RestoredDatabaseView> restored = new CopyOnWriteArrayList<>();

    /** The arguments of each restore, replacement and check. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    public volatile BackupScheduleChange lastChange;

    public static BackupSchedule off(String directory, int keep) {
        return new BackupSchedule(
                "off",
                directory,
                keep,
                false,
                null,
                "off",
                keep,
                false,
                List.of(),
                "off",
                "off",
                new BackupStorage("auto", "off", 0, 0, 0, 0, List.of()));
    }

    /** Forgets all archives, runs and the schedule. */
    public void reset() {
        archives.clear();
        runs.clear();
        restored.clear();
        requests.clear();
        stores = List.of();
        problems = List.of();
        passphrase = null;
        state = BackupState.NONE;
        schedule = OFF;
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
                schedule.nextRun(),
                schedule.offSite().equals("off") ? null : schedule.offSite(),
                stores,
                problems,
                runs.stream()
                        .filter(run -> run.kind() == BackupRunKind.DRILL)
                        .findAny()
                        .orElse(null));
    }

    @Override
    public BackupArchives archives() {
        return new BackupArchives(List.copyOf(archives), List.of(), List.of());
    }

    @Override
    public BackupRun create(String given, boolean local, String by)
            throws InvalidConfigurationException {
        check(given);
        String name = "campus-" + (runs.size() + 1) + "-alpha-manual.backup";
        archives.add(
                0,
                new BackupArchive(
                        name, "alpha", "/b/" + name, CONTENT.length, TIME, false, null, null));
        state = BackupState.OK;
        return ended(BackupRunKind.CREATE, name, by);
    }

    @Override
    public BackupRun verify(String archive, String given, String by)
            throws RefusedException, InvalidConfigurationException {
        check(given);
        return ended(BackupRunKind.VERIFY, find(archive).name(), by);
    }

    @Override
    public BackupRun restore(
            String database, String time, String archive, String given, String by) {
        requests.add(
                "restore " + database + " " + time + (archive == null ? "" : " from " + archive));
        BackupRun run = ended(BackupRunKind.RESTORE, "campus-1-alpha-scheduled.backup", by);
        String[] names = database.split("/");
        restored.add(
                new RestoredDatabaseView(
                        run.id(),
                        names[0],
                        names[1],
                        "alpha",
                        time == null ? TIME : time,
                        "/var/lib/mysql.restored/data",
                        "mariadb --defaults-file=/var/lib/mysql.restored/client.cnf"));
        return run;
    }

    @Override
    public BackupRun replaceLive(String id, String by) throws RefusedException {
        requests.add("replace " + discard(id).name());
        return ended(BackupRunKind.REPLACE, null, by);
    }

    @Override
    public RestoredDatabaseView discard(String id) throws RefusedException {
        RestoredDatabaseView found =
                restored.stream()
                        .filter(one -> one.id().equals(id))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.NOT_FOUND,
                                                Phrase.of("backup.no-restored", id)));
        restored.remove(found);
        return found;
    }

    @Override
    public BackupRun drill(String given, String by) {
        return ended(BackupRunKind.DRILL, "campus-1-alpha-scheduled.backup", by);
    }

    @Override
    public BackupRun compare(String instance, String by) {
        requests.add("compare " + instance);
        return ended(BackupRunKind.COMPARE, null, by);
    }

    @Override
    public BackupActivity activity(Locale locale) {
        return new BackupActivity(
                runs.stream()
                        .filter(
                                run ->
                                        run.kind() != BackupRunKind.CREATE
                                                && run.kind() != BackupRunKind.VERIFY)
                        .toList(),
                List.copyOf(restored));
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
                        List.of(),
                        null,
                        null);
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
        return new Download(find(archive), CONTENT.length, new ByteArrayInputStream(CONTENT));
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
                        times.equals("off") ? null : TIME,
                        Objects.requireNonNullElse(change.offSite(), schedule.offSite()),
                        Objects.requireNonNullElse(change.offSiteKeep(), schedule.offSiteKeep()),
                        Objects.requireNonNullElse(change.pointInTime(), schedule.pointInTime()),
                        Objects.requireNonNullElse(change.exclude(), schedule.exclude()),
                        Objects.requireNonNullElse(change.drill(), schedule.drill()),
                        Objects.requireNonNullElse(change.compare(), schedule.compare()),
                        schedule.storage());
        lastChange = change;
        return schedule;
    }
}
