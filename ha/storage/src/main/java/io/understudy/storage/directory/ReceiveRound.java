package io.understudy.storage.directory;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.directory.FileConnection.Message;
import io.understudy.storage.directory.StagingArea.Staged;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;

/** One round on the standby: stages the changes, and applies them in batches. */
final class ReceiveRound {

    private static final int BATCH_SIZE = 256;

    private interface Update {
        void apply(TreeUpdater updater) throws IOException;
    }

    private final DirectoryState state;
    private final FileConnection connection;
    private final Clock wall;
    private final Lock writeLock;
    private final FileTree tree;

    private final List<Update> batch = new ArrayList<>();
    private long batchBytes;

    /**
     * @param writeLock held for each change of the tree
     */
    ReceiveRound(DirectoryState state, FileConnection connection, Clock wall, Lock writeLock)
            throws IOException {
        state.requireMarker();
        this.state = state;
        this.connection = connection;
        this.wall = wall;
        this.writeLock = writeLock;
        this.tree = new FileTree(state.root(), wall);
    }

    /** Sends this tree's entries, with which a full round begins. */
    void sendListing(long epoch, String senderOrigin, Exclusions exclusions) throws IOException {
        boolean sameOrigin = state.open().equals(senderOrigin);
        boolean hasIndex = Files.exists(state.index());
        StagingArea.clear(tree);
        RemovedFiles.expire(tree, wall.instant(), connection);
        new StandbyListing(state, tree, connection, wall).send(sameOrigin, exclusions);
        if (!sameOrigin) {
            state.setOrigin(senderOrigin);
        }
        // Before the marker, or the rounds that this node has sent would count as received.
        new DirectoryHistory(state).count(epoch, 0);
        if (!Files.exists(state.standbyMarker())) {
            if (hasIndex) {
                DurableFile.replace(state.returnMarker(), new byte[0]);
            }
            DurableFile.replace(state.standbyMarker(), new byte[0]);
        }
        connection.send(Message.END);
    }

    /**
     * Returns when the round is on disk.
     *
     * @param full whether it began with a listing
     * @param setAside is told the directory if anything was set aside, also if the round fails
     * @return the first entry that lacks an attribute
     */
    Optional<AttributeStore.Failure> receive(long epoch, boolean full, Consumer<String> setAside)
            throws IOException {
        Message first = connection.read();
        if (first == Message.END && !full) {
            return Optional.empty();
        }
        RemovedFiles removed =
                new RemovedFiles(tree, wall.instant(), Files.exists(state.returnMarker()));
        try (StagingArea staging = new StagingArea(tree, connection);
                IndexWriter received = new IndexWriter(state.received());
                TreeUpdater updater =
                        new TreeUpdater(state, tree, connection, writeLock, removed, staging)) {
            for (Message message = first; message != Message.END; message = connection.read()) {
                stage(message, staging, received);
                if (batch.size() >= BATCH_SIZE
                        || batchBytes >= ExtendedAttributes.MOST_BYTES
                        || staging.isFull()) {
                    applyBatch(staging, received, updater);
                }
            }
            applyBatch(staging, received, updater);
            updater.finish();
            Files.delete(state.received());
            Files.deleteIfExists(state.returnMarker());
            new DirectoryHistory(state).count(epoch, first == Message.END ? 0 : 1);
            return tree.firstAttributeFailure();
        } finally {
            removed.setAsideDirectory().ifPresent(setAside);
        }
    }

    private void stage(Message message, StagingArea staging, IndexWriter received)
            throws IOException {
        switch (message) {
            case ENTRY -> install(staging.create(readEntry()), received);
            case FILE -> {
                Optional<Staged> file = staging.receive(readEntry(), wall.millis());
                if (file.isPresent()) {
                    install(file.get(), received);
                }
            }
            case APPEND -> stageRest(staging, received);
            case ATTRIBUTES -> {
                FileEntry entry = readEntry();
                batch.add(updater -> updater.setAttributes(entry));
            }
            case DELETE -> {
                String path = connection.in().readUTF();
                batch.add(updater -> updater.delete(path));
            }
            case SKIP -> {
                String path = connection.in().readUTF();
                batch.add(updater -> updater.skip(path));
            }
            default -> throw new IOException("got " + message + " within a round");
        }
    }

    private void stageRest(StagingArea staging, IndexWriter received) throws IOException {
        FileEntry entry = readEntry();
        long start = connection.in().readLong();
        String beginning = connection.in().readUTF();
        Optional<Staged> rest = staging.receiveContent(entry, entry.attributes().size() - start);
        if (rest.isPresent()) {
            FileEntry whole = entry.withContent(connection.in().readUTF(), wall.millis());
            received.add(whole.withReplicated(true));
            batch.add(updater -> updater.append(whole, beginning, rest.get().path()));
        }
    }

    private FileEntry readEntry() throws IOException {
        FileEntry entry = connection.readEntry();
        batchBytes += entry.attributes().extended().bytes();
        String path = "/" + entry.path() + "/";
        if (path.contains("/../")
                || path.contains("/./")
                || path.startsWith("/" + DirectoryState.MARKER + "/")
                || entry.path().startsWith("/")
                || !(tree.top().isEmpty() || entry.path().equals(tree.top()))) {
            throw new IOException(FileNames.display(entry.path()) + " is outside the directory");
        }
        return entry;
    }

    private void install(Staged staged, IndexWriter received) throws IOException {
        received.add(staged.entry().withReplicated(true));
        batch.add(updater -> updater.install(staged));
    }

    private void applyBatch(StagingArea staging, IndexWriter received, TreeUpdater updater)
            throws IOException {
        staging.syncFiles();
        // After a crash, these files must not be taken for local changes.
        received.flush();
        for (Update update : batch) {
            update.apply(updater);
        }
        batch.clear();
        batchBytes = 0;
        connection.keepAlive();
    }
}
