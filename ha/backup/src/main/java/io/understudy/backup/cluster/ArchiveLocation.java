package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackStore;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.pack.Scrub;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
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
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The directory or the off-site target, as one run checks, fills and prunes it. Methods block. */
final class ArchiveLocation {
    /** Packs off site are renewed as if the site deleted files of this age, unless it is known. */
    private static final Duration ASSUMED_EXPIRY = Duration.ofDays(30);

    private final ClusterTask.Context context;
    private final NodeAccess node;
    private final Repository repository;
    private final boolean offSite;
    private final LongConsumer progress;
    private final Path work;
    private final String prefix;

    private ArchiveLocation(
            ClusterTask.Context context,
            LongConsumer progress,
            Repository repository,
            boolean offSite) {
        this.context = context;
        node = context.node();
        this.progress = progress;
        this.repository = repository;
        this.offSite = offSite;
        work = context.repositories().scratch().resolve(offSite ? "off-site" : "directory");
        prefix = context.repositories().prefix();
    }

    static ArchiveLocation offSite(ClusterTask.Context context, LongConsumer progress)
            throws IOException {
        return new ArchiveLocation(context, progress, context.repositories().require(), true);
    }

    static ArchiveLocation of(
            ClusterTask.Context context, LongConsumer progress, ArchiveDirectory directory)
            throws IOException {
        directory.requireUnchanged();
        return new ArchiveLocation(
                context, progress, new DirectoryRepository(directory.path()), false);
    }

    Inventory inventory() throws IOException {
        return offSite
                ? context.repositories().list()
                : Inventory.EMPTY.refreshed(repository, prefix);
    }

    /** Checks a part of the stored files, and returns what the place holds then. */
    Inventory scrub(Passphrase passphrase) throws IOException {
        Inventory inventory = inventory();
        Set<String> damaged =
                new LinkedHashSet<>(
                        new Scrub(repository, prefix, work, progress)
                                .run(inventory, node.wall().instant(), passphrase));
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
        return inventory;
    }

    /** Checks stored files first, so that the new archive avoids the damage that is found. */
    void write(
            OutputStream out,
            ArchiveName name,
            Passphrase passphrase,
            BackupManifest manifest,
            ArchiveWriter.Entries entries)
            throws IOException {
        Inventory inventory = scrub(passphrase);
        int observed = context.plans().plan().history(prefix).expiryDays();
        Duration expiry =
                context.plans()
                        .plan()
                        .options()
                        .storage()
                        .expiry()
                        .orElse(
                                observed > 0 && observed < ASSUMED_EXPIRY.toDays()
                                        ? Duration.ofDays(observed)
                                        : ASSUMED_EXPIRY);
        new PackStore(
                        repository,
                        inventory,
                        work,
                        Optional.of(expiry).filter(any -> offSite),
                        progress)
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
            put(name, file);
        }
    }

    /** Stores an archive's file, also in the place of a damaged one. */
    void put(ArchiveName name, Path file) throws IOException {
        boolean replaces = context.repositories().inventory().index().archives().containsKey(name);
        repository.put(name.toString(), file, progress);
        if (replaces) {
            context.repositories().forget();
            repository.delete(List.of(Inventory.marker(prefix, name.toString())));
        }
    }

    /** Gives an archive that lacks its checksum file a new one, if it authenticates itself. */
    void confirm(ArchiveName name, Passphrase passphrase) throws IOException {
        try (ArchiveReader reader =
                new PackedArchives(repository, work, progress, pack -> {})
                        .open(repository.open(name.toString()), passphrase)) {
            reader.skipAll();
        }
        repository.confirm(name, progress);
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
    void makeRoom(ArchiveHistory history) {
        if (context.plans().plan().state(node.wall().instant()) == BackupState.FAILED) {
            try {
                Inventory inventory = inventory();
                Optional<ArchiveName> newest =
                        inventory.restorable().newest().stream()
                                .filter(ArchiveName::scheduled)
                                .findFirst();
                prune(inventory, newest, history, false);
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
    void prune(ArchiveName latest, ArchiveHistory history) throws IOException {
        Inventory inventory = inventory();
        // An open file on a node can be read to its end, also if it is deleted.
        prune(
                inventory,
                Optional.of(latest),
                history,
                offSite || inventory.size(latest).isPresent());
    }

    /** Returns those of some archives that this place would not keep. */
    List<ArchiveName> unwanted(Collection<ArchiveName> archives, ArchiveName latest) {
        BackupPlan plan = context.plans().plan();
        // Beside a target, the days, weeks and months are kept there.
        return (!offSite && plan.options().hasOffSite()
                        ? retention(plan.keep(), StorageOptions.DEFAULT)
                        : retention())
                .decide(archives, Set.of(), Optional.of(latest)).expired().stream()
                        .filter(one -> !isHeld(one))
                        .toList();
    }

    private boolean isHeld(ArchiveName archive) {
        return context.plans()
                .plan()
                .options()
                .storage()
                .view()
                .hold()
                .contains(archive.toString());
    }

    private Retention retention() {
        BackupPlan plan = context.plans().plan();
        return retention(
                !offSite
                        ? plan.keep()
                        : plan.offSiteKeep() == 0 ? BackupPlan.MAX_KEEP : plan.offSiteKeep(),
                plan.options().storage());
    }

    private void prune(
            Inventory inventory,
            Optional<ArchiveName> latest,
            ArchiveHistory history,
            boolean grace)
            throws IOException {
        BackupPlan plan = context.plans().plan();
        if (offSite && plan.offSiteKeep() == 0) {
            return;
        }
        boolean shared = offSite || plan.hasOwnDirectory();
        List<ArchiveName> own =
                inventory.index().newest().stream()
                        .filter(one -> !shared || history.isOwn(one))
                        .toList();
        reportForeign(
                inventory.index().newest().stream().filter(one -> !own.contains(one)).toList());
        Set<ArchiveName> damaged = inventory.damaged().keySet();
        Predicate<ArchiveName> deletable =
                one -> own.contains(one) && !history.isLastWhole(one) && !isHeld(one);
        if (!offSite && plan.options().hasOffSite()) {
            delete(
                    inventory,
                    expiredBesideTarget(inventory, latest).stream().filter(deletable).toList());
            return;
        }
        Retention.Decision decision = retention().decide(own, damaged, latest);
        List<ArchiveName> spared =
                grace ? retention().justExpired(own, damaged, latest.orElseThrow()) : List.of();
        delete(
                inventory,
                decision.expired().stream()
                        .filter(deletable)
                        .filter(one -> !spared.contains(one))
                        .toList());
        RepositoryIndex withLog =
                inventory
                        .index()
                        .filter(
                                one ->
                                        spared.contains(one)
                                                || !(decision.expired().contains(one)
                                                        || decision.withoutLog().contains(one)),
                                piece -> true);
        repository.delete(
                withLog.cut()
                        ? repository
                                .index(Instant.EPOCH)
                                .only(prefix)
                                .logBefore(withLog.archives().keySet())
                        : withLog.unneeded());
    }

    private void reportForeign(List<ArchiveName> foreign) {
        if (!foreign.isEmpty()) {
            node.tell(
                    Optional.empty(),
                    "WARNING",
                    "CLUSTER_BACKUP_FOREIGN",
                    Map.of("target", repository.toString(), "archive", foreign.get(0).toString()));
        }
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
