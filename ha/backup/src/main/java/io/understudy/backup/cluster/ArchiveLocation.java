package io.understudy.backup.cluster;

import io.understudy.backup.catalog.BackupLocation;
import io.understudy.backup.catalog.CatalogEntry;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.core.copy.Retention;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;

/** A location of cluster backups. Their stores are the scheduled and the manual ones. */
interface ArchiveLocation extends BackupLocation {
    String SCHEDULED = "scheduled";
    String MANUAL = "manual";

    InputStream open(CatalogEntry archive) throws IOException;

    static BackupArchive view(CatalogEntry archive) {
        return new BackupArchive(
                archive.id(),
                archive.node(),
                archive.path(),
                archive.bytes(),
                RunSummary.seconds(archive.taken()),
                archive.store().equals(SCHEDULED));
    }

    /** Each archive was read back before it got its name. */
    static CatalogEntry entry(BackupArchive archive) {
        return new CatalogEntry(
                archive.name(),
                archive.scheduled() ? SCHEDULED : MANUAL,
                archive.node(),
                archive.path(),
                Instant.parse(archive.created()),
                archive.bytes(),
                Retention.Outcome.RESTORED);
    }

    static CatalogEntry entry(ArchiveName archive, String node, String path, long bytes) {
        return new CatalogEntry(
                archive.toString(),
                archive.scheduled() ? SCHEDULED : MANUAL,
                node,
                path,
                archive.created(),
                bytes,
                Retention.Outcome.RESTORED);
    }
}
