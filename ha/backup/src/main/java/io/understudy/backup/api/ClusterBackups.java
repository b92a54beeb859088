package io.understudy.backup.api;

import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupActivity;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.BackupStorage;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/**
 * Creates and manages archives of the whole cluster. Any thread may call; a call blocks for some
 * seconds at most. A null passphrase stands for that of the schedule.
 */
public interface ClusterBackups {

    /** A change of the schedule. A null field keeps its value. */
    record BackupScheduleChange(
            String schedule,
            String directory,
            Integer keep,
            String passphrase,
            String offSite,
            String rcloneConfig,
            Integer offSiteKeep,
            Boolean pointInTime,
            List<String> exclude,
            String drill,
            String compare,
            BackupStorage storage) {

        @Override
        public String toString() {
            return "BackupScheduleChange";
        }
    }

    /** A self-contained archive that is open for reading. The caller closes the stream. */
    record Download(BackupArchive archive, long bytes, InputStream content) {}

    /** Returns the state from memory. */
    ClusterBackupView status(Locale locale) throws RefusedException;

    /** Lists the archives of all nodes. */
    BackupArchives archives() throws RefusedException;

    /**
     * Starts a backup on this node.
     *
     * @param local whether to write into the default directory instead of the schedule's
     */
    BackupRun create(String passphrase, boolean local, String by)
            throws RefusedException, InvalidConfigurationException;

    /** Starts reading and checking an archive of any node. */
    BackupRun verify(String archive, String passphrase, String by)
            throws RefusedException, InvalidConfigurationException;

    /**
     * Starts restoring a replicated database beside the live one, on the node that serves it.
     *
     * @param time in the node's zone unless it names one; null for the newest data
     * @param archive null for the one that suits the time
     */
    BackupRun restore(String database, String time, String archive, String passphrase, String by)
            throws RefusedException, InvalidConfigurationException;

    /** Starts putting a restored database in the place of the live one, which is kept. */
    BackupRun replaceLive(String restored, String by) throws RefusedException;

    /** Stops and deletes a restored database. */
    RestoredDatabaseView discard(String restored) throws RefusedException;

    /** Starts a restore drill on this node. */
    BackupRun drill(String passphrase, String by)
            throws RefusedException, InvalidConfigurationException;

    /** Starts the content check of an instance's standby, on the node that serves it. */
    BackupRun compare(String instance, String by) throws RefusedException;

    /** Asks all nodes what they are doing. */
    BackupActivity activity(Locale locale) throws RefusedException;

    /** Returns a recent run of any node. */
    BackupRun run(String id, Locale locale) throws RefusedException;

    /** Returns a stage that completes when a run has ended; at once for one of another node. */
    CompletionStage<BackupRun> completion(String id) throws RefusedException;

    /** Opens an archive of any node. An incremental one is read through first. */
    Download download(String archive) throws RefusedException;

    /** Deletes an archive of any node. */
    BackupArchive delete(String archive) throws RefusedException;

    /** Returns the schedule. */
    BackupSchedule schedule() throws RefusedException;

    /** Changes the schedule on a majority of the members. */
    BackupSchedule changeSchedule(BackupScheduleChange change, String by)
            throws RefusedException, InvalidConfigurationException;

    /** In the data directory: the passphrase of the backups until an operator sets one. */
    String PASSPHRASE_FILE = "backup-passphrase";
}
