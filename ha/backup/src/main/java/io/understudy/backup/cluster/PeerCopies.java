package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackStore;
import io.understudy.backup.pack.Scrub;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.io.Streams;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.text.Phrase;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Keeps the archives of the default directory on both nodes. Each node fetches what it lacks or has
 * damaged, while the backup holds the cluster's lock.
 */
final class PeerCopies {
    private static final PeerEndpoint<Request, InputStream> COPY =
            PeerEndpoint.stream("/cluster-backup/copy", Request.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final long SIGN_NANOS = Duration.ofSeconds(10).toNanos();

    private final Supplier<ClusterTask.Context> context;
    private final NodeAccess node;

    /** On the wire. The answer has a byte now and then, as a sign of life. */
    record Request(String node, String latest, ArchiveHistory history) {}

    PeerCopies(NodeAccess node, Supplier<ClusterTask.Context> context) {
        this.node = node;
        this.context = context;
        node.server()
                .handleSlowStream(COPY, TIMEOUT, (request, out) -> answer(request.body(), out));
    }

    private void answer(Request request, OutputStream out) throws IOException {
        AtomicLong signed = new AtomicLong(System.nanoTime());
        LongConsumer progress =
                bytes -> {
                    if (System.nanoTime() - signed.get() > SIGN_NANOS) {
                        signed.set(System.nanoTime());
                        try {
                            out.write(0);
                            out.flush();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                };
        Files.createDirectories(directory().path(), PrivateFiles.NEW_DIRECTORY);
        ArchiveName latest = ArchiveName.parse(request.latest()).orElseThrow();
        ArchiveLocation here = ArchiveLocation.of(context.get(), progress, directory());
        Optional<Passphrase> passphrase = context.get().plans().passphrase();
        if (passphrase.isPresent()) {
            here.scrub(passphrase.get());
        }
        here.makeRoom(request.history());
        fetch(NodeName.of(request.node()), latest, request.history(), progress);
        if (context.get().plans().plan().keep() == 0 && !directory().names().isEmpty()) {
            // The latest archive is only at the target, where this node has not seen it yet.
            context.get().repositories().list();
        }
        here.prune(latest, request.history());
    }

    private ArchiveDirectory directory() {
        return new ArchiveDirectory(node, context.get().plans().plan().local());
    }

    /** Returns why a node that answers has not got the latest archive. */
    List<Phrase> exchange(ArchiveName latest, ArchiveHistory history, LongConsumer progress) {
        List<Phrase> failures = new ArrayList<>();
        new Peers(node)
                .all()
                .forEach(
                        (peer, reachable) -> {
                            try {
                                if (reachable) {
                                    fetch(peer, latest, history, progress);
                                    try (InputStream in =
                                            node.client()
                                                    .open(
                                                            peer,
                                                            COPY,
                                                            new Request(
                                                                    node.node().name().value(),
                                                                    latest.toString(),
                                                                    history),
                                                            TIMEOUT)) {
                                        Streams.counted(in, bytes -> progress.accept(0))
                                                .transferTo(OutputStream.nullOutputStream());
                                    }
                                }
                            } catch (IOException e) {
                                if (!PeerException.isUnknown(e.getCause(), COPY)) {
                                    failures.add(
                                            Phrase.of(
                                                    "backup.flaw-one-node",
                                                    peer,
                                                    BackupException.of(e).phrase()));
                                }
                            }
                        });
        return failures;
    }

    private void fetch(
            NodeName peer, ArchiveName latest, ArchiveHistory history, LongConsumer progress)
            throws IOException {
        if (context.get().plans().plan().keep() == 0) {
            return;
        }
        ArchiveLocation here = ArchiveLocation.of(context.get(), progress, directory());
        Map<ArchiveName, BackupArchive> offered = new TreeMap<>(ArchiveName.ORDER.reversed());
        context.get()
                .catalog()
                .list(peer)
                .forEach(one -> offered.put(ArchiveName.parse(one.name()).orElseThrow(), one));
        Inventory inventory = here.inventory();
        Set<ArchiveName> all = new HashSet<>(offered.keySet());
        all.addAll(inventory.index().archives().keySet());
        List<ArchiveName> unwanted = here.unwanted(all, latest);
        for (ArchiveName archive : offered.keySet()) {
            // A manual archive may be one that a command is fetching, and will delete.
            if ((archive.scheduled() || archive.equals(latest))
                    && !inventory.isReady(archive)
                    && (!unwanted.contains(archive) || history.isLastWhole(archive))) {
                try {
                    fetch(offered.get(archive), inventory, progress);
                    inventory = here.inventory();
                } catch (BackupException e) {
                    if (!e.isDamage() || archive.equals(latest)) {
                        throw e;
                    }
                }
            }
        }
    }

    /** The archive gets its name after its packs have arrived. */
    private void fetch(BackupArchive archive, Inventory inventory, LongConsumer progress)
            throws IOException {
        Catalog catalog = context.get().catalog();
        ArchiveDirectory directory = directory();
        DirectoryRepository repository = new DirectoryRepository(directory.path());
        try {
            directory.write(
                    archive.name(),
                    out -> {
                        try (InputStream in = catalog.open(archive)) {
                            in.transferTo(out);
                            out.flush();
                        }
                    },
                    bytes -> progress.accept(0));
            List<String> lacking;
            try (InputStream in =
                    new BufferedInputStream(
                            Files.newInputStream(directory.partial(archive.name())))) {
                lacking = inventory.lacking(in);
            }
            for (String name : lacking) {
                try (Scratch scratch = PackStore.scratch(context.get().repositories().scratch())) {
                    Path file =
                            catalog.packsOnPeer(archive)
                                    .fetch(List.of(name), scratch.file("pack"), progress)
                                    .resolve(name);
                    Scrub.checkPack(name, file);
                    repository.delete(List.of(name));
                    repository.put(name, file, progress);
                    repository.delete(List.of(Inventory.marker(directory.prefix(), name)));
                }
            }
            directory.publish(archive.name());
            repository.delete(List.of(Inventory.marker(directory.prefix(), archive.name())));
        } finally {
            Files.deleteIfExists(directory.partial(archive.name()));
        }
    }
}
