package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.time.DurationText;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.host.file.AccountDatabase;
import io.understudy.host.packages.Packages;
import io.understudy.host.process.OpenFiles;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.pairing.InstalledUnits;
import io.understudy.node.paths.ConfigurationScan;
import io.understudy.node.paths.PathRules;
import io.understudy.node.service.Systemctl;
import io.understudy.node.service.SystemdUnit;
import io.understudy.os.process.Command;
import io.understudy.storage.registry.InstalledServers;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what an application on this host consists of, and drafts its instance. It changes nothing.
 */
final class Discovery {

    private static final Duration LIMIT = UnitDiscovery.LIMIT;
    private static final Phrase BY_USER = Phrase.of("protect.by-user");
    private static final Set<String> GENERIC_WORDS =
            Set.of(
                    "server",
                    "common",
                    "daemon",
                    "service",
                    "agent",
                    "core",
                    "mysql",
                    "pgsql",
                    "postgresql",
                    "python",
                    "open");

    private final ProtectContext context;
    private final ProtectRequest request;
    private final Draft draft;
    private final Systemctl systemctl;
    private final List<InstanceConfiguration> instances;
    private final UnitDiscovery units;
    private final List<InstalledServer> servers = new ArrayList<>();

    /** The packages of the units, with those from the same sources. */
    private final Set<String> packages = new TreeSet<>();

    /** The units that were named or found, and whose packages are searched for more. */
    private final List<SystemdUnit> unprofiled = new ArrayList<>();

    private ObjectNode profile = GroupTrees.object();
    private Phrase byProfile = BY_USER;

    Discovery(ProtectContext context, ProtectRequest request, Draft draft) {
        this.context = context;
        this.request = request;
        this.draft = draft;
        this.systemctl = context.systemctl();
        this.instances =
                context.instances().filter(one -> one.concerns(context.node().name())).toList();
        this.units =
                new UnitDiscovery(
                        systemctl,
                        draft,
                        instances.stream()
                                .flatMap(
                                        one ->
                                                Stream.concat(
                                                        one.units().stream(), one.jobs().stream()))
                                .collect(Collectors.toSet()));
    }

    /** Examines this host, and returns the instance that the application has to join. */
    Optional<InstanceConfiguration> run() throws IOException, InterruptedException {
        servers.addAll(InstalledServers.below(Path.of("/var/lib")));
        instances.stream()
                .flatMap(one -> one.databases().stream())
                .forEach(
                        one ->
                                one.adoption()
                                        .ifPresent(
                                                adopted ->
                                                        servers.add(
                                                                new InstalledServer(
                                                                        ConfigSyntax.of(
                                                                                one.engine()),
                                                                        adopted.directory(),
                                                                        one.port()))));
        listed(request.without()).forEach(draft.without::add);
        listed(request.mirror()).map(Discovery::normal).forEach(draft.mirrored::add);
        listed(request.copy()).map(Discovery::normal).forEach(draft.copied::add);
        listed(request.local()).forEach(path -> draft.addText("local", normal(path), BY_USER));
        listed(request.compare()).forEach(path -> draft.addText("compare", normal(path), BY_USER));
        listed(request.jobs()).forEach(job -> draft.addText("jobs", job, BY_USER));
        try {
            identify();
            for (String unit : listed(request.units()).toList()) {
                addNamedUnit(unit);
            }
            if (request.probe() != null) {
                draft.setProbe(GroupTrees.json(request.probe()), BY_USER);
            }
            examine();
        } catch (PhrasedIOException e) {
            draft.refuse("application", Phrase.cause(e));
        }
        return joined();
    }

    private static Stream<String> listed(List<String> values) {
        return Stream.ofNullable(values).flatMap(List::stream).map(String::valueOf);
    }

    private static String normal(String path) {
        return path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }

    /** Returns the instance that the request names in the place of an application. */
    private Optional<InstanceConfiguration> named() {
        return request.extendedInstance(instances.stream());
    }

    private Optional<InstanceConfiguration> joined() {
        return named().or(() -> instances.stream().filter(draft::sharesWith).findFirst())
                .or(
                        () ->
                                context.instances()
                                        .filter(one -> one.name().value().equals(request.name()))
                                        .findFirst());
    }

