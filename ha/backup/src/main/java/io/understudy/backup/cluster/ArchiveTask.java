package io.understudy.backup.cluster;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.node.face.RefusedException;
import io.understudy.os.io.Streams;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps that write, verify and upload an archive. The passphrase is only here, and is dropped
 * when the run ends.
 */
public final class ArchiveTask extends ClusterTask {
    private final Passphrase passphrase;
    private final ArchiveDirectory directory;
    private final boolean local;
    private final boolean incremental;

    /** Whether it has the schedule's passphrase and places, so that the log can continue it. */
    private final boolean shares;

    /** Whether the archive goes straight to the off-site target. */
    private final boolean direct;

    private final Map<String, Boolean> wholeParts = new HashMap<>();
    private volatile ArchiveHistory history;

    /**
     * @param passphrase null if the archive is only uploaded
     * @param local whether a command fetches and deletes the archive, which then stays on the node
     */
    ArchiveTask(
            Context context,
            Run run,
            Passphrase passphrase,
            ArchiveDirectory directory,
            boolean local) {
        super(context, run);
        this.local = local;
        this.passphrase = passphrase;
        this.directory = directory;
        BackupPlan plan = context.plans().plan();
        // An archive with a passphrase of its own can share nothing with the others.
        shares =
                !local
                        && passphrase != null
                        && context.plans()
                                .passphrase()
                                .map(Passphrase::reveal)
                                .equals(Optional.of(passphrase.reveal()));
        // The backups that nobody has set up must not fill the data disk.
        incremental =
                shares
                        && (plan.isDirectoryIncremental()
                                || context.plans().hasGeneratedPassphrase()
                                        && plan.options()
                                                .storage()
                                                .incremental()
                                                .equals(StorageOptions.AUTO));
        history =
                plan.history(directory.prefix())
                        .owning(part().set().flatMap(ArchiveName::parse).stream().toList());
        direct = shares && plan.keep() == 0 && plan.isOffSiteIncremental();
    }

    /** Writes the archive under a temporary name, or straight to the off-site target. */
    public void write() throws IOException {
        BackupManifest manifest =
                context.source().manifest(run().id(), run().begun(), context.plans().plan());
        run().warnings(manifest.warnings());
        run().stores(manifest.databases().stream().map(Store::toString).toList());
        ArchiveWriter.Entries entries =
                sink -> {
                    context.source().addEntries(manifest, name(), shares, direct, sink);
                    noteFlaws(manifest);
                };
        if (direct) {
            ArchiveLocation target = offSite();
            target.makeRoom(history);
            target.upload(name(), passphrase, manifest, entries);
            return;
        }
        ArchiveLocation here = here();
        here.makeRoom(history);
        directory.write(
                archive(),
                out -> {
                    if (incremental) {
                        here.write(out, name(), passphrase, manifest, entries);
                    } else {
                        ArchiveWriter.write(
                                out, context.keys().apply(passphrase), manifest, entries);
                    }
                },
                this::progress);
    }

    private ArchiveLocation here() throws IOException {
        return ArchiveLocation.of(context, this::advance, directory);
    }

    private ArchiveLocation offSite() throws IOException {
        return ArchiveLocation.offSite(context, this::advance);
    }

    private void noteFlaws(BackupManifest manifest) throws IOException {
        for (Store store : manifest.databases()) {
            List<Phrase> flaws = context.source().flaws(store);
            flaws.forEach(this::warn);
            wholeParts.put(store.toString(), flaws.isEmpty());
        }
        new Peers(node).all().keySet().forEach(peer -> wholeParts.put(peer.value(), false));
        manifest.hosts()
                .forEach(
                        host ->
                                wholeParts.put(
                                        host.name(),
                                        manifest.warnings().stream()
                                                .noneMatch(
                                                        one ->
                                                                one.key()
                                                                                .equals(
                                                                                        "backup.without-unread")
                                                                        && one.values()
                                                                                .contains(
                                                                                        host
                                                                                                .name()))));
    }

    private void warn(Phrase warning) {
        run().warnings(Stream.concat(run().warnings().stream(), Stream.of(warning)).toList());
    }

