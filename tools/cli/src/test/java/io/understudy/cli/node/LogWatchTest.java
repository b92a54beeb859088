package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogWatchTest {

    @TempDir Path directory;
    private Path log;

    @BeforeEach
    void name() {
        log = directory.resolve("server.log");
    }

    @Test
    void whatWasThereBeforeDoesNotCount() throws IOException {
        add("ready in 4 s\n");
        LogWatch watch = new LogWatch(log, "ready in");
        add("more\n");
        assertFalse(watch.found());
        add("ready in 5 s\n");
        assertTrue(watch.found());
        assertFalse(watch.found());
    }

    @Test
    void aFileThatComesLaterAndWordsThatComeInPieces() throws IOException {
        LogWatch watch = new LogWatch(log, "ready in");
        assertFalse(watch.found());
        add("now rea");
        assertFalse(watch.found());
        add("dy in 5 s\n");
        assertTrue(watch.found());
    }

    @Test
    void aLogThatBeganAnewIsReadFromItsBegin() throws IOException {
        add("a long history of what happened before\n");
        LogWatch watch = new LogWatch(log, "ready in");
        Files.writeString(log, "ready in 5 s\n");
        assertTrue(watch.found());
    }

    private void add(String text) throws IOException {
        Files.writeString(log, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
