package io.understudy.presence.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
@Tag("full")
class PresenceTablesTest {

    @Test
    void rostersSuitEjabberdBeforeAndSince2603WhicheverCreatedTheTable(@TempDir Path directory)
            throws Exception {
        try (PartPostgres postgres = new PartPostgres();
                Connection connection = postgres.place().connect(PartDatabase.Wanted.WRITABLE)) {
            for (String column : List.of("", ", approved boolean NOT NULL")) {
                Path file =
                        Files.writeString(
                                directory.resolve("pg.sql"),
                                "CREATE TABLE archive (origin_id text); CREATE TABLE rosterusers (username text"
                                        + column
                                        + ")");

                PresenceTables.addEjabberd(connection, file);
                PresenceTables.addEjabberd(connection, file);

                postgres.query("INSERT INTO rosterusers (username) VALUES ('older')");
                postgres.query(
                        "INSERT INTO rosterusers (username, approved) VALUES ('newer', true)");
                assertEquals(
                        "older",
                        postgres.query("SELECT username FROM rosterusers WHERE NOT approved"));
                postgres.query("DROP TABLE archive, rosterusers");
            }
        }
    }
}
