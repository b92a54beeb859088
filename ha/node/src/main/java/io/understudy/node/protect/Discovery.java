package io.understudy.node.protect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.node.service.Systemctl;
import io.understudy.node.service.SystemdUnit;
import io.understudy.node.service.UnitGate;
import io.understudy.node.survey.Packages;
import io.understudy.os.process.Command;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what an application on this host consists of.
 *
 * @param servers the database servers of this host, adopted or not
 * @param address this node's own
 */
record Discovery(Systemctl systemctl, List<InstalledServer> servers, String address, Draft draft) {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** System and temporary paths, which discovery never replicates. */
    private static final Pattern NOT_DATA =
            Pattern.compile(
                    "/(etc|usr|var|var/lib|var/spool|home|opt|srv|etc/(environment|default|default/locale|sysconfig))?|/(run|tmp|dev|proc|sys|boot|var/(run|lock|tmp|log|cache)|(etc|var/lib)/(understudy|systemd|ssh|network|dpkg|apt))(/.*)?");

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
                    "php",
                    "python3",
                    "ldap");

    void fromProfile(String name, ObjectNode profile) throws IOException, InterruptedException {
        Phrase reason = Phrase.of("protect.by-profile", name);
        profile.path("packages").forEach(one -> draft.packages.add(one.asText()));
        draft.memorySchema = profile.path("convert-memory-tables").asText();
        draft.instance.setAll(
                Profiles.instanceKeys(profile)
                        .remove(List.of("services", "databases", "files", "jobs", "compare")));
        for (JsonNode service : profile.path("services")) {
            String unit = service.path("unit").asText();
            if (unit.isEmpty()
                    || Draft.isCritical(service)
                    || isInUse(systemctl.show(unit, LIMIT))) {
                draft.addService((ObjectNode) service, reason);
            } else {
                draft.warn("protect.left-out", unit);
            }
        }
        profile.path("databases").forEach(one -> draft.addDatabase((ObjectNode) one, reason));
        for (JsonNode files : profile.path("files")) {
            String path = files.path("path").asText();
            if (!path.startsWith("/") || Files.exists(Path.of(path))) {
                draft.addFiles(files, reason);
            } else {
                draft.warn("protect.left-out", path);
            }
        }
        for (String key : List.of("jobs", "compare")) {
            profile.path(key).forEach(one -> draft.addText(key, one.asText(), reason));
        }
    }

    static boolean isInUse(SystemdUnit unit) {
        return unit.serves() || unit.get("ActiveState").equals("activating");
    }

    void fromUnit(SystemdUnit unit) throws IOException, InterruptedException {
        SortedMap<Integer, String> listeners =
                OpenResources.of(unit.controlGroup().processes()).listeners();
        Phrase named = Phrase.of("protect.by-user");
        for (InstalledServer server : servers) {
            if (listeners.containsKey(server.port())) {
                draft.addDatabase(Draft.database(server), named);
                return;
            }
        }
        draft.addUnit(unit.name(), true, named);
        listeners.entrySet().stream()
                .filter(one -> one.getValue().isEmpty() || OpenResources.isLoopback(one.getValue()))
                .findFirst()
                .ifPresent(
                        one ->
                                draft.setProbe(
                                        GroupTrees.object()
                                                .put(
                                                        "tcp",
                                                        (one.getValue().isEmpty()
                                                                        ? "127.0.0.1"
                                                                        : one.getValue())
                                                                + ":"
                                                                + one.getKey()),
                                        Phrase.of("protect.by-socket")));
        if (!listeners.isEmpty() && !listeners.containsValue("")) {
            draft.warn("protect.bound", unit.name(), listeners.get(listeners.firstKey()));
        }
        addDirectories(unit);
        Set<String> packages =
                Packages.owners(
                        unit.get("UnitFileState").equals("generated")
                                ? unit.programs()
                                : unit.list("FragmentPath"));
        draft.packages.addAll(packages);
        for (String name : packages) {
            fromPackage(name);
        }
        for (String parent : List.of("/etc/", "/var/lib/")) {
            addPath(parent + Draft.nameOf(unit.name()), Phrase.of("protect.by-name"));
        }
    }

    private void addDirectories(SystemdUnit unit) throws IOException {
        Map<String, String> parents =
                new TreeMap<>(
                        Map.of(
                                "ConfigurationDirectory",
                                "/etc/",
                                "StateDirectory",
                                "/var/lib/",
                                "EnvironmentFiles",
                                "",
                                "ReadWritePaths",
                                ""));
        for (Map.Entry<String, String> property : parents.entrySet()) {
            for (String value : unit.list(property.getKey())) {
                addPath(
                        property.getValue() + value.replaceAll("^[-+]+|:.*", ""),
                        Phrase.of("protect.by-unit", property.getKey(), unit.name()));
            }
        }
    }

    /**
     * A package also lists directories that it shares, such as /etc/logrotate.d, so the name has to
     * match too.
     */
    private void fromPackage(String name) throws IOException, InterruptedException {
        Phrase reason = Phrase.of("protect.by-package", name);
        List<String> words =
                Stream.of(name.split("-"))
                        .filter(word -> word.length() > 2 && !GENERIC_WORDS.contains(word))
                        .toList();
        for (String path : Packages.contents(List.of(name))) {
            String file = Path.of(path).getFileName().toString();
            if (path.startsWith("/etc/cron.d/")) {
                if (!file.startsWith(".") && Files.exists(UnitGate.cronContent(path))) {
                    draft.addText("jobs", path, reason);
                }
            } else if (path.matches(".*/systemd/system/[^@]*\\.(timer|service)")) {
                addSibling(systemctl.show(file, LIMIT), reason);
            } else if (!path.contains("/systemd/")
                    && words.stream()
                            .anyMatch(word -> file.startsWith(word) || word.startsWith(file))) {
                addPath(path, reason);
            }
        }
        // Its installation script, or a package that it depends on, may have made these.
        for (String word : words.stream().limit(1).toList()) {
            addPath("/etc/" + word, Phrase.of("protect.by-name"));
            addPath("/var/lib/" + word, Phrase.of("protect.by-name"));
        }
    }

    private void addSibling(SystemdUnit unit, Phrase reason) throws IOException {
        if (unit.name().endsWith(".timer") && unit.serves()) {
            draft.addText("jobs", unit.name(), reason);
        } else if (unit.get("SubState").equals("running")
                && !draft.units().contains(unit.get("Id"))) {
            draft.addUnit(unit.get("Id"), false, reason);
            addDirectories(unit);
        }
    }

    private void addPath(String path, Phrase reason) throws IOException {
        if (path.startsWith("/")
                && (Files.isDirectory(Path.of(path)) || Files.isRegularFile(Path.of(path)))) {
            String real = Path.of(path).toRealPath().toString();
            if (!NOT_DATA.matcher(real).matches() && !overlapsDatabase(real)) {
                draft.addPath(real, reason);
            }
        }
    }

    boolean overlapsDatabase(String path) {
        return Stream.concat(
                        servers.stream().map(InstalledServer::directory),
                        draft.values("database").stream())
                .anyMatch(one -> Draft.within(one, path) || Draft.within(path, one));
    }

    /**
     * Looks at the running units: for their database, and for what would not survive a failover.
     */
    void observe(boolean findDatabase) throws IOException, InterruptedException {
        for (String name : draft.units()) {
            SystemdUnit unit = systemctl.show(name, LIMIT);
            if (unit.unfit().isEmpty() && !isInUse(unit)) {
                draft.refuse("application", Phrase.of("protect.not-running", name));
            }
            OpenResources open = OpenResources.of(unit.controlGroup().processes());
            servers.stream()
                    .filter(
                            server ->
                                    findDatabase
                                            && draft.values("database").isEmpty()
                                            && open.connectsTo(server, address))
                    .findFirst()
                    .ifPresent(
                            server ->
                                    draft.addDatabase(
                                            Draft.database(server),
                                            Phrase.of("protect.by-connection", name)));
            for (Path file : open.written()) {
                if (draft.replicates(file.toString())) {
                    if (isDatabaseFile(file)) {
                        draft.warn("protect.file-database", file);
                    }
                } else if (!NOT_DATA.matcher(file.toString()).matches()) {
                    draft.warn("protect.writes-elsewhere", name, file.getParent());
                }
            }
        }
        if (findDatabase && draft.values("database").isEmpty()) {
            servers.forEach(server -> draft.warn("protect.database-unused", server.directory()));
        }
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
    }

    private static boolean isDatabaseFile(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return file.getFileName().toString().contains("leases")
                    || new String(in.readNBytes(6), ISO_8859_1).equals("SQLite");
        } catch (IOException gone) {
            return false;
        }
    }
}
