package io.understudy.web.backup;

import io.understudy.backup.api.BackupProvider;
import io.understudy.backup.api.ClusterBackups;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

/** Finds the cluster backups, and refuses requests where the application runs without a node. */
@ApplicationScoped
public class ClusterBackupSource {

    @Inject private Instance<BackupProvider> found;

    private volatile ClusterBackups backups;

    /** Returns the cluster backups. */
    public ClusterBackups backups() throws RefusedException {
        if (backups == null && found.isResolvable()) {
            backups = found.get().clusterBackups().orElse(null);
        }
        if (backups == null) {
            throw new RefusedException(
                    ErrorCode.NOT_CONFIGURED, Phrase.of("application-runs-without-node"));
        }
        return backups;
    }
}
