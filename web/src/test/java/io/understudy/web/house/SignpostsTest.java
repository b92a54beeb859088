package io.understudy.web.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages that lead a stranger through the code name packages and classes that are there. */
class SignpostsTest {

    private static final Pattern PLACE =
            Pattern.compile(
                    "`((?:core|cluster|host|storage|backup|node|access|alerts|ejb|batch|web|cli|part|aaa|devices|licences|presence)"
                            + "(?:\\.[a-z]+)*(?:\\.[A-Z]\\w+)?)[`.]");

    /** Keys of a node file look like packages. */
    private static final List<String> KEYS = List.of("cluster.voters", "cluster.port");

    @ParameterizedTest
    @ValueSource(strings = {"internals/architecture.md", "internals/code-walkthroughs.md"})
    void eachPlaceThatAPageNamesIsThere(String page) throws IOException {
        List<String> named =
                PLACE.matcher(Files.readString(Path.of("..", "docs", page)))
                        .results()
                        .map(found -> found.group(1))
                        .toList();

        assertFalse(named.isEmpty());
        assertEquals(
                List.of(),
                named.stream().filter(name -> !KEYS.contains(name) && !isThere(name)).toList(),
                "Name the place where it lives today in docs/" + page);
    }

    private static boolean isThere(String name) {
        String root = name.split("\\.", 2)[0];
        String module =
                switch (root) {
                    case "ejb", "batch", "web" -> root;
                    case "aaa" -> "services/radius";
                    case "part" -> "services/common";
                    case "licences" ->
                            name.matches("licences\\.(client|wire).*")
                                    ? "services/licence-client"
                                    : "services/licences";
                    case "devices", "presence" -> "services/" + root;
                    case "cli" -> "tools/cli";
                    default -> "ha/" + root;
                };
        return (root.equals("cli")
                        ? Stream.of(
                                module,
                                "tools/terminal",
                                "tools/launcher",
                                "tools/importers",
                                "tools/demo")
                        : Stream.of(module))
                .map(
                        one ->
                                Path.of(
                                        "..",
                                        one,
                                        "src/main/java/io/understudy",
                                        name.replace('.', '/')))
                .anyMatch(
                        place ->
                                Files.isDirectory(place) || Files.exists(Path.of(place + ".java")));
    }
}
