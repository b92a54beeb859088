package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupManifest;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.join.HostFile;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.core.config.parse.Scalars;
import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the small files that a node needs beside the replicated documents. For one use. */
final class HostFileCollector {

    private static final long MAX_FILE_BYTES = 1 << 20;
    private static final long MAX_TOTAL_BYTES = 3 << 20;
    private static final int MAX_FILES = 1000;
    private static final int MAX_DEPTH = 4;
    private static final Set<String> SERVICES = Set.of("radius", "devices", "licences", "presence");

    /** The host file identifies one machine; the data directory holds only working files. */
    private static final Pattern FILE_KEY =
            Pattern.compile(
                    "(?!data\\.directory|licences\\.host-file).*(-files?|-directory|\\.templates)");

    /** A line of PostgreSQL's settings that names a file or a directory of files. */
    private static final Pattern DATABASE_FILE =
            Pattern.compile(
                    "(?im)^[ \\t]*(include(?:_if_exists|_dir)?|ssl_\\w+_file|ssl_crl_dir"
                            + "|krb_server_keyfile)(?:[ \\t]*=[ \\t]*|[ \\t]+|(?='))"
                            + "(?:'((?:[^'\\n]|'')*)'|([^\\s#']+))");

    private static final Path UNITS = Path.of("/etc/systemd/system");

    private final NodeAccess node;
    private final Path data;
    private final Map<Path, HostFile> files = new LinkedHashMap<>();
    private final Set<String> skipped = new TreeSet<>();
    private long bytes;

    HostFileCollector(NodeAccess node) {
        this.node = node;
        this.data = node.data().toAbsolutePath().normalize();
    }

    BackupManifest.Host collect(Path nodeFile, Path secretFile) {
        addIfPresent(data.resolve("token"));
        addIfPresent(data.resolve("access").resolve("own"));
        Map<String, String> properties =
                NodeFile.toProperties(node.node().asWrittenFor(node.node().name()));
        Optional.ofNullable(properties.get("cluster.fence-options-file"))
                .ifPresent(options -> add(nodeFile.resolveSibling(options)));
        List<InstanceConfiguration> instances =
                node.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .filter(instance -> instance.concerns(node.node().name()))
                        .toList();
        instances.forEach(this::addInstance);
        // Last, because they may be too large, and must not crowd out the keys.
        instances.forEach(
                instance -> instance.compare().forEach(path -> addCompared(Path.of(path))));
        return new BackupManifest.Host(
                properties,
                nodeFile.toString(),
                secretFile.toString(),
                data.toString(),
                List.copyOf(files.values()),
                List.copyOf(skipped),
                skipped.stream().filter(file -> !Files.notExists(Path.of(file))).toList());
    }

    private void addInstance(InstanceConfiguration instance) {
        instance.jobs().forEach(this::addJob);
        instance.publish().dns().ifPresent(dns -> add(data.resolve(dns.keyFile())));
        for (ServiceConfiguration service : instance.services()) {
            service.container()
                    .flatMap(ContainerConfiguration::environmentFile)
                    .ifPresent(file -> add(data.resolve(file)));
            service.runBy()
                    .filter(any -> service.kind() == ServiceKind.SYSTEMD)
                    .ifPresent(this::addUnit);
            settingsFile(service.start()).ifPresent(file -> addSettings(data.resolve(file)));
            if (service.probe() instanceof Probe.Jdbc probe) {
                probe.passwordFile().ifPresent(file -> add(data.resolve(file)));
            }
        }
        for (DatabaseConfiguration database : instance.databases()) {
            Path home = data.resolve("databases/" + instance.name() + "/" + database.name());
            Path local = home.resolve("settings").resolve("local.conf");
            if (Files.exists(local)) {
                addDatabaseSettings(local, home.resolve("data"));
            }
        }
        if (instance.copies().isPresent()) {
            CopyPlan plan = instance.copies().get();
            plan.keyFile().ifPresent(file -> add(data.resolve(file)));
            for (ColdDatabase database : plan.databases()) {
                database.passwordFile().ifPresent(file -> add(data.resolve(file)));
            }
        }
    }

    /** Adds what the site has written of a unit. The rest comes with its package. */
    private void addUnit(String unit) {
        for (String name : new TreeSet<>(List.of(unit, unit.replaceFirst("@.*\\.", "@.")))) {
            if (Files.isRegularFile(UNITS.resolve(name))) {
                add(UNITS.resolve(name));
            }
            addIfPresent(UNITS.resolve(name + ".d"));
        }
        // The node writes its own drop-ins again.
        files.keySet()
                .removeIf(
                        file ->
                                file.startsWith(UNITS)
                                        && file.getNameCount() > UNITS.getNameCount() + 1
                                        && file.getFileName()
                                                .toString()
                                                .matches("(zz-)?understudy.*"));
    }

    private void addJob(String job) {
        Path content = job.startsWith("/") ? node.cronJobContent(job) : null;
        if (content == null) {
            addUnit(job);
        } else if (Files.exists(content) && add(content)) {
            files.computeIfPresent(
                    content,
                    (same, file) ->
                            new HostFile(job, file.permissions(), file.base64(), file.owner()));
        }
    }

