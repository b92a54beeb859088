package io.understudy.node.protect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.host.file.Mounts;
import io.understudy.host.packages.Packages;
import io.understudy.host.process.OpenFiles;
import io.understudy.node.paths.ConfigurationScan;
import io.understudy.node.paths.PathRules;
import io.understudy.node.paths.PathUse;
import io.understudy.node.paths.UsedPaths;
import io.understudy.node.service.SystemdUnit;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Accounts for each path of an application: replicates it, compares it, or makes it an obstacle.
 *
 * @param instances all of this node
 * @param base the one among them that is being extended
 * @param own the packages of the application's units
 */
record PathDiscovery(
        Draft draft,
        List<InstalledServer> servers,
        Path data,
        List<InstanceConfiguration> instances,
        Optional<InstanceConfiguration> base,
        Set<String> own) {

    private static final int MAX_ROUNDS = 4;
    private static final int MAX_PROCESSES = 20;

    /** The unit's properties that name paths, with the directory from which they count. */
    private static final SortedMap<String, String> PROPERTIES =
            new TreeMap<>(
                    Map.of(
                            "ConfigurationDirectory", "/etc/",
                            "StateDirectory", "/var/lib/",
                            "CacheDirectory", "/var/cache/",
                            "EnvironmentFiles", "",
                            "ReadWritePaths", "",
                            "BindPaths", "",
                            "RootDirectory", "",
                            "WorkingDirectory", ""));

    /** Adds what a unit declares, names in its command, and has open for writing. */
    void fromUnit(SystemdUnit unit) throws IOException {
        for (Map.Entry<String, String> property : PROPERTIES.entrySet()) {
            for (String value : unit.list(property.getKey())) {
                String path = property.getValue() + value.replaceAll("^[-+]+|:.*", "");
                // A unit that only may write to people's homes is judged by what it does.
                if (!PathRules.isUnclear(path)) {
                    addData(path, Phrase.of("protect.by-unit", property.getKey(), unit.name()));
                }
            }
        }
        addUsed(
                new ConfigurationScan(List.of(unit.commandLines(), unit.get("Environment")))
                        .paths(),
                Phrase.of("protect.by-unit", "ExecStart", unit.name()));
        List<Long> processes = unit.controlGroup().processes();
        for (Path file : OpenFiles.of(processes).written()) {
            if (!PathRules.isLocal(file.toString()) && !isAccountedFor(file.toString())) {
                addWritten(PathRules.root(file.toString(), false, replicated()), unit.name());
            }
        }
        requireOwners(modules(processes));
    }

    /** Returns the plug-ins that some processes have loaded. */
    private static Set<String> modules(List<Long> processes) {
        Set<String> modules = new TreeSet<>();
        for (long pid : processes.stream().limit(MAX_PROCESSES).toList()) {
            try {
                Files.readAllLines(Path.of("/proc/" + pid + "/maps"), ISO_8859_1).stream()
                        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                        .filter(
                                path ->
                                        path.matches(
                                                "/usr/lib\\w*/(\\w+-linux-\\w+/)?+[^/]+/.*\\.so"))
                        .forEach(modules::add);
            } catch (IOException ended) {
                // Its siblings have loaded the same.
            }
        }
        return modules;
    }

    private void requireOwners(Collection<String> paths) throws IOException {
        draft.packages.addAll(Packages.owners(paths));
    }

    /** Adds what the watch has seen the instance use since it was protected. */
    void fromWatch(UsedPaths seen) throws IOException {
        for (Map.Entry<String, String> written : seen.written().entrySet()) {
            addWritten(written.getKey(), written.getValue());
        }
        addUsed(seen.read().stream().map(Path::of).toList(), Phrase.of("protect.by-start"));
    }

    /**
     * Adds the packages' own directories. In /etc the name has to match too, because a package also
     * lists directories that it shares, such as /etc/logrotate.d.
     *
     * @param words from the names of the application
     */
    void fromPackages(Set<String> packages, Set<String> words) throws IOException {
        List<String> contents = Packages.contents(packages);
        Map<String, Set<String>> owners =
                Packages.ownersByPath(
                        contents.stream()
                                .filter(path -> path.matches("/(etc|var/\\w+|etc/default)/[^/]+"))
                                .toList());
        for (Map.Entry<String, Set<String>> one : owners.entrySet()) {
            String path = one.getKey();
            String name = Path.of(path).getFileName().toString();
            boolean named =
                    name.length() > 2
                            && words.stream()
                                    .anyMatch(
                                            word ->
                                                    name.startsWith(word)
                                                            || word.contains(name)
                                                            || contents.contains(
                                                                    path + "/" + word + ".conf"));
            if (path.startsWith("/var/") ? packages.containsAll(one.getValue()) : named) {
                addData(path, Phrase.of("protect.by-package", one.getValue().iterator().next()));
            }
        }
        // A mail server needs no setting to deliver to the host's accounts.
        boolean deliversMail = contents.contains("/usr/sbin/sendmail");
        if (deliversMail) {
            addData("/var/mail", Phrase.of("protect.by-logins"));
        }
        if (deliversMail || contents.stream().anyMatch(path -> path.startsWith("/etc/pam.d/"))) {
            draft.addText("compare", "/etc/passwd", Phrase.of("protect.by-logins"));
        }
        requireOwners(words.stream().map(word -> "/usr/lib/" + word).toList());
    }

    /** Follows the configuration, and that of what it leads to. Returns all of it. */
    ConfigurationScan fromConfiguration(Collection<String> workingDirectories) throws IOException {
        List<String> lines = new ArrayList<>();
        Set<String> done = new HashSet<>();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            List<String> roots =
                    Stream.concat(
                                    Stream.of(
                                                    draft.values("files"),
                                                    draft.values("compare"),
                                                    base.map(InstanceConfiguration::absoluteFiles)
                                                            .orElse(List.of()),
                                                    base.map(InstanceConfiguration::compare)
                                                            .orElse(List.of()))
                                            .flatMap(List::stream)
                                            .filter(ConfigurationScan::holdsSettings),
                                    workingDirectories.stream()
                                            .filter(
                                                    path ->
                                                            path.matches(
                                                                    "/(opt|srv|usr/local|home)/.+")))
                            .filter(done::add)
                            .toList();
            ConfigurationScan scan = ConfigurationScan.of(roots);
            lines.addAll(scan.lines());
            addUsed(scan.paths(), Phrase.of("protect.by-configuration"));
        }
        return new ConfigurationScan(lines);
    }

    private void addUsed(Collection<Path> paths, Phrase reason) throws IOException {
        List<Path> open = new ArrayList<>();
        for (Path path : paths) {
            if (Files.exists(path)) {
                compareLinks(path, reason);
                if (!isAccountedFor(path.toRealPath().toString())) {
                    open.add(path);
                }
            }
        }
        Set<PathUse> uses = PathUse.of(open);
        Map<String, Set<String>> owners =
                Packages.ownersByPath(
                        uses.stream()
                                .filter(use -> use.kind() != PathUse.Kind.DATA)
                                .map(PathUse::path)
                                .toList());
        for (PathUse use : uses) {
            Set<String> packages = owners.getOrDefault(use.path(), Set.of());
            if (use.kind() == PathUse.Kind.INSTALLED) {
                addInstalled(use, packages);
            } else if (use.kind() == PathUse.Kind.DATA
                    || packages.stream().anyMatch(own::contains)) {
                addData(use.root(replicated()), reason);
            } else if (base.isEmpty() && !isAccountedFor(use.path())) {
                // For an existing instance, the watch compares it.
                draft.compareFound(use.path(), reason);
            }
        }
    }

    /** A web application is served from /usr/share, and has its settings and uploads elsewhere. */
    private void addInstalled(PathUse use, Set<String> packages) throws IOException {
        if (packages.size() == 1) {
            draft.packages.addAll(packages);
            String name = packages.iterator().next();
            if (use.directory()
                    && use.path().equals("/usr/share/" + name)
                    && !isAccountedFor("/etc/" + name)) {
                fromPackages(packages, packages);
            }
        }
    }

    /** The standby needs the links that lead to a path, too. */
    private void compareLinks(Path path, Phrase reason) throws IOException {
        for (Path step = path; step.getNameCount() > 1; step = step.getParent()) {
            String name = step.toString();
            if (Files.isSymbolicLink(step)
                    && !isAccountedFor(name)
                    && !PathRules.isProgram(name)
                    && !PathRules.isLocal(name)
                    && !PathRules.belongsToHost(name)) {
                String target = step.toRealPath().toString();
                if (!PathRules.isLocal(target)
                        && !PathRules.belongsToHost(target)
                        && !target.matches("/var/(\\w+/private/.*|mail)")) {
                    draft.compareFound(name, reason);
                }
            }
        }
    }

    private void addWritten(String path, String unit) throws IOException {
        Phrase reason = Phrase.of("protect.by-write", unit);
        if (PathRules.belongsToHost(path) && !isAccountedFor(path)) {
            draft.refuse("files", Phrase.of("protect.host-file", path, reason, ShellWord.of(path)));
        } else if (PathRules.isProgram(path) && !isAccountedFor(path)) {
            refuseAsUnclear(path, reason);
        } else {
            addData(path, reason);
        }
    }

    /** Replicates a path, unless it does not exist, is local by rule, or is accounted for. */
    void addData(String name, Phrase reason) throws IOException {
        Path path = Path.of(name);
        if (!path.isAbsolute() || !(Files.isDirectory(path) || Files.isRegularFile(path))) {
            return;
        }
        String real = path.toRealPath().toString();
        if (PathRules.isLocal(real)
                || PathRules.isShared(real)
                || PathRules.belongsToHost(real)
                || PathRules.isProgram(real)
                || real.equals("/")
                || isAccountedFor(real)
                || Path.of(real).startsWith(data)
                || Mounts.read().isOffDisk(Path.of(real))
                || servers.stream()
                        .anyMatch(server -> PathRules.within(real, server.directory()))) {
            return;
        }
        compareLinks(path, reason);
        if (PathRules.isUnclear(real) || overlapsDatabase(real)) {
            refuseAsUnclear(real, reason);
        } else if (real.startsWith("/etc/") && isReplicatedByAnother(real)) {
            draft.addText("compare", real, reason);
        } else if (base.stream()
                .flatMap(one -> one.absoluteFiles().stream())
                .noneMatch(part -> PathRules.within(part, real))) {
            draft.addPath(real, reason);
        }
    }

    private void refuseAsUnclear(String path, Phrase reason) {
        draft.refuse("files", Phrase.of("protect.unclear-path", path, reason, ShellWord.of(path)));
    }

    /** Settings that two instances share keep neither from moving alone. */
    boolean isReplicatedByAnother(String path) {
        return instances.stream()
                .filter(one -> !base.equals(Optional.of(one)))
                .flatMap(one -> one.absoluteFiles().stream())
                .anyMatch(theirs -> PathRules.within(path, theirs));
    }

    private List<String> replicated() {
        return Stream.concat(
                        draft.values("files").stream(),
                        instances.stream().flatMap(one -> one.absoluteFiles().stream()))
                .toList();
    }

    private boolean isAccountedFor(String path) {
        return draft.accountsFor(path)
                || base.filter(one -> UsedPaths.isAccountedFor(path, one)).isPresent();
    }

    boolean overlapsDatabase(String path) {
        return Stream.concat(
                        servers.stream().map(InstalledServer::directory),
                        draft.values("database").stream())
                .anyMatch(one -> PathRules.within(one, path) || PathRules.within(path, one));
    }
}
