package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.source.ColdAccess;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.io.SegmentedOutput;
import io.understudy.storage.directory.DirectoryBackup;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Reads each store on the node that serves it, for an archive that any node writes. */
final class StoreSource {
    private static final PeerEndpoint<Wanted, InputStream> DATABASE =
            PeerEndpoint.stream("/cluster-backup/database", Wanted.class);
    private static final PeerEndpoint<Wanted, InputStream> DATABASE_SLOWLY =
            PeerEndpoint.stream("/cluster-backup/database-slowly", Wanted.class);
    private static final PeerEndpoint<Store, String[]> UNCOPIED =
            PeerEndpoint.nodeCall("/cluster-backup/uncopied", Store.class, String[].class);

    private static final PeerEndpoint<Store, Phrase[]> FLAWS =
            PeerEndpoint.nodeCall("/cluster-backup/flaws", Store.class, Phrase[].class);
    private static final PeerEndpoint<Store, Phrase[]> NOTES =
            PeerEndpoint.nodeCall("/cluster-backup/notes", Store.class, Phrase[].class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A base backup begins with a checkpoint, during which nothing is sent. */
    private static final Duration DATABASE_TIMEOUT = Duration.ofMinutes(3);

    /** A backup without a local copy pauses while its packs are uploaded, at 1 Mbit/s or more. */
    static final Duration UPLOAD_PAUSE = Duration.ofMinutes(45);

    private final NodeAccess node;
    private final Stores stores;
    private final LogShipper logs;

    /** The files that never rested in the last backup of each directory. */
    private final Map<Store, List<String>> torn = new ConcurrentHashMap<>();

    /** When the first directory of the latest archive was asked for. */
    private final AtomicReference<Map.Entry<String, Instant>> began =
            new AtomicReference<>(Map.entry("", Instant.EPOCH));

    /**
     * On the wire.
     *
     * @param archive the name of an archive that the log is to continue; else null
     * @param moment the same for the stores of one archive
     * @param segments those that the writer has; null unless it takes a {@link SegmentStream}
     */
    record Wanted(
            String instance, String name, String archive, String moment, List<UUID> segments) {}

    StoreSource(NodeAccess node, LogShipper logs) {
        this.node = node;
        this.stores = new Stores(node);
        this.logs = logs;
        node.server().handleStream(DATABASE, (request, out) -> send(request.body(), out));
        node.server()
                .handleSlowStream(
                        DATABASE_SLOWLY, UPLOAD_PAUSE, (request, out) -> send(request.body(), out));
        node.server()
                .handle(UNCOPIED, request -> uncopiedHere(request.body()).toArray(String[]::new));
        node.server().handle(NOTES, request -> notesHere(request.body()).toArray(Phrase[]::new));
        node.server().handle(FLAWS, request -> flawsHere(request.body()).toArray(Phrase[]::new));
    }

    NodeName active(Store store) throws BackupException {
        return node.active(store.instanceName()).orElseThrow(() -> Stores.notServed(store));
    }

    /** Returns the tables that a backup leaves empty. */
    List<String> uncopiedTables(Store store) throws IOException {
        NodeName active = active(store);
        return active.equals(node.node().name())
                ? uncopiedHere(store)
                : ask(active, UNCOPIED, store);
    }

    /** Returns what a backup cannot check of a store. */
    List<Phrase> notes(Store store) throws IOException {
        NodeName active = active(store);
        return active.equals(node.node().name()) ? notesHere(store) : ask(active, NOTES, store);
    }

    private List<Phrase> notesHere(Store store) throws IOException {
        try {
            return store.asReplicated(stores.instanceOf(store)).isPresent()
                            && backups(store).lacksChecksums()
                    ? List.of(Phrase.of("backup.no-checksums", store))
                    : List.of();
        } catch (DatabaseException e) {
            throw notCopied(store, e);
        }
    }

    /** Returns what the last copy of a store does not hold as it should. */
    List<Phrase> flaws(Store store) throws IOException {
        NodeName active = active(store);
        return active.equals(node.node().name()) ? flawsHere(store) : ask(active, FLAWS, store);
    }

    private <T> List<T> ask(NodeName active, PeerEndpoint<Store, T[]> endpoint, Store store)
            throws IOException {
        try {
            return List.of(node.client().ask(active, endpoint, store, TIMEOUT));
        } catch (IOException e) {
            if (PeerException.isUnknown(e.getCause(), endpoint)) {
                return List.of();
            }
            throw notCopied(store, e);
        }
    }

    private List<Phrase> flawsHere(Store store) throws IOException {
        if (store.asReplicated(stores.instanceOf(store)).isPresent()) {
            return backups(store)
                    .damage()
                    .map(where -> Phrase.of("backup.flaw-pages", store, where))
                    .stream()
                    .toList();
        }
        List<String> files = torn.getOrDefault(store, List.of());
        return files.isEmpty()
                ? List.of()
                : List.of(
                        Phrase.of("backup.flaw-busy", String.join(", ", files), store.instance()));
    }

    private List<String> uncopiedHere(Store store) throws IOException {
        try {
            return store.asReplicated(stores.instanceOf(store)).isPresent()
                    ? backups(store).uncopiedTables()
                    : List.of();
        } catch (DatabaseException e) {
            throw notCopied(store, e);
        }
    }

    private BaseBackups backups(Store store) throws BackupException {
        return node.baseBackups(store.instanceName(), store.name())
                .orElseThrow(() -> Stores.notServed(store));
    }

    /**
     * @param continued whether the log is to continue the archive
     */
    void copy(Store store, ArchiveName archive, boolean continued, boolean slowly, OutputStream out)
            throws IOException {
        boolean segmented =
                out instanceof SegmentedOutput
                        && store.asDirectory(stores.instanceOf(store)).isPresent();
        Wanted wanted =
                new Wanted(
                        store.instance(),
                        store.name(),
                        continued ? archive.toString() : null,
                        archive.toString(),
                        segmented ? SegmentStream.offer((SegmentedOutput) out) : null);
        NodeName active = active(store);
        if (active.equals(node.node().name())) {
            copyHere(wanted, out);
            return;
        }
        try (InputStream in =
                node.client()
                        .open(
                                active,
                                slowly ? DATABASE_SLOWLY : DATABASE,
                                wanted,
                                DATABASE_TIMEOUT)) {
            if (segmented) {
                SegmentStream.receive(in, wanted.segments(), (SegmentedOutput) out);
            } else {
                in.transferTo(out);
            }
        } catch (IOException e) {
            throw notCopied(store, e);
        }
    }

    private void send(Wanted wanted, OutputStream out) throws IOException {
        if (wanted.segments() == null) {
            copyHere(wanted, out);
        } else {
            SegmentStream segments = new SegmentStream(out, wanted.segments());
            copyHere(wanted, segments);
            segments.finish();
        }
    }

    private void copyHere(Wanted wanted, OutputStream out) throws IOException {
        Store store = new Store(wanted.instance(), wanted.name());
        String moment = Objects.requireNonNullElseGet(wanted.moment(), LogPiece::newId);
        InstanceConfiguration instance = stores.instanceOf(store);
        Optional<ArchiveName> archive =
                Optional.ofNullable(wanted.archive()).flatMap(ArchiveName::parse);
        if (store.asReplicated(instance).isEmpty()) {
            copyWhileServed(store, instance, moment, out);
        } else if (archive.isPresent()) {
            logs.asBase(store, archive.get(), out, stream -> copyReplicated(store, stream));
        } else {
            copyReplicated(store, out);
        }
    }

    private void copyReplicated(Store store, OutputStream out) throws IOException {
        try {
            backups(store).copy(out);
        } catch (DatabaseException e) {
            throw e.getCause() instanceof BackupException own ? own : notCopied(store, e);
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
    }

    /** After a move, this node's files and cold databases are being replaced by the other's. */
    private void copyWhileServed(
            Store store, InstanceConfiguration instance, String moment, OutputStream out)
            throws IOException {
        long epoch = node.epoch(instance.name());
        try {
            Optional<DirectoryConfiguration> directory = store.asDirectory(instance);
            if (directory.isPresent()) {
                copyDirectory(store, directory.get(), instance, moment, out);
            } else {
                dump(store.asCold(instance).orElseThrow(), out);
            }
        } catch (EngineException | IOException e) {
            throw notCopied(store, e);
        }
        if (!node.serves(instance.name()) || node.epoch(instance.name()) != epoch) {
            throw Stores.notServed(store);
        }
    }

    /** All directories of a mirror come from one snapshot. */
    private void copyDirectory(
            Store store,
            DirectoryConfiguration directory,
            InstanceConfiguration instance,
            String moment,
            OutputStream out)
            throws IOException {
        torn.remove(store);
        if (!instance.mirroredPaths().contains(directory.path())) {
            torn.put(store, new DirectoryBackup(node.data(), directory, node.wall()).write(out));
            return;
        }
        Instant before =
                began.updateAndGet(
                                last ->
                                        last.getKey().equals(moment)
                                                ? last
                                                : Map.entry(moment, node.wall().instant()))
                        .getValue();
        DirectoryBackup backup =
                new DirectoryBackup(node.data(), directory, Clock.fixed(before, ZoneOffset.UTC));
        try {
            node.mirror(instance.name())
                    .orElseThrow(() -> Stores.notServed(store))
                    .readSnapshot(
                            moment,
                            places -> backup.writeFrom(places.apply(directory.path()), out));
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
    }

    private void dump(ColdDatabase database, OutputStream out) throws EngineException, IOException {
        try (Dump dump =
                StorageEngines.of(database)
                        .orElseThrow()
                        .snapshots()
                        .dump(ColdAccess.of(database, node.data()))) {
            dump.content().transferTo(out);
            dump.finish();
        }
    }

    private static BackupException notCopied(Store store, Exception cause) {
        return cause instanceof BackupException own
                ? own
                : new BackupException(
                        Phrase.of(
                                "heard.backup-not-copied",
                                store,
                                BackupException.of(cause).phrase()),
                        Phrase.of("backup.fix-or-exclude", ShellWord.of(store.toString())));
    }
}
