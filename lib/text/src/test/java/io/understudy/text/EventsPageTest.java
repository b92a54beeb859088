package io.understudy.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/events.md lists the events of the bundles. To rewrite it: {@code mvn -pl lib/text
 * test -Dtest=EventsPageTest -DargLine=-Dunderstudy.rewrite=true}.
 */
class EventsPageTest {

    private static final Path PAGE = Path.of("../../docs/reference/events.md");
    private static final String BEGIN = "<!-- computed: events -->\n";
    private static final String PREFIX = "event.";

    private final Messages english = Messages.in(Locale.ENGLISH);

    @Test
    void thePageHasEveryEvent() throws IOException {
        String page = Files.readString(PAGE);
        String expected =
                page.substring(0, page.indexOf(BEGIN) + BEGIN.length())
                        + table()
                        + page.substring(page.indexOf("<!-- end -->"));
        if (Boolean.getBoolean("understudy.rewrite")) {
            Files.writeString(PAGE, expected);
        } else {
            assertEquals(expected, page, PAGE + " is stale: see this test's comment");
        }
    }

    private String table() {
        return english.keys().stream()
                .filter(key -> key.startsWith(PREFIX))
                .sorted()
                .map(this::row)
                .collect(Collectors.joining("", "| code | text |\n|---|---|\n", ""));
    }

    private String row(String key) {
        return "| `%s` | %s |\n"
                .formatted(key.substring(PREFIX.length()), english.text(key).replace("|", "\\|"));
    }
}
