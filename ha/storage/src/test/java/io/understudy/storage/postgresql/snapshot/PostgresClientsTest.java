package io.understudy.storage.postgresql.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.EngineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of several versions on a host the one that fits the server is taken. */
class PostgresClientsTest {

    @TempDir Path directory;

    @Test
    void theNearestThatIsNotOlder() throws Exception {
        Path fifteen = program("15", "15.20 (Debian 15.20-0+deb12u1)");
        Path seventeen = program("17", "17.2");
        program("18", "18beta1");
        PostgresClients clients =
                new PostgresClients(
                        new ProgramSearch(
                                List.of(
                                        directory.resolve("18"),
                                        directory.resolve("17"),
                                        directory.resolve("none"),
                                        directory.resolve("15"))));

        assertEquals(fifteen, clients.program("pg_dump", 12));
        assertEquals(fifteen, clients.program("pg_dump", 15));
        assertEquals(seventeen, clients.program("pg_dump", 16));
        EngineException none =
                assertThrows(EngineException.class, () -> clients.program("pg_dump", 19));
        assertEquals("Install the package postgresql-client-19.", none.next().toString());
    }

    /** It sets transaction_timeout, and the server refuses that. */
    @Test
    void anOlderServerIsNotLoadedWithAProgramWhoseSettingsItDoesNotKnow() throws Exception {
        Path seventeen = program("17", "17.2");
        Files.copy(seventeen, seventeen.resolveSibling("pg_restore"));
        seventeen.resolveSibling("pg_restore").toFile().setExecutable(true);
        PostgresClients clients =
                new PostgresClients(new ProgramSearch(List.of(directory.resolve("17"))));

        assertEquals(seventeen, clients.program("pg_dump", 15));
        clients.program("pg_restore", 17);
        EngineException refused =
                assertThrows(EngineException.class, () -> clients.program("pg_restore", 15));
        assertEquals("Install the package postgresql-client-15.", refused.next().toString());
    }

    private Path program(String place, String version) throws IOException {
        Path program = Files.createDirectory(directory.resolve(place)).resolve("pg_dump");
        Files.writeString(program, "#!/bin/sh\necho 'pg_dump (PostgreSQL) " + version + "'\n");
        program.toFile().setExecutable(true);
        return program;
    }
}
