package io.understudy.backup.archive;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.events.RestoredEventLog;
import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.ledger.EntryText;
import io.understudy.cluster.ledger.QuorumLedger;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.register.RestoredRegister;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds a node's data directory from an archive. Everything is unpacked and checked in a staging
 * directory first. The node file comes last, so an interrupted restore leaves no node to start. The
 * caller must hold the data directory's lock.
 */
public final class NodeRestore {

    /** The old cluster may have granted further epochs after the backup. */
    private static final long EPOCH_GAP = 1000;

    /** What a data directory may hold before a restore; none of it is data. */
    private static final Set<String> HARMLESS =
            Set.of(
                    "lost+found",
                    "node.lock",
                    "node-name",
                    "token",
                    ClusterBackups.PASSPHRASE_FILE,
                    "logs",
                    "run",
                    "cache",
                    "cluster-backups",
                    "restore.json.new");

    private static final String STAGING = "restoring";

    /** Unpacks stores. */
    @FunctionalInterface
    public interface Recovery {
        /**
         * @param data stands for the node's data directory, into which its content is moved later
         */
        PreparedStore unpack(Store store, InputStream content, Path data) throws IOException;
    }

    /** Where the node is restored to. All paths are absolute. */
    public record Target(Path nodeFile, Path secretFile, Path data) {}

    private final Target target;
    private final Path data;
    private final Path staging;
    private final Recovery recovery;

    public NodeRestore(Target target, Recovery recovery) {
        this.target = target;
        this.data = target.data();
        this.staging = data.resolve(STAGING);
        this.recovery = recovery;
    }

    /** Refuses a host that is a member or holds data, unless that is an interrupted restore. */
    public void requireEmpty() throws IOException {
        if (isInterrupted()) {
            return;
        }
        for (Path file :
                List.of(
                        target.nodeFile(),
                        target.secretFile(),
                        target.nodeFile().resolveSibling("witness.properties"))) {
            if (Files.exists(file)) {
                throw occupied(file);
            }
        }
        if (!contents(data).isEmpty()) {
            throw occupied(data);
        }
    }

    /** A node that has started once has a member directory, and may have served since. */
    private boolean isInterrupted() throws IOException {
        return RestoreRecord.read(data)
                        .filter(record -> record.phase() == RestoreRecord.Phase.WRITING)
                        .isPresent()
                && !Files.exists(data.resolve("member"));
    }

    private static BackupException occupied(Path path) {
        return new BackupException(
                Phrase.of("backup.occupied", path), Phrase.of("backup.use-fresh-host"));
    }

    /** Restores the node {@code host}. A failure before the last steps leaves nothing behind. */
    public void restore(
            ArchiveContent archive, RestorePlan plan, BackupManifest.Host host, Clock clock)
            throws IOException {
        requireEmpty();
        BackupManifest manifest = plan.manifest();
        NodeName self = NodeName.of(host.name());
        String secret = plan.secret();
        boolean repeated = isInterrupted();
        new RestoreRecord(manifest.id(), RestoreRecord.Phase.WRITING, List.of(), List.of())
                .write(data);
        if (repeated) {
            Files.deleteIfExists(target.nodeFile());
            clear();
        }
        try {
            unpack(archive, plan.databases(self, self), Optional.of(self));
            writeDocuments(plan.documents());
            writeLedger(plan, self);
            RestoredEventLog.resume(
                    staging.resolve("events"),
                    clock,
                    "CLUSTER_RESTORED",
                    Map.of("node", self.value(), "created", manifest.created().toString()));
        } catch (IOException | RuntimeException e) {
            clear();
            Files.delete(data.resolve(RestoreRecord.FILE));
            throw e;
        }
        for (Path entry : contents(staging)) {
            Files.move(entry, data.resolve(entry.getFileName()));
        }
        Files.delete(staging);
        for (HostFile file : host.files()) {
            file.install(data);
        }
        HostFile.of(
                        target.secretFile().toString(),
                        "rw-------",
                        (secret + "\n").getBytes(StandardCharsets.ISO_8859_1))
                .install(data);
        // First, so that the members' files are not lost if the node is started right after a
        // crash.
        List<RestoreRecord.Member> members = plan.members(host);
        new RestoreRecord(manifest.id(), RestoreRecord.Phase.WRITING, members, List.of())
                .write(data);
        nodeFile(host).install(data);
        new RestoreRecord(manifest.id(), RestoreRecord.Phase.WRITTEN, members, List.of())
                .write(data);
    }

    /** Adds the databases that a joined member awaits. Existing copies are never replaced. */
    public void restoreDatabases(ArchiveContent archive, RestoreRecord awaiting)
            throws IOException {
        DurableFile.removeTree(staging);
        try {
            unpack(archive, awaiting.databases(), Optional.empty());
            merge(staging, data);
        } finally {
            DurableFile.removeTree(staging);
        }
        new RestoreRecord(awaiting.archive(), RestoreRecord.Phase.WRITTEN, List.of(), List.of())
                .write(data);
    }

