package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.EntryReader;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.database.UncopiedTables;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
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
    private static final PeerEndpoint<BackupManifest.Database, InputStream> DATABASE =
            PeerEndpoint.stream("/cluster-backup/database", BackupManifest.Database.class);
    private static final PeerEndpoint<BackupManifest.Database, String[]> UNCOPIED =
            PeerEndpoint.nodeCall(
                    "/cluster-backup/uncopied", BackupManifest.Database.class, String[].class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A base backup begins with a checkpoint, during which nothing is sent. */
    private static final Duration DATABASE_TIMEOUT = Duration.ofMinutes(3);

    private static final int MAX_WARNINGS = 20;

    private final NodeAccess node;
    private final Peers peers;
    private final Path nodeFile;
    private final Path secretFile;

    ArchiveSource(NodeAccess node, Path nodeFile, Path secretFile) {
        this.node = node;
        this.peers = new Peers(node);
        this.nodeFile = nodeFile.toAbsolutePath();
        this.secretFile = secretFile.toAbsolutePath();
        node.server().handle(HOST, request -> host());
        node.server()
                .handleStream(
                        AUDIT,
                        (request, out) -> {
                            EntryWriter writer = new EntryWriter(out);
                            addOwnAuditLog(writer);
                            writer.finish();
                        });
        node.server().handleStream(DATABASE, (request, out) -> copy(request.body(), out));
        node.server()
                .handle(UNCOPIED, request -> uncopiedHere(request.body()).toArray(String[]::new));
    }

    private BackupManifest.Host host() {
        return new HostFileCollector(node).collect(nodeFile, secretFile);
    }

    /** Describes the cluster as it is now. Refuses one that could not be restored. */
    BackupManifest manifest(String id, Instant created) throws IOException {
        List<Phrase> warnings = new ArrayList<>();
        List<BackupManifest.Host> hosts = hosts(warnings);
        Map<String, Document> documents = documents();
        Map<String, Long> epochs = new TreeMap<>();
        List<BackupManifest.Database> databases = new ArrayList<>();
        for (InstanceConfiguration instance : instances()) {
            String name = instance.name().value();
            epochs.put(name, node.epoch(instance.name()));
            for (DatabaseConfiguration one : instance.databases()) {
                if (one.adoption().isPresent()) {
                    warnings.add(Phrase.of("adopt.not-in-backup", name + "/" + one.name()));
                } else {
                    BackupManifest.Database database =
                            new BackupManifest.Database(name, one.name());
                    databases.add(database);
                    uncopied(database).ifPresent(warnings::add);
                }
            }
            instance.files()
                    .forEach(one -> warnings.add(Phrase.of("files.not-in-backup", one.path())));
            instance.hooks().stream()
                    .map(hook -> hook.run().get(0))
                    .distinct()
                    .forEach(program -> warnings.add(Phrase.of("backup.without-hook", program)));
            instance.copies().stream()
                    .flatMap(plan -> plan.databases().stream())
                    .filter(cold -> cold.engine().replaces())
                    .forEach(
                            cold ->
                                    warnings.add(
                                            Phrase.of(
                                                    "backup.without-cold",
                                                    name + "/" + cold.name())));
        }
        for (BackupManifest.Host host : hosts) {
            host.skipped().stream()
                    .limit(MAX_WARNINGS)
                    .forEach(
                            file ->
                                    warnings.add(
                                            Phrase.of("backup.without-file", file, host.name())));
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

    /** Names the tables that a base backup leaves empty. A node of an earlier release cannot. */
    private Optional<Phrase> uncopied(BackupManifest.Database database) throws IOException {
        NodeName active =
                node.active(InstanceName.of(database.instance()))
                        .orElseThrow(() -> notServed(database));
        try {
            List<String> tables =
                    active.equals(node.node().name())
                            ? uncopiedHere(database)
                            : List.of(node.client().ask(active, UNCOPIED, database, TIMEOUT));
            return tables.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            Phrase.of(
                                    "backup.without-unlogged",
                                    database,
                                    UncopiedTables.list(tables)));
        } catch (IOException e) {
            return Optional.of(Phrase.of("backup.unlogged-unknown", database, active));
        }
    }

    private List<String> uncopiedHere(BackupManifest.Database database) throws IOException {
        try {
            return keeper(database).uncopiedTables();
        } catch (DatabaseException e) {
            throw notCopied(database, e);
        }
    }

    private BaseBackups keeper(BackupManifest.Database database) throws BackupException {
        return node.keeper(InstanceName.of(database.instance()), database.name())
                .orElseThrow(() -> notServed(database));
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
                            space.getFileName().toString(),
                            PeerJson.read(Files.readAllBytes(file), Document.class));
                }
            }
        }
        return documents;
    }

    private List<InstanceConfiguration> instances() {
        return node.groups().stream().flatMap(group -> group.instances().stream()).toList();
    }

    /** Returns whether every instance with a database is served. */
    boolean isAvailable() {
        return instances().stream()
                .allMatch(one -> one.databases().isEmpty() || node.active(one.name()).isPresent());
    }

    /** Adds the entries that follow the manifest. */
    void addEntries(BackupManifest manifest, EntryWriter writer) throws IOException {
        for (BackupManifest.Database database : manifest.databases()) {
            writer.add(database.entry(), out -> fetch(database, out));
        }
        addLogs(writer, BackupManifest.EVENTS, node.data().resolve("events").resolve("log"), true);
        addOwnAuditLog(writer);
        for (BackupManifest.Host host : manifest.hosts().subList(1, manifest.hosts().size())) {
            try (InputStream in =
                    node.client().open(NodeName.of(host.name()), AUDIT, null, TIMEOUT)) {
                EntryReader entries = new EntryReader(in);
                for (Optional<String> name = entries.next();
                        name.isPresent();
                        name = entries.next()) {
                    writer.add(name.get(), entries.content()::transferTo);
                }
            }
        }
    }

    private void addOwnAuditLog(EntryWriter writer) throws IOException {
        String prefix = BackupManifest.AUDIT + node.node().name() + "/";
        addLogs(writer, prefix, node.data().resolve("audit"), false);
    }

    /** Log files have a few megabytes at most, and may be appended to or rotated meanwhile. */
    private static void addLogs(
            EntryWriter writer, String prefix, Path directory, boolean wholeLines)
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

    private void fetch(BackupManifest.Database database, OutputStream out) throws IOException {
        NodeName active =
                node.active(InstanceName.of(database.instance()))
                        .orElseThrow(() -> notServed(database));
        if (active.equals(node.node().name())) {
            copy(database, out);
            return;
        }
        try (InputStream in = node.client().open(active, DATABASE, database, DATABASE_TIMEOUT)) {
            in.transferTo(out);
        } catch (IOException e) {
            throw notCopied(database, e);
        }
    }

    private void copy(BackupManifest.Database database, OutputStream out) throws IOException {
        try {
            keeper(database).copy(out);
        } catch (DatabaseException e) {
            throw e.getCause() instanceof BackupException own ? own : notCopied(database, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(database.toString());
        }
    }

    private static BackupException notServed(BackupManifest.Database database) {
        return new BackupException(
                Phrase.of("heard.backup-not-served", database), Phrase.of("backup.see-status"));
    }

    private static BackupException notCopied(BackupManifest.Database database, Exception cause) {
        return cause instanceof BackupException own
                ? own
                : new BackupException(
                        Phrase.of(
                                "heard.backup-not-copied",
                                database,
                                BackupException.of(cause).phrase()),
                        Phrase.of("backup.see-status"));
    }
}
