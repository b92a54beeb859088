package io.understudy.alerts.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Keys.Row;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class AlertSettingsFileTest {

    private static final Map<String, Object> MANAGER =
            Map.of(
                    "name", "noc",
                    "kind", "snmp",
                    "address", "10.0.0.9:162",
                    "user", "traps",
                    "password", "signing-secret",
                    "privacy-password", "hiding-secret");
    private static final Map<String, Object> DUTY =
            Map.of(
                    "name", "duty",
                    "kind", "mail",
                    "address", "smtp.example.org:587",
                    "user", "understudy",
                    "password", "mail-secret",
                    "sender", "understudy@example.org",
                    "to", List.of("admin@example.org"));

    private static Checked<AlertSettings> read(Object... destinations) {
        return AlertSettingsFile.read(Map.of("destinations", List.of(destinations)));
    }

    private static Map<String, Object> with(Map<String, Object> one, String key, Object value) {
        Map<String, Object> changed = new HashMap<>(one);
        changed.put(key, value);
        return changed;
    }

    @Test
    void whatIsWrittenIsReadAgain() {
        AlertSettings settings =
                AlertSettingsFile.read(
                                Map.of(
                                        "language", "ja",
                                        "destinations",
                                                List.of(
                                                        MANAGER,
                                                        DUTY,
                                                        Map.of(
                                                                "name", "chat",
                                                                "kind", "webhook",
                                                                "url", "https://chat.example.org/x",
                                                                "token", "t"),
                                                        Map.of(
                                                                "name", "log",
                                                                "kind", "syslog",
                                                                "tcp", true,
                                                                "address", "[fd00::9]:514")),
                                        "agent", Map.of("version", "v2c", "community", "c")))
                        .orThrow();
        assertEquals(
                settings, AlertSettingsFile.read(AlertSettingsFile.toTree(settings)).orThrow());
        assertEquals(List.of(), AlertSettingsFile.lacking(settings));
    }

    @Test
    void mistakesAreNamedWithTheirKeysAndNoSecretIsRepeated() {
        assertProblem(with(DUTY, "to", List.of("a@b.c\r\nBcc: x@y.z")), "to[0]");
        assertProblem(with(DUTY, "sender", "ann"), "sender");
        assertProblem(with(MANAGER, "address", "10.0.0.9:70000"), "address");
        assertProblem(with(MANAGER, "password", "short7!"), "password");
        assertProblem(with(DUTY, "community", "public"), "community");
        assertProblem(with(DUTY, "kind", "pigeon"), "kind");
        Map<String, Object> hook =
                Map.of("name", "x", "kind", "webhook", "url", "file:///etc/passwd");
        assertProblem(hook, "url");
        Map<String, Object> quoted = with(with(hook, "url", "https://x.org"), "token", "“t0”");
        assertProblem(quoted, "token");
        assertFalse(read(quoted).problems().toString().contains("t0"));
        assertFalse(
                read(with(MANAGER, "password", "short7!")).problems().toString().contains("7!"));
        assertEquals("destinations[1].name", read(DUTY, DUTY).problems().get(0).field());
    }

    private static void assertProblem(Map<String, Object> destination, String key) {
        List<Problem> problems = read(destination).problems();
        assertEquals(
                "destinations[0]." + key, problems.isEmpty() ? "" : problems.get(0).field(), key);
    }

    @Test
    void aSecretThatIsNotWrittenIsKeptOnlyForTheSamePlace() {
        AlertSettings kept = read(MANAGER, DUTY).orThrow();
        AlertSettings blank = kept.withoutSecrets();
        assertEquals(
                List.of("destinations[0].password", "destinations[1].password"),
                AlertSettingsFile.lacking(blank).stream().map(Problem::field).toList());
        assertEquals(kept, blank.completedBy(kept));
        AlertSettings renamed =
                read(with(MANAGER, "name", "night"), with(DUTY, "name", "day")).orThrow();
        assertEquals(renamed, renamed.withoutSecrets().completedBy(kept));
        Map<String, Object> elsewhere =
                with(with(DUTY, "address", "evil.example:25"), "password", "");
        assertEquals(
                "",
                read(elsewhere)
                        .orThrow()
                        .completedBy(kept)
                        .destinations()
                        .get(0)
                        .mail()
                        .orElseThrow()
                        .password());
        assertTrue(
                read(with(with(DUTY, "security", "none"), "password", ""))
                        .orThrow()
                        .completedBy(kept)
                        .destinations()
                        .get(0)
                        .mail()
                        .orElseThrow()
                        .password()
                        .isEmpty());
    }

    /**
     * The tables of docs/operate/alerts.md are those by which settings are read. To write them
     * anew: run this test with {@code -Dunderstudy.rewrite=true}.
     */
    @Test
    void thePageListsEveryKeyAsItIsRead() throws IOException {
        Path file = Path.of("../..", "docs", "operate/alerts.md");
        String begin = "<!-- computed: keys -->\n";
        StringBuilder tables = new StringBuilder();
        Map<String, List<Row>> sections = new LinkedHashMap<>();
        sections.put("Settings", rows(Map.of(), AlertKeys::settings));
        Map<String, Row> destination = new LinkedHashMap<>();
        for (String kind : List.of("snmp", "mail", "webhook", "syslog")) {
            rows(Map.of("kind", kind), AlertKeys::destination)
                    .forEach(row -> destination.merge(row.key(), row, AlertSettingsFileTest::both));
        }
        sections.put("Destinations", List.copyOf(destination.values()));
        sections.put("Agent", rows(Map.of(), AlertKeys::agent));
        sections.forEach(
                (heading, rows) -> {
                    tables.append("\n### ").append(heading).append("\n\n");
                    tables.append("| key | value | without it | meaning |\n|---|---|---|---|\n");
                    rows.forEach(
                            row ->
                                    tables.append(
                                            "| `%s` | %s | %s | %s |\n"
                                                    .formatted(
                                                            row.key(),
                                                            row.form(),
                                                            row.without(),
                                                            row.meaning())));
                });
        String page = Files.readString(file);
        String expected = page.substring(0, page.indexOf(begin) + begin.length()) + tables;
        if (Boolean.getBoolean("understudy.rewrite")) {
            Files.writeString(file, expected);
        } else {
            assertEquals(expected, page, file + " is stale: see this test's comment");
        }
    }

    /** One key may mean another thing with another kind. */
    private static Row both(Row one, Row other) {
        return one.meaning().contains(other.meaning())
                ? one
                : new Row(
                        one.key(),
                        one.form(),
                        one.without(),
                        one.meaning() + "; " + other.meaning(),
                        one.atStart());
    }

    private static <R> List<Row> rows(Map<String, String> written, Function<Keys<R>, R> table) {
        return Keys.rows(new Section(written, "", new ArrayList<>()), table);
    }
}
