package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.backup.catalog.Destination;
import io.understudy.backup.pack.ArchiveSize;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * A directory of archives. It may be shared with the other node and with other clusters, so only
 * files whose names carry this cluster's ID and {@link Generation} are listed or deleted.
 */
final class ArchiveDirectory {

    private static final long CHECK_EVERY_BYTES = 8L << 20;
    private static final String PARTIAL = ".part";

    private final Destination destination;
    private final BackupPlan.Setup setup;
    private final Path path;
    private final String node;
    private final String prefix;
    private final boolean isDefault;

    ArchiveDirectory(NodeAccess access, BackupPlan plan) {
        destination = new Destination(access.data(), plan.directory());
        setup = Objects.requireNonNullElse(plan.setup(), new BackupPlan.Setup("", false));
        path = destination.path();
        isDefault = !plan.hasOwnDirectory();
        node = access.node().name().value();
        prefix =
                access.node().clusterName()
                        + "-"
                        + access.derive("cluster-backup/id").substring(0, 8)
                        + (plan.generation() == null ? "" : "-" + plan.generationId())
                        + "-";
    }

    String prefix() {
        return prefix;
    }

    Path path() {
        return path;
    }

    String nameFor(Instant created, long number, boolean scheduled) {
        return new ArchiveName(prefix, created, node, number, scheduled).toString();
    }

    private Optional<ArchiveName> own(String name) {
        return ArchiveName.parse(name).filter(archive -> archive.prefix().equals(prefix));
    }

    /** Returns the complete archives, newest first. */
    List<BackupArchive> list() throws IOException {
        List<BackupArchive> archives = new ArrayList<>();
        for (ArchiveName name : names()) {
            archives.add(view(name));
        }
        return archives;
    }

    /** Returns the names of the complete archives, newest first. */
    List<ArchiveName> names() throws IOException {
        return fileNames().stream()
                .filter(name -> Files.isRegularFile(path.resolve(name)))
                .flatMap(name -> own(name).stream())
                .sorted(ArchiveName.ORDER.reversed())
                .toList();
    }

    BackupArchive view(ArchiveName name) throws IOException {
        Path file = path.resolve(name.toString());
        Optional<ArchiveSize> size;
        try (InputStream in = Files.newInputStream(file)) {
            size = ArchiveSize.read(in);
        } catch (NoSuchFileException | AccessDeniedException unreadable) {
            size = Optional.empty();
        }
        return Catalog.view(name, node, file.toString(), file.toFile().length(), size);
    }

    private List<String> fileNames() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    /** Tests a directory that an operator chooses, and describes it for the other nodes. */
    BackupPlan.Setup setUp() throws IOException {
        destination.create();
        requireWritable();
        return new BackupPlan.Setup(UUID.randomUUID().toString(), destination.isMounted());
    }

    private void requireWritable() throws IOException {
        Files.delete(Files.createTempFile(path, ".understudy-", ".test"));
    }

    /** Throws if the directory is not the one that was set up, as when its share is gone. */
    void requireUnchanged() throws IOException {
        if ((setup.mounted() && !destination.isMounted()) || destination.isReplaced(setup.id())) {
            throw new BackupException(
                    Phrase.of("heard.backup-directory-replaced", path),
                    Phrase.of("backup.mount-or-accept", node, ShellWord.of(path)));
        }
    }

    /** Records the directory on this node if it exists, so that a later change is noticed. */
    void remember() throws IOException {
        requireUnchanged();
        if (Files.isDirectory(path)) {
            destination.accept(setup.id());
        }
    }

    /** Writes an archive durably under its temporary name. */
    void write(String name, EntryWriter.Content content, LongConsumer progress) throws IOException {
        requireUnchanged();
        if (!destination.isAccepted(setup.id())) {
            destination.create();
        }
        requireWritable();
        destination.accept(setup.id());
        discardPartials();
        try (FileChannel channel =
                FileChannel.open(
                        partial(name),
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PrivateFiles.NEW_FILE)) {
            content.writeTo(new BufferedOutputStream(new Output(channel, progress)));
            channel.force(true);
        }
        // If the share vanished after the first check, the archive is on the local disk.
        requireUnchanged();
    }

    /** Syncs as it goes: a large backlog of dirty pages would stall the ledger's own syncs. */
    private final class Output extends OutputStream {
        private final FileChannel channel;
        private final LongConsumer progress;
        private long nextCheck;

        Output(FileChannel channel, LongConsumer progress) {
            this.channel = channel;
            this.progress = progress;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                if (channel.position() >= nextCheck) {
                    nextCheck += CHECK_EVERY_BYTES;
                    channel.force(false);
                    DirectoryRepository.requireSpace(path, 0);
                }
                DurableFile.write(channel, Arrays.copyOfRange(bytes, offset, offset + length));
                progress.accept(channel.position());
            } catch (IOException e) {
                throw BackupException.of(e);
            }
        }
    }

    Path partial(String name) {
        return path.resolve(name + PARTIAL);
    }

    /** Gives a written archive its name. */
    void publish(String name) throws IOException {
        DurableFile.rename(partial(name), path.resolve(name));
    }

    /** Deletes the incomplete archives of this node. */
    void discardPartials() throws IOException {
        for (String name : fileNames()) {
            if (name.endsWith(PARTIAL)
                    && own(name.substring(0, name.length() - PARTIAL.length()))
                            .filter(archive -> isDefault || archive.node().equals(node))
                            .isPresent()) {
                Files.deleteIfExists(path.resolve(name));
            }
        }
    }
}
