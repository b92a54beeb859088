package io.understudy.backup.cluster;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.node.face.RefusedException;
import io.understudy.os.io.Streams;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The steps that write, verify and upload an archive. The passphrase is only here, and is dropped
 * when the run ends.
 */
public final class ArchiveTask extends ClusterTask {
    private final Passphrase passphrase;
    private final ArchiveDirectory directory;
    private final boolean local;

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
    }

    /** Writes the archive under a temporary name. */
    public void write() throws IOException {
        BackupManifest manifest =
                context.source().manifest(run().id(), run().begun(), context.plans().plan());
        run().warnings(manifest.warnings());
        run().stores(manifest.databases().stream().map(Store::toString).toList());
        ArchiveKey key = context.keys().apply(passphrase);
        ArchiveName name = ArchiveName.parse(archive()).orElseThrow();
        directory.write(
                archive(),
                out ->
                        ArchiveWriter.write(
                                out,
                                key,
                                manifest,
                                writer -> context.source().addEntries(manifest, name, writer)),
                this::progress);
    }

    /** Reads the archive back as a restore would, and only then gives it its name. */
    public void check() throws IOException, RefusedException {
        verified(
                () -> {
                    read(
                            Files.newInputStream(directory.partial(archive())),
                            Files.size(directory.partial(archive())));
                    directory.publish(archive());
                });
    }

    /** Deletes the archives in the directory that the retention does not keep. */
    public void prune() throws IOException {
        for (String name : expired(directory.list(), context.plans().plan().keep(), archive())) {
            Files.deleteIfExists(directory.path().resolve(name));
        }
    }

    /**
     * Returns what the retention does not keep, oldest first. Scheduled and manual archives count
     * separately.
     *
     * @param latest counts as the newest even if the clock was set back; without it nothing expires
     */
    private List<String> expired(List<BackupArchive> all, int keep, String latest) {
        boolean scheduled = ArchiveName.parse(latest).orElseThrow().scheduled();
        List<ArchiveName> alike =
                all.stream()
                        .map(one -> ArchiveName.parse(one.name()).orElseThrow())
                        .filter(one -> one.scheduled() == scheduled)
                        .sorted(
                                Comparator.comparing(ArchiveName::created)
                                        .thenComparing(ArchiveName::toString))
                        .toList();
        List<ZonedDateTime> times =
                alike.stream().map(one -> one.created().atZone(node.wall().getZone())).toList();
        int extra =
                scheduled
                        ? ExtraArchives.among(
                                times, Schedule.of(context.plans().plan().schedule()), keep)
                        : 0;
        List<String> older =
                alike.stream()
                        .map(ArchiveName::toString)
                        .filter(name -> !name.equals(latest))
                        .toList();
        return older.size() == alike.size()
                ? List.of()
                : older.subList(0, Math.max(0, alike.size() - keep - extra));
    }

    /** Copies the archive to the off-site target, if there is one, and reads it back. */
    public void upload() throws IOException {
        if (!local && context.plans().plan().options().hasOffSite()) {
            Path file = directory.path().resolve(archive());
            try {
                makeRoom();
                enter(RunPart.Step.SENDING, Files.size(file));
                context.repositories().require().put(archive(), file, this::advance);
            } catch (IOException e) {
                BackupException failure = BackupException.of(e);
                throw new BackupException(
                        Phrase.of("backup.not-uploaded", failure.phrase()), failure.next());
            }
        }
    }

    /** After a failure the target may be full, and its retention lowered since. */
    private void makeRoom() {
        if (context.plans().plan().state(node.wall().instant()) == BackupState.FAILED) {
            try {
                Optional<ArchiveName> newest =
                        context.repositories().list().newest().stream()
                                .filter(ArchiveName::scheduled)
                                .findFirst();
                if (newest.isPresent()) {
                    expire(newest.get().toString());
                }
            } catch (IOException e) {
                System.getLogger(ArchiveTask.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "off-site archives cannot be expired: {0}",
                                e.getMessage());
            }
        }
    }

    /** Deletes the expired archives off site, and then the log that no archive needs. */
    public void expire() throws IOException {
        expire(archive());
    }

    private void expire(String latest) throws IOException {
        BackupPlan plan = context.plans().plan();
        boolean offSite = plan.options().hasOffSite();
        if (local || (offSite ? plan.offSiteKeep() == 0 : !plan.hasOwnDirectory())) {
            return;
        }
        enterSilent(RunPart.Step.CHECKING);
        Repository repository = context.repositories().require();
        if (offSite) {
            List<BackupArchive> archives =
                    Catalog.offSite(plan.options().offSite(), context.repositories().list());
            for (String name : expired(archives, plan.offSiteKeep(), latest)) {
                repository.delete(List.of(name + RcloneRepository.CHECKSUM));
                repository.delete(List.of(name));
            }
        }
        repository.delete(context.repositories().list().unneeded());
    }

    /** Reads and authenticates an archive of any node. */
    public void verify() throws IOException, RefusedException {
        verified(
                () -> {
                    BackupArchive found = context.catalog().find(archive());
                    read(context.catalog().open(found), found.bytes());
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

    private void read(InputStream archive, long bytes) throws IOException {
        enter(RunPart.Step.CHECKING, bytes);
        try (ArchiveReader reader =
                new ArchiveReader(Streams.counted(archive, this::advance), passphrase)) {
            reader.verify();
            run().warnings(reader.manifest().warnings());
        }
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
