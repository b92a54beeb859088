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
import org.junit.jupiter.api.Assumptions;

/** The MySQL 8.4 that bin/install-test-tools installs. */
public final class RealMySql implements RealEngine {
    private final Daemon daemon;
    private final Path scratch;

    /** Returns its {@code bin} directory, or skips the test. */
    public static Path programs() {
        Path bin = Path.of("/opt/understudy-test-tools/servers/bin");
        Assumptions.assumeTrue(
                Files.isExecutable(bin.resolve("mysqld")),
                "there is no MySQL server; run bin/install-test-tools");
        return bin;
    }

    public RealMySql() throws Exception {
        String mysqld = programs().resolve("mysqld").toString();
        daemon = new Daemon("mysql");
        scratch = Files.createTempDirectory("understudy-scratch-");
        String data = "--datadir=" + daemon.directory.resolve("data");
        daemon.command(mysqld, "--no-defaults", "--initialize-insecure", data);
        daemon.start(
                () -> connect("root", ""),
                mysqld,
                "--no-defaults",
                data,
                "--socket=" + daemon.directory.resolve("s"),
                "--mysqlx=OFF",
                "--bind-address=127.0.0.1",
                "--port=" + daemon.port,
                "--gtid-mode=ON",
                "--enforce-gtid-consistency=ON",
                "--log-bin-trust-function-creators=ON");
    }

    @Override
    public Snapshots engine() {
        return engine(new ProgramSearch(List.of(Path.of("/usr/bin"), programs()))).orElseThrow();
    }

    @Override
    public Optional<Snapshots> engine(ProgramSearch programs) {
        return Optional.of(MariaDbSnapshots.forMySql(programs));
    }

    @Override
    public void create(String database) throws SQLException {
        String name = database.replace("`", "``");
        try (Connection connection = connect("root", "");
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
        Connection connection = connect(database, PASSWORD);
        connection.setCatalog(database);
        return connection;
    }

    private Connection connect(String user, String password) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + daemon.port + "/?allowPublicKeyRetrieval=true",
                user,
                password);
    }

    @Override
    public List<String> oddities() {
        return List.of(
                "CREATE TABLE `Größe ``x``` (id INT PRIMARY KEY, t TEXT, b BLOB, c BIT(9), j JSON, g INT AS (id + 1) STORED, CHECK (id >= 0)) COMMENT 'a''b;\n(c'",
                "INSERT INTO `Größe ``x``` (id, t, b, c, j) WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 255) SELECT i, concat('O''Neil),(;日本', i), unhex(lpad(hex(i), 2, '0')), i, '{\"a\": [1]}' FROM n",
                "CREATE TABLE child (id INT AUTO_INCREMENT PRIMARY KEY, parent INT, FOREIGN KEY (parent) REFERENCES `Größe ``x``` (id) ON DELETE CASCADE)",
                "INSERT INTO child (parent) VALUES (7), (8)",
                "CREATE TABLE unused (id INT)",
                "CREATE VIEW b_seen AS SELECT count(*) AS n FROM child",
                "CREATE VIEW a_seen AS SELECT n FROM b_seen",
                "CREATE FUNCTION twice(x INT) RETURNS INT DETERMINISTIC RETURN x * 2",
                "CREATE PROCEDURE fill() BEGIN DECLARE x INT DEFAULT 7; INSERT INTO child (parent) VALUES (x); END",
                "CREATE TRIGGER marking BEFORE INSERT ON child FOR EACH ROW BEGIN SET NEW.parent = 9; END",
                "CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM child");
    }

    @Override
    public List<String> probes() {
        return List.of(
                "SELECT sum(crc32(concat(id, hex(t), hex(b), c + 0, hex(j), g))) FROM `Größe ``x```",
                "SELECT n FROM a_seen",
                "SELECT twice(4)",
                "SELECT group_concat(constraint_name, unique_constraint_schema = database(), referenced_table_name, delete_rule) FROM information_schema.referential_constraints WHERE constraint_schema = database()",
                "SELECT group_concat(routine_name, routine_definition ORDER BY routine_name) FROM information_schema.routines WHERE routine_schema = database()",
                "SELECT group_concat(trigger_name, action_statement) FROM information_schema.triggers WHERE trigger_schema = database()",
                "SELECT group_concat(event_name, starts, status, event_definition) FROM information_schema.events WHERE event_schema = database()");
    }

    @Override
    public Access down(Access access) {
        return Daemon.silent(access);
    }

    @Override
    public void close() throws IOException {
        daemon.close();
        Files.delete(scratch);
    }
}
