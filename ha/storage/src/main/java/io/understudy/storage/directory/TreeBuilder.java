package io.understudy.storage.directory;

import io.understudy.os.files.PrivateFiles;
import io.understudy.os.files.RelativePath;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.DataInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Creates the entries of a backup, in path order, in an empty directory that nobody else writes.
 */
final class TreeBuilder {
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(ContentReader.CHUNK_BYTES);
    private static final int PAGE_BYTES = 4096;

    private final FileTree tree;
    private final Path root;
    private final BackupInput backup;

    /** A directory gets its attributes after its content, which must not inherit them. */
    private final Deque<FileEntry> open = new ArrayDeque<>();

    private final Set<String> unknownOwners = new HashSet<>();

    /**
     * @param root where the entries will be, for messages
     */
    TreeBuilder(FileTree tree, Path root, BackupInput backup) {
        this.tree = tree;
        this.root = root;
        this.backup = backup;
    }

    void add(FileEntry entry, DataInputStream in) throws IOException {
        while (!open.isEmpty() && !entry.path().startsWith(open.peek().path() + "/")) {
            setAttributes(open.pop());
        }
        if (!RelativePath.isSafe(entry.path())) {
            throw unsafe(entry.path());
        }
        requireOpen(FileNames.parent(entry.path()));
        Path path = tree.resolve(entry.path());
        if (entry.type() == FileEntry.Type.DIRECTORY) {
            Files.createDirectory(path);
            open.push(entry);
            return;
        } else if (entry.type() == FileEntry.Type.LINK) {
            Files.createSymbolicLink(path, FileNames.decode(entry.content()));
        } else {
            write(path, in);
        }
        setAttributes(entry);
    }

    /** So nothing is written through a link. A directory is new here if its entry was lost. */
    private void requireOpen(String directory) throws IOException {
        if (directory.equals(open.isEmpty() ? "" : open.peek().path())) {
            return;
        }
        Path path = tree.resolve(directory);
        requireOpen(FileNames.parent(directory));
        if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            backup.report(Phrase.of("backup.lost-directory", shown(directory)));
            Files.createDirectory(path, PrivateFiles.NEW_DIRECTORY);
        } else if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            throw unsafe(directory);
        }
    }

    private static PhrasedIOException unsafe(String path) {
        return new PhrasedIOException("backup.unsafe-path", FileNames.display(path));
    }

    private String shown(String path) {
        return root.resolve(FileNames.display(path)).toString();
    }

    /** Leaves holes for zeros, and no file if its content cannot be read whole. */
    private static void write(Path path, DataInputStream in) throws IOException {
        Files.deleteIfExists(path);
        try (FileChannel file =
                FileChannel.open(
                        path,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PrivateFiles.NEW_FILE)) {
            OutputStream plain = Channels.newOutputStream(file);
            BackupReader.copyContent(
                    in,
                    new FilterOutputStream(plain) {
                        @Override
                        public void write(byte[] bytes, int offset, int length) throws IOException {
                            if (length >= PAGE_BYTES
                                    && length <= ZEROS.capacity()
                                    && ByteBuffer.wrap(bytes, offset, length)
                                            .equals(ZEROS.slice(0, length))) {
                                file.position(file.position() + length);
                            } else {
                                plain.write(bytes, offset, length);
                            }
                        }
                    });
            if (file.position() > file.size()) {
                file.write(ByteBuffer.allocate(1), file.position() - 1);
            }
        } catch (IOException e) {
            Files.deleteIfExists(path);
            throw e;
        }
    }

    /** What cannot have its owner is left to whoever restores, and closed to all others. */
    void setAttributes(FileEntry entry) throws IOException {
        try {
            tree.setAttributes(entry.path(), entry);
        } catch (PhrasedIOException | FileSystemException e) {
            if (entry.type() != FileEntry.Type.LINK) {
                Files.setPosixFilePermissions(
                        tree.resolve(entry.path()),
                        PosixFilePermissions.fromString(
                                entry.type() == FileEntry.Type.FILE ? "rw-------" : "rwx------"));
            }
            String owner = entry.attributes().owner() + ":" + entry.attributes().group();
            if (unknownOwners.add(owner)) {
                backup.report(Phrase.of("backup.lost-owner", root, owner, shown(entry.path())));
            }
        }
    }

    void finish() throws IOException {
        while (!open.isEmpty()) {
            setAttributes(open.pop());
        }
        if (tree.firstAttributeFailure().isPresent()) {
            backup.report(tree.firstAttributeFailure().get().reason());
        }
    }
}