    /** Moves what the target lacks. */
    private static void merge(Path from, Path into) throws IOException {
        for (Path entry : DurableFile.list(from)) {
            Path target = into.resolve(entry.getFileName());
            if (!Files.exists(target)) {
                DurableFile.rename(entry, target);
            } else if (Files.isDirectory(entry) && !entry.endsWith("data")) {
                merge(entry, target);
            }
        }
    }

    /** Nothing outside the staging directory is replaced before every store is recovered. */
    private void unpack(ArchiveContent archive, List<Store> wanted, Optional<NodeName> logsOf)
            throws IOException {
        Files.createDirectory(staging);
        List<PreparedStore> stores = new ArrayList<>();
        try {
            archive.read(
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store store, InputStream content) throws IOException {
                            if (wanted.contains(store)) {
                                stores.add(recovery.unpack(store, content, staging));
                            }
                        }

                        @Override
                        public void log(String name, InputStream content) throws IOException {
                            if (logsOf.isPresent()) {
                                writeLog(logPath(name, logsOf.get(), archive.manifest()), content);
                            }
                        }
                    });
            for (PreparedStore store : stores) {
                store.recover();
            }
            for (PreparedStore store : stores) {
                store.install();
            }
        } finally {
            stores.forEach(ResourceStack::closeQuietly);
        }
    }

    /** The node continues its own audit log, and keeps those of the others for searches. */
    private Path logPath(String entry, NodeName self, BackupManifest manifest) {
        if (entry.startsWith(BackupManifest.EVENTS)) {
            return staging.resolve("events/log")
                    .resolve(entry.substring(BackupManifest.EVENTS.length()));
        }
        String[] parts = entry.split("/", 3);
        Path audit = staging.resolve("audit");
        return parts[1].equals(self.value()) || parts[2].startsWith("restored/")
                ? audit.resolve(parts[2])
                : audit.resolve("restored")
                        .resolve(parts[1] + "-" + manifest.id())
                        .resolve(parts[2]);
    }

    private static void writeLog(Path file, InputStream content) throws IOException {
        Files.createDirectories(file.getParent(), CopyDirectory.permissions("rwx------"));
        try (FileChannel channel =
                FileChannel.open(
                        file,
                        Set.of(
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING,
                                StandardOpenOption.WRITE),
                        CopyDirectory.permissions("rw-------"))) {
            content.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
        DurableFile.syncDirectory(file.getParent());
    }

    private void writeDocuments(Map<String, Document> documents) throws IOException {
        for (Map.Entry<String, Document> entry : documents.entrySet()) {
            Path directory = staging.resolve(entry.getKey());
            Document document = entry.getValue();
            RestoredRegister.write(
                    directory.resolve("voter"),
                    "group",
                    document.version().epoch(),
                    ReplicatedConfiguration.text(document));
            DurableFile.replace(directory.resolve("current.json"), PeerJson.write(document));
        }
    }

    /**
     * Records who holds the data, so that no other node creates an empty database. The directory
     * also makes this disk a voter, from which the new members learn.
     */
    private void writeLedger(RestorePlan plan, NodeName self) throws IOException {
        Path directory = Files.createDirectory(staging.resolve(QuorumLedger.SPACE));
        for (InstanceConfiguration instance : plan.instances()) {
            String name = instance.name().value();
            NodeName holder = RestorePlan.holder(instance, self);
            long epoch = plan.manifest().epochs().getOrDefault(name, 0L) + EPOCH_GAP;
            LedgerEntry entry =
                    new LedgerEntry(
                            instance.name(),
                            new Epoch(epoch),
                            0,
                            holder,
                            !instance.hasReplicatedData()
                                    ? Set.copyOf(List.of(instance.home(), instance.backup()))
                                    : Set.of(holder),
                            holder,
                            holder.equals(instance.home())
                                    ? Reason.NORMAL
                                    : Reason.ON_ADMIN_REQUEST,
                            false,
                            Set.of());
            RestoredRegister.write(directory, name, epoch, EntryText.of(entry));
        }
    }

    private HostFile nodeFile(BackupManifest.Host host) {
        Map<String, String> properties = new LinkedHashMap<>(host.properties());
        Path directory = target.nodeFile().getParent();
        properties.put("cluster.secret-file", directory.relativize(target.secretFile()).toString());
        properties.put("data.directory", data.toString());
        String lines =
                properties.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                        .collect(Collectors.joining());
        return HostFile.of(
                target.nodeFile().toString(), "rw-r--r--", lines.getBytes(StandardCharsets.UTF_8));
    }

    private void clear() throws IOException {
        for (Path entry : contents(data)) {
            if (!entry.endsWith(RestoreRecord.FILE)) {
                DurableFile.removeTree(entry);
                Files.deleteIfExists(entry);
            }
        }
    }

    private static List<Path> contents(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        return DurableFile.list(directory).stream()
                .filter(path -> !HARMLESS.contains(path.getFileName().toString()))
                .toList();
    }
}
