package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.catalog.CatalogEntry;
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
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lists, opens and deletes the archives of all nodes. Names are looked up, never used as paths. */
final class ArchiveCatalog implements AutoCloseable {
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(4);

    private final NodeAccess node;
    private final Peers peers;
    private final BackupPlanRepository plans;

    /** A share that hangs blocks this thread only. */
    private final ExecutorService disk = Threads.shrinking("understudy-backup-list", 1, 16);

    ArchiveCatalog(NodeAccess node, BackupPlanRepository plans) {
        this.node = node;
        this.peers = new Peers(node);
        this.plans = plans;
        PeerServer server = node.server();
        server.handle(
                PeerArchives.LIST, request -> new BackupArchives(views(own()), List.of(), null));
        server.handleStream(
                PeerArchives.READ, (request, out) -> Files.copy(ownFile(request.body()), out));
        server.handle(
                PeerArchives.DELETE,
                request -> {
                    Files.delete(ownFile(request.body()));
                    return null;
                });
    }

    private Path ownFile(String name) throws IOException {
        return own().stream()
                .filter(archive -> archive.id().equals(name))
                .map(archive -> Path.of(archive.path()))
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException(name));
    }

    private static List<BackupArchive> views(Collection<CatalogEntry> archives) {
        return archives.stream().map(ArchiveLocation::view).toList();
    }

    private List<CatalogEntry> own() throws IOException {
        BackupPlan plan = plans.plan();
        ArchiveDirectory configured = new ArchiveDirectory(node, plan);
        List<CatalogEntry> archives =
                new ArrayList<>(
                        bounded(
                                () -> {
                                    configured.requireUnchanged();
                                    return configured.list();
                                }));
        if (plan.hasOwnDirectory()) {
            archives.addAll(new ArchiveDirectory(node, plan.local()).list());
        }
        return archives;
    }

    /** Returns whether the schedule's directory of this node has an archive. */
    boolean isHere(String name) {
        try {
            return bounded(
                    () ->
                            Files.exists(
                                    new ArchiveDirectory(node, plans.plan()).path().resolve(name)));
        } catch (IOException hangs) {
            return false;
        }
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

    /** An archive on a share is listed once. */
    BackupArchives list(List<CatalogEntry> offSite) {
        Map<String, CatalogEntry> archives = new TreeMap<>(Comparator.reverseOrder());
        List<String> unreachable = new ArrayList<>();
        List<NodeName> nodes = new ArrayList<>(List.of(node.node().name()));
        nodes.addAll(peers.all().keySet());
        for (NodeName name : nodes) {
            try {
                list(name).forEach(archive -> archives.putIfAbsent(archive.id(), archive));
            } catch (IOException e) {
                unreachable.add(name.value());
            }
        }
        return new BackupArchives(views(archives.values()), unreachable, views(offSite));
    }

    private List<CatalogEntry> list(NodeName name) throws IOException {
        return name.equals(node.node().name())
                ? own()
                : new PeerArchives(node.client(), name).list();
    }

    BackupArchive find(String name) throws RefusedException {
        return attempt(() -> new ArchiveDirectory(node, plans.plan().local()).list()).stream()
                .map(ArchiveLocation::view)
                .filter(archive -> archive.name().equals(name))
                .findFirst()
                .or(
                        () ->
                                list(List.of()).archives().stream()
                                        .filter(a -> a.name().equals(name))
                                        .findFirst())
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_FOUND,
                                        Phrase.of("backup.no-archive", name),
                                        Phrase.of("backup.see-list")));
    }

    InputStream open(BackupArchive archive) throws IOException {
        return location(archive).open(ArchiveLocation.entry(archive));
    }

    BackupArchive delete(BackupArchive archive) throws IOException {
        location(archive).delete(ArchiveLocation.entry(archive));
        return archive;
    }

    private ArchiveLocation location(BackupArchive archive) {
        NodeName holder = NodeName.of(archive.node());
        return holder.equals(node.node().name())
                ? new ArchiveDirectory(node, plans.plan())
                : new PeerArchives(node.client(), holder);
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