    private void identify() throws IOException, InterruptedException {
        String application = request.label();
        Map<String, Path> profiles = Profiles.ofHost().list();
        if (request.command() != null) {
            draft.addService(
                    GroupTrees.object()
                            .put("name", application)
                            .put("kind", "process")
                            .set("start", GroupTrees.json(request.command())),
                    BY_USER);
            draft.knowsDatabase = true;
            draft.warn("protect.stop-process", context.node().name());
        } else if (request.profile() != null) {
            fromProfile(Profiles.read(application, request.profile()), BY_USER);
        } else if (named().isPresent()) {
            draft.knowsDatabase = true;
        } else if (profiles.containsKey(application)) {
            fromProfile(
                    Profiles.read(profiles.get(application)),
                    Phrase.of("protect.by-profile", application));
        } else {
            addNamedUnit(application);
        }
    }

    private void fromProfile(ObjectNode read, Phrase reason)
            throws IOException, InterruptedException {
        systemctl.requireRunning(LIMIT);
        profile = read;
        byProfile = reason;
        profile.path("packages").forEach(one -> draft.packages.add(one.asText()));
        draft.memorySchema = profile.path("convert-memory-tables").asText();
        draft.knowsDatabase = profile.has("databases");
        draft.instance.setAll(
                Profiles.instanceKeys(profile)
                        .remove(
                                List.of(
                                        "services",
                                        "databases",
                                        "files",
                                        "mirror",
                                        "jobs",
                                        "compare",
                                        "local")));
        if (profile.get("mirror") instanceof ObjectNode mirror) {
            // Such a profile has decided for each of its paths.
            profile.path("files").findValuesAsText("path").stream()
                    .filter(path -> !draft.mirrored.contains(path))
                    .forEach(draft.copied::add);
            for (JsonNode path : mirror.path("paths")) {
                profile.withArrayProperty("files").addObject().put("path", normal(path.asText()));
            }
            draft.mirrorKeys.setAll(mirror.deepCopy().remove(List.of("paths")));
        }
        List<String> leftOut = new ArrayList<>();
        for (JsonNode service : profile.path("services")) {
            if (!units.addFromProfile((ObjectNode) service, reason)) {
                leftOut.add(service.path("unit").asText());
            }
        }
        if (draft.values("service").isEmpty()) {
            throw new PhrasedIOException(
                    "protect.not-running", profile.at("/services/0/unit").asText());
        }
        profile.path("databases").forEach(one -> draft.addDatabase((ObjectNode) one, reason));
        for (JsonNode job : profile.path("jobs")) {
            if (!units.addJob(job.asText(), reason)) {
                leftOut.add(job.asText());
            }
        }
        profile.path("files")
                .valueStream()
                .map(one -> one.path("path").asText())
                .filter(Discovery::isAbsent)
                .forEach(leftOut::add);
        if (!leftOut.isEmpty()) {
            draft.warn("protect.left-out", String.join(", ", leftOut));
        }
    }

    private static boolean isAbsent(String path) {
        return path.startsWith("/") && !Files.exists(Path.of(path));
    }

    private void addNamedUnit(String given) throws IOException, InterruptedException {
        systemctl.requireRunning(LIMIT);
        String name = given.replaceFirst("(\\.service)?$", ".service");
        if (!name.matches("\\w[\\w:.\\\\-]*(@[\\w:.\\\\-]+)?\\.service")
                || systemctl.show(name, LIMIT).get("LoadState").equals("not-found")) {
            throw new PhrasedIOException(
                    "protect.unknown",
                    given,
                    context.node().name(),
                    String.join(", ", Profiles.ofHost().list().keySet()));
        }
        for (SystemdUnit unit : units.resolve(name)) {
            if (InstalledUnits.belongsToHost(unit.name())) {
                throw new PhrasedIOException("protect.host-unit", unit.name());
            }
            OpenResources open = OpenResources.of(unit.controlGroup().processes());
            Optional<InstalledServer> server =
                    servers.stream()
                            .filter(one -> open.listeners().containsKey(one.port()))
                            .findFirst();
            if (server.isPresent()) {
                draft.addDatabase(Draft.database(server.get()), BY_USER);
                continue;
            }
            draft.addUnit(unit.name(), true, BY_USER);
            ProbeDiscovery.choose(open.listeners())
                    .ifPresent(
                            probe ->
                                    draft.setProbe(
                                            unit.name(), probe, Phrase.of("protect.by-socket")));
            if (!open.bound().isEmpty()
                    && open.bound().stream().allMatch(OpenResources::isLoopback)) {
                draft.warn(
                        "protect.bound",
                        unit.name(),
                        open.listeners().get(open.listeners().firstKey()));
            }
            unprofiled.add(unit);
        }
    }

