package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.sh;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A growing file that is too large for a snapshot. */
@Tag("full")
class LargeGrowingFileTest extends FilePair {

    @Test
    void isCopiedUpToALengthThatItHad() throws Exception {
        start(alpha, beta, 1);
        Path log = alpha.root.resolve("log");
        Path outside = alpha.root.resolveSibling("log");
        sh(directory, "truncate -s 193M " + outside);
        alpha.onProgress =
                () -> {
                    try {
                        Files.writeString(outside, "line\n", APPEND);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        Files.createLink(log, outside);
        assertTrue(alpha.files.flush(Duration.ofMinutes(3)));
        assertTrue(Files.mismatch(log, beta.root.resolve("log")) > 193 << 20);
    }
}
