package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class PostgresBinariesTest {

    @Test
    void programsThatAPowerLossHasEmptiedAreUnpackedAgain(@TempDir Path cache) throws Exception {
        Files.write(PostgresBinaries.unpacked(cache).postgres(), new byte[0]);

        PostgresBinaries again = PostgresBinaries.unpacked(cache);

        assertTrue(again.version().isPresent());
        Path trace = Files.writeString(again.directory().resolve("trace"), "sound programs stay");
        PostgresBinaries.unpacked(cache);
        assertTrue(Files.exists(trace));
    }
}