    @Override
    Optional<ArchiveHistory> history() {
        return Optional.of(history);
    }

    /**
     * Reads the archive back, and only then gives it its name. New packs were verified as they were
     * stored.
     */
    public void check() throws IOException, RefusedException {
        verified(
                () -> {
                    Path partial = directory.partial(archive());
                    if (direct) {
                        offSite().requireComplete(name());
                    } else if (incremental) {
                        try (InputStream in = Files.newInputStream(partial)) {
                            PackedArchives.verifyLists(in, passphrase);
                        }
                        directory.publish(archive());
                        here().requireComplete(name());
                    } else {
                        enter(RunPart.Step.CHECKING, Files.size(partial));
                        verify(
                                new ArchiveReader(
                                        Streams.counted(
                                                Files.newInputStream(partial), this::advance),
                                        passphrase));
                        directory.publish(archive());
                    }
                });
    }

    /**
     * Deletes what the retention does not keep in the directory, and copies the rest to the other
     * node.
     */
    public void prune() throws IOException {
        if (shares && name().scheduled()) {
            history = history.holding(name(), wholeParts);
        }
        if (!direct || !directory.list().isEmpty()) {
            here().prune(name(), history);
        }
        if (shares && !context.plans().plan().hasOwnDirectory()) {
            context.copies().exchange(name(), history, this::advance).forEach(this::warn);
        }
    }

    /**
     * Copies the archive to the off-site target, if there is one. A repeated upload skips the packs
     * that have arrived.
     */
    public void upload() throws IOException {
        if (local || direct || !context.plans().plan().options().hasOffSite()) {
            return;
        }
        try {
            ArchiveLocation target = offSite();
            target.makeRoom(history);
            if (!target.inventory().restorable().archives().containsKey(name())) {
                send(target, directory.view(name()));
            }
            target.requireComplete(name());
        } catch (IOException e) {
            BackupException failure = BackupException.of(e);
            throw needsNewBackup(failure.phrase())
                    ? failure
                    : new BackupException(
                            Phrase.of("backup.not-uploaded", failure.phrase()), failure.next());
        }
    }

    /** Returns whether an upload has failed for a reason that repeating it cannot remove. */
    static boolean needsNewBackup(Phrase error) {
        return Set.of("backup.pack-unusable", "backup.wrong-passphrase").contains(error.key());
    }

    private void send(ArchiveLocation target, BackupArchive source) throws IOException {
        ArchiveName name = ArchiveName.parse(source.name()).orElseThrow();
        boolean selfContained = source.addedBytes() == null;
        Optional<Passphrase> stored = context.plans().passphrase();
        enter(RunPart.Step.SENDING, source.bytes());
        if (!selfContained
                || (stored.isPresent() && context.plans().plan().isOffSiteIncremental())) {
            Passphrase key =
                    stored.orElseThrow(
                            () -> new PhrasedIOException("heard.backup-passphrase-lost"));
            try (ArchiveReader reader = context.catalog().read(source, key, bytes -> {})) {
                target.upload(name, key, reader.manifest(), reader::copyTo);
                return;
            } catch (BackupException e) {
                if (!selfContained || !e.isWrongPassphrase()) {
                    throw e;
                }
            }
        }
        target.put(name, Path.of(source.path()));
    }

    /**
     * Repairs the off-site target, deletes what the retention does not keep there, and notes what
     * is left.
     */
    public void expire() throws IOException {
        if (local) {
            return;
        }
        BackupPlan plan = context.plans().plan();
        List<ArchiveName> onNode = directory.names();
        if (!plan.options().hasOffSite()) {
            // Operators move archives out of a directory, so only the last must stay.
            history =
                    history.leaving(
                            onNode.stream(),
                            Stream.of(name()).filter(any -> plan.hasOwnDirectory()));
            return;
        }
        if (!plan.hasOwnDirectory()) {
            history = history.owning(onNode);
        }
        ArchiveLocation target = offSite();
        List<ArchiveName> unrepaired = repair(target, onNode);
        enterSilent(RunPart.Step.CHECKING);
        target.prune(name(), history);
        Inventory left = target.inventory();
        history =
                history.leaving(
                        Stream.concat(onNode.stream(), left.index().archives().keySet().stream()),
                        Stream.concat(
                                unrepaired.stream(),
                                left.index().archives().keySet().stream().filter(left::isReady)));
    }

