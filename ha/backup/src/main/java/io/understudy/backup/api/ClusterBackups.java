package io.understudy.backup.api;

import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import java.io.InputStream;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/**
 * Creates and manages archives of the whole cluster. Any thread may call; a call blocks for some
 * seconds at most. A null passphrase stands for that of the schedule.
 */
public interface ClusterBackups {

    /** A change of the schedule. A null field keeps its value. */
    record BackupScheduleChange(
            String schedule, String directory, Integer keep, String passphrase) {

        @Override
        public String toString() {
            return "BackupScheduleChange";
        }
    }

    /** An archive that is open for reading. The caller closes the stream. */
    record Download(BackupArchive archive, InputStream content) {}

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

    /** Returns a recent run of this node, or the cluster's last success or failure. */
    BackupRun run(String id, Locale locale) throws RefusedException;

    /** Returns a stage that completes when a run of this node has ended. */
    CompletionStage<BackupRun> completion(String id) throws RefusedException;

    /** Opens an archive of any node. */
    Download download(String archive) throws RefusedException;

    /** Deletes an archive of any node. */
    BackupArchive delete(String archive) throws RefusedException;

    /** Returns the schedule. */
    BackupSchedule schedule() throws RefusedException;

    /** Changes the schedule on a majority of the members. */
    BackupSchedule changeSchedule(BackupScheduleChange change, String by)
            throws RefusedException, InvalidConfigurationException;
}
