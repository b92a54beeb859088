package io.understudy.systemtests.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** PostgreSQL 15 as Debian installs it. */
final class DebianPostgres extends EngineServer {

    private static final Path PROGRAMS = Path.of("/usr/lib/postgresql/15/bin");
    private static final List<String> BESIDE = List.of("", "_incoming", "_previous", "_drill");

    private final Map<String, String> settings;

    /**
     * @param settings lines of postgresql.conf beyond the usual ones
     */
    DebianPostgres(
            Path directory, String host, int port, String password, Map<String, String> settings) {
        super(directory, "postgres", host, port, password);
        this.settings = Map.copyOf(settings);
    }

    /** Says what is missing here; empty: nothing. */
    static String obstacle() {
        return Files.isExecutable(program("postgres"))
                ? ""
                : "PostgreSQL 15 is missing (Debian: postgresql-15)";
    }

    /** Returns a program of this version. */
    static Path program(String name) {
        return PROGRAMS.resolve(name);
    }

    @Override
    void make() throws IOException {
        write("password", password());
        run(
                List.of(
                        program("initdb").toString(),
                        "--pgdata=" + data(),
                        "--username=" + administrator(),
                        "--pwfile=" + directory().resolve("password"),
                        "--auth=scram-sha-256",
                        "--encoding=UTF8",
                        "--locale=C.UTF-8",
                        "--no-sync"));
        List<String> lines = new ArrayList<>();
        lines.add("listen_addresses = '" + host() + "'");
        lines.add("port = " + port());
        lines.add("unix_socket_directories = '" + directory() + "'");
        settings.forEach((name, value) -> lines.add(name + " = '" + value + "'"));
        Path file = data().resolve("postgresql.conf");
        Files.writeString(file, Files.readString(file) + String.join("\n", lines) + "\n");
    }

    private Path data() {
        return directory().resolve("data");
    }

    @Override
    List<String> command() {
        return List.of(program("postgres").toString(), "-D", data().toString());
    }

    @Override
    String endSignal() {
        return "INT";
    }

    @Override
    String administrator() {
        return "postgres";
    }

    @Override
    String url(String database) {
        String name = database.isEmpty() ? administrator() : database;
        return "jdbc:postgresql://"
                + host()
                + ":"
                + port()
                + "/"
                + name
                + "?connectTimeout=5&socketTimeout=600";
    }

    @Override
    void create(String database, String user, String userPassword) throws SQLException {
        try (Connection connection = administer("")) {
            if (!has(connection, "select 1 from pg_roles where rolname = '" + user + "'")) {
                execute(
                        connection,
                        List.of(
                                "create role \"%s\" login createdb password '%s'"
                                        .formatted(user, userPassword)));
            }
            if (!has(connection, "select 1 from pg_database where datname = '" + database + "'")) {
                execute(
                        connection,
                        List.of("create database \"%s\" owner \"%s\"".formatted(database, user)));
            }
        }
    }

    private static boolean has(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(query)) {
            return found.next();
        }
    }

    @Override
    void drop(String database) throws SQLException {
        try (Connection connection = administer("")) {
            execute(
                    connection,
                    BESIDE.stream()
                            .map(s -> "drop database if exists \"" + database + s + "\" (force)")
                            .toList());
        }
    }
}
