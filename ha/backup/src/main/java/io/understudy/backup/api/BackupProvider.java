package io.understudy.backup.api;

import java.util.Optional;

/**
 * Gives the web layer the backups of this node. Both are empty in an application without a node.
 */
public interface BackupProvider {
    Optional<CopyControl> coldBackups();

    Optional<ClusterBackups> clusterBackups();
}