    private void examine() throws IOException, InterruptedException {
        DatabaseDiscovery databases =
                new DatabaseDiscovery(draft, servers, context.node().address());
        if (request.database() != null) {
            databases.choose((ObjectNode) GroupTrees.json(request.database()), BY_USER);
        }
        Optional<InstanceConfiguration> base = joined();
        PathDiscovery paths =
                new PathDiscovery(
                        draft, servers, context.data().toAbsolutePath(), instances, base, packages);
        addListedPaths(paths);
        Map<String, SystemdUnit> examined = new LinkedHashMap<>();
        ConfigurationScan settings;
        do {
            examineNewUnits(paths, base, examined);
            settings =
                    paths.fromConfiguration(
                            examined.values().stream()
                                    .map(
                                            unit ->
                                                    unit.get("WorkingDirectory")
                                                            .replaceFirst("^[-!]", ""))
                                    .toList());
            if (!unprofiled.isEmpty()) {
                units.fromSockets(settings);
            }
        } while (!examined.keySet().containsAll(draft.units()));
        if (base.isPresent()) {
            context.surveys().paths().scan(base.get(), false);
            paths.fromWatch(context.surveys().paths().unaccounted(base.get()));
        }
        if (!draft.units().isEmpty()) {
            findJobs(examined.values());
            Profiles.ofHost()
                    .requirements(profile, draft.units())
                    .forEach(unmet -> draft.refuse("application", unmet));
        }
        if (request.database() == null && named().isEmpty() && draft.values("database").isEmpty()) {
            databases.find(List.copyOf(examined.values()), settings);
        }
        leaveOutDeselected();
        warnOfContents(examined.values());
    }

    /** The user's paths come first, so that the profile's do not override them. */
    private void addListedPaths(PathDiscovery paths) throws IOException {
        for (String path :
                Stream.of(request.files(), request.extraFiles(), request.mirror(), request.copy())
                        .flatMap(Discovery::listed)
                        .filter(path -> !path.equals("all"))
                        .map(Discovery::normal)
                        .toList()) {
            if (!path.startsWith("/") || paths.overlapsDatabase(path)) {
                draft.refuse("files", Phrase.of("protect.bad-path", path));
            } else {
                draft.addPath(path, BY_USER);
                draft.listed.add(path);
            }
        }
        List<String> chosen =
                Stream.concat(draft.values("local").stream(), draft.values("compare").stream())
                        .toList();
        for (JsonNode files : profile.path("files")) {
            String path = files.path("path").asText();
            if (path.startsWith("/etc/") && paths.isReplicatedByAnother(path)) {
                draft.addText("compare", path, byProfile);
            } else if (!isAbsent(path)
                    && chosen.stream().noneMatch(outer -> PathRules.within(path, outer))) {
                draft.addFiles(files, byProfile);
                draft.listed.add(path);
            }
        }
        for (String key : List.of("compare", "local")) {
            profile.path(key)
                    .valueStream()
                    .map(JsonNode::asText)
                    .filter(path -> !chosen.contains(path) && !draft.values("files").contains(path))
                    .forEach(path -> draft.addText(key, path, byProfile));
        }
    }

