package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Failure;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.NodeSetup;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeSetupTest {

    private static final String FILE =
            """
            # 主机
            node.name=alpha
            node.role=primary
            node.address=127.78.0.1
            cluster.name=campus
            cluster.members=alpha@127.78.0.1,beta@127.78.0.2,witness@127.78.0.3
            https.port=8443
            """;

    @TempDir private Path directory;
    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

    private NodeSetup read(String text, Charset encoding) throws IOException {
        Path file = Files.write(directory.resolve("node.properties"), text.getBytes(encoding));
        return NodeSetup.read(file, null, terminal.console());
    }

    @Test
    void aFileWithAMarkOfItsEncodingIsRead() throws IOException {
        NodeSetup setup = read("\uFEFF" + FILE, StandardCharsets.UTF_8);
        assertEquals("alpha", setup.node().name().value());
        assertEquals(8443, setup.node().httpsPort());
    }

    @Test
    void anEncodingThatCannotBeToldIsNamedWithItsLine() throws IOException {
        read(FILE, Charset.forName("GB18030"));
        Failure failure =
                assertThrows(
                        Failure.class,
                        () -> read(FILE + "data.directory=/srv/数据", Charset.forName("GB18030")));
        assertTrue(failure.details().get(0).startsWith("line 8 "), failure.details()::toString);
        assertTrue(failure.details().get(0).contains("UTF-8"), failure.details()::toString);
    }
}
