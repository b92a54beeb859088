package io.understudy.aaa.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyFileTest {

    @TempDir private Path directory;

    /** The message goes into a log that more people may read than the file. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "secret: \"hunter2 | this is not valid YAML; check the previous line too | 4",
                "hunter2: x | there or in the line before is a key that is not known | 4",
                "id: hunter2 | a value is of another kind than its key wants | 3"
            })
    void aMistakeIsToldByItsPlaceAndWithoutTheSecret(String line, String kind, int at)
            throws IOException {
        Path file = directory.resolve("policy.yaml");
        Files.writeString(file, "nas:\n  - nasname: 10.0.0.1\n    " + line + "\n");
        IOException told = assertThrows(IOException.class, () -> new PolicyFile(file).changed());
        assertEquals(file + ", line " + at + ": " + kind, told.getMessage());
        assertNull(told.getCause());
    }
}
