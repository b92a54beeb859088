package io.understudy.storage.directory;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.files.DirectoryFacts;
import io.understudy.core.lease.Epoch;
import io.understudy.storage.directory.FileConnection.Message;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.CopyHistory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The replicated directories of one instance on this node. Thread-safe. */
public final class ReplicatedFiles {

    private static final System.Logger LOG = System.getLogger(ReplicatedFiles.class.getName());

    private final FileContext context;
    private volatile List<ReplicatedDirectory> directories = List.of();

    /** The present role, which a directory that is added takes too. */
    private Consumer<ReplicatedDirectory> role = ReplicatedDirectory::stop;

    ReplicatedFiles(FileContext context) {
        this.context = context;
    }

    /** Adds and removes directories. The files of a removed one stay on both nodes. */
    public synchronized void configure(List<DirectoryConfiguration> wanted) {
        List<ReplicatedDirectory> next = new ArrayList<>();
        for (DirectoryConfiguration configuration : wanted) {
            ReplicatedDirectory directory =
                    find(configuration.path())
                            .orElseGet(() -> new ReplicatedDirectory(context, configuration));
            directory.configure(configuration);
            role.accept(directory);
            next.add(directory);
        }
        List<ReplicatedDirectory> before = directories;
        directories = List.copyOf(next);
        before.stream().filter(one -> !next.contains(one)).forEach(ReplicatedFiles::forget);
    }

    private static void forget(ReplicatedDirectory directory) {
        directory.stop();
        try {
            directory.state().delete();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "an index cannot be deleted", e);
        }
    }

    /** Marks the directories with which a new instance begins, in case this node dies first. */
    public void expectCreation() {
        try {
            prepareTakeover(true);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the first start will report this", e);
        }
    }

    /**
     * Ends receiving, before this node takes over.
     *
     * @param first whether the instance never ran, so that a directory may be empty
     * @throws IOException if a directory is not mounted, or is empty and was never replicated
     */
    public void prepareTakeover(boolean first) throws IOException {
        for (ReplicatedDirectory directory : directories) {
            Optional<FileReceiver> receiver = directory.stopReceiving();
            if (receiver.isPresent()) {
                receiver.get().awaitStopped();
            }
            if (first) {
                directory.state().open();
            }
            directory.state().requireServable();
        }
    }

    /** Sends rounds from now on; does not block. */
    public void serve(Epoch epoch) {
        assume(directory -> directory.send(epoch.value()));
    }

    /** Accepts the rounds of this epoch, and of no other; does not block. */
    public void follow(Epoch epoch) {
        assume(directory -> directory.receive(epoch.value()));
    }

    /** Neither sends nor receives from now on; does not block. */
    public void stop() {
        assume(ReplicatedDirectory::stop);
    }

    private synchronized void assume(Consumer<ReplicatedDirectory> next) {
        role = next;
        directories.forEach(next);
    }

    /** The instance has another standby now, or none. */
    public void partnerChanged() {
        directories.forEach(ReplicatedDirectory::restartSender);
    }

    /**
     * Has this standby set aside the files that differ when it next follows, instead of replacing
     * them.
     */
    public void keepDifferences() throws IOException {
        for (ReplicatedDirectory directory : directories) {
            directory.state().forgetOrigin();
        }
    }

    /**
     * Begins a round that compares with the standby's disk in each directory that this node sends;
     * returns their numbers by path.
     */
    public Map<String, Long> requestRounds() {
        return requestRounds(true);
    }

    private Map<String, Long> requestRounds(boolean full) {
        Map<String, Long> rounds = new LinkedHashMap<>();
        for (ReplicatedDirectory directory : directories) {
            directory
                    .sender()
                    .ifPresent(one -> rounds.put(directory.path(), one.requestRound(full)));
        }
        return rounds;
    }

    /**
     * Sends everything that was written so far, if this node is the active one.
     *
     * @return false if the standby lacks something after {@code limit}, or is not connected
     */
    public boolean flush(Duration limit) throws InterruptedException {
        long deadline = context.nanos().getAsLong() + limit.toNanos();
        boolean complete = true;
        for (Map.Entry<String, Long> round : requestRounds(false).entrySet()) {
            Optional<FileSender> sender = find(round.getKey()).flatMap(ReplicatedDirectory::sender);
            complete &= sender.isPresent() && sender.get().awaitRound(round.getValue(), deadline);
        }
        return complete;
    }

    /**
     * As {@link #flush}, after the services have stopped: the standby learns that it misses
     * nothing.
     */
    public boolean handOver(Duration limit) throws InterruptedException {
        directories.forEach(one -> one.sender().ifPresent(FileSender::finishing));
        return flush(limit);
    }

    /** Returns since when this node may lack changes, after {@link #prepareTakeover}. */
    public Optional<Instant> missingSince() {
        return directories.stream()
                .flatMap(one -> one.missingSince().stream())
                .min(Comparator.naturalOrder());
    }

    /** Returns the files of a directory, for the content check. */
    public Optional<Contents> contents(String path) {
        return find(path).map(directory -> new DirectoryContents(directory, context.wall()));
    }

    /**
     * Has this standby read all its files again, so that the next round replaces those that differ.
     */
    public void requestRebuild() {
        directories.forEach(ReplicatedDirectory::requestRebuild);
    }

    /** Has a full round repair what was written on this standby. */
    public void compareAgain() {
        directories.forEach(ReplicatedDirectory::disconnect);
    }

    /** Returns the history of each directory by its path. */
    public Map<String, CopyHistory> histories() {
        return directories.stream()
                .collect(
                        Collectors.toMap(
                                ReplicatedDirectory::path,
                                one -> new DirectoryHistory(one.state())));
    }

    public List<DirectoryFacts> facts() {
        return directories.stream().map(ReplicatedDirectory::facts).toList();
    }

    /** Serves a connection of the active node until it ends. */
    void accept(Handshake handshake, FileConnection connection) throws IOException {
        FileReceiver receiver;
        try {
            receiver =
                    find(handshake.path().replaceFirst("//$", ""))
                            .orElseThrow(() -> new IOException("unknown directory"))
                            .receiverFor(handshake);
        } catch (IOException refusal) {
            connection.write(Message.ERROR, refusal.getMessage());
            connection.out().flush();
            return;
        }
        receiver.serve(handshake, connection);
    }

    private Optional<ReplicatedDirectory> find(String path) {
        return directories.stream().filter(one -> one.path().equals(path)).findFirst();
    }
}
