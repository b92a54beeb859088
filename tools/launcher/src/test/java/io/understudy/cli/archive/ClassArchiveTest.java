package io.understudy.cli.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {

    @TempDir private Path directory;
    private Path jar;
    private ClassArchive archive;

    @BeforeEach
    void make() throws IOException {
        jar = Files.writeString(directory.resolve("some.jar"), "classes");
        archive = new ClassArchive(directory, "some", List.of("-cp", "some.jar"), List.of(jar));
        archive.replaceBy(Files.writeString(directory.resolve("some.new"), "archived"));
    }

    private void assertUnused() {
        assertFalse(archive.fits());
        assertEquals(List.of(), archive.options());
        assertEquals(List.of("-XX:DumpLoadedClassList=/list"), archive.options(Path.of("/list")));
    }

    @Test
    void aFittingOneIsUsedAndSaysNothing() {
        assertTrue(archive.fits());
        assertEquals(
                List.of("-XX:SharedArchiveFile=" + archive.file(), "-Xlog:cds*=off"),
                archive.options(Path.of("/list")));
    }

    @Test
    void aMissingOneIsNotUsed() throws IOException {
        Files.delete(archive.file());
        assertUnused();
    }

    @Test
    void aDamagedOneIsNotUsed() throws IOException {
        Files.writeString(archive.file(), "archiveD");
        assertUnused();
    }

    @Test
    void oneWithoutStampIsNotUsed() throws IOException {
        Files.delete(Path.of(archive.file() + ".stamp"));
        assertUnused();
    }

    @Test
    void aStaleOneIsNotUsed() throws IOException {
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1));
        assertUnused();
    }

    @Test
    void oneForAnotherOrderOfTheJarsIsNotUsed() {
        archive = new ClassArchive(directory, "some", List.of("-cp", "a:some"), List.of(jar));
        assertUnused();
    }
}
