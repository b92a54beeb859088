package io.understudy.storage.directory;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.storage.compare.Fingerprints;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.StandbyProgress;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads every file of a directory. A bound is the last path of a range. */
record DirectoryContents(ReplicatedDirectory directory, Clock wall) implements Contents {
    private static final int ENTRIES = 10_000;
    private static final long BYTES = 256L << 20;

    @Override
    public List<Table> tables() {
        return List.of(new Table("", directory.path()));
    }

    private FileTree tree() throws IOException {
        directory.state().requireMarker();
        return new FileTree(directory.state().root(), wall);
    }

    @Override
    public String next(Table table, String from) throws DatabaseException {
        try {
            TreeScanner scanner = new TreeScanner(tree(), directory.exclusions());
            long bytes = 0;
            int entries = 0;
            for (Optional<FileEntry> entry = scanner.nextAfter(from);
                    entry.isPresent();
                    entry = scanner.next()) {
                bytes += entry.get().attributes().size();
                if (++entries == ENTRIES || bytes > BYTES) {
                    return entry.get().path();
                }
            }
            return "";
        } catch (IOException e) {
            throw new DatabaseException(Trouble.describe(e), e);
        }
    }

    @Override
    public List<String> rows(Range range) throws DatabaseException {
        try {
            FileTree tree = tree();
            TreeScanner scanner = new TreeScanner(tree, directory.exclusions());
            ContentReader contents = new ContentReader(tree);
            List<String> rows = new ArrayList<>();
            for (Optional<FileEntry> found = scanner.nextAfter(range.from());
                    found.isPresent() && rows.size() < 5 * ENTRIES;
                    found = scanner.next()) {
                FileEntry entry = found.get();
                if (!range.to().isEmpty() && FileNames.compare(entry.path(), range.to()) > 0) {
                    break;
                }
                String content =
                        entry.type() == FileEntry.Type.FILE
                                ? checksum(contents, entry)
                                : entry.content();
                // The roots may differ between the nodes, so the path is the configured one.
                rows.add(
                        Fingerprints.digest(List.of(entry.type() + content + entry.path()))
                                + " "
                                + directory.path()
                                + "/"
                                + FileNames.display(entry.path()));
            }
            return rows;
        } catch (IOException e) {
            throw new DatabaseException(Trouble.describe(e), e);
        }
    }

    private static String checksum(ContentReader contents, FileEntry entry) throws IOException {
        try {
            return contents.read(entry, (chunk, length) -> {});
        } catch (NoSuchFileException deleted) {
            return "";
        }
    }

    @Override
    public StandbyProgress.Mark written() throws DatabaseException {
        FileSender sender =
                directory
                        .sender()
                        .orElseThrow(
                                () ->
                                        new DatabaseException(
                                                "storage.not-primary", directory.path()));
        long round = sender.requestRound(false);
        return () -> sender.status().round() >= round;
    }

    @Override
    public void close() {}
}
