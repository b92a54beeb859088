package io.understudy.storage.directory;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.storage.directory.FileConnection.Message;
import io.understudy.storage.directory.FileEntry.Stamp;
import io.understudy.storage.directory.FileEntry.Type;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;

/** One round on the active node: walks the tree and sends what the standby lacks. */
final class SendRound {

    private static final int READ_ATTEMPTS = 3;

    /** Finds writes through a mapping that {@link MappedFiles} could not see. */
    private static final Duration RECHECK_AFTER = Duration.ofDays(1);

    /** Limits how much rechecking prolongs a round. */
    private static final long RECHECK_BYTES = 64L << 20;

    private static final long RECHECK_LARGEST_FILE = 1L << 30;
    private static final long RECHECK_BYTES_PER_OPEN = 32 * 1024;

    /**
     * @param entries how many files, links and directories the tree has
     * @param skipped why the round is incomplete; empty if it is complete
     * @param lacking the path of an entry whose attributes the standby could not store
     * @param changed whether the round found a change
     * @param mapped whether it met a file whose changes inotify does not report
     */
    record Result(
            long entries,
            Optional<Phrase> skipped,
            Optional<String> lacking,
            boolean changed,
            boolean mapped) {}

    private final DirectoryState state;
    private final FileConnection connection;
    private final Clock wall;
    private final FileTree tree;
    private final FileTransfer transfer;
    private final Exclusions exclusions;
    private final MappedFiles mapped;
    private final ChangeWatcher watcher;
    private Optional<Phrase> skipped = Optional.empty();
    private Optional<String> retry = Optional.empty();
    private long rechecked;
    private boolean indexChanged;

    /**
     * @param requested whether a switchover or an operator waits for this round
     */
    SendRound(
            DirectoryState state,
            FileConnection connection,
            Clock wall,
            Exclusions exclusions,
            boolean requested,
            ChangeWatcher watcher)
            throws IOException {
        this.watcher = watcher;
        state.requireMarker();
        this.state = state;
        this.connection = connection;
        this.wall = wall;
        this.tree = new FileTree(state.root(), wall);
        this.transfer = new FileTransfer(tree, connection);
        this.exclusions = exclusions;
        this.mapped = new MappedFiles(tree, wall, requested);
    }

    /**
     * Returns when the standby has stored the round.
     *
     * @param lacking the previous round's {@link Result#lacking}, whose attributes are sent again
     */
    Result run(long epoch, FileConnection.Round kind, Optional<String> lacking) throws IOException {
        retry = lacking;
        boolean full = kind == FileConnection.Round.FULL;
        NavigableSet<String> reported = watcher.take();
        watcher.watch(tree, "");
        connection.beginRound(kind, exclusions);
        if (full) {
            receiveListing();
            RemovedFiles.expire(tree, wall.instant(), connection);
            indexChanged = true;
        }
        try (transfer;
                IndexReader own = new IndexReader(state.index());
                IndexReader standby = new IndexReader(full ? state.scratch() : state.index());
                IndexWriter next = new IndexWriter(state.nextIndex())) {
            long sentBefore = connection.changesSent();
            long entries =
                    kind == FileConnection.Round.QUICK
                            ? sendReported(reported, own, next)
                            : sendChanges(own, standby, next);
            // A tree that was unmounted during the walk looks empty.
            state.requireMarker();
            if (connection.changesSent() > sentBefore) {
                new DirectoryHistory(state).count(epoch, 1);
            }
            connection.send(Message.END);
            Optional<String> stillLacking = connection.awaitConfirmation();
            if (indexChanged) {
                next.replace(state.index());
                Files.deleteIfExists(state.received());
            }
            return new Result(entries, skipped, stillLacking, indexChanged, mapped.wasFound());
        } finally {
            Files.deleteIfExists(state.nextIndex());
            Files.deleteIfExists(state.scratch());
        }
    }

    private void receiveListing() throws IOException {
        try (IndexWriter listing = new IndexWriter(state.scratch())) {
            while (connection.read() == Message.ENTRY) {
                listing.add(FileEntry.read(connection.in()));
            }
        }
    }

    private long sendChanges(IndexReader own, IndexReader standby, IndexWriter next)
            throws IOException {
        TreeScanner scanner = new TreeScanner(tree, exclusions);
        long entries = 0;
        for (Optional<FileEntry> found = scanner.next();
                found.isPresent();
                found = scanner.next()) {
            connection.keepAlive();
            String path = found.get().path();
            while (standby.hasBefore(path)) {
                delete(standby.next());
            }
            Optional<FileEntry> previous = own.find(path);
            Optional<FileEntry> stored = replicate(found.get(), previous, standby.find(path));
            if (stored.isPresent()) {
                next.add(stored.get());
                entries += path.isEmpty() ? 0 : 1;
            }
            indexChanged |= !stored.equals(previous);
        }
        while (standby.hasNext()) {
            connection.keepAlive();
            delete(standby.next());
        }
        return entries;
    }

    /** Looks only at the reported paths, and at the content of new directories. */
    private long sendReported(NavigableSet<String> paths, IndexReader own, IndexWriter next)
            throws IOException {
        // The standby's directories on the way to the present path.
        Deque<String> parents = new ArrayDeque<>(List.of(""));
        int count = paths.size();
        while (!paths.isEmpty()) {
            connection.keepAlive();
            String path = paths.pollFirst();
            while (own.hasBefore(path)) {
                keep(own.next(), parents, next);
            }
            Optional<FileEntry> previous = own.find(path);
            Optional<FileEntry> stored =
                    parents.contains(FileNames.parent(path))
                            ? sendReported(path, previous)
                            : previous;
            if (stored.isPresent()) {
                keep(stored.get(), parents, next);
                if (previous.isEmpty() && stored.get().type() == Type.DIRECTORY) {
                    paths.addAll(new TreeScanner(tree, exclusions).children(path));
                }
            }
            indexChanged |= !stored.equals(previous);
        }
        while (indexChanged && own.hasNext()) {
            next.add(own.next());
        }
        return count;
    }

