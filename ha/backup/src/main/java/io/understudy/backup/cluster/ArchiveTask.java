package io.understudy.backup.cluster;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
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
import java.util.Optional;
import java.util.Set;

/**
 * The steps that write, verify and upload an archive. The passphrase is only here, and is dropped
 * when the run ends.
 */
public final class ArchiveTask extends ClusterTask {
    private final Passphrase passphrase;
    private final ArchiveDirectory directory;
    private final boolean local;
    private final boolean incremental;

    /** Whether the archive goes straight to the off-site target. */
    private final boolean direct;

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
        boolean shares =
                !local
                        && passphrase != null
                        && context.plans()
                                .passphrase()
                                .map(Passphrase::reveal)
                                .equals(Optional.of(passphrase.reveal()));
        incremental = shares && plan.isDirectoryIncremental();
        direct = shares && plan.keep() == 0 && plan.isOffSiteIncremental();
    }

    /** Writes the archive under a temporary name, or straight to the off-site target. */
    public void write() throws IOException {
        BackupManifest manifest =
                context.source().manifest(run().id(), run().begun(), context.plans().plan());
        run().warnings(manifest.warnings());
        run().stores(manifest.databases().stream().map(Store::toString).toList());
        ArchiveWriter.Entries entries =
                sink -> context.source().addEntries(manifest, name(), direct, sink);
        if (direct) {
            ArchiveLocation target = ArchiveLocation.offSite(this);
            target.makeRoom();
            target.upload(name(), passphrase, manifest, entries);
            return;
        }
        ArchiveLocation here = ArchiveLocation.of(this, directory);
        here.makeRoom();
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

    /**
     * Reads the archive back, and only then gives it its name. New packs were verified as they were
     * stored.
     */
    public void check() throws IOException, RefusedException {
        verified(
                () -> {
                    Path partial = directory.partial(archive());
                    if (direct) {
                        ArchiveLocation.offSite(this).requireComplete(name());
                    } else if (incremental) {
                        try (InputStream in = Files.newInputStream(partial)) {
                            PackedArchives.verifyLists(in, passphrase);
                        }
                        directory.publish(archive());
                        ArchiveLocation.of(this, directory).requireComplete(name());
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

    /** Deletes what the retention does not keep in the directory. */
    public void prune() throws IOException {
        if (!direct || !directory.list().isEmpty()) {
            ArchiveLocation.of(this, directory).prune(name());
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
            ArchiveLocation target = ArchiveLocation.offSite(this);
            target.makeRoom();
            if (!target.inventory().index().archives().containsKey(name())) {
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
        boolean selfContained = source.addedBytes() == null;
        Optional<Passphrase> stored = context.plans().passphrase();
        enter(RunPart.Step.SENDING, source.bytes());
        if (!selfContained
                || (stored.isPresent() && context.plans().plan().isOffSiteIncremental())) {
            Passphrase key =
                    stored.orElseThrow(
                            () -> new PhrasedIOException("heard.backup-passphrase-lost"));
            try (ArchiveReader reader = context.catalog().read(source, key, bytes -> {})) {
                target.upload(name(), key, reader.manifest(), reader::copyTo);
                return;
            } catch (BackupException e) {
                if (!selfContained || !e.isWrongPassphrase()) {
                    throw e;
                }
            }
        }
        context.repositories().require().put(archive(), Path.of(source.path()), this::advance);
    }

    /** Deletes what the retention does not keep off site. */
    public void expire() throws IOException {
        if (!local && context.plans().plan().options().hasOffSite()) {
            enterSilent(RunPart.Step.CHECKING);
            ArchiveLocation.offSite(this).prune(name());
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
            run().warnings(reader.manifest().warnings());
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
