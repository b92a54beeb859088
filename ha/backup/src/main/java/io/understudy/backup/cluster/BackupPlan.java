package io.understudy.backup.cluster;

import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.Store;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.ClusterBackupView.StoreCoverage;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replicated schedule and the latest results, with the rules that follow from them.
 *
 * @param passphrase encrypted; empty if there is none
 * @param settledUntil scheduled times up to this one are done, or were before the schedule was set
 * @param lastSuccess null if there is none, like {@code lastFailure}
 * @param setup null if the directory is the default, or was set by an earlier release
 * @param generation null if the cluster was never restored
 * @param lastDrill null if there was none
 */
record BackupPlan(
        String schedule,
        String directory,
        int keep,
        String passphrase,
        Instant settledUntil,
        RunSummary lastSuccess,
        RunSummary lastFailure,
        Setup setup,
        Generation generation,
        BackupOptions options,
        RunSummary lastDrill) {
    BackupPlan {
        options = Objects.requireNonNullElse(options, BackupOptions.NONE);
    }

    /**
     * One choice of the directory by an operator.
     *
     * @param id random
     * @param mounted whether the directory was on a file system of its own
     */
    record Setup(String id, boolean mounted) {}

    static final BackupPlan INITIAL =
            new BackupPlan(
                    "off",
                    "cluster-backups",
                    7,
                    "",
                    Instant.EPOCH,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null);

    static final int MAX_KEEP = 1000;
    private static final String NIGHTLY = "02:30";
    private static final String WEEKLY_DRILL = "0 4 * * sun";
    private static final Duration OLD_WITHOUT_SCHEDULE = Duration.ofDays(7);

    /** Records an ended backup. Recording it again, or an older one, changes nothing. */
    BackupPlan with(RunSummary run) {
        if (run.kind() == BackupRunKind.DRILL) {
            return new BackupPlan(
                    schedule,
                    directory,
                    keep,
                    passphrase,
                    settledUntil,
                    lastSuccess,
                    lastFailure,
                    setup,
                    generation,
                    options,
                    replaces(run, lastDrill) ? run : lastDrill);
        }
        boolean succeeded = run.error() == null;
        return new BackupPlan(
                schedule,
                directory,
                keep,
                passphrase,
                run.scheduled()
                                && (run.started().isAfter(settledUntil)
                                        || (settledUntil.isAfter(run.ended())
                                                && run.number() > lastNumber()))
                        ? run.started()
                        : settledUntil,
                succeeded && replaces(run, lastSuccess) ? run.after(lastSuccess) : lastSuccess,
                !succeeded && replaces(run, lastFailure) ? run.after(lastFailure) : lastFailure,
                setup,
                generation,
                options,
                lastDrill);
    }

    /** Right after a restore, the stored generation is still that of the former cluster. */
    BackupPlan restoredAs(Optional<Generation> onDisk) {
        return onDisk.filter(
                        own -> generation == null || !generation.archive().equals(own.archive()))
                .map(this::with)
                .orElse(this);
    }

    private BackupPlan with(Generation own) {
        return new BackupPlan(
                schedule,
                directory,
                keep,
                passphrase,
                settledUntil,
                lastSuccess,
                lastFailure,
                setup,
                own,
                options,
                lastDrill);
    }

    String generationId() {
        return generation == null ? "" : generation.id();
    }

    /** Returns this plan with the default directory. */
    BackupPlan local() {
        return hasOwnDirectory() ? INITIAL.with(generation) : this;
    }

    boolean hasOwnDirectory() {
        return !directory.equals(INITIAL.directory);
    }

    /** Returns how many scheduled archives the off-site target keeps; 0 for all. */
    int offSiteKeep() {
        return options.hasOffSite() && options.storage().expiry().isPresent()
                ? 0
                : Objects.requireNonNullElse(options.offSiteKeep(), keep);
    }

    /**
     * A site that deletes old files at an unknown age would delete packs that new archives need.
     */
    boolean isOffSiteIncremental() {
        StorageOptions storage = options.storage();
        return options.hasOffSite()
                && (storage.incremental().equals(StorageOptions.ON)
                        || storage.incremental().equals(StorageOptions.AUTO)
                                && (offSiteKeep() > 0 || storage.expiry().isPresent()));
    }

    /** Sites copy single archives out of a directory that they have chosen. */
    boolean isDirectoryIncremental() {
        return options.storage().incremental().equals(StorageOptions.ON)
                || isOffSiteIncremental() && !hasOwnDirectory();
    }

    /** Returns why a backup leaves a store out on purpose. */
    Optional<Phrase> exclusion(Store store) {
        return Optional.of(Phrase.of("backup.without-excluded", store))
                .filter(any -> options.exclude().contains(store.toString()));
    }

    private static boolean isNewer(RunSummary run, RunSummary other) {
        if (run == null || other == null) {
            return run != null;
        }
        return run.number() != other.number() && run.number() > 0 && other.number() > 0
                ? run.number() > other.number()
                : run.started().isAfter(other.started());
    }

    /** A run without a number must not stay the last one because its clock was ahead. */
    private static boolean replaces(RunSummary ended, RunSummary stored) {
        return isNewer(ended, stored)
                || (stored.number() == 0 && stored.started().isAfter(ended.ended()));
    }

    /** Returns the last backup, whether it succeeded or not. */
    Optional<RunSummary> lastRun() {
        return Optional.ofNullable(isNewer(lastFailure, lastSuccess) ? lastFailure : lastSuccess);
    }

    long lastNumber() {
        return Stream.of(lastSuccess, lastFailure)
                .filter(Objects::nonNull)
                .mapToLong(RunSummary::number)
                .max()
                .orElse(0);
    }

    /** Names the place outside the nodes, or the default directory if there is none. */
    String target() {
        return options.hasOffSite() ? options.offSite() : directory;
    }

    /**
     * @param prefix of the archives' names
     */
    ArchiveHistory history(String prefix) {
        return lastRun()
                .map(RunSummary::history)
                .orElse(ArchiveHistory.NONE)
                .at(target() + " " + prefix);
    }

    /**
     * Gives a cluster that never had a schedule a nightly one, and an earlier release's schedule a
     * drill. Does so only once.
     *
     * @param generated an encrypted passphrase
     */
    BackupPlan withDefaults(String generated, Instant now) {
        if (!needsDefaults()) {
            return this;
        }
        boolean never = times().isOff() && passphrase.isEmpty();
        boolean noDrill =
                !times().isOff() && options.drill().equals(BackupOptions.OFF) && lastDrill == null;
        return with(
                new BackupScheduleChange(
                        never ? NIGHTLY : null,
                        null,
                        null,
                        never ? generated : null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        noDrill ? WEEKLY_DRILL : null,
                        null,
                        null),
                setup,
                now);
    }

    boolean needsDefaults() {
        return options.storage().hold() == null;
    }

    /**
     * Applies a change whose passphrase is already encrypted.
     *
     * @param chosen counts if the change names a directory
     */
    BackupPlan with(BackupScheduleChange change, Setup chosen, Instant now) {
        String times = Objects.requireNonNullElse(change.schedule(), schedule);
        String normal = Lookalikes.plain(times).strip();
        return new BackupPlan(
                normal,
                Objects.requireNonNullElse(change.directory(), directory).strip(),
                Objects.requireNonNullElse(change.keep(), keep),
                Objects.requireNonNullElse(change.passphrase(), passphrase),
                normal.equals(schedule) && !settledUntil.isAfter(now) ? settledUntil : now,
                lastSuccess,
                lastFailure,
                change.directory() == null ? setup : chosen,
                generation,
                options.with(change, defaultLog(change, normal), defaultDrill(normal), keep),
                lastDrill);
    }

    /** A new off-site target gets the log, which ends with the target or the schedule. */
    private boolean defaultLog(BackupScheduleChange change, String newSchedule) {
        String target = Objects.requireNonNullElse(change.offSite(), options.offSite()).strip();
        if (Schedule.fault(newSchedule).isEmpty() && Schedule.of(newSchedule).isOff()) {
            return false;
        } else if (target.isEmpty() || target.equals(BackupOptions.OFF)) {
            return options.pointInTime() && (hasOwnDirectory() || change.directory() != null);
        }
        return options.pointInTime() || !options.hasOffSite();
    }

    /** A new schedule brings a weekly drill, which also ends with it. */
    private String defaultDrill(String newSchedule) {
        if (Schedule.fault(newSchedule).isPresent()) {
            return options.drill();
        }
        if (Schedule.of(newSchedule).isOff()) {
            return options.drill().equals(WEEKLY_DRILL) ? BackupOptions.OFF : options.drill();
        }
        return times().isOff() ? WEEKLY_DRILL : options.drill();
    }

    /** Returns this plan with another rclone configuration, which is encrypted. */
    BackupPlan withRcloneConfig(String encrypted) {
        return with(
                new BackupScheduleChange(
                        null, null, null, null, null, encrypted, null, null, null, null, null,
                        null),
                setup,
                settledUntil);
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        Schedule.fault(schedule)
                .ifPresent(
                        fault ->
                                problems.add(
                                        new Problem("schedule", fault.problem(), fault.mend())));
        if (problems.isEmpty() && !times().isOff() && passphrase.isEmpty()) {
            problems.add(noPassphrase());
        }
        if (keep == 0 && !isOffSiteIncremental()) {
            problems.add(new Problem("keep", Phrase.of("is", keep), Phrase.of("backup.keep-one")));
        } else if (keep == 0 && options.storage().outlastsExpiry()) {
            problems.add(
                    new Problem(
                            "keep",
                            Phrase.of("is", keep),
                            Phrase.of(
                                    "backup.keep-for-periods",
                                    options.storage().offSiteExpiry() / 2)));
        } else if (keep < 0 || keep > MAX_KEEP) {
            problems.add(
                    new Problem(
                            "keep",
                            Phrase.of("backup.out-of-range"),
                            Phrase.of("write-number", 1, MAX_KEEP)));
        }
        if (!directory.matches("\\P{Cntrl}{1,1024}")) {
            problems.add(
                    new Problem(
                            "directory", Phrase.of("missing"), Phrase.of("backup.name-directory")));
        }
        problems.addAll(options.problems());
        if (options.pointInTime() && !options.hasOffSite() && !hasOwnDirectory()) {
            problems.add(
                    new Problem(
                            "pointInTime",
                            Phrase.of("backup.needs-shared-place"),
                            Phrase.of("backup.name-shared-place")));
        }
        if (problems.isEmpty()
                && times().isOff()
                && (options.pointInTime() || !options.drill().equals(BackupOptions.OFF))) {
            problems.add(
                    new Problem(
                            "schedule",
                            Phrase.of("is", schedule),
                            Phrase.of("backup.needs-schedule")));
        }
        return problems;
    }

    static Problem noPassphrase() {
        return new Problem("passphrase", Phrase.of("missing"), Phrase.of("backup.give-passphrase"));
    }

    private Schedule times() {
        return Schedule.of(schedule);
    }

    /**
     * @param generated whether the passphrase is the generated one, which nobody may have kept
     */
    BackupSchedule scheduleView(ZonedDateTime now, boolean generated) {
        return new BackupSchedule(
                schedule,
                directory,
                keep,
                !passphrase.isEmpty() && !generated,
                times().next(now).map(time -> RunSummary.seconds(time.toInstant())).orElse(null),
                options.offSite(),
                offSiteKeep(),
                options.pointInTime(),
                options.exclude(),
                options.drill(),
                options.compare(),
                options.storage().view());
    }

    BackupState state(Instant now) {
        if (isNewer(lastFailure, lastSuccess)) {
            return BackupState.FAILED;
        }
        if (lastSuccess == null) {
            return BackupState.NONE;
        }
        Duration limit =
                times().longestPause()
                        .map(pause -> pause.multipliedBy(2))
                        .orElse(OLD_WITHOUT_SCHEDULE);
        return now.isAfter(lastSuccess.ended().plus(limit)) ? BackupState.OLD : BackupState.OK;
    }

    ClusterBackupView view(
            ZonedDateTime now,
            BackupRun running,
            List<StoreCoverage> stores,
            List<Phrase> problems,
            Locale locale) {
        BackupState state = state(now.toInstant());
        Phrase message =
                switch (state) {
                    case NONE -> Phrase.of("backup.state-none");
                    case OK -> Phrase.of("backup.state-ok", time(lastSuccess, now));
                    case OLD -> Phrase.of("backup.state-old", time(lastSuccess, now));
                    case FAILED -> Phrase.of("backup.state-failed", lastFailure.error());
                };
        return new ClusterBackupView(
                state,
                message.in(locale),
                lastSuccess == null ? null : lastSuccess.view(locale),
                lastFailure == null ? null : lastFailure.view(locale),
                running,
                !times().isOff(),
                scheduleView(now, false).nextRun(),
                options.hasOffSite() ? options.offSite() : null,
                stores,
                problems.stream().map(problem -> problem.in(locale)).toList(),
                lastDrill == null ? null : lastDrill.view(locale));
    }

    private static String time(RunSummary run, ZonedDateTime now) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm xxx", Locale.ROOT)
                .format(run.started().atZone(now.getZone()));
    }
}