    private static void keep(FileEntry entry, Deque<String> parents, IndexWriter next)
            throws IOException {
        next.add(entry);
        if (entry.type() == Type.DIRECTORY) {
            while (parents.size() > 1 && !entry.path().startsWith(parents.peek() + "/")) {
                parents.pop();
            }
            parents.push(entry.path());
        }
    }

    /** A directory that has gone or was replaced waits for a regular round. */
    private Optional<FileEntry> sendReported(String path, Optional<FileEntry> previous)
            throws IOException {
        Optional<FileEntry> found;
        try {
            tree.openDirectory(FileNames.parent(path)).close();
            found = tree.stat(path);
        } catch (FileSystemException parentReplaced) {
            return previous;
        }
        if (found.isEmpty() && previous.filter(one -> one.type() != Type.DIRECTORY).isPresent()) {
            delete(previous.get());
            return Optional.empty();
        }
        found =
                found.filter(
                        one ->
                                !exclusions.covers(one)
                                        && previous.orElse(one).type() == one.type());
        return found.isPresent() ? replicate(found.get(), previous, previous) : previous;
    }

    private void delete(FileEntry entry) throws IOException {
        indexChanged = true;
        connection.write(exclusions.covers(entry) ? Message.SKIP : Message.DELETE, entry.path());
    }

    /** Sends an entry if it differs, and returns what the standby has after this round. */
    private Optional<FileEntry> replicate(
            FileEntry entry, Optional<FileEntry> previous, Optional<FileEntry> remote)
            throws IOException {
        if (entry.type() == Type.DIRECTORY) {
            watcher.watch(tree, entry.path());
        }
        if (entry.type() != Type.FILE) {
            if (remote.filter(entry::hasContentOf).isEmpty()) {
                connection.write(Message.ENTRY, entry);
            } else {
                sendAttributes(entry, remote.get());
            }
            return Optional.of(entry.withReplicated(true));
        }
        Optional<FileEntry> known = previous.filter(entry::isUnchangedSince);
        if (known.isPresent()
                && remote.filter(known.get()::hasContentOf).isPresent()
                && !mapped.mayHaveChanged(entry)
                && !isRecheckDue(known.get())) {
            sendAttributes(entry, remote.get());
            return Optional.of(entry.withContentOf(known.get()).withReplicated(true));
        }
        return replicateFile(entry, remote);
    }

    private boolean isRecheckDue(FileEntry entry) {
        long size = entry.attributes().size();
        boolean due =
                wall.millis() - entry.checkedMillis() > RECHECK_AFTER.toMillis()
                        && rechecked < RECHECK_BYTES
                        && size <= RECHECK_LARGEST_FILE;
        rechecked += due ? size + RECHECK_BYTES_PER_OPEN : 0;
        return due;
    }

    private Optional<FileEntry> replicateFile(FileEntry first, Optional<FileEntry> remote)
            throws IOException {
        String path = first.path();
        Phrase problem = Phrase.of("heard.files-changing", tree.display(path));
        Optional<FileEntry> entry = Optional.of(first);
        try {
            for (int attempt = 0; attempt < READ_ATTEMPTS && isFile(entry); attempt++) {
                Optional<FileEntry> sent = transfer(entry.get(), remote, attempt > 0);
                if (sent.isPresent()) {
                    return sent;
                }
                entry = tree.stat(path);
            }
        } catch (NoSuchFileException gone) {
            entry = Optional.empty();
        } catch (FileSystemException e) {
            problem = Phrase.of("heard.files-failed", tree.display(path), Trouble.describe(e));
        }
        if (entry.isEmpty()) {
            if (remote.isPresent()) {
                delete(remote.get());
            }
            return Optional.empty();
        }
        skipped = Optional.of(skipped.orElse(problem));
        connection.write(Message.SKIP, path);
        return remote.map(kept -> kept.withStamp(Stamp.UNKNOWN));
    }

    private static boolean isFile(Optional<FileEntry> entry) {
        return entry.filter(one -> one.type() == Type.FILE).isPresent();
    }

    /** Returns the entry as it was sent; empty if the file changed while it was read. */
    private Optional<FileEntry> transfer(FileEntry entry, Optional<FileEntry> remote, boolean again)
            throws IOException {
        long began = wall.millis();
        boolean recent =
                Math.abs(began - entry.stamp().changedMillis()) < Stamp.RESOLUTION.toMillis();
        boolean busy = again || recent || !mapped.trackWrites(entry);
        Optional<FileTransfer.Sent> sent = transfer.send(entry, remote, busy);
        if (sent.isEmpty()) {
            return Optional.empty();
        }
        FileEntry stored = sent.get().entry();
        if (sent.get().equal()) {
            sendAttributes(stored, remote.orElseThrow());
        }
        return Optional.of(
                stored.withStamp(busy ? Stamp.UNKNOWN : entry.stamp())
                        .withContent(stored.content(), began)
                        .withReplicated(true));
    }

    private void sendAttributes(FileEntry entry, FileEntry remote) throws IOException {
        if (!entry.attributes().equals(remote.attributes())
                || retry.filter(entry.path()::equals).isPresent()) {
            connection.write(Message.ATTRIBUTES, entry);
        }
    }
}
