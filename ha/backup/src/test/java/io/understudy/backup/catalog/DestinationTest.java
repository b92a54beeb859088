package io.understudy.backup.catalog;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DestinationTest {

    @TempDir Path root;

    private Destination destination;

    @BeforeEach
    void acceptADirectoryThatThenVanishes() throws IOException {
        Path data = Files.createDirectory(root.resolve("data"));
        destination = new Destination(data, root.resolve("share").toString());
        destination.accept("first");
        assertFalse(destination.isReplaced("first"));
        Files.move(destination.path(), root.resolve("elsewhere"));
    }

    @Test
    void theSameSetupDoesNotCreateItAgain() throws IOException {
        destination.accept("first");
        destination.accept("");

        assertFalse(Files.exists(destination.path()));
        assertTrue(destination.isReplaced("first"));
    }

    @Test
    void aNewSetupCreatesIt() throws IOException {
        destination.accept("second");

        assertTrue(Files.isDirectory(destination.path()));
        assertFalse(destination.isReplaced("second"));
    }
}
