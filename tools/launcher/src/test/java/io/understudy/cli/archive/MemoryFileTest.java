package io.understudy.cli.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MemoryFileTest {

    @Test
    void aChildJvmWritesItsClassListToAFileWithoutADirectoryEntry() throws Exception {
        MemoryFile file = MemoryFile.create().orElseThrow();
        try {
            String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
            Process child =
                    new ProcessBuilder(java, "-XX:DumpLoadedClassList=" + file.path(), "--version")
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();

            assertEquals(0, child.waitFor());
            assertTrue(Files.readString(file.path()).contains("java/lang/Object"));
            String target = Files.readSymbolicLink(file.path()).toString();
            assertTrue(target.matches("/.*shm/understudy-\\d+ \\(deleted\\)"), target);
        } finally {
            file.channel().close();
        }
    }
}
