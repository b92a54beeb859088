package io.understudy.systemtests.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** MariaDB as Debian installs it. */
final class MariaServer extends EngineServer {

    private static final Path SERVER = Path.of("/usr/sbin/mariadbd");
    private static final List<String> BESIDE = List.of("", "_incoming", "_previous", "_drill");

    MariaServer(Path directory, String host, int port, String password) {
        super(directory, "mysql", host, port, password);
    }

    /** Says what is missing here; empty: nothing. */
    static String obstacle() {
        return Files.isExecutable(SERVER) ? "" : "MariaDB is missing (Debian: mariadb-server)";
    }

    @Override
    void make() throws IOException {
        run(
                List.of(
                        "mariadb-install-db",
                        "--no-defaults",
                        "--datadir=" + data(),
                        "--tmpdir=" + directory(),
                        "--auth-root-authentication-method=normal",
                        "--skip-test-db"));
        // Carried out at each start before anybody can connect: no account is without a password.
        write(
                "accounts.sql",
                """
                create user if not exists '%1$s'@'%%' identified by '%2$s';
                grant all on *.* to '%1$s'@'%%' with grant option;
                delete from mysql.global_priv where User in ('root', '');
                flush privileges;
                """
                        .formatted(administrator(), password()));
    }

    private Path data() {
        return directory().resolve("data");
    }

    @Override
    List<String> command() {
        return List.of(
                SERVER.toString(),
                "--no-defaults",
                "--datadir=" + data(),
                "--tmpdir=" + directory(),
                "--init-file=" + directory().resolve("accounts.sql"),
                "--socket=" + directory().resolve("socket"),
                "--pid-file=" + directory().resolve("number"),
                "--bind-address=" + host(),
                "--port=" + port(),
                "--skip-name-resolve",
                "--character-set-server=utf8mb4",
                "--innodb-buffer-pool-size=64M",
                "--innodb-log-file-size=32M");
    }

    @Override
    String endSignal() {
        return "TERM";
    }

    @Override
    String administrator() {
        return "keeper";
    }

    @Override
    String url(String database) {
        return "jdbc:mariadb://"
                + host()
                + ":"
                + port()
                + "/"
                + database
                + "?connectTimeout=5000&socketTimeout=600000";
    }

    @Override
    void create(String database, String user, String userPassword) throws SQLException {
        // An underscore would stand for any character.
        String pattern = database.replace("_", "\\_");
        try (Connection connection = administer("")) {
            execute(
                    connection,
                    List.of(
                            "create database if not exists `%s`".formatted(database),
                            "create user if not exists '%s'@'%%' identified by '%s'"
                                    .formatted(user, userPassword),
                            "grant all on `%s`.* to '%s'@'%%'".formatted(pattern, user),
                            "grant all on `%s\\_%%`.* to '%s'@'%%'".formatted(pattern, user)));
        }
    }

    @Override
    void drop(String database) throws SQLException {
        try (Connection connection = administer("")) {
            execute(
                    connection,
                    BESIDE.stream()
                            .map(s -> "drop database if exists `" + database + s + "`")
                            .toList());
        }
    }
}
