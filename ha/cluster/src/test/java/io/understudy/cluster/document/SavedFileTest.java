package io.understudy.cluster.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedFileTest {

    private static final String NODE =
            """
            node.name=alpha
            node.role=primary
            node.address=127.78.0.1
            cluster.name=campus
            cluster.members=alpha@127.78.0.1,beta@127.78.0.2,witness@127.78.0.3
            data.directory=/srv/数据
            """;

    @TempDir private Path directory;

    private Path saved(String text, String encoding) throws IOException {
        return Files.write(directory.resolve("file"), text.getBytes(Charset.forName(encoding)));
    }

    private List<String> problems(String text) throws IOException {
        Checked<NodeConfiguration> read = SavedFile.node(saved(text, "UTF-8"), Map.of());
        return read.problems().stream().map(Problem::sentence).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aNodeFileMayHaveAByteOrderMark(String encoding) throws IOException {
        NodeConfiguration node =
                SavedFile.node(saved("\uFEFF" + NODE, encoding), Map.of()).orThrow();
        assertEquals("alpha", node.name().value());
        assertEquals("/srv/数据", node.dataDirectory());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\r\n", "  \n", "\t\r\n", "\u3000\n"})
    void endsOfLinesAndBlanksBeforeThemMakeNoDifference(String end) throws IOException {
        Path file = saved(NODE.replace("\n", end), "UTF-8");
        assertEquals(
                SavedFile.node(saved(NODE, "UTF-8"), Map.of()).orThrow(),
                SavedFile.node(saved(NODE.replace("\n", end), "UTF-8"), Map.of()).orThrow(),
                file::toString);
    }

    @Test
    void escapesOfPropertiesAreRead() throws IOException {
        Path file = saved(NODE.replace("数据", "\\u6570\\u636e").replace("=", "\\\n  ="), "UTF-8");
        assertEquals("/srv/数据", SavedFile.node(file, Map.of()).orThrow().dataDirectory());
    }

    @ParameterizedTest
    @CsvSource({"D:\\iMC\\data", "/srv/a\\new", "\\users", "C:\\temp"})
    void aBackslashThatWouldBeLostIsNamed(String path) throws IOException {
        assertEquals(
                List.of(
                        "line 6 has a backslash, which a node file treats as an escape"
                                + " character: write / between directories"),
                problems(NODE.replace("/srv/数据", path)));
    }

    @Test
    void aLegacyEncodingIsRefusedWithItsLine() throws IOException {
        List<Problem> problems = SavedFile.node(saved(NODE, "GB18030"), Map.of()).problems();
        assertEquals("line 6", problems.get(0).field());
        assertTrue(problems.get(0).problem().toString().contains("UTF-8"), problems::toString);
    }

    @Test
    void aPasswordOfADatabaseIsReadAsItWasMeant() throws IOException {
        assertEquals("a=b #1", SavedFile.password(saved("\uFEFFa=b #1 \r\n", "UTF-16LE")));
        IOException refused =
                assertThrows(
                        IOException.class, () -> SavedFile.password(saved("geheim密码", "GB18030")));
        assertTrue(refused.getMessage().contains("UTF-8"), refused::getMessage);
        assertFalse(refused.getMessage().contains("geheim"), refused::getMessage);
    }

    @Test
    void aFileThatNobodyWroteIsRefused() throws IOException {
        Path file = directory.resolve("log");
        Files.write(file, new byte[SavedFile.MOST_BYTES + 1]);
        assertFalse(SavedFile.text(file).isGood());
    }
}
