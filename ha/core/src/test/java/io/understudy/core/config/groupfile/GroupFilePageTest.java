package io.understudy.core.config.groupfile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.files.DirectoryKeys;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.GroupConfiguration.Assignment;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Keys.Row;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.publish.PublishKeys;
import io.understudy.core.config.service.Hook;
import io.understudy.core.config.service.HookKeys;
import io.understudy.core.config.service.ProbeKeys;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKeys;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * The tables of docs/reference/group-file.md are those by which a group file is read. To write them
 * anew: {@code mvn -pl ha/core test -Dtest=GroupFilePageTest -DargLine=-Dunderstudy.rewrite=true}.
 */
class GroupFilePageTest {

    private static final Path PAGE = Path.of("../..", "docs", "reference", "group-file.md");
    private static final String BEGIN = "<!-- computed: keys -->\n";
    private static final ValidationContext UNKNOWN = ValidationContext.unknown();

    /** Returns the rows of each section under its heading. */
    private static Map<String, List<Row>> sections() {
        DatabaseKeys databases = new DatabaseKeys(new ColdDatabaseKeys(UNKNOWN, List.of()));
        InstanceKeys instances =
                new InstanceKeys(
                        List.of(NodeName.of("alpha"), NodeName.of("beta")),
                        Assignment.ACTIVE_STANDBY,
                        Timers.FAST,
                        UNKNOWN,
                        false);
        Map<String, List<Row>> sections = new LinkedHashMap<>();
        sections.put(
                "Group",
                rows(
                        Map.of(),
                        (Keys<GroupConfiguration> keys) -> GroupKeys.group(keys, UNKNOWN, false)));
        sections.put("Instances", rows(Map.of(), instances::instance));
        PublishKeys publish = new PublishKeys(List.of());
        sections.put("Publish", rows(Map.of(), publish::publish));
        sections.put("routed", rows(Map.of(), PublishKeys::routed));
        sections.put("dns", rows(Map.of(), publish::dns));
        sections.put("A publish hook", rows(Map.of(), PublishKeys::hook));
        sections.put(
                "Services",
                rows(
                        Map.of(),
                        (Keys<ServiceConfiguration> keys) ->
                                ServiceKeys.service(keys, Timers.FAST)));
        sections.put("Probe", rows(Map.of(), ProbeKeys::probe));
        sections.put("jdbc", rows(Map.of(), ProbeKeys::jdbc));
        sections.put("volume", rows(Map.of(), ProbeKeys::volume));
        sections.put("Hooks", rows(Map.of(), HookKeys::hooks));
        sections.put(
                "A hook",
                rows(Map.of(), (Keys<Hook> keys) -> HookKeys.hook(keys, Hook.Moment.BEFORE_START)));
        sections.put("Databases", rows(Map.of(), databases::database));
        sections.put("Databases copied by schedule", copied(databases));
        sections.put(
                "Copies",
                rows(Map.of(), (Keys<CopyPlan> keys) -> CopyKeys.copies(keys, List.of(), false)));
        sections.put("Mirror", rows(Map.of(), MirrorKeys::mirror));
        sections.put("Files", rows(Map.of(), DirectoryKeys::directory));
        sections.put("Timers", rows(Map.of(), TimersKeys::timers));
        return sections;
    }

    private static <R> List<Row> rows(Map<String, String> written, Function<Keys<R>, R> table) {
        return Keys.rows(new Section(written, "", new ArrayList<>()), table);
    }

    /** Which keys there are depends on the engine. */
    private static List<Row> copied(DatabaseKeys databases) {
        Map<String, Row> byKey = new LinkedHashMap<>();
        for (String engine : List.of("postgresql", "h2", "command")) {
            rows(Map.of("engine", engine, "protection", "cold"), databases::database)
                    .forEach(row -> byKey.putIfAbsent(row.key(), row));
        }
        return List.copyOf(byKey.values());
    }

    @Test
    void the_page_lists_every_key_as_it_is_read() throws IOException {
        StringBuilder tables = new StringBuilder();
        sections()
                .forEach(
                        (heading, rows) -> {
                            tables.append("\n## ").append(heading).append("\n\n");
                            tables.append(
                                    "| key | value | without it | meaning |\n|---|---|---|---|\n");
                            rows.forEach(row -> tables.append(line(row)));
                        });
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(BEGIN) + BEGIN.length()) + tables;
        if (Boolean.getBoolean("understudy.rewrite")) {
            Files.writeString(PAGE, expected);
        } else {
            assertEquals(expected, page, PAGE + " is stale: see this test's comment");
        }
    }

    private static String line(Row row) {
        String when = row.atStart() ? "; a change waits for the next start" : "";
        return "| `%s` | %s | %s | %s |\n"
                .formatted(row.key(), row.form(), row.without(), row.meaning() + when);
    }

    /** So every key is also written and read again by {@link EveryKeyTest}. */
    @Test
    void each_key_stands_in_the_example_that_has_every_key() {
        Set<String> written = new TreeSet<>();
        collect(EveryKeyTest.resource("every-key.yaml"), written);
        Set<String> missing = new TreeSet<>();
        sections().forEach((heading, rows) -> rows.forEach(row -> missing.add(row.key())));
        sections().get("Timers").forEach(row -> missing.remove(row.key()));
        missing.removeAll(written);
        assertEquals(Set.of(), missing, "add them to scenarios/every-key.yaml");
    }

    private static void collect(Object tree, Set<String> keys) {
        if (tree instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> keys.add((String) key));
            map.values().forEach(value -> collect(value, keys));
        } else if (tree instanceof List<?> list) {
            list.forEach(element -> collect(element, keys));
        }
    }
}
