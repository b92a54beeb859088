package io.understudy.os.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {

    private static final List<String> OWN = List.of("journal", "logins.log");

    @TempDir private Path directory;

    @Test
    void aDirectoryOfAnEarlierReleaseIsRestricted() throws IOException {
        Path rotated = open(Files.createFile(open(directory).resolve("logins.log.1")));
        PrivateFiles.dataDirectory(directory, OWN);
        assertEquals("rwx------", mode(directory));
        assertEquals("rw-------", mode(rotated));
    }

    @Test
    void inASharedDirectoryOnlyTheOwnEntriesAreRestricted() throws IOException {
        Path foreign = open(Files.createDirectory(open(directory).resolve("databases")));
        Path journal = open(Files.createDirectory(directory.resolve("journal")));
        PrivateFiles.dataDirectory(directory, OWN);
        assertEquals("rwxr-xr-x", mode(directory));
        assertEquals("rwxr-xr-x", mode(foreign));
        assertEquals("rwx------", mode(journal));
        assertEquals("rw-------", mode(PrivateFiles.file(directory.resolve("logins.log"))));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static Path open(Path path) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
