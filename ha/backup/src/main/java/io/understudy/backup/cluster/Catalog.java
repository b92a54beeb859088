package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.catalog.SetCatalog;
import io.understudy.backup.pack.ArchiveSize;
import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.FileSource;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

/**
 * Finds the archives on the nodes and off site, and the backup sets. Names are looked up, never
 * used as paths.
 */
final class Catalog implements AutoCloseable {
    private static final PeerEndpoint<Void, BackupArchives> LIST =
            PeerEndpoint.nodeCall("/cluster-backup/list", Void.class, BackupArchives.class);
    private static final PeerEndpoint<String, InputStream> READ =
            PeerEndpoint.stream("/cluster-backup/read", String.class);
    private static final PeerEndpoint<String, Void> DELETE =
            PeerEndpoint.nodeCall("/cluster-backup/delete", String.class, Void.class);
    private static final PeerEndpoint<WantedPack, InputStream> PACK =
            PeerEndpoint.stream("/cluster-backup/pack", WantedPack.class);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(4);

    private final NodeAccess node;
    private final Peers peers;
    private final BackupPlanRepository plans;
    private final SetCatalog sets;
    private final Repositories repositories;

    /** A share that hangs blocks this thread only. */
    private final ExecutorService disk = Threads.shrinking("understudy-backup-list", 1, 16);

    /** On the wire. The answer is empty if the pack is missing. */
    record WantedPack(String archive, String pack) {}

    Catalog(
            NodeAccess node,
            BackupPlanRepository plans,
            Repositories repositories,
            SetCatalog sets) {
        this.repositories = repositories;
        this.sets = sets;
        this.node = node;
        this.peers = new Peers(node);
        this.plans = plans;
        PeerServer server = node.server();
        server.handle(LIST, request -> new BackupArchives(own(), List.of(), null));
        server.handleStream(READ, (request, out) -> Files.copy(ownFile(request.body()), out));
        server.handleStream(PACK, (request, out) -> sendPack(request.body(), out));
        server.handle(
                DELETE,
                request -> {
                    Files.delete(ownFile(request.body()));
                    return null;
                });
    }

