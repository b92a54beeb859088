package io.understudy.backup.cluster;

import io.understudy.backup.archive.RestoreRecord;
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Tells a restored cluster from the one that it came from, and from other restores of that one. All
 * have the same name and keys, and may write their backups to the same directory.
 *
 * @param archive the ID of the archive from which the cluster was restored
 * @param id eight hexadecimal digits
 */
public record Generation(String archive, String id) {

    /** Returns the ID of a node's cluster; empty if that was never restored. */
    public static String idOf(NodeAccess node) {
        return BackupPlanRepository.stored(node).restoredAs(ofDisk(node)).generationId();
    }

    /**
     * Returns the generation that follows from the node's data directory. Each restore renews the
     * members' secret, so all its nodes derive the same ID. The replicated plan then carries it
     * over a rotation of the secret, and to nodes that join later.
     */
    static Optional<Generation> ofDisk(NodeAccess node) {
        try {
            return RestoreRecord.read(node.data())
                    .map(restore -> new Generation(restore.archive(), derived(node)));
        } catch (IOException e) {
            throw new UncheckedIOException("The record of the restore cannot be read", e);
        }
    }

    private static String derived(NodeAccess node) {
        return node.deriveOfMembers("cluster-backup/generation").substring(0, 8);
    }
}
