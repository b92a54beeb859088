package io.understudy.storage.adoption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Account;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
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

    /** Completes the group file's keys from the distribution's layout. */
    public static ServerLayout detect(DatabaseConfiguration database, ServerKind kind)
            throws IOException {
        Adoption adoption = database.adoption().orElseThrow();
        Path named = Path.of(adoption.directory());
        Path data = Files.exists(named) ? named.toRealPath() : named;
        return kind.locate(adoption, data);
    }

    /** Returns the first directory that has the program, or else the last one. */
    public static Path holding(String program, List<Path> directories) {
        return directories.stream()
                .filter(directory -> Files.isExecutable(directory.resolve(program)))
                .findFirst()
                .orElse(directories.get(directories.size() - 1));
    }

    /** The supplementary groups matter: on Debian they let PostgreSQL read its TLS key. */
    public static Optional<Account> owner(Path data, String usual) throws IOException {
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
