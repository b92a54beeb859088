package io.understudy.node.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentFileTest {

    @TempDir Path directory;

    private Map<String, String> read(String text, String encoding) throws IOException {
        return EnvironmentFile.read(
                Files.write(directory.resolve("env"), text.getBytes(Charset.forName(encoding))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aFileFromNotepadGivesTheSameVariables(String encoding) throws IOException {
        assertEquals(
                Map.of("A", "\"x=y\" # z", "app.name", "网管", "EMPTY", ""),
                read("\uFEFFA=\"x=y\" # z\r\n\r\n# note\r\n  app.name=网管\r\nEMPTY=", encoding));
    }

    @ParameterizedTest
    @ValueSource(strings = {"export B=hunter2", "B = hunter2", "B＝hunter2", "hunter2"})
    void aBadLineIsNamedByItsNumberAndNotQuoted(String line) {
        String error =
                assertThrows(IOException.class, () -> read("A=1\n" + line, "UTF-8")).getMessage();
        assertTrue(error.startsWith("line 2 of " + directory), error);
        assertFalse(error.contains("hunter2"), error);
    }

    @Test
    void aLegacyEncodingIsRefused() {
        String error =
                assertThrows(IOException.class, () -> read("NAME=网络管理系统", "GBK")).getMessage();
        assertTrue(error.contains("save it as UTF-8"), error);
    }
}
