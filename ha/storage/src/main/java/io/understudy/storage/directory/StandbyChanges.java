package io.understudy.storage.directory;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * Finds out after a takeover whether a file was edited or deleted here while this node was the
 * standby. The other node then has the only good version, and must not take it for an outdated one.
 *
 * @param takeoverMillis later changes are those of the services
 */
record StandbyChanges(DirectoryState state, FileTree tree, long takeoverMillis) {

    /** The kernel stamps files with a clock that lags by up to a tick. */
    private static final long TICK_MILLIS = 20;

    boolean exist() throws IOException {
        // An interrupted round may have deleted files that the index still has.
        boolean interrupted = Files.exists(state.received());
        ContentReader contents = new ContentReader(tree);
        try (IndexReader index = new IndexReader(state.index());
                IndexReader received = new IndexReader(state.received())) {
            while (index.hasNext()) {
                FileEntry indexed = index.next();
                if (indexed.replicated()
                        && received.find(indexed.path()).isEmpty()
                        && wasChanged(indexed, interrupted, contents)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean wasChanged(FileEntry indexed, boolean interrupted, ContentReader contents)
            throws IOException {
        try {
            Optional<FileEntry> found = tree.stat(indexed.path());
            if (found.isEmpty()) {
                return !interrupted && isFromBeforeTakeover(FileNames.parent(indexed.path()));
            }
            FileEntry now = found.get();
            if (now.type() != FileEntry.Type.FILE) {
                return !now.hasContentOf(indexed) && isFromBeforeTakeover(now.path());
            }
            // The services are starting, and may write to the file while it is read.
            return !now.isUnchangedSince(indexed)
                    && isFromBeforeTakeover(now.path())
                    && !contents.read(now, (chunk, length) -> {}).equals(indexed.content())
                    && isFromBeforeTakeover(now.path());
        } catch (FileSystemException goneOrUnreadable) {
            // A missing directory has its own entry, and the round reports a file that it cannot
            // read.
            return false;
        }
    }

    private boolean isFromBeforeTakeover(String path) throws IOException {
        FileTime changed =
                (FileTime)
                        Files.getAttribute(
                                tree.resolve(path), "unix:ctime", LinkOption.NOFOLLOW_LINKS);
        return changed.toMillis() < takeoverMillis - TICK_MILLIS;
    }
}
