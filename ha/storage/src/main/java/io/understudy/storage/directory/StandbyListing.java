package io.understudy.storage.directory;

import io.understudy.storage.directory.FileEntry.Type;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.util.Optional;

/** Begins a full round on the standby: rebuilds its index from the tree, and sends it. */
record StandbyListing(DirectoryState state, FileTree tree, FileConnection connection, Clock wall) {

    /**
     * @param sameOrigin whether the active node knows the files that were replicated earlier
     */
    void send(boolean sameOrigin, Exclusions exclusions) throws IOException {
        ContentReader contents = new ContentReader(tree);
        TreeScanner scanner = new TreeScanner(tree, exclusions);
        try (IndexReader index = new IndexReader(state.index());
                IndexReader received = new IndexReader(state.received());
                IndexWriter next = new IndexWriter(state.nextIndex())) {
            for (Optional<FileEntry> found = scanner.next();
                    found.isPresent();
                    found = scanner.next()) {
                connection.keepAlive();
                Optional<FileEntry> previous = index.find(found.get().path());
                FileEntry entry = withChecksum(found.get(), previous, contents);
                boolean replicated =
                        isReplicated(entry, previous)
                                || isReplicated(entry, received.find(entry.path()));
                FileEntry listed = entry.withReplicated(sameOrigin && replicated);
                next.add(listed);
                connection.writeListed(listed);
            }
            state.requireMarker();
            next.replace(state.index());
        }
        Files.deleteIfExists(state.received());
    }

    private static boolean isReplicated(FileEntry entry, Optional<FileEntry> earlier) {
        return earlier.filter(FileEntry::replicated).filter(entry::hasContentOf).isPresent();
    }

    private FileEntry withChecksum(
            FileEntry entry, Optional<FileEntry> previous, ContentReader contents)
            throws IOException {
        if (entry.type() != Type.FILE) {
            return entry;
        }
        Optional<FileEntry> unchanged = previous.filter(entry::isUnchangedSince);
        return unchanged.isPresent()
                ? entry.withContentOf(unchanged.get())
                : entry.withContent(
                        contents.read(entry, (chunk, length) -> connection.keepAlive()),
                        wall.millis());
    }
}
