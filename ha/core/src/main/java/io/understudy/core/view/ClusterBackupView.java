package io.understudy.core.view;

import java.util.List;

/**
 * The state of the cluster backups: the body of {@code GET /api/v1/cluster-backup}. Times are ISO
 * 8601, and absent values are null.
 *
 * @param message the state as one sentence
 * @param scheduled whether a schedule is on
 * @param offSite the target of the archives, besides their directory
 * @param problems what is wrong besides the last backup, each with a next step
 */
public record ClusterBackupView(
        BackupState state,
        String message,
        BackupRun lastSuccess,
        BackupRun lastFailure,
        BackupRun running,
        boolean scheduled,
        String nextRun,
        String offSite,
        List<StoreCoverage> stores,
        List<String> problems,
        BackupRun lastDrill) {
    /** Whether the cluster has a recent backup. */
    public enum BackupState {
        NONE,
        OK,
        OLD,
        FAILED
    }

    /** What a run does. */
    public enum BackupRunKind {
        CREATE,
        VERIFY,
        RESTORE,
        REPLACE,
        DRILL,
        COMPARE
    }

    /** How far a run is. */
    public enum BackupRunState {
        RUNNING,
        DONE,
        FAILED
    }

    /**
     * One execution of a job.
     *
     * @param id null, like {@code by} and {@code archive}, while it runs on another node
     * @param bytes written or read so far
     * @param next what to do about the error
     * @param warnings what the archive does not include
     */
    public record BackupRun(
            String id,
            BackupRunKind kind,
            BackupRunState state,
            String node,
            String by,
            boolean scheduled,
            String archive,
            String started,
            String ended,
            long bytes,
            String error,
            String next,
            List<String> warnings,
            String step,
            Long totalBytes) {}

    /** What kind of store something is. */
    public enum StoreKind {
        BUNDLED,
        ADOPTED,
        DIRECTORY,
        COLD
    }

    /** The seconds to which a database can be restored. */
    public record RecoveryWindow(String from, String to) {}

    /**
     * The last content check of a standby.
     *
     * @param result EQUAL, DIFFERENT or INCONCLUSIVE
     */
    public record ContentCheck(String time, String result, String message) {}

    /**
     * A database or directory, and how it is protected.
     *
     * @param name of a directory: {@code files:} and its path
     * @param backedUp when the last backup began, if it includes this store
     * @param gap why it does not
     */
    public record StoreCoverage(
            String instance,
            String name,
            StoreKind kind,
            String backedUp,
            String gap,
            List<RecoveryWindow> windows,
            ContentCheck contentCheck) {}

    /**
     * A database that is restored beside the live one.
     *
     * @param id that of the run which restored it
     * @param time whose data it has
     * @param command connects to it, as root on its node
     */
    public record RestoredDatabaseView(
            String id,
            String instance,
            String name,
            String node,
            String time,
            String directory,
            String command) {}

    /**
     * The running and recent restores, drills and content checks of all nodes, and the restored
     * databases.
     */
    public record BackupActivity(List<BackupRun> runs, List<RestoredDatabaseView> restored) {}

    /**
     * An archive on a node.
     *
     * @param bytes of an incremental archive: with the data that it shares with others
     * @param addedBytes what an incremental archive has added; null for a self-contained one
     * @param damagedFile a file that the archive needs, and that is missing or damaged
     */
    public record BackupArchive(
            String name,
            String node,
            String path,
            long bytes,
            String created,
            boolean scheduled,
            Long addedBytes,
            String damagedFile) {}

    /**
     * How archives are stored. In a change, a null field keeps its value.
     *
     * @param incremental auto, on or off
     * @param bandwidth Mbit/s for the off-site target: a number, a timetable, or off
     * @param keepDaily the number of days whose last scheduled archive is kept; likewise weeks and
     *     months
     * @param offSiteExpiry the age in days at which the target deletes files by itself; 0 if it
     *     does not
     * @param hold the archives that the retention never deletes
     */
    public record BackupStorage(
            String incremental,
            String bandwidth,
            Integer keepDaily,
            Integer keepWeekly,
            Integer keepMonthly,
            Integer offSiteExpiry,
            List<String> hold) {}

    /**
     * The archives of all nodes, newest first.
     *
     * @param unreachable the nodes whose archives are not listed
     * @param offSite as last listed
     */
    public record BackupArchives(
            List<BackupArchive> archives, List<String> unreachable, List<BackupArchive> offSite) {}

    /**
     * The schedule.
     *
     * @param directory absolute, or relative to the data directory
     * @param keep how many scheduled archives a directory keeps, and how many manual ones
     * @param offSite an rclone remote, or off
     * @param offSiteKeep like {@code keep}; 0 if nothing is deleted there
     * @param exclude the stores that are left out
     * @param drill the schedule of restore drills
     * @param compare the schedule of content checks
     */
    public record BackupSchedule(
            String schedule,
            String directory,
            int keep,
            boolean passphraseSet,
            String nextRun,
            String offSite,
            int offSiteKeep,
            boolean pointInTime,
            List<String> exclude,
            String drill,
            String compare,
            BackupStorage storage) {}
}
