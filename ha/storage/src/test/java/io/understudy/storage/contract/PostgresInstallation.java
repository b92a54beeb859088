package io.understudy.storage.contract;

import io.understudy.core.config.database.DatabaseConfiguration.Engine;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.postgresql.PostgresEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** PostgreSQL in Debian's layout: the configuration is outside the data directory. */
final class PostgresInstallation extends Installation {

    private final Path programs;

    PostgresInstallation(Path home, int port, Path programs) {
        super(home, port);
        this.programs = programs;
    }

    /** Returns the programs of the distribution's newest PostgreSQL. */
    static Optional<Path> distribution() throws IOException {
        Path versions = Path.of("/usr/lib/postgresql");
        if (!Files.isDirectory(versions)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(versions)) {
            return all.map(one -> one.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("postgres")))
                    .max(Comparator.naturalOrder());
        }
    }

    @Override
    Engine engine() {
        return Engine.POSTGRESQL;
    }

    @Override
    String owner() {
        return "postgres";
    }

    @Override
    Path programs() {
        return programs;
    }

    @Override
    Path configFile() {
        return home.resolve("etc/postgresql.conf");
    }

    @Override
    void create() throws Exception {
        prepareHome();
        run(
                asOwner(
                        programs.resolve("initdb"),
                        "--no-sync",
                        "--locale=C",
                        "-E",
                        "UTF8",
                        "-D",
                        data()));
        for (String name : List.of("postgresql.conf", "pg_hba.conf", "pg_ident.conf")) {
            Files.move(data().resolve(name), configFile().resolveSibling(name));
        }
        Files.createDirectory(configFile().resolveSibling("conf.d"));
        Files.writeString(configFile().resolveSibling("start.conf"), "auto\n");
        Files.writeString(
                configFile().resolveSibling("pg_hba.conf"),
                "local all all peer\nhost app app all md5\n");
        Files.writeString(
                configFile(),
                "include_dir = 'conf.d'\ninclude '../host.conf'\n",
                StandardOpenOption.APPEND);
        // Both nodes are on one host, so each needs its own paths.
        Files.writeString(
                home.resolve("host.conf"),
                """
                data_directory = '%1$s/data'
                hba_file = '%1$s/etc/pg_hba.conf'
                ident_file = '%1$s/etc/pg_ident.conf'
                unix_socket_directories = '%1$s'
                listen_addresses = ''
                port = %2$d
                """
                        .formatted(home, port));
        start();
        run(psql("postgres", "CREATE ROLE app LOGIN PASSWORD 'secret'"));
        run(psql("postgres", "CREATE DATABASE app OWNER app"));
    }

    @Override
    void start() throws Exception {
        run(
                asOwner(
                        programs.resolve("pg_ctl"),
                        "start",
                        "-w",
                        "-D",
                        data(),
                        "-l",
                        home.resolve("log"),
                        "-o",
                        "-c config_file=" + configFile()));
    }

    @Override
    String admin(String sql) throws Exception {
        return run(psql("app", sql));
    }

    @Override
    void dump(Path file) throws Exception {
        Files.writeString(
                file,
                run(
                                asOwner(
                                        programs.resolve("pg_dumpall"),
                                        "-h",
                                        home,
                                        "-p",
                                        port,
                                        "--clean",
                                        "--if-exists",
                                        "--exclude-database=app",
                                        "--exclude-database=postgres"))
                        + "\n");
    }

    @Override
    void restore(Path file) throws Exception {
        run(
                asOwner(programs.resolve("psql"), "-Xq", "-h", home, "-p", port, "-d", "postgres")
                        .redirectInput(file.toFile()));
    }

    private ProcessBuilder psql(String database, String sql) throws IOException {
        return asOwner(
                programs.resolve("psql"),
                "-XAtq",
                "-h",
                home,
                "-p",
                port,
                "-d",
                database,
                "-c",
                sql);
    }

    @Override
    ServerKind checks() {
        return new PostgresEngine();
    }

    @Override
    void replicateTo(Installation standby, String address) throws Exception {
        stop();
        standby.stop();
        configure(
                "ssl = on\nssl_cert_file = '%1$s'\nssl_key_file = '%1$s'\n"
                        .formatted(certificate()));
        configure("listen_addresses = '" + address + "'\nsynchronous_standby_names = '*'\n");
        Files.writeString(
                configFile().resolveSibling("pg_hba.conf"),
                "host replication all all trust\n",
                StandardOpenOption.APPEND);
        start();
        DurableFile.removeTree(standby.data());
        run(
                asOwner(
                        programs.resolve("pg_basebackup"),
                        "-R",
                        "-c",
                        "fast",
                        "-h",
                        address,
                        "-p",
                        port,
                        "-D",
                        standby.data()));
        standby.start();
    }
}