    private Path ownFile(String name) throws IOException {
        return own().stream()
                .filter(archive -> archive.name().equals(name))
                .map(archive -> Path.of(archive.path()))
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException(name));
    }

    private void sendPack(WantedPack wanted, OutputStream out) throws IOException {
        if (PackedArchives.isPack(wanted.pack(), repositories.prefix())) {
            Path file = ownFile(wanted.archive()).resolveSibling(wanted.pack());
            if (Files.exists(file)) {
                Files.copy(file, out);
            }
        }
    }

    FileSource packsOnPeer(BackupArchive archive) {
        return (names, into, progress) -> {
            for (String name : names) {
                try (InputStream in =
                        node.client()
                                .open(
                                        NodeName.of(archive.node()),
                                        PACK,
                                        new WantedPack(archive.name(), name),
                                        READ_TIMEOUT)) {
                    Files.createDirectories(into.resolve(name).getParent());
                    Files.copy(in, into.resolve(name));
                }
                progress.accept(0);
            }
            return into;
        };
    }

    /** Returns the archives at the off-site target, as last listed. */
    private List<BackupArchive> offSite() {
        BackupOptions options = plans.plan().options();
        Inventory inventory = options.hasOffSite() ? repositories.inventory() : Inventory.EMPTY;
        String prefix =
                options.offSite().matches(".*[:/]") ? options.offSite() : options.offSite() + "/";
        return inventory.index().newest().stream()
                .map(
                        one ->
                                view(
                                        one,
                                        one.node(),
                                        prefix + one,
                                        inventory.index().archives().get(one),
                                        inventory.size(one)))
                .map(this::withDamage)
                .toList();
    }

    static BackupArchive view(
            ArchiveName name,
            String node,
            String path,
            long fileBytes,
            Optional<ArchiveSize> packs) {
        return new BackupArchive(
                name.toString(),
                node,
                path,
                fileBytes + packs.map(ArchiveSize::totalBytes).orElse(0L),
                RunSummary.seconds(name.created()),
                name.scheduled(),
                packs.map(size -> fileBytes + size.addedBytes()).orElse(null),
                null);
    }

    private BackupArchive withDamage(BackupArchive one) {
        return new BackupArchive(
                one.name(),
                one.node(),
                one.path(),
                one.bytes(),
                one.created(),
                one.scheduled(),
                one.addedBytes(),
                ArchiveName.parse(one.name())
                        .map(repositories.inventory().damaged()::get)
                        .orElse(null));
    }

    /**
     * Returns a set of this node. A null ID stands for the newest one that this cluster has made.
     */
    SetCatalog.StoredSet findSet(Store store, String id) throws IOException, RefusedException {
        String generation = Generation.idOf(node);
        return sets.setsOf(store.instanceName(), store.name()).stream()
                .filter(
                        one ->
                                id == null
                                        ? one.manifest().origin().generation().equals(generation)
                                        : one.manifest().id().text().equals(id))
                .max(Comparator.comparing(one -> one.manifest().id()))
                .orElseThrow(
                        () ->
                                new BackupException(
                                        Phrase.of("backup.no-set", node.node().name(), store),
                                        Phrase.of("heard.do-choose", store.instance())));
    }

    private List<BackupArchive> own() throws IOException {
        BackupPlan plan = plans.plan();
        ArchiveDirectory configured = new ArchiveDirectory(node, plan);
        List<BackupArchive> archives =
                new ArrayList<>(
                        bounded(
                                () -> {
                                    configured.requireUnchanged();
                                    return configured.list();
                                }));
        if (plan.hasOwnDirectory()) {
            archives.addAll(new ArchiveDirectory(node, plan.local()).list());
        }
        return plan.options().hasOffSite()
                ? archives
                : archives.stream().map(this::withDamage).toList();
    }

    /** Returns the archives in the schedule's directory of this node; none if that hangs. */
    List<ArchiveName> namesHere() {
        try {
            return bounded(new ArchiveDirectory(node, plans.plan())::names);
        } catch (IOException hangs) {
            return List.of();
        }
    }

    /** Returns whether the schedule's directory of this node has an archive. */
    boolean isHere(String name) {
        return namesHere().stream().anyMatch(archive -> archive.toString().equals(name));
    }

    /** Runs file operations that may hang, and waits a few seconds for them. */
    <T> T bounded(Callable<T> work) throws IOException {
        try {
            return disk.submit(work).get(LIST_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            throw BackupException.of(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** An archive that both nodes have is listed once. */
    BackupArchives list() {
        Map<String, BackupArchive> archives =
                new TreeMap<>(
                        Comparator.comparing(
                                (String name) -> ArchiveName.parse(name).orElseThrow(),
                                ArchiveName.ORDER.reversed()));
        List<String> unreachable = new ArrayList<>();
        List<NodeName> nodes = new ArrayList<>(List.of(node.node().name()));
        nodes.addAll(peers.all().keySet());
        for (NodeName name : nodes) {
            try {
                list(name).forEach(archive -> archives.putIfAbsent(archive.name(), archive));
            } catch (IOException e) {
                unreachable.add(name.value());
            }
        }
        return new BackupArchives(List.copyOf(archives.values()), unreachable, offSite());
    }

    List<BackupArchive> list(NodeName name) throws IOException {
        return name.equals(node.node().name())
                ? own()
                : node.client().ask(name, LIST, null, PEER_TIMEOUT).archives();
    }

    BackupArchive find(String name) throws RefusedException {
        return attempt(() -> new ArchiveDirectory(node, plans.plan().local()).list()).stream()
                .filter(archive -> archive.name().equals(name))
                .findFirst()
                .or(() -> list().archives().stream().filter(a -> a.name().equals(name)).findFirst())
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_FOUND,
                                        Phrase.of("backup.no-archive", name),
                                        Phrase.of("backup.see-list")));
    }

    /** As {@link #find}, and also finds an archive that is only off site. */
    BackupArchive findAnywhere(String name) throws RefusedException {
        try {
            return find(name);
        } catch (RefusedException notOnANode) {
            return offSite().stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> notOnANode);
        }
    }

    /** Opens an archive with its packs. */
    ArchiveReader read(BackupArchive archive, Passphrase passphrase, LongConsumer progress)
            throws IOException {
        PackedArchives archives;
        if (isOffSite(archive)) {
            archives = repositories.archives(repositories.require(), progress);
        } else if (archive.node().equals(node.node().name().value())) {
            archives =
                    repositories.archives(
                            new DirectoryRepository(Path.of(archive.path()).getParent()), progress);
        } else {
            archives =
                    new PackedArchives(
                            packsOnPeer(archive), repositories.scratch(), progress, pack -> {});
        }
        return archives.open(open(archive), passphrase);
    }

    private static boolean isOffSite(BackupArchive archive) {
        return !archive.path().startsWith("/");
    }

    InputStream open(BackupArchive archive) throws IOException {
        if (isOffSite(archive)) {
            return repositories.require().open(archive.name());
        }
        NodeName holder = NodeName.of(archive.node());
        return holder.equals(node.node().name())
                ? Files.newInputStream(Path.of(archive.path()))
                : node.client().open(holder, READ, archive.name(), READ_TIMEOUT);
    }

    /** Deletes an archive on all nodes that answer. */
    BackupArchive delete(BackupArchive archive) throws IOException {
        if (archive.node().equals(node.node().name().value())) {
            Files.deleteIfExists(Path.of(archive.path()));
        }
        for (Map.Entry<NodeName, Boolean> peer : peers.all().entrySet()) {
            if ((peer.getValue() || peer.getKey().value().equals(archive.node()))
                    && list(peer.getKey()).stream()
                            .anyMatch(one -> one.name().equals(archive.name()))) {
                node.client().ask(peer.getKey(), DELETE, archive.name(), PEER_TIMEOUT);
            }
        }
        return archive;
    }

    /** File operations for a request. */
    interface Attempt<T> {
        T run() throws IOException;
    }

    /** Turns the failure of file operations into a refusal. */
    static <T> T attempt(Attempt<T> attempt) throws RefusedException {
        try {
            return attempt.run();
        } catch (IOException e) {
            BackupException failure = BackupException.of(e);
            throw new RefusedException(ErrorCode.REFUSED, failure.phrase(), failure.next());
        }
    }

    @Override
    public void close() {
        disk.shutdownNow();
    }
}
