package io.understudy.part.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartFileTest {

    @TempDir private Path directory;

    private PartFile read(byte[] content) throws IOException {
        Path file = Files.write(directory.resolve("part.properties"), content);
        return PartFile.read(file, Map.of(), new SettingCatalog());
    }

    private String refusal(byte[] content) {
        return assertThrows(IllegalArgumentException.class, () -> read(content)).getMessage();
    }

    @Test
    void aFileThatWindowsSavedSaysTheSame() throws IOException {
        String text = "\ufeffnode.name=\u4e3b\r\ndatabase.name = radius \r\n";
        for (Charset charset : Set.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            PartFile file = read(text.getBytes(charset));
            assertEquals("\u4e3b", file.node("host"));
            assertEquals(Optional.of("radius"), file.text("database.name"));
        }
    }

    @Test
    void aFileInAnOlderEncodingIsRefusedWithTheMend() {
        byte[] content = "node.name=\u4e3b\u670d".getBytes(Charset.forName("GB18030"));
        assertTrue(refusal(content).contains("save it as UTF-8"));
    }

    @Test
    void aCommentBehindAValueIsNoPartOfIt() {
        String said = refusal("node.name=alpha   # the first".getBytes(StandardCharsets.UTF_8));
        assertTrue(said.startsWith("node.name has a comment"), said);
    }
}
