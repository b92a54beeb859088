package io.understudy.access.account;

import io.understudy.access.account.model.AccountRegistry;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stores the account registry on the local disk until other members have joined, so that the first
 * administrator can be created without a quorum. Thread-safe.
 */
public final class BootstrapRegistry {

    private static final System.Logger LOG = System.getLogger(BootstrapRegistry.class.getName());

    private final Path file;
    private volatile AccountRegistry registry;

    /**
     * @param file in a directory that only the node's user can read; deleted after replication
     */
    public BootstrapRegistry(Path file) {
        this.file = file;
        this.registry = read(file);
    }

    private static AccountRegistry read(Path file) {
        try {
            return Files.exists(file)
                    ? PeerJson.read(file, AccountRegistry.class)
                    : AccountRegistry.EMPTY;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The accounts created before other members joined cannot be read: " + file,
                    e);
            return AccountRegistry.EMPTY;
        }
    }

    /** Returns the stored registry. */
    AccountRegistry registry() {
        return registry;
    }

    /** Returns whether nothing is stored. */
    boolean isEmpty() {
        return registry.equals(AccountRegistry.EMPTY);
    }

    /**
     * Replaces the registry by compare-and-set.
     *
     * @param before the registry on which {@code next} is based
     * @return false if a concurrent change came first
     */
    synchronized boolean replace(AccountRegistry before, AccountRegistry next)
            throws RefusedException {
        if (!registry.equals(before)) {
            return false;
        }
        try {
            DurableFile.replace(file, PeerJson.write(next));
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("file-not-written", file, e),
                    Phrase.of("make-room"));
        }
        registry = next;
        return true;
    }

    /** Deletes the local registry after replication, unless it has changed since. */
    synchronized void discard(AccountRegistry kept) {
        if (registry.equals(kept)) {
            registry = AccountRegistry.EMPTY;
            try {
                if (Files.deleteIfExists(file)) {
                    // If the file reappeared after a power cut, so would removed accounts.
                    DurableFile.syncDirectory(file.toAbsolutePath().getParent());
                }
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Remove "
                                + file
                                + " before this node starts again: it would restore accounts"
                                + " that have been removed since",
                        e);
            }
        }
    }
}
