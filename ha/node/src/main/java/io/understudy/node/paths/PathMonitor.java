package io.understudy.node.paths;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.host.file.AccountDatabase;
import io.understudy.host.file.FileEvents;
import io.understudy.host.file.Mounts;
import io.understudy.host.process.OpenFiles;
import io.understudy.node.service.UnitGate;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Watches where the units of this node's instances write, and what they read in a start.
 * Thread-safe.
 */
public final class PathMonitor implements AutoCloseable {

    /** The code of the alarm about data that only one node has. */
    public static final String NOT_REPLICATED = "DATA_NOT_REPLICATED";

    private static final System.Logger LOG = System.getLogger(PathMonitor.class.getName());

    /** Reporting each opened file costs too much to go on for longer after a start. */
    private static final Duration START = Duration.ofSeconds(15);

    private static final Duration CONFIGURATION_EVERY = Duration.ofMinutes(1);

    /** A copy that keeps its owner keeps its time too, and is not the owner's work. */
    private static final Duration JUST_WRITTEN = Duration.ofSeconds(30);

    private static final int MAX_ALARMS = 5;

    /** An instance that this node serves. */
    private static final class Served {
        private final Supplier<InstanceConfiguration> instance;
        private final UnitGate gate;

        /** The units by their users, for a process that is gone before its group can be read. */
        private final Map<Integer, String> unitsByUser = new ConcurrentHashMap<>();

        private final Instant since;
        private volatile long startedAt;
        private volatile long scannedAt;

        /** A database file in each copied directory that has one. */
        private volatile Map<String, Path> databases = Map.of();

        Served(Supplier<InstanceConfiguration> instance, UnitGate gate, Instant since) {
            this.since = since;
            this.instance = instance;
            this.gate = gate;
        }
    }

    private final Path data;
    private final Clock wall;
    private final LongSupplier nanos;
    private final Supplier<List<GroupConfiguration>> groups;
    private final Map<InstanceName, Served> served = new ConcurrentHashMap<>();
    private final Map<InstanceName, UsedPaths> used = new HashMap<>();
    private final Map<InstanceName, UsedPaths> saved = new ConcurrentHashMap<>();
    private final Object eventsLock = new Object();
    private FileEvents events;
    private volatile long searchDue;
    private volatile Optional<Phrase> problem = Optional.empty();

    public PathMonitor(
            Path data, Clock wall, LongSupplier nanos, Supplier<List<GroupConfiguration>> groups) {
        this.data = data.toAbsolutePath();
        this.wall = wall;
        this.nanos = nanos;
        this.groups = groups;
        this.searchDue = nanos.getAsLong();
    }

    /** Units of an instance are about to start here. Does not touch the disk. */
    public void starting(Supplier<InstanceConfiguration> instance, UnitGate gate) {
        if (!instance.get().units().isEmpty() || !instance.get().jobs().isEmpty()) {
            Served one =
                    served.computeIfAbsent(
                            instance.get().name(),
                            any -> new Served(instance, gate, wall.instant()));
            one.startedAt = nanos.getAsLong();
            one.scannedAt = one.startedAt - CONFIGURATION_EVERY.toNanos();
            watch();
        }
    }

    public void stopped(InstanceName instance) {
        served.remove(instance);
    }

    private void watch() {
        synchronized (eventsLock) {
            try {
                if (served.isEmpty()) {
                    close();
                } else {
                    events =
                            events == null
                                    ? new FileEvents(this::accessed, this::mayBeLocked)
                                    : events;
                    events.watch(served.values().stream().anyMatch(this::isStarting));
                }
                problem = Optional.empty();
            } catch (IOException | LinkageError e) {
                problem = Optional.of(Trouble.describe(e));
            }
        }
    }

    /** The casting vote and the job repository rely on file locks. */
    private boolean mayBeLocked(Path file) {
        String name = file.toString();
        return (name.endsWith("lock") || name.endsWith(".mv.db"))
                && PathRules.within(name, UsedPaths.real(data.toString()))
                && !name.contains("/databases/");
    }

