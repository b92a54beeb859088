package io.understudy.cli.freeradius;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.freeradius.Findings.Effect;
import io.understudy.cli.text.TypedPassword;
import io.understudy.cluster.document.SavedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name the files and the database of a FreeRADIUS site. */
final class SourceOptions {

    @Option(names = "--database", paramLabel = "URL")
    private String database;

    @Option(names = "--password-file", paramLabel = "FILE")
    private Path passwordFile;

    @Option(names = "--users", paramLabel = "FILE")
    private Path users;

    @Option(names = "--clients", paramLabel = "FILE")
    private Path clients;

    @Option(names = "--huntgroups", paramLabel = "FILE")
    private Path huntgroups;

    @Option(names = "--config-directory", paramLabel = "DIR")
    private Path configDirectory;

    @Option(names = "--dictionary-directory", paramLabel = "DIR")
    private Path dictionaries;

    @Option(names = "--all-sessions")
    private boolean allSessions;

    /** Reads the sources. Pool addresses come last, since storing them holds up allocations. */
    void readInto(SiteBuilder site, Console console) {
        if (database == null && users == null && clients == null && huntgroups == null) {
            throw console.failure(ExitCode.USAGE, "migrate.no-source");
        }
        Dictionary.load(Optional.ofNullable(dictionaries)).forEach(console.err()::println);
        readConfiguration(site, console);
        if (huntgroups != null) {
            site.addHuntgroups(UsersEntry.parse(console, huntgroups));
        } else if (site.configuration().isKnown()) {
            site.addHuntgroups(site.configuration().huntgroups());
        }
        if (clients != null) {
            site.readFrom(MigrationTable.FROM_CLIENTS);
            new ClientsFile(console, site).read(clients);
        }
        List<UsersEntry> entries = users == null ? List.of() : UsersEntry.parse(console, users);
        Runnable files = () -> addEntries(site, entries);
        if (database == null) {
            files.run();
        } else {
            readDatabase(site, console, files);
        }
        if (site.count(MigrationTable.USER) > 0) {
            site.findings()
                    .add(
                            Effect.NOTE,
                            "radius.realms",
                            String.join(", ", site.configuration().localRealms()),
                            "realms");
        }
    }

    private void addEntries(SiteBuilder site, List<UsersEntry> entries) {
        if (users != null) {
            site.readFrom(MigrationTable.FROM_USERS);
        }
        boolean defaults = new UsersFile(site, database != null).convert(entries);
        if (site.configuration().isKnown()) {
            site.readFrom(MigrationTable.FROM_CONFIGURATION);
            new ConfigurationEntries(site, site.configuration()).add(defaults);
        }
    }

    private void readConfiguration(SiteBuilder site, Console console) {
        Optional<Path> directory =
                Optional.ofNullable(configDirectory).or(this::configurationOfFiles);
        if (users == null && database == null) {
            return;
        }
        if (directory.isEmpty()) {
            site.findings().add(Effect.REVIEW, "--config-directory", "", "no-configuration");
            return;
        }
        try {
            site.use(
                    SiteConfiguration.read(
                            console,
                            site.findings(),
                            directory.get(),
                            users != null,
                            database != null));
        } catch (Failure unreadable) {
            if (configDirectory != null) {
                throw unreadable;
            }
            site.findings()
                    .add(
                            Effect.WIDER,
                            directory.get().toString(),
                            "",
                            "configuration-unreadable",
                            unreadable.getMessage());
        }
    }

    /** Looks beside the files, and two levels up for mods-config/files/authorize. */
    private Optional<Path> configurationOfFiles() {
        return Stream.of(users, clients)
                .filter(Objects::nonNull)
                .flatMap(
                        file ->
                                Stream.iterate(
                                                file.toAbsolutePath().normalize().getParent(),
                                                Objects::nonNull,
                                                Path::getParent)
                                        .limit(3))
                .filter(directory -> Files.isRegularFile(directory.resolve("radiusd.conf")))
                .findFirst();
    }

    private void readDatabase(SiteBuilder site, Console console, Runnable afterRules) {
        DatabaseUrl url =
                DatabaseUrl.parse(database)
                        .orElseThrow(() -> console.failure(ExitCode.USAGE, "migrate.url"));
        try (Connection connection = url.connect(password(console))) {
            SourceDatabase source = new SourceDatabase(connection, url.mariadb());
            if (!source.has("radcheck")) {
                throw console.failure(ExitCode.FAILED, "migrate.no-tables", database);
            }
            site.readFrom(MigrationTable.FROM_DATABASE);
            SqlNames names = new SqlPolicy(source, site).read();
            afterRules.run();
            site.readFrom(MigrationTable.FROM_DATABASE);
            new SqlAccounting(source, site, names).read(allSessions);
        } catch (SQLException e) {
            throw console.failure(
                    ExitCode.FAILED,
                    "migrate.database",
                    database,
                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private String password(Console console) {
        if (passwordFile == null) {
            return console.terminal() ? TypedPassword.readOnce(console, "migrate.password") : "";
        }
        try {
            return SavedFile.password(passwordFile);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "certificates.password-unreadable");
        }
    }
}
