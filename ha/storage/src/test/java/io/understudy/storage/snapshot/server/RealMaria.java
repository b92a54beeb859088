package io.understudy.storage.snapshot.server;

import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.mariadb.snapshot.MariaDbSnapshots;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The host's own MariaDB server. */
public final class RealMaria implements RealEngine {

    private final Daemon daemon;
    private final Path scratch;

    public RealMaria() throws Exception {
        Optional<Path> program =
                Stream.of("/usr/sbin/mariadbd", "/usr/libexec/mariadbd")
                        .map(Path::of)
                        .filter(Files::isExecutable)
                        .findFirst();
        Assumptions.assumeTrue(program.isPresent(), "there is no MariaDB server");
        daemon = new Daemon("mysql");
        scratch = Files.createTempDirectory("understudy-scratch-");
        String data = "--datadir=" + daemon.directory.resolve("data");
        // A starting server deletes all temporary tables in its tmpdir, also another server's.
        String tmp = "--tmpdir=" + daemon.directory;
        daemon.command(
                "mariadb-install-db",
                "--no-defaults",
                data,
                tmp,
                "--auth-root-authentication-method=normal",
                "--skip-test-db");
        daemon.start(
                () -> connect("", "root", ""),
                program.get().toString(),
                "--no-defaults",
                data,
                tmp,
                "--socket=" + daemon.directory.resolve("s"),
                "--pid-file=" + daemon.directory.resolve("pid"),
                "--bind-address=127.0.0.1",
                "--port=" + daemon.port,
                "--innodb-buffer-pool-size=64M",
                "--innodb-log-file-size=16M",
                "--character-set-server=utf8mb4",
                "--event-scheduler=ON");
    }

    @Override
    public Snapshots engine() {
        return new MariaDbSnapshots();
    }

    @Override
    public Optional<Snapshots> engine(ProgramSearch programs) {
        return Optional.of(new MariaDbSnapshots(programs));
    }

    @Override
    public void create(String database) throws SQLException {
        String name = database.replace("`", "``");
        try (Connection connection = connect("", "root", "");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE `" + name + "`");
            statement.execute(
                    "CREATE USER `"
                            + name
                            + "` IDENTIFIED BY '"
                            + PASSWORD.replace("\\", "\\\\").replace("'", "''")
                            + "'");
            statement.execute(
                    "GRANT ALL ON `" + name.replace("_", "\\_") + "%`.* TO `" + name + "`");
        }
    }

    @Override
    public Access access(String database) {
        return new Access(database, "127.0.0.1", daemon.port, database, PASSWORD, scratch);
    }

    @Override
    public Connection connect(String database) throws SQLException {
        Connection connection = connect("", database, PASSWORD);
        connection.setCatalog(database);
        return connection;
    }

    /** Connects as any user. */
    public Connection connect(String database, String user, String password) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + daemon.port + "/" + database, user, password);
    }

    @Override
    public List<String> oddities() {
        return List.of(
                "CREATE SEQUENCE tickets START WITH 41",
                "SELECT nextval(tickets)",
                "CREATE TABLE `Größe ``x``` (id INT PRIMARY KEY, t TEXT, b BLOB, c BIT(9), j JSON,"
                        + " g INT AS (id + 1) STORED) COMMENT 'a''b;\n(c'",
                "INSERT INTO `Größe ``x``` (id, t, b, c, j) SELECT seq, concat('O''Neil\\\\"
                        + " \"),(;\\n"
                        + "日本', seq), unhex(lpad(hex(seq), 2, '0')), seq, '{\"a\": [1]}' FROM"
                        + " seq_0_to_255",
                "CREATE TABLE child (id INT AUTO_INCREMENT PRIMARY KEY, parent INT,"
                        + " FOREIGN KEY (parent) REFERENCES `Größe ``x``` (id) ON DELETE CASCADE)",
                "INSERT INTO child (parent) SELECT 7 FROM seq_1_to_10",
                "CREATE TABLE empty (id INT)",
                "CREATE TABLE parts (at INT, v TEXT) PARTITION BY RANGE (at)"
                        + " (PARTITION p VALUES LESS THAN (10), PARTITION q VALUES LESS THAN"
                        + " MAXVALUE)",
                "INSERT INTO parts VALUES (1, 'one'), (2, NULL)",
                "CREATE VIEW b_seen AS SELECT count(*) AS n FROM child",
                "CREATE VIEW a_seen AS SELECT n FROM b_seen",
                "CREATE FUNCTION twice(x INT) RETURNS INT DETERMINISTIC RETURN x * 2",
                "CREATE PROCEDURE fill() BEGIN DECLARE x TEXT DEFAULT 'ä;'; INSERT INTO parts"
                        + " VALUES (5, x); END",
                "CREATE TRIGGER marking BEFORE INSERT ON parts FOR EACH ROW"
                        + " BEGIN SET NEW.v = concat('marked; ', NEW.at); END",
                "CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM"
                        + " parts");
    }

    @Override
    public List<String> probes() {
        return List.of(
                "SELECT md5(group_concat(id, t, hex(b), c + 0, j, g ORDER BY id)) FROM `Größe"
                        + " ``x```",
                "SELECT next_not_cached_value FROM tickets",
                "SELECT n FROM a_seen",
                "SELECT twice(4)",
                "SELECT group_concat(at, coalesce(v, '?') ORDER BY at) FROM parts",
                "SELECT group_concat(constraint_name, unique_constraint_schema = database(),"
                        + " referenced_table_name, delete_rule)"
                        + " FROM information_schema.referential_constraints"
                        + " WHERE constraint_schema = database()",
                "SELECT group_concat(routine_name, routine_definition ORDER BY routine_name)"
                        + " FROM information_schema.routines WHERE routine_schema = database()",
                "SELECT group_concat(trigger_name, action_statement)"
                        + " FROM information_schema.triggers WHERE trigger_schema = database()",
                "SELECT group_concat(event_name, starts, status, event_definition)"
                        + " FROM information_schema.events WHERE event_schema = database()");
    }

    @Override
    public Access down(Access access) {
        return Daemon.silent(access);
    }

    @Override
    public void close() throws IOException {
        daemon.stop("TERM");
        daemon.close();
        Files.delete(scratch);
    }
}
