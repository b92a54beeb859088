package io.understudy.storage.snapshot.server;

import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.h2.H2Snapshots;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A directory with H2 databases, opened by the test itself as a service opens them. */
public final class RealH2 implements RealEngine {

    private final Path directory;
    private final Path scratch;

    public RealH2() throws IOException {
        directory = Files.createTempDirectory("understudy-h2-");
        scratch = Files.createTempDirectory("understudy-scratch-");
    }

    public Path directory() {
        return directory;
    }

    @Override
    public Snapshots engine() {
        return new H2Snapshots();
    }

    @Override
    public Optional<Snapshots> engine(ProgramSearch programs) {
        return Optional.empty();
    }

    @Override
    public void create(String database) throws SQLException {
        DriverManager.getConnection(url(database), "owner", PASSWORD).close();
    }

    @Override
    public Access access(String database) {
        return new Access(database, directory.toString(), 0, "owner", PASSWORD, scratch);
    }

    @Override
    public Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(url(database) + ";IFEXISTS=TRUE", "owner", PASSWORD);
    }

    private String url(String database) {
        return "jdbc:h2:file:" + directory.resolve(database) + ";AUTO_SERVER=TRUE";
    }

    @Override
    public List<String> oddities() {
        return List.of(
                "CREATE SCHEMA \"Other-One\"",
                "CREATE SEQUENCE \"Other-One\".tickets START WITH 41 NO CACHE",
                "SELECT NEXT VALUE FOR \"Other-One\".tickets",
                "CREATE TABLE \"Größe \"\"x\"\"\" (id INT PRIMARY KEY, t VARCHAR, b BLOB, c CLOB)",
                "INSERT INTO \"Größe \"\"x\"\"\" SELECT x, 'O''Neil \\ \"' || CHAR(10) || '日本' ||"
                        + " x, CAST(REPEAT(CHAR(x), 5000) AS VARBINARY), REPEAT('é', 5000) FROM"
                        + " SYSTEM_RANGE(0, 255)",
                "CREATE TABLE \"Other-One\".child (id INT GENERATED ALWAYS AS IDENTITY,"
                        + " parent INT REFERENCES PUBLIC.\"Größe \"\"x\"\"\" ON DELETE CASCADE)",
                "INSERT INTO \"Other-One\".child (parent) SELECT 7 FROM SYSTEM_RANGE(1, 10)",
                "CREATE TABLE empty (id INT)",
                "CREATE VIEW seen AS SELECT count(*) AS n FROM \"Other-One\".child");
    }

    @Override
    public List<String> probes() {
        return List.of(
                "SELECT HASH('SHA-256', LISTAGG(id || t || LENGTH(b) || c, '|')"
                        + " WITHIN GROUP (ORDER BY id)) FROM \"Größe \"\"x\"\"\"",
                "SELECT base_value FROM information_schema.sequences WHERE sequence_name ="
                        + " 'TICKETS'",
                "SELECT n FROM seen",
                "SELECT LISTAGG(constraint_type, ',') WITHIN GROUP (ORDER BY constraint_type)"
                        + " FROM information_schema.table_constraints");
    }

    @Override
    public Access down(Access access) {
        String nowhere = directory.resolve("nowhere").toString();
        return new Access(access.database(), nowhere, 0, access.user(), access.password(), scratch);
    }

    @Override
    public void close() throws IOException {
        for (Path one : List.of(directory, scratch)) {
            try (Stream<Path> all = Files.walk(one)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
