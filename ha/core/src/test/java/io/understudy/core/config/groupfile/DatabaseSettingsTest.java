package io.understudy.core.config.groupfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.change.Change;
import io.understudy.core.config.change.GroupDiff;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseSettings;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.Section;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code settings} of a database in a group file. */
class DatabaseSettingsTest {

    private static Checked<List<GroupConfiguration>> read(Map<String, Object> settings) {
        Map<String, Object> database = new LinkedHashMap<>();
        database.put("name", "nms");
        database.put("engine", "postgresql");
        if (!settings.isEmpty()) {
            database.put("settings", settings);
        }
        Map<String, Object> tree =
                Map.of(
                        "group",
                        "campus",
                        "nodes",
                        List.of("alpha", "beta"),
                        "instances",
                        List.of(Map.of("name", "nms", "databases", List.of(database))));
        return GroupFile.read(tree, ValidationContext.unknown());
    }

    private static String problem(String name, Object value) {
        List<String> problems = new ArrayList<>();
        read(Map.of(name, value))
                .problems()
                .forEach(p -> problems.add(p.field() + " " + p.problem() + ": " + p.mend()));
        assertEquals(1, problems.size(), problems::toString);
        return problems.get(0);
    }

    @Test
    void are_kept_and_written_again() {
        Map<String, Object> settings =
                Map.of(
                        "max_connections",
                        300,
                        "work_mem",
                        "64MB",
                        "jit",
                        false,
                        "random_page_cost",
                        1.1,
                        "TimeZone",
                        "Europe/Vienna",
                        "statement_timeout",
                        "5min");
        List<GroupConfiguration> groups = read(settings).orThrow();
        DatabaseConfiguration database = groups.get(0).instances().get(0).databases().get(0);
        assertEquals("300", database.settings().get("max_connections"));
        assertEquals("false", database.settings().get("jit"));
        assertEquals(6, database.settings().size());
        assertEquals(
                groups,
                GroupFile.read(GroupFile.toTree(groups.get(0)), ValidationContext.unknown())
                        .orThrow());
    }

    @Test
    void show_what_an_apply_would_change() {
        List<String> changes =
                GroupDiff.between(
                                read(Map.of("max_connections", 100)).orThrow(),
                                read(Map.of("max_connections", 300)).orThrow())
                        .stream()
                        .map(Change::line)
                        .toList();
        assertEquals(1, changes.size(), changes::toString);
        assertTrue(changes.get(0).contains("settings.max_connections"), changes::toString);
    }

    @Test
    void a_misspelt_name_is_refused_with_the_right_one() {
        String problem = problem("max_conections", 300);
        assertTrue(
                problem.startsWith("instances[0].databases[0].settings.max_conections"), problem);
        assertTrue(problem.contains("write max_connections"), problem);
    }

    @Test
    void what_Understudy_sets_for_replication_and_safety_cannot_be_given() {
        for (String own :
                List.of(
                        "fsync",
                        "synchronous_standby_names",
                        "synchronous_commit",
                        "wal_level",
                        "hot_standby",
                        "max_wal_senders",
                        "listen_addresses",
                        "port",
                        "data_directory",
                        "restore_command")) {
            assertFalse(DatabaseSettings.all().containsKey(own), own);
        }
        assertTrue(problem("fsync", "off").contains("is managed by Understudy"));
    }

    @Test
    void a_value_that_PostgreSQL_would_refuse_is_refused_at_once() {
        assertTrue(problem("max_connections", 0).contains("a whole number from 10 to 262143"));
        assertTrue(problem("max_connections", "many").contains("a whole number"));
        assertTrue(problem("max_connections", "300MB").contains("a whole number"));
        assertTrue(problem("work_mem", "64 mb").contains("with kB, MB or GB"));
        assertTrue(problem("work_mem", "1kB").contains("is '1kB'"));
        assertTrue(problem("statement_timeout", "5m").contains("with ms, s, min or h"));
        assertTrue(problem("jit", "maybe").contains("on or off"));
        assertTrue(problem("huge_pages", "perhaps").contains("try"));
        assertTrue(problem("TimeZone", "Mars").contains("Europe/Vienna"));
    }

    @Test
    void a_cold_database_has_none() {
        Map<String, Object> cold =
                Map.of(
                        "name",
                        "nms",
                        "engine",
                        "postgresql",
                        "protection",
                        "cold",
                        "settings",
                        Map.of("work_mem", "64MB"));
        List<Problem> problems = new ArrayList<>();
        Section instance = new Section(Map.of("databases", List.of(cold)), "", problems);
        new DatabaseKeys(new ColdDatabaseKeys(ValidationContext.unknown(), List.of()))
                .kind()
                .read(instance, "databases");
        assertTrue(
                problems.stream().anyMatch(p -> p.field().endsWith("settings")),
                problems::toString);
    }
}