    /** Sends again what the target has lost. Returns the archives for which that is still to do. */
    private List<ArchiveName> repair(ArchiveLocation target, List<ArchiveName> onNode)
            throws IOException {
        Inventory found = target.inventory();
        Optional<Passphrase> stored = context.plans().passphrase();
        found.observedExpiry(node.wall().instant())
                .ifPresent(age -> history = history.expiringAfter(age));
        List<ArchiveName> known =
                Stream.concat(onNode.stream(), found.index().archives().keySet().stream())
                        .distinct()
                        .sorted(ArchiveName.ORDER.reversed())
                        .toList();
        List<ArchiveName> unwanted = target.unwanted(known, name());
        Set<Long> gone = new HashSet<>(context.repositories().lost(history, found));
        List<ArchiveName> unrepaired = new ArrayList<>();
        for (ArchiveName archive : known) {
            boolean lost = gone.remove(ArchiveHistory.id(archive));
            try {
                if (found.index().unconfirmed().contains(archive)
                        && stored.isPresent()
                        && confirm(target, archive, stored.get())) {
                    continue;
                }
                if (lost
                        && onNode.contains(archive)
                        && !unwanted.contains(archive)
                        && !found.archivedAway().containsKey(archive)) {
                    send(target, directory.view(archive));
                }
            } catch (BackupException e) {
                if (!e.isDamage() && !e.isWrongPassphrase()) {
                    unrepaired.add(archive);
                }
                warn(Phrase.of("backup.not-repaired", archive, e.phrase()));
            }
        }
        if (!gone.isEmpty()) {
            node.tell(
                    Optional.empty(),
                    "WARNING",
                    "CLUSTER_BACKUP_DAMAGED",
                    Map.of(
                            "target",
                            context.plans().plan().target(),
                            "file",
                            Repositories.describe(Collections.max(gone)),
                            "count",
                            Integer.toString(gone.size())));
        }
        return unrepaired;
    }

    private static boolean confirm(ArchiveLocation target, ArchiveName archive, Passphrase key)
            throws IOException {
        try {
            target.confirm(archive, key);
            return true;
        } catch (BackupException e) {
            if (e.isDamage() || e.isWrongPassphrase()) {
                return false;
            }
            throw e;
        }
    }

    /** Reads and authenticates an archive of any node, or one that is only off site. */
    public void verify() throws IOException, RefusedException {
        verified(
                () -> {
                    BackupArchive found = context.catalog().findAnywhere(archive());
                    enter(RunPart.Step.CHECKING, found.bytes());
                    verify(context.catalog().read(found, passphrase, this::advance));
                });
    }

    private interface Verification {
        void run() throws IOException, RefusedException;
    }

    /** Records the result for the availability report. */
    private void verified(Verification verification) throws IOException, RefusedException {
        try {
            verification.run();
            node.backupVerified(Optional.empty(), archive(), Optional.empty());
        } catch (IOException | RefusedException | RuntimeException e) {
            node.backupVerified(
                    Optional.empty(), archive(), Optional.of(BackupException.of(e).phrase()));
            throw e;
        }
    }

    private void verify(ArchiveReader reader) throws IOException {
        try (reader) {
            reader.verify();
            if (run().request().kind() != CopyRequest.Kind.BACKUP) {
                run().warnings(reader.manifest().warnings());
            }
        }
    }

    private ArchiveName name() {
        return ArchiveName.parse(archive()).orElseThrow();
    }

    private String archive() {
        return part().set().orElseThrow();
    }

    @Override
    void discard() throws IOException {
        if (run().request().kind() == CopyRequest.Kind.BACKUP) {
            Files.deleteIfExists(directory.partial(archive()));
        }
    }
}
