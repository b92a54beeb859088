package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.EntryReader;
import io.understudy.backup.archive.EntrySink;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.database.UncopiedTables;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gathers the content of an archive from this node and the others, and serves them in turn. */
final class ArchiveSource {

    private static final PeerEndpoint<Void, BackupManifest.Host> HOST =
            PeerEndpoint.nodeCall("/cluster-backup/host", Void.class, BackupManifest.Host.class);
    private static final PeerEndpoint<Void, InputStream> AUDIT =
            PeerEndpoint.stream("/cluster-backup/audit", Void.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final int MAX_WARNINGS = 20;

    private final NodeAccess node;
    private final Peers peers;
    private final StoreSource contents;
    private final Path nodeFile;
    private final Path secretFile;

    ArchiveSource(NodeAccess node, StoreSource contents, Path nodeFile, Path secretFile) {
        this.contents = contents;
        this.node = node;
        this.peers = new Peers(node);
        this.nodeFile = nodeFile.toAbsolutePath();
        this.secretFile = secretFile.toAbsolutePath();
        node.server().handle(HOST, request -> host());
        node.server()
                .handleSlowStream(
                        AUDIT,
                        StoreSource.UPLOAD_PAUSE,
                        (request, out) -> {
                            EntryWriter writer = new EntryWriter(out);
                            addOwnAuditLog(writer);
                            writer.finish();
                        });
    }

    private BackupManifest.Host host() {
        return new HostFileCollector(node).collect(nodeFile, secretFile);
    }

    /** Describes the cluster as it is now. Refuses one that could not be restored. */
    BackupManifest manifest(String id, Instant created, BackupPlan plan) throws IOException {
        List<Phrase> warnings = new ArrayList<>();
        List<BackupManifest.Host> hosts = hosts(warnings);
        Map<String, Document> documents = documents();
        Map<String, Long> epochs = new TreeMap<>();
        List<Store> databases = new ArrayList<>();
        for (InstanceConfiguration instance : new Stores(node).instances()) {
            String name = instance.name().value();
            epochs.put(name, node.epoch(instance.name()));
            for (Store store : Store.of(instance)) {
                if (includes(store, instance, plan, warnings)) {
                    databases.add(store);
                }
            }
            instance.hooks().stream()
                    .map(hook -> hook.run().get(0))
                    .distinct()
                    .forEach(program -> warnings.add(Phrase.of("backup.without-hook", program)));
        }
        List<String> compared =
                new Stores(node)
                        .instances().stream()
                                .flatMap(instance -> instance.compare().stream())
                                .toList();
        for (BackupManifest.Host host : hosts) {
            host.skipped().stream()
                    .limit(MAX_WARNINGS)
                    .forEach(
                            file ->
                                    warnings.add(
                                            Phrase.of(
                                                    compared.contains(file)
                                                            ? "backup.without-compared"
                                                            : host.unread().contains(file)
                                                                    ? "backup.without-unread"
                                                                    : "backup.without-file",
                                                    file,
                                                    host.name())));
        }
        BackupManifest manifest =
                new BackupManifest(
                        id,
                        created,
                        ProductVersion.current(),
                        PostgresRelease.MAJOR,
                        secret(),
                        hosts,
                        documents,
                        epochs,
                        databases,
                        warnings);
        RestorePlan.check(manifest);
        return manifest;
    }

    /** Returns whether a store is backed up, and notes what of it is not. */
    private boolean includes(
            Store store, InstanceConfiguration instance, BackupPlan plan, List<Phrase> warnings)
            throws IOException {
        Optional<Phrase> exclusion = exclusion(store, instance, plan);
        if (exclusion.isPresent()) {
            warnings.add(exclusion.get());
            return false;
        }
        warnings.addAll(contents.notes(store));
        List<String> tables = contents.uncopiedTables(store);
        if (!tables.isEmpty()) {
            warnings.add(Phrase.of("backup.without-unlogged", store, UncopiedTables.list(tables)));
        }
        return true;
    }

    /** Returns what the copy of a store that has just been read does not hold as it should. */
    List<Phrase> flaws(Store store) throws IOException {
        return contents.flaws(store);
    }

    static Optional<Phrase> exclusion(
            Store store, InstanceConfiguration instance, BackupPlan plan) {
        return plan.exclusion(store)
                .or(
                        () ->
                                store.asCold(instance)
                                        .filter(cold -> !cold.backup())
                                        .map(cold -> Phrase.of("backup.without-excluded", store)));
    }

    /** The file may have been edited since the start; the data needs the secret that is in use. */
    private String secret() throws IOException {
        byte[] content = Files.readAllBytes(secretFile);
        if (!Secret.of(content).ofNodes().deriveHex(HOST.path()).equals(node.derive(HOST.path()))) {
            throw new BackupException(
                    Phrase.of("heard.backup-secret-changed", secretFile),
                    Phrase.of("backup.fix-and-repeat"));
        }
        return new String(content, StandardCharsets.ISO_8859_1);
    }

    private List<BackupManifest.Host> hosts(List<Phrase> warnings) {
        List<BackupManifest.Host> hosts = new ArrayList<>(List.of(host()));
        for (NodeName peer : peers.all().keySet()) {
            try {
                hosts.add(node.client().ask(peer, HOST, null, TIMEOUT));
            } catch (IOException e) {
                warnings.add(Phrase.of("backup.without-node", peer));
            }
        }
        return hosts;
    }

    /** Finds the replicated documents on disk, so that none that is added later is missed. */
    private Map<String, Document> documents() throws IOException {
        Map<String, Document> documents = new TreeMap<>();
        try (DirectoryStream<Path> spaces = Files.newDirectoryStream(node.data())) {
            for (Path space : spaces) {
                Path file = space.resolve("current.json");
                if (Files.isDirectory(space.resolve("voter")) && Files.exists(file)) {
                    documents.put(
                            space.getFileName().toString(), PeerJson.read(file, Document.class));
                }
            }
        }
        return documents;
    }

    /** Returns whether every instance with data is served. */
    boolean isAvailable() {
        return new Stores(node)
                .all().stream().allMatch(store -> node.active(store.instanceName()).isPresent());
    }

    /**
     * Adds the entries that follow the manifest.
     *
     * @param continued whether the log is to continue the archive
     * @param slowly whether the writer waits for an off-site target
     */
    void addEntries(
            BackupManifest manifest,
            ArchiveName archive,
            boolean continued,
            boolean slowly,
            EntrySink writer)
            throws IOException {
        for (Store database : manifest.databases()) {
            writer.add(
                    database.entry(),
                    out -> contents.copy(database, archive, continued, slowly, out));
        }
        addLogs(writer, BackupManifest.EVENTS, node.data().resolve("events").resolve("log"), true);
        addOwnAuditLog(writer);
        for (BackupManifest.Host host : manifest.hosts().subList(1, manifest.hosts().size())) {
            try (InputStream in =
                    node.client().open(NodeName.of(host.name()), AUDIT, null, TIMEOUT)) {
                new EntryReader(in).copyTo(writer);
            }
        }
    }

    private void addOwnAuditLog(EntrySink writer) throws IOException {
        String prefix = BackupManifest.AUDIT + node.node().name() + "/";
        addLogs(writer, prefix, node.data().resolve("audit"), false);
    }

    /** Log files have a few megabytes at most, and may be appended to or rotated meanwhile. */
    private static void addLogs(EntrySink writer, String prefix, Path directory, boolean wholeLines)
            throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(file -> file.toString().endsWith(".jsonl")).sorted().toList();
        }
        for (Path file : files) {
            byte[] content;
            try {
                content = Files.readAllBytes(file);
            } catch (NoSuchFileException rotated) {
                continue;
            }
            int length = wholeLines ? endOfLastLine(content) : content.length;
            writer.add(prefix + directory.relativize(file), out -> out.write(content, 0, length));
        }
    }

    private static int endOfLastLine(byte[] content) {
        int end = content.length;
        while (end > 0 && content[end - 1] != '\n') {
            end--;
        }
        return end;
    }
}
