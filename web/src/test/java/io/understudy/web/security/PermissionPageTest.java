package io.understudy.web.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.access.role.Grant;
import io.understudy.access.role.Permissions;
import io.understudy.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** docs/operate/accounts.md says what the table says. */
class PermissionPageTest {

    private static final Path PAGE = Path.of("..", "docs", "operate/accounts.md");

    @Test
    void thePageListsEveryPermission() throws IOException {
        Messages words = Messages.in(Locale.ENGLISH);
        List<String> expected =
                PermissionTable.get().rows().stream()
                        .map(row -> line(row, words.text("permission." + row.name())))
                        .toList();
        List<String> found =
                Files.readAllLines(PAGE).stream()
                        .filter(line -> line.matches("\\| `[a-z.-]+` \\| .*(yes|password|-) \\|"))
                        .toList();
        assertEquals(
                String.join("\n", expected),
                String.join("\n", found),
                "Replace the table in " + PAGE + " with the expected one.");
    }

    private static String line(Permissions.Row row, String meaning) {
        return "| `%s` | %s | %s | %s | %s | %s |"
                .formatted(
                        row.name(),
                        meaning,
                        word(row.viewer()),
                        word(row.operator()),
                        word(row.administrator()),
                        word(row.file()));
    }

    private static String word(Grant grant) {
        return switch (grant) {
            case YES -> "yes";
            case WITH_PASSWORD -> "password";
            case NO -> "-";
        };
    }
}
