package io.understudy.core.config.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** docs/reference/node-file.md has the keys and defaults that {@link NodeFile} declares. */
class NodeFilePageTest {

    private static final Path PAGE = Path.of("../../docs/reference/node-file.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z.-]+)` \\| ([^|]+) \\|");
    private static final Map<String, String> REQUIRED =
            Map.of(
                    "node.name", "alpha",
                    "node.role", "primary",
                    "node.address", "10.77.0.1",
                    "cluster.name", "campus",
                    "cluster.members", "alpha@10.77.0.1,beta@10.77.0.2");

    private final Map<String, String> listed = new TreeMap<>();

    @BeforeEach
    void readPage() throws IOException {
        ROW.matcher(Files.readString(PAGE))
                .results()
                .forEach(row -> listed.put(row.group(1), row.group(2).replace("`", "")));
    }

    @Test
    void thePageListsEveryKey() {
        assertEquals(NodeFile.keys(), listed.keySet());
    }

    @Test
    void thePageShowsTheDefaultsOfAMinimalFile() {
        NodeFile.toProperties(NodeFile.read(REQUIRED).orThrow())
                .forEach(
                        (key, value) ->
                                assertEquals(
                                        REQUIRED.containsKey(key) ? "-" : value,
                                        listed.get(key),
                                        key));
    }
}
