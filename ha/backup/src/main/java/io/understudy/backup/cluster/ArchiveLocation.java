package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackStore;
import io.understudy.backup.pack.Scrub;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.node.access.NodeAccess;
import io.understudy.storage.snapshot.Scratch;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The directory or the off-site target, as one run checks, fills and prunes it. Methods block. */
final class ArchiveLocation {
    private final ClusterTask.Context context;
    private final NodeAccess node;
    private final Repository repository;
    private final boolean offSite;
    private final LongConsumer progress;
    private final Path work;
    private final String prefix;

    private ArchiveLocation(ClusterTask task, Repository repository, boolean offSite) {
        context = task.context;
        node = task.node;
        progress = task::advance;
        this.repository = repository;
        this.offSite = offSite;
        work = context.repositories().scratch().resolve(offSite ? "off-site" : "directory");
        prefix = context.repositories().prefix();
    }

    static ArchiveLocation offSite(ClusterTask task) throws IOException {
        return new ArchiveLocation(task, task.context.repositories().require(), true);
    }

    static ArchiveLocation of(ClusterTask task, ArchiveDirectory directory) throws IOException {
        directory.requireUnchanged();
        return new ArchiveLocation(task, new DirectoryRepository(directory.path()), false);
    }

    Inventory inventory() throws IOException {
        return offSite
                ? context.repositories().list()
                : Inventory.EMPTY.refreshed(repository, prefix);
    }

    /**
     * Checks a part of the stored files first, so that the new archive avoids the damage that is
     * found.
     */
    void write(
            OutputStream out,
            ArchiveName name,
            Passphrase passphrase,
            BackupManifest manifest,
            ArchiveWriter.Entries entries)
            throws IOException {
        Inventory inventory = inventory();
        Set<String> damaged =
                new LinkedHashSet<>(
                        new Scrub(repository, prefix, work, progress)
                                .run(inventory, name.created(), passphrase));
        if (!damaged.isEmpty()) {
            inventory = inventory();
        }
        damaged.addAll(inventory.damaged().values());
        if (!damaged.isEmpty()) {
            node.tell(
                    Optional.empty(),
                    "WARNING",
                    "CLUSTER_BACKUP_DAMAGED",
                    Map.of(
                            "target",
                            repository.toString(),
                            "file",
                            damaged.iterator().next(),
                            "count",
                            Integer.toString(inventory.damaged().size())));
        }
        Optional<Duration> expiry =
                context.plans().plan().options().storage().expiry().filter(any -> offSite);
        new PackStore(repository, inventory, work, expiry, progress)
                .write(out, name, passphrase, context.keys(), manifest, entries);
    }

    /** Writes an incremental archive, and stores its file after its packs. */
    void upload(
            ArchiveName name,
            Passphrase passphrase,
            BackupManifest manifest,
            ArchiveWriter.Entries entries)
            throws IOException {
        try (Scratch scratch = PackStore.scratch(work)) {
            Path file = scratch.file("archive");
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                write(out, name, passphrase, manifest, entries);
            }
            repository.put(name.toString(), file, progress);
        }
    }

    /** Throws unless an archive and all its packs are there. */
    void requireComplete(ArchiveName name) throws IOException {
        Inventory inventory = inventory();
        if (!inventory.restorable().archives().containsKey(name)) {
            throw BackupException.packUnusable(
                    inventory.damaged().getOrDefault(name, name.toString()));
        }
    }

    /** After a failure the place may be full, and its retention lowered since. */
    void makeRoom() {
        if (context.plans().plan().state(node.wall().instant()) == BackupState.FAILED) {
            try {
                Inventory inventory = inventory();
                Optional<ArchiveName> newest =
                        inventory.index().newest().stream()
                                .filter(ArchiveName::scheduled)
                                .findFirst();
                prune(inventory, newest);
            } catch (IOException e) {
                System.getLogger(ArchiveLocation.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "archives in {0} cannot be expired: {1}",
                                repository,
                                e.getMessage());
            }
        }
    }

    /** Deletes the expired archives, and then the packs and the log that no other archive needs. */
    void prune(ArchiveName latest) throws IOException {
        prune(inventory(), Optional.of(latest));
    }

    private void prune(Inventory inventory, Optional<ArchiveName> latest) throws IOException {
        BackupPlan plan = context.plans().plan();
        if (offSite && plan.offSiteKeep() == 0) {
            return;
        }
        if (!offSite && plan.options().hasOffSite()) {
            delete(inventory, expiredBesideTarget(inventory, latest));
            return;
        }
        Retention.Decision decision =
                retention(offSite ? plan.offSiteKeep() : plan.keep(), plan.options().storage())
                        .decide(inventory.index().newest(), inventory.damaged().keySet(), latest);
        delete(inventory, decision.expired());
        repository.delete(
                inventory
                        .index()
                        .filter(
                                one ->
                                        !decision.expired().contains(one)
                                                && !decision.withoutLog().contains(one),
                                piece -> true)
                        .unneeded());
    }

    /**
     * Beyond its own number, the directory keeps what the retention wants and the target does not
     * keep: an archive from before the target, or a monthly one that the site's expiry will delete.
     */
    private List<ArchiveName> expiredBesideTarget(
            Inventory inventory, Optional<ArchiveName> latest) {
        BackupPlan plan = context.plans().plan();
        StorageOptions periods = plan.options().storage();
        List<ArchiveName> here = inventory.index().newest();
        List<ArchiveName> there = context.repositories().inventory().restorable().newest();
        Set<ArchiveName> damaged = inventory.damaged().keySet();
        List<ArchiveName> unwanted =
                retention(plan.keep() == 0 ? plan.offSiteKeep() : plan.keep(), periods)
                        .decide(
                                Stream.concat(here.stream(), there.stream()).distinct().toList(),
                                damaged,
                                latest)
                        .expired();
        List<ArchiveName> surplus =
                plan.keep() == 0 && latest.filter(there::contains).isPresent()
                        ? here.stream().filter(ArchiveName::scheduled).toList()
                        : retention(plan.keep(), StorageOptions.DEFAULT)
                                .decide(here, damaged, latest)
                                .expired();
        boolean targetKeeps = periods.expiry().isEmpty();
        return surplus.stream()
                .filter(one -> (targetKeeps && there.contains(one)) || unwanted.contains(one))
                .toList();
    }

    private Retention retention(int last, StorageOptions periods) {
        return new Retention(
                Math.max(1, last),
                periods,
                Schedule.of(context.plans().plan().schedule()),
                node.wall().getZone());
    }

    private void delete(Inventory inventory, List<ArchiveName> archives) throws IOException {
        if (offSite) {
            repository.delete(
                    archives.stream().map(one -> one + RcloneRepository.CHECKSUM).toList());
        }
        repository.delete(archives.stream().map(ArchiveName::toString).toList());
        repository.delete(inventory.unneededWithout(archives, node.wall().instant()));
    }
}
