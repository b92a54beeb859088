package io.understudy.cli.backup;

import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.NodeRestore;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.archive.RestoreRecord;
import io.understudy.backup.restore.HostRestore;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.node.DataDirectory;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cli.setup.RestoredHost;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.os.files.DurableFile;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code understudy backup restore-cluster}: rebuilds the first node, and lets the others join. */
@Command(name = "restore")
public final class RestoreClusterCommand implements Callable<Integer> {

    private static final String NODE_FILE = "node.properties";

    private final Console console;

    @Mixin private ArchiveOptions archive = new ArchiveOptions();

    @Option(names = "--map", paramLabel = "OLD=NEW", descriptionKey = "archive.option.map")
    private List<String> map = new ArrayList<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", descriptionKey = "archive.option.set")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--node", paramLabel = "NAME", descriptionKey = "archive.option.node")
    private String node;

    @Option(names = "--directory", paramLabel = "DIR", descriptionKey = "archive.option.directory")
    private Path directory;

    @Option(names = "--data", paramLabel = "DIR", descriptionKey = "archive.option.data")
    private Path data;

    @Option(names = "--no-start")
    private boolean noStart;

    @Option(names = "--no-wait", descriptionKey = "archive.option.no-wait")
    private boolean noWait;

    public RestoreClusterCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (ArchiveOptions source = archive;
                RestoreSource reader = source.open(console, any -> true)) {
            ClusterBackupCommands.requireSameMajor(reader.manifest());
            if (!completeJoinedNode(reader)) {
                restore(reader);
            }
            source.requireComplete(console);
        } catch (IOException e) {
            throw archive.failure(console, e);
        }
        return ExitCode.DONE;
    }

    private void restore(RestoreSource reader) throws IOException, InterruptedException {
        RestorePlan plan = new RestorePlan(reader.manifest(), map, settings);
        RestoreChecks checks = new RestoreChecks(console, plan);
        BackupManifest.Host host = checks.chooseNode(Optional.ofNullable(node));
        NodeRestore.Target target = target(host);
        NodeConfiguration self = NodeFile.read(host.properties()).orThrow();
        boolean demo = self.clusterName().equals("demo") && !target.nodeFile().endsWith(NODE_FILE);
        HostRestore stores = stores(plan, self, target.data());
        if (!awaitsMembers(target, plan.manifest())) {
            NodeRestore restore = new NodeRestore(target, stores);
            restore.requireEmpty();
            checks.requireOldNodesDown();
            checks.requireDirectAddress(host);
            ClusterBackupCommands.describe(console, plan.manifest());
            archive.describe(console, plan.manifest().databases());
            if (!demo || Files.exists(target.nodeFile().resolveSibling("share"))) {
                // The demo creates its share when it starts.
                RestoredHost.prepareArbiter(console, self);
            }
            List<Path> created = missing(target.data());
            DataDirectory locked = DataDirectory.open(target.data(), self.name(), console);
            try (locked) {
                // The node writes them again; a failed restore must not leave its name here.
                Files.delete(target.data().resolve("node-name"));
                Files.delete(locked.tokenFile());
                restore.restore(reader, plan, host, Clock.systemDefaultZone());
                DurableFile.syncFileSystem(target.data());
            } catch (IOException | RuntimeException e) {
                removeUnused(target.data(), created, e);
                throw e;
            }
        }
        stores.loadDumps(target.data());
        console.say("archive.restored", host.name(), target.nodeFile(), target.data());
        archive.printLosses(console);
        checks.printAdvice();
        if (Files.exists(target.data().resolve(BackupManifest.COMPARED))) {
            console.say("archive.compared", target.data().resolve(BackupManifest.COMPARED));
        }
        if (demo) {
            console.say("archive.demo", ShellWord.of(target.nodeFile().getParent()));
        } else {
            new RestoredHost(console, target.nodeFile()).startAndInvite(!noStart, !noWait);
        }
    }

    /** Returns the directory and those above it that do not exist, the lowest first. */
    private static List<Path> missing(Path directory) {
        return Stream.iterate(directory, Files::notExists, Path::getParent).toList();
    }

    /** Removes the directories of a failed restore, unless repeating it needs their record. */
    private static void removeUnused(Path data, List<Path> created, Exception failure) {
        try {
            if (!created.isEmpty() && RestoreRecord.read(data).isEmpty()) {
                DurableFile.removeTree(data);
                for (Path directory : created) {
                    Files.deleteIfExists(directory);
                }
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private NodeRestore.Target target(BackupManifest.Host host) {
        Path into = data == null ? Path.of(host.data()) : data.toAbsolutePath().normalize();
        if (directory == null) {
            return new NodeRestore.Target(
                    Path.of(host.nodeFile()), Path.of(host.secretFile()), into);
        }
        Path home = directory.toAbsolutePath().normalize();
        return new NodeRestore.Target(home.resolve(NODE_FILE), home.resolve("secret"), into);
    }

    /** Whether this restore was complete but for the joining of others. */
    private static boolean awaitsMembers(NodeRestore.Target target, BackupManifest manifest)
            throws IOException {
        return Files.exists(target.nodeFile())
                && RestoreRecord.read(target.data())
                        .filter(record -> record.archive().equals(manifest.id()))
                        .filter(record -> record.phase() == RestoreRecord.Phase.WRITTEN)
                        .filter(record -> !record.members().isEmpty())
                        .isPresent();
    }

    /** Restores the databases that only this node holds, if it has joined a restored cluster. */
    private boolean completeJoinedNode(RestoreSource reader) throws IOException {
        Path nodeFile =
                directory == null
                        ? Path.of(reader.manifest().hosts().get(0).nodeFile())
                        : directory.resolve(NODE_FILE);
        if (!Files.exists(nodeFile)) {
            return false;
        }
        NodeSetup setup = NodeSetup.read(nodeFile, data, console);
        Optional<RestoreRecord> awaiting =
                RestoreRecord.read(setup.data())
                        .filter(record -> record.phase() == RestoreRecord.Phase.AWAITING_DATABASES);
        if (awaiting.isEmpty()) {
            return false;
        }
        if (!awaiting.get().archive().equals(reader.manifest().id())) {
            throw console.failure(ExitCode.FAILED, "archive.other", archive.shown());
        }
        DataDirectory locked = DataDirectory.open(setup.data(), setup.node().name(), console);
        try (locked) {
            HostRestore stores =
                    stores(
                            new RestorePlan(reader.manifest(), map, settings),
                            setup.node(),
                            setup.data());
            new NodeRestore(
                            new NodeRestore.Target(setup.file(), setup.secret(), setup.data()),
                            stores)
                    .restoreDatabases(reader, awaiting.get());
            stores.loadDumps(setup.data());
        }
        console.say("archive.restored", setup.node().name(), setup.file(), setup.data());
        archive.printLosses(console);
        new RestoredHost(console, setup.file()).start(!noStart);
        return true;
    }

    private HostRestore stores(RestorePlan plan, NodeConfiguration self, Path into) {
        return new HostRestore(
                plan,
                self.name(),
                ClusterBackupCommands.restoreOptions(
                        console,
                        plan.manifest(),
                        self.postgresqlDirectory(),
                        into.resolve("cache")),
                archive.logs(),
                Clock.systemUTC(),
                note -> console.out().println(note.in(console.messages().locale())));
    }
}
