package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateDataTest {

    @TempDir private Path directory;

    @Test
    void theDataOfAnEarlierReleaseIsRestrictedAtStart() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Path log = Files.writeString(data.resolve("logins.log"), "");
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r--r--"));

        new RadiusHere(directory, "{}").close();

        assertEquals("rwx------", mode(data));
        assertEquals("rwx------", mode(data.resolve("journal")));
        assertEquals("rw-------", mode(log));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
