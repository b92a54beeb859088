package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostmasterFileTest {

    @TempDir Path data;

    private PostmasterFile of(String... lines) throws IOException {
        Files.writeString(data.resolve("postmaster.pid"), String.join("\n", lines) + "\n");
        return PostmasterFile.read(data);
    }

    @Test
    void aServerThatTakesConnectionsSaysSoInTheLastLine() throws IOException {
        PostmasterFile file =
                of(
                        "4711",
                        "/data",
                        "1766275200",
                        "24032",
                        "/tmp",
                        "*",
                        " 24032001      65543",
                        "ready   ");
        assertEquals(Optional.of(4711L), file.pid());
        assertTrue(file.ready(4711));
        assertEquals(Optional.of("65543"), file.segment(4711));
    }

    @Test
    void whatAFormerServerWroteIsNotTakenForThisOnes() throws IOException {
        PostmasterFile file =
                of("4711", "/data", "1766275200", "24032", "/tmp", "*", "24032001 65543", "ready");
        assertFalse(file.ready(4712));
        assertEquals(Optional.empty(), file.segment(4712));
    }

    @Test
    void aServerThatJustBeganHasNotSaidMuch() throws IOException {
        PostmasterFile file = of("4711", "/data", "1766275200", "24032");
        assertFalse(file.ready(4711));
        assertEquals(Optional.empty(), file.segment(4711));
    }

    @Test
    void noFileNobody() throws IOException {
        assertEquals(Optional.empty(), PostmasterFile.read(data).pid());
    }
}
