package io.understudy.cli.people;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceFileTest {

    @ParameterizedTest
    @ValueSource(strings = {"3.10", "NO", "007", "12e345", "0x1F", "1_000", "4711"})
    void unquotedTextStaysAsWritten(String text, @TempDir Path directory) throws IOException {
        Path file = directory.resolve("provider.yaml");
        Files.writeString(file, "client: %s\nroles: { viewer: [%s] }\n".formatted(text, text));
        ObjectNode settings = SourceFile.read(file, null);
        assertEquals(text, settings.get("client").asText());
        assertEquals(text, settings.at("/roles/viewer/0").asText());
        assertEquals(
                settings,
                SourceFile.read(Files.writeString(file, SourceFile.write(settings)), null));
    }
}
