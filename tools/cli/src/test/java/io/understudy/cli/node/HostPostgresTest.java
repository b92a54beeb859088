package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.parse.Problem;
import io.understudy.storage.postgresql.tools.HostPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostPostgresTest {

    @TempDir Path directory;

    @BeforeEach
    void open() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Optional<Problem> look(String version, String permissions) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("bin"));
        for (String program : new String[] {"postgres", "initdb", "pg_ctl"}) {
            Path file = bin.resolve(program);
            Files.writeString(file, "#!/bin/sh\necho 'postgres (PostgreSQL) " + version + "'\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        }
        return HostPostgres.look(directory.toString());
    }

    @Test
    void takesTheVersionOfTheDatabases() throws IOException {
        assertEquals(Optional.empty(), look("18.7 (Debian 18.7-1.pgdg13+1)", "rwxr-xr-x"));
    }

    @Test
    void namesWhatIsMissing() {
        String said = HostPostgres.look(directory.toString()).orElseThrow().sentence();
        assertTrue(said.startsWith("postgresql.directory has no program " + directory), said);
        assertTrue(said.contains("install the PostgreSQL 18 server"), said);
    }

    @Test
    void namesAnotherVersion() throws IOException {
        String said = look("17.5", "rwxr-xr-x").orElseThrow().sentence();
        assertTrue(
                said.contains("which is PostgreSQL 17.5, but the databases here use PostgreSQL 18"),
                said);
    }

    @Test
    void namesTheAccountThatCannotRunIt() throws IOException {
        String said = look("18.7", "rw-r--r--").orElseThrow().sentence();
        assertTrue(said.contains("which the databases' account '"), said);
        assertTrue(said.contains("give that account read and execute permission"), said);
    }
}