    private boolean isStarting(Served one) {
        return nanos.getAsLong() - one.startedAt < START.toNanos();
    }

    private void accessed(FileEvents.Access access) {
        String path = access.path().toString();
        if ((!access.written() && PathRules.isProgram(path))
                || PathRules.isLocal(path)
                || path.endsWith(" (deleted)")
                || access.path().startsWith(data)) {
            return;
        }
        for (Served one : served.values()) {
            Optional<String> unit =
                    access.group().isPresent()
                            ? one.gate.unitIn(access.group().get())
                            : Optional.of(access)
                                    .filter(FileEvents.Access::written)
                                    .flatMap(this::recentOwner)
                                    .map(one.unitsByUser::get);
            if (unit.isPresent() && (access.written() || isStarting(one))) {
                note(one.instance.get(), path, unit.get(), access.written());
            }
        }
    }

    private Optional<Integer> recentOwner(FileEvents.Access access) {
        try {
            Map<String, Object> file =
                    Files.readAttributes(access.descriptor(), "unix:uid,lastModifiedTime");
            Instant since = wall.instant().minus(JUST_WRITTEN);
            return Optional.of((Integer) file.get("uid"))
                    .filter(
                            any ->
                                    ((FileTime) file.get("lastModifiedTime"))
                                            .toInstant()
                                            .isAfter(since));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private void note(InstanceConfiguration instance, String path, String unit, boolean written) {
        if (UsedPaths.isAccountedFor(path, instance)) {
            return;
        }
        synchronized (used) {
            UsedPaths paths = of(instance.name());
            if (written && paths.written().size() < UsedPaths.MAX_WRITTEN) {
                paths.written()
                        .putIfAbsent(PathRules.root(path, false, instance.absoluteFiles()), unit);
            } else if (!written
                    && paths.read().size() < UsedPaths.MAX_READ
                    && !PathRules.belongsToHost(path)) {
                paths.read().add(path);
            }
        }
    }

    private UsedPaths of(InstanceName instance) {
        return used.computeIfAbsent(instance, this::load);
    }

    private Path file(InstanceName instance) {
        return data.resolve("protection").resolve("paths").resolve(instance + ".json");
    }

    private UsedPaths load(InstanceName instance) {
        UsedPaths paths = UsedPaths.none();
        try {
            if (Files.exists(file(instance))) {
                paths = PeerJson.read(file(instance), UsedPaths.class).copy();
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the paths of " + instance + " are observed again",
                    e);
        }
        saved.put(instance, paths.copy());
        return paths;
    }

    /** Returns what an instance uses here and does not account for. */
    public UsedPaths unaccounted(InstanceConfiguration instance) {
        UsedPaths paths;
        synchronized (used) {
            paths = of(instance.name()).copy();
        }
        Predicate<String> settled =
                path -> UsedPaths.isAccountedFor(path, instance) || !new File(path).exists();
        paths.written().keySet().removeIf(settled);
        paths.named().removeIf(settled);
        paths.read().removeIf(settled);
        paths.compared().removeIf(name -> UsedPaths.isAccountedFor(name, instance));
        return paths;
    }

    /** Has this host compare what the other one does. */
    public void compareToo(InstanceName instance, Collection<String> names) {
        synchronized (used) {
            Set<String> compared = of(instance).compared();
            names.stream()
                    .limit(Math.max(0, 2L * UsedPaths.MAX_READ - compared.size()))
                    .forEach(compared::add);
        }
    }

    /**
     * Looks at the files that stay open and, if that is due or {@code thoroughly}, at the
     * configuration. Saves what is new.
     */
    public void scan(InstanceConfiguration instance, boolean thoroughly) throws IOException {
        Served one = served.get(instance.name());
        if (one != null) {
            scanOpenFiles(one);
            if (problem.isPresent() && (thoroughly || nanos.getAsLong() - searchDue >= 0)) {
                searchDisks();
            }
            if (thoroughly || nanos.getAsLong() - one.scannedAt >= CONFIGURATION_EVERY.toNanos()) {
                one.scannedAt = nanos.getAsLong();
                scanConfiguration(instance);
                Map<String, Path> databases = new TreeMap<>();
                for (DirectoryConfiguration copied : instance.files()) {
                    if (copied.path().startsWith("/") && !instance.alone()) {
                        DatabaseFiles.find(Path.of(copied.path()))
                                .ifPresent(file -> databases.put(copied.path(), file));
                    }
                }
                one.databases = databases;
            }
        }
        save(instance);
    }

    private void scanOpenFiles(Served one) throws IOException {
        Mounts mounts = Mounts.read();
        one.gate
                .users()
                .forEach(
                        (user, unit) ->
                                AccountDatabase.USERS
                                        .id(user)
                                        .filter(id -> id != 0)
                                        .ifPresent(id -> one.unitsByUser.put(id, unit)));
        one.gate
                .groups()
                .forEach(
                        (unit, group) -> {
                            OpenFiles open = OpenFiles.of(group.processes());
                            open.users().stream()
                                    .filter(id -> id > 0 && id < PathRules.FIRST_LOGIN_ID)
                                    .forEach(id -> one.unitsByUser.put(id, unit));
                            open.written().stream()
                                    .filter(
                                            file ->
                                                    !PathRules.isLocal(file.toString())
                                                            && !file.startsWith(data)
                                                            && !mounts.isOffDisk(file))
                                    .forEach(
                                            file ->
                                                    note(
                                                            one.instance.get(),
                                                            file.toString(),
                                                            unit,
                                                            true));
                        });
    }

    /** A container may not use fanotify. The search takes at most a hundredth of the time. */
    private void searchDisks() throws IOException {
        long began = nanos.getAsLong();
        List<Served> all = List.copyOf(served.values());
        List<String> skipped = new ArrayList<>(List.of(data.toString()));
        groups.get().stream()
                .flatMap(group -> group.instances().stream())
                .forEach(instance -> skipped.addAll(instance.absoluteFiles()));
        for (ChangedFiles.Changed file :
                ChangedFiles.find(
                        all.stream().flatMap(one -> one.unitsByUser.keySet().stream()).toList(),
                        all.stream()
                                .map(one -> one.since)
                                .min(Instant::compareTo)
                                .orElse(Instant.EPOCH),
                        skipped)) {
            for (Served one : all) {
                String unit = one.unitsByUser.get(file.owner());
                if (unit != null
                        && !PathRules.isLocal(file.path())
                        && file.changed().isAfter(one.since)) {
                    note(one.instance.get(), file.path(), unit, true);
                }
            }
        }
        long now = nanos.getAsLong();
        searchDue = now + Math.max(START.toNanos(), 100 * (now - began));
    }

    private void scanConfiguration(InstanceConfiguration instance) throws IOException {
        List<String> roots = instance.absoluteFiles();
        Set<Path> named =
                new TreeSet<>(
                        ConfigurationScan.of(
                                        Stream.concat(roots.stream(), instance.compare().stream())
                                                .filter(ConfigurationScan::holdsSettings)
                                                .toList())
                                .paths());
        named.removeIf(
                path ->
                        PathRules.isProgram(path.toString())
                                || UsedPaths.isAccountedFor(
                                        UsedPaths.real(path.toString()), instance));
        Set<String> directories = new TreeSet<>();
        Set<String> compared = UsedPaths.owners(roots);
        for (PathUse use : PathUse.of(named)) {
            String root = use.root(roots);
            if (use.kind() == PathUse.Kind.INSTALLED
                    || isDatabase(root)
                    || roots.stream().anyMatch(part -> PathRules.within(part, root))) {
                continue;
            }
            if (use.kind() == PathUse.Kind.DATA
                    && !root.startsWith("/etc/")
                    && Files.isDirectory(Path.of(root))) {
                directories.add(root);
            } else {
                compared.add(use.path());
            }
        }
        unaccounted(instance).read().stream()
                .filter(path -> path.startsWith("/etc/"))
                .forEach(compared::add);
        compareToo(instance.name(), compared);
        synchronized (used) {
            of(instance.name()).named().clear();
            directories.stream()
                    .limit(UsedPaths.MAX_WRITTEN)
                    .forEach(of(instance.name()).named()::add);
        }
    }

    /** A client names the socket in a server's directory. */
    private static boolean isDatabase(String path) {
        return path.matches("/var/lib/(mysql|postgresql|pgsql)");
    }

    private synchronized void save(InstanceConfiguration instance) throws IOException {
        UsedPaths now;
        synchronized (used) {
            UsedPaths paths = of(instance.name());
            paths.written().keySet().removeIf(path -> UsedPaths.isAccountedFor(path, instance));
            paths.read().removeIf(path -> UsedPaths.isAccountedFor(path, instance));
            now = paths.copy();
        }
        if (!now.equals(saved.get(instance.name()))) {
            DurableFile.makeDirectories(file(instance.name()).getParent());
            DurableFile.replace(file(instance.name()), PeerJson.write(now));
            saved.put(instance.name(), now);
        }
    }

    /** Scans this node's instances, and returns the data that a failover would leave behind. */
    public List<Fault> check(NodeName self) throws IOException {
        watch();
        List<InstanceConfiguration> instances =
                groups.get().stream()
                        .flatMap(group -> group.instances().stream())
                        .filter(one -> one.concerns(self))
                        .toList();
        List<Fault> faults = new ArrayList<>();
        for (InstanceConfiguration instance : instances) {
            scan(instance, false);
            faults.addAll(faults(instance, self));
            Optional.ofNullable(served.get(instance.name()))
                    .map(one -> one.databases)
                    .orElse(Map.of())
                    .forEach(
                            (path, file) ->
                                    faults.add(
                                            Fault.of(
                                                            "DATABASE_FILE_COPIED",
                                                            Severity.WARNING,
                                                            instance.name(),
                                                            self,
                                                            file,
                                                            ShellWord.of(path))
                                                    .inInstance(instance.name().value())
                                                    .onNode(self.value())
                                                    .about(path)));
        }
        forgetAllBut(instances.stream().map(InstanceConfiguration::name).toList());
        problem.ifPresent(
                why ->
                        faults.add(
                                Fault.of(
                                                "PATHS_NOT_WATCHED",
                                                Severity.WARNING,
                                                self,
                                                why.asClause())
                                        .onNode(self.value())));
        return faults;
    }

    /** Returns an alarm for each path with data that an instance does not account for. */
    public List<Fault> faults(InstanceConfiguration instance, NodeName self) {
        UsedPaths paths = unaccounted(instance);
        Map<String, Phrase> reasons = new TreeMap<>();
        paths.named().forEach(path -> reasons.put(path, Phrase.of("protect.by-configuration")));
        paths.written()
                .forEach((path, unit) -> reasons.put(path, Phrase.of("protect.by-write", unit)));
        return reasons.entrySet().stream()
                .filter(any -> !instance.alone())
                .limit(MAX_ALARMS)
                .map(one -> notReplicated(instance, self, one.getKey(), one.getValue()))
                .toList();
    }

    /** Returns the alarm about a path with data that only this node has. */
    public static Fault notReplicated(
            InstanceConfiguration instance, NodeName self, String path, Phrase reason) {
        return Fault.of(
                        NOT_REPLICATED,
                        Severity.ALARM,
                        instance.name(),
                        self,
                        path,
                        reason,
                        ShellWord.of(path))
                .inInstance(instance.name().value())
                .onNode(self.value())
                .about(path);
    }

    /** An unreadable configuration has no instances, and proves nothing. */
    private void forgetAllBut(List<InstanceName> kept) throws IOException {
        for (InstanceName name :
                groups.get().isEmpty() ? Set.<InstanceName>of() : Set.copyOf(saved.keySet())) {
            if (!kept.contains(name)) {
                Files.deleteIfExists(file(name));
                saved.remove(name);
                synchronized (used) {
                    used.remove(name);
                }
            }
        }
    }

    @Override
    public void close() {
        synchronized (eventsLock) {
            if (events != null) {
                events.close();
                events = null;
            }
        }
    }
}
