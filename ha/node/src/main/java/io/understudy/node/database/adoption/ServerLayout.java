package io.understudy.node.database.adoption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Engine;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Account;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a site's database server lies on this host.
 *
 * @param data the data directory, without symbolic links
 * @param programs the directory of the server program
 * @param unit the systemd unit that started it, if one is known
 * @param account the owner of the data; empty if this node is not root
 */
public record ServerLayout(
        Path data,
        Path configFile,
        Path programs,
        Optional<String> unit,
        Optional<Account> account) {

    private static final Path DEBIAN_CLUSTERS = Path.of("/etc/postgresql");
    private static final Pattern RED_HAT_DATA = Pattern.compile("/var/lib/pgsql(?:/(\\d+))?/data");

    /** Completes the group file's keys from the distribution's layout. */
    public static ServerLayout detect(DatabaseConfiguration database) throws IOException {
        Adoption adoption = database.adoption().orElseThrow();
        Path named = Path.of(adoption.directory());
        Path data = Files.exists(named) ? named.toRealPath() : named;
        return database.engine() == Engine.MARIADB
                ? mariadb(adoption, data)
                : postgresql(adoption, data);
    }

    private static ServerLayout mariadb(Adoption adoption, Path data) throws IOException {
        Path debian = Path.of("/etc/mysql/my.cnf");
        Path usual = Files.exists(debian) ? debian : Path.of("/etc/my.cnf");
        return new ServerLayout(
                data,
                adoption.configFile().map(Path::of).orElse(usual),
                adoption.programs()
                        .map(Path::of)
                        .orElseGet(() -> holding("mariadbd", "/usr/libexec", "/usr/sbin")),
                adoption.configFile().isEmpty()
                        ? adoption.unit().or(() -> Optional.of("mariadb.service"))
                        : adoption.unit(),
                owner(data, "mysql"));
    }

    private static ServerLayout postgresql(Adoption adoption, Path data) throws IOException {
        Path configFile =
                adoption.configFile().isPresent()
                        ? Path.of(adoption.configFile().get())
                        : debianConfiguration(data).orElse(data.resolve("postgresql.conf"));
        Path versionFile = data.resolve("PG_VERSION");
        String major = Files.exists(versionFile) ? Files.readString(versionFile).strip() : "";
        Path programs =
                holding(
                        "postgres",
                        "/usr/lib/postgresql/" + major + "/bin",
                        "/usr/pgsql-" + major + "/bin",
                        "/usr/bin");
        return new ServerLayout(
                data,
                configFile,
                adoption.programs().map(Path::of).orElse(programs),
                adoption.unit().or(() -> postgresqlUnit(configFile, adoption.directory())),
                owner(data, "postgres"));
    }

    private static Optional<Path> debianConfiguration(Path data) throws IOException {
        if (!Files.isDirectory(DEBIAN_CLUSTERS) || !Files.exists(data)) {
            return Optional.empty();
        }
        Pattern setting = Pattern.compile("(?m)^\\s*data_directory\\s*=?\\s*'([^']+)'");
        try (Stream<Path> files = Files.walk(DEBIAN_CLUSTERS, 3)) {
            for (Path file : files.filter(one -> one.endsWith("postgresql.conf")).toList()) {
                Matcher found = setting.matcher(Files.readString(file, ISO_8859_1));
                if (found.find()
                        && Files.exists(Path.of(found.group(1)))
                        && Files.isSameFile(Path.of(found.group(1)), data)) {
                    return Optional.of(file);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> postgresqlUnit(Path configFile, String data) {
        if (configFile.startsWith(DEBIAN_CLUSTERS) && configFile.getNameCount() == 5) {
            return Optional.of(
                    "postgresql@%s-%s.service"
                            .formatted(configFile.getName(2), configFile.getName(3)));
        }
        Matcher redHat = RED_HAT_DATA.matcher(data);
        if (!redHat.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                "postgresql" + (redHat.group(1) == null ? "" : "-" + redHat.group(1)) + ".service");
    }

    /** Returns the first directory that has the program, or else the last one. */
    private static Path holding(String program, String... directories) {
        return Stream.of(directories)
                .map(Path::of)
                .filter(directory -> Files.isExecutable(directory.resolve(program)))
                .findFirst()
                .orElse(Path.of(directories[directories.length - 1]));
    }

    /** The supplementary groups matter: on Debian they let PostgreSQL read its TLS key. */
    private static Optional<Account> owner(Path data, String usual) throws IOException {
        if (!Account.isRoot()) {
            return Optional.empty();
        }
        if (!Files.exists(data)) {
            return Optional.of(new Account(usual, usual, true));
        }
        PosixFileAttributes is = Files.readAttributes(data, PosixFileAttributes.class);
        String user = is.owner().getName();
        // mariadb-install-db leaves the directory in root's group.
        String group = is.group().getName().equals("root") ? user : is.group().getName();
        return Optional.of(new Account(user, group, true));
    }

    /** Returns a program of the server's package; clients may be in another directory. */
    public Path program(String name) {
        return Stream.of(programs, programs.resolveSibling("bin"), programs.resolveSibling("sbin"))
                .map(directory -> directory.resolve(name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(programs.resolve(name));
    }

    /** Reads what {@link #save} wrote. */
    static ServerLayout load(Path file) throws IOException {
        Properties saved = new Properties();
        saved.load(new StringReader(Files.readString(file)));
        return new ServerLayout(
                Path.of(saved.getProperty("data")),
                Path.of(saved.getProperty("config-file")),
                Path.of(saved.getProperty("programs")),
                Optional.ofNullable(saved.getProperty("unit")),
                Optional.ofNullable(saved.getProperty("user"))
                        .map(user -> new Account(user, saved.getProperty("group"), true)));
    }

    /** Saves it, because it cannot be detected while the data directory is away. */
    void save(Path file) throws IOException {
        Properties saved = new Properties();
        saved.setProperty("data", data.toString());
        saved.setProperty("config-file", configFile.toString());
        saved.setProperty("programs", programs.toString());
        unit.ifPresent(name -> saved.setProperty("unit", name));
        account.ifPresent(owner -> saved.setProperty("user", owner.user()));
        account.ifPresent(owner -> saved.setProperty("group", owner.group()));
        StringWriter text = new StringWriter();
        saved.store(text, null);
        DurableFile.replace(file, text.toString().getBytes(UTF_8));
    }
}