    /** Adds all of it or nothing. It is not restored in place, where a new host has its own. */
    private void addCompared(Path path) {
        Set<Path> before = Set.copyOf(files.keySet());
        long bytesBefore = bytes;
        if (Files.exists(path) && !add(path)) {
            files.keySet().retainAll(before);
            bytes = bytesBefore;
        }
        files.replaceAll(
                (file, saved) ->
                        before.contains(file)
                                ? saved
                                : new HostFile(
                                        BackupManifest.COMPARED + file,
                                        saved.permissions(),
                                        saved.base64(),
                                        null));
    }

    /**
     * Adds a file of PostgreSQL's settings, those that it includes, and the keys that they name.
     *
     * @param base the server's data directory, whose files are in the base backup
     */
    private void addDatabaseSettings(Path file, Path base) {
        if (files.containsKey(file) || !add(file)) {
            return;
        }
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            for (MatchResult line : DATABASE_FILE.matcher(text).results().toList()) {
                String key = line.group(1).toLowerCase(Locale.ROOT);
                String name =
                        line.group(3) != null ? line.group(3) : line.group(2).replace("''", "'");
                Path from = key.startsWith("include") ? file.getParent() : base;
                Path named = from.resolve(name.replaceFirst("^FILE:", "")).normalize();
                if (!name.isEmpty() && !named.startsWith(base)) {
                    addDatabaseFile(key, named, base);
                }
            }
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            skipped.add(file.toString());
        }
    }

    private void addDatabaseFile(String key, Path named, Path base) throws IOException {
        if (key.equals("include_dir") && Files.isDirectory(named)) {
            try (DirectoryStream<Path> parts = Files.newDirectoryStream(named, "[!.]*.conf")) {
                parts.forEach(part -> addDatabaseSettings(part, base));
            }
        } else if (!key.startsWith("include")) {
            add(named);
        } else if (!key.equals("include_if_exists") || Files.exists(named)) {
            addDatabaseSettings(named, base);
        }
    }

    /** Returns the properties file in the start command of a built-in service. */
    private static Optional<String> settingsFile(List<String> start) {
        for (int i = 1; i + 1 < start.size(); i++) {
            if (SERVICES.contains(start.get(i))
                    && start.get(i - 1).matches("(.*/)?understudy|io\\.understudy\\.cli\\.Main")) {
                String option = start.get(i + 1);
                if (option.startsWith("--config=")) {
                    return Optional.of(option.substring("--config=".length()));
                }
                if (option.equals("--config") && i + 2 < start.size()) {
                    return Optional.of(start.get(i + 2));
                }
            }
        }
        return Optional.empty();
    }

    private void addSettings(Path file) {
        if (!add(file)) {
            return;
        }
        Properties settings = new Properties();
        try {
            settings.load(new StringReader(TextDecoder.lenient(Files.readAllBytes(file))));
            for (String key : new TreeSet<>(settings.stringPropertyNames())) {
                if (FILE_KEY.matcher(key).matches()) {
                    addNamed(file, key, settings.getProperty(key));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            skipped.add(file.toString());
        }
    }

    private void addNamed(Path settings, String key, String value) throws IOException {
        String named = value.replace("${UNDERSTUDY_NODE}", node.node().name().value());
        for (String name : key.endsWith("-files") ? named.split(",") : new String[] {named}) {
            Path file = settings.resolveSibling(Lookalikes.bare(name));
            if (!name.isBlank() && add(file) && key.equals("radius.proxy-file")) {
                YamlDocument.parse(TextDecoder.lenient(Files.readAllBytes(file)))
                        .value()
                        .ifPresentOrElse(
                                yaml -> addSecretFiles(file, yaml.tree()),
                                () -> skipped.add(file + ": secret-file"));
            }
        }
    }

    private void addSecretFiles(Path proxyFile, Object tree) {
        if (tree instanceof Map<?, ?> map) {
            Scalars.text(map.get("secret-file"))
                    .ifPresent(name -> add(proxyFile.resolveSibling(name)));
            map.values().forEach(below -> addSecretFiles(proxyFile, below));
        }
    }

    private void addIfPresent(Path path) {
        if (Files.exists(path)) {
            add(path);
        }
    }

    /** Adds a file or the files of a directory, and returns whether that was possible. */
    private boolean add(Path named) {
        Path path = named.normalize();
        try (Stream<Path> tree = Files.walk(path, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file :
                    (Iterable<Path>) tree.filter(Predicate.not(Files::isDirectory))::iterator) {
                if (!files.containsKey(file)) {
                    files.put(file, read(file));
                }
            }
            return true;
        } catch (IOException | UncheckedIOException e) {
            skipped.add(path.toString());
            return false;
        }
    }

    private HostFile read(Path file) throws IOException {
        long size = Files.size(file);
        if (!Files.isRegularFile(file)
                || size > MAX_FILE_BYTES
                || bytes + size > MAX_TOTAL_BYTES
                || files.size() >= MAX_FILES) {
            throw new PhrasedIOException("backup.not-a-small-file", file);
        }
        bytes += size;
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
        PosixFileAttributes usual = Files.readAttributes(data, PosixFileAttributes.class);
        // Such as a key that only the databases' account may read.
        String owner = owner(attributes).equals(owner(usual)) ? null : owner(attributes);
        return HostFile.of(
                        (file.startsWith(data) ? data.relativize(file) : file).toString(),
                        PosixFilePermissions.toString(attributes.permissions()),
                        Files.readAllBytes(file))
                .ownedBy(owner);
    }

    private static String owner(PosixFileAttributes attributes) {
        return attributes.owner().getName() + ":" + attributes.group().getName();
    }
}