    /** Examines each unit once; its packages may have further ones. */
    private void examineNewUnits(
            PathDiscovery paths,
            Optional<InstanceConfiguration> base,
            Map<String, SystemdUnit> examined)
            throws IOException, InterruptedException {
        boolean searching = !unprofiled.isEmpty();
        for (String name :
                Stream.concat(
                                draft.units().stream(),
                                named().stream().flatMap(one -> one.units().stream()))
                        .toList()) {
            if (examined.containsKey(name)) {
                continue;
            }
            SystemdUnit unit = systemctl.show(name, LIMIT);
            examined.put(name, unit);
            boolean isNew = base.filter(one -> one.units().contains(name)).isEmpty();
            if (isNew
                    && unit.unfit().isEmpty()
                    && !UnitDiscovery.isInUse(unit)
                    && unit.list("TriggeredBy").isEmpty()) {
                draft.refuse("application", Phrase.of("protect.not-running", name));
            }
            Set<String> owners = UnitDiscovery.packagesOf(unit);
            Set<String> related = Packages.withSiblings(owners);
            draft.packages.addAll(owners);
            packages.addAll(related);
            paths.fromUnit(unit);
            if (isNew) {
                units.addTriggers(unit);
            }
            if (searching
                    && isNew
                    && profile.path("services").findValuesAsText("unit").stream()
                            .noneMatch(name::equals)) {
                Set<String> words = words(unit, owners);
                paths.fromPackages(related, words);
                units.fromPackages(related, true);
                for (String word : words) {
                    paths.addData("/etc/" + word, Phrase.of("protect.by-name"));
                    paths.addData("/var/lib/" + word, Phrase.of("protect.by-name"));
                }
            }
        }
    }

    /** Returns the names by which the directories of a unit may go. */
    private static Set<String> words(SystemdUnit unit, Set<String> owners) throws IOException {
        String name = unit.name().replaceFirst("(@.*)?\\.service$", "");
        Set<String> words = new TreeSet<>(Set.of(name));
        Stream.concat(owners.stream(), Packages.sources(owners).stream())
                .map(one -> one.replaceFirst("[-\\d].*", ""))
                .flatMap(word -> Stream.of(word, word.replaceFirst("^open(?=.{4})", "")))
                .filter(word -> word.length() > 2 && !GENERIC_WORDS.contains(word))
                .forEach(words::add);
        return words;
    }

    private void findJobs(Collection<SystemdUnit> all) throws IOException, InterruptedException {
        Set<String> users = new TreeSet<>();
        for (SystemdUnit unit : all) {
            users.add(unit.get("User"));
            OpenFiles.of(unit.controlGroup().processes()).users().stream()
                    .filter(id -> id < PathRules.FIRST_LOGIN_ID)
                    .forEach(id -> AccountDatabase.USERS.name(id).ifPresent(users::add));
        }
        users.removeAll(Set.of("", "root"));
        if (request.profile() == null) {
            units.fromCron(users);
            // Such as certbot, which renews the certificates in its directory.
            Set<String> others =
                    Packages.owners(
                            draft.values("files").stream()
                                    .filter(path -> path.matches("/etc/[^/]+"))
                                    .toList());
            others.removeAll(packages);
            units.fromPackages(others, false);
        }
    }

    /** The wizard sends the paths that the user has kept; the others are local then. */
    private void leaveOutDeselected() {
        if (request.files() != null) {
            List<String> kept =
                    Stream.concat(listed(request.files()), listed(request.extraFiles()))
                            .map(Discovery::normal)
                            .toList();
            List<String> dropped =
                    draft.values("files").stream().filter(path -> !kept.contains(path)).toList();
            draft.removePaths(dropped::contains);
            dropped.forEach(path -> draft.addText("local", path, BY_USER));
            kept.forEach(path -> draft.addPath(path, BY_USER));
        }
    }

    private void warnOfContents(Collection<SystemdUnit> all) throws IOException {
        String address = context.node().address();
        for (String path :
                draft.values("files").stream().filter(one -> one.startsWith("/etc/")).toList()) {
            Command.of("grep", "-rlwFI", "--exclude-dir=.understudy*", "--", address, path)
                    .ignoreErrors()
                    .run(LIMIT)
                    .output()
                    .lines()
                    .limit(5)
                    .forEach(file -> draft.warn("protect.own-address", file, address));
        }
        String limits =
                all.stream()
                        .filter(unit -> draft.units().contains(unit.name()))
                        .map(unit -> unit.name() + " " + DurationText.format(unit.stopLimit()))
                        .collect(Collectors.joining(", "));
        if (!limits.isEmpty()) {
            draft.warn("protect.stop-limits", limits);
        }
    }
}
