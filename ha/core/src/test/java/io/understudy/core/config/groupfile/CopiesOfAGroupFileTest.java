package io.understudy.core.config.groupfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.understudy.core.config.change.GroupDiff;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a group file says of databases that are copied by schedule. */
class CopiesOfAGroupFileTest {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final Map<?, ?> SCENARIOS = scenarios();
    private static final String BASE = (String) SCENARIOS.get("base");

    private static final ValidationContext CAMPUS =
            new ValidationContext(
                    List.of(
                            new Member(NodeName.of("alpha"), "10.77.0.1"),
                            new Member(NodeName.of("beta"), "10.77.0.2")),
                    Set.of(),
                    Map.of(22002, Phrase.plain("the peer port")),
                    List.of());

    private static Map<?, ?> scenarios() {
        try (InputStream in =
                CopiesOfAGroupFileTest.class.getResourceAsStream("/scenarios/copies.yaml")) {
            return YAML.readValue(in, Map.class);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Checked<List<GroupConfiguration>> read(String text) {
        try {
            return GroupFile.read(YAML.readValue(text, Object.class), CAMPUS);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }

    private static GroupConfiguration group(String text) {
        return read(text).orThrow().get(0);
    }

    private static List<String> fields(String text) {
        return read(text).problems().stream().map(Problem::field).toList();
    }

    /** An instance on alpha and beta with these databases, and {@code copies} if not blank. */
    private static String instance(String databases, String copies) {
        return "{group: g, nodes: [alpha, beta], instances: [{name: i, databases: [%s]%s}]}"
                .formatted(databases, copies.isBlank() ? "" : ", copies: " + copies);
    }

    @TestFactory
    Stream<DynamicTest> every_mistake_is_named() {
        return ((List<?>) SCENARIOS.get("cases"))
                .stream()
                        .map(c -> (Map<?, ?>) c)
                        .map(
                                c ->
                                        DynamicTest.dynamicTest(
                                                (String) c.get("shows"), () -> checkMistake(c)));
    }

    private static void checkMistake(Map<?, ?> scenario) {
        String from = (String) scenario.get("from");
        assertTrue(BASE.contains(from), () -> "not in the base: " + from);
        String text = BASE.replace(from, (String) scenario.get("to"));
        assertEquals(scenario.get("fields"), fields(text), () -> read(text).problems().toString());
    }

    private static String named(String engine, String name) {
        String place = engine.equals("h2") ? "directory: /srv" : "user: copier";
        return instance(
                "{name: \"%s\", engine: %s, protection: cold, %s}".formatted(name, engine, place),
                "");
    }

    /** They exist, and nobody can rename them. */
    @ParameterizedTest
    @CsvSource({"postgresql", "mariadb", "h2"})
    void copied_databases_keep_the_names_that_they_have(String engine) {
        for (String name :
                List.of("2024_flow", "db.main", "流量", "Netz-Über 1", "a", "$x", "Flow", "FLOW")) {
            assertEquals(List.of(), read(named(engine, name)).problems(), name);
        }
        for (String name : List.of("-x", ".x", "a/b", "a'b", "a;b", " a", "a ", "a`b", "")) {
            assertEquals(
                    List.of("instances[0].databases[0].name"), fields(named(engine, name)), name);
        }
        assertEquals(
                List.of(),
                read(instance(
                                "{name: Flow, engine: mariadb, protection: cold, user: u},"
                                        + " {name: flow, engine: mariadb, protection: cold,"
                                        + " user: u}",
                                ""))
                        .problems(),
                "capitals count");
    }

    /** Room is needed for NAME_incoming: 63 bytes, 64 characters, or 255 bytes of a file's name. */
    @ParameterizedTest
    @CsvSource({"postgresql, 18, 54", "mariadb, 49, 55", "h2, 54, 54"})
    void names_are_as_long_as_the_engine_allows(String engine, int wide, int plain) {
        for (String letter : List.of("流", "x")) {
            int most = letter.equals("x") ? plain : wide;
            assertEquals(List.of(), read(named(engine, letter.repeat(most))).problems());
            assertEquals(
                    List.of("instances[0].databases[0].name"),
                    fields(named(engine, letter.repeat(most + 1))));
        }
    }

    @Test
    void every_key_is_read() {
        CopyPlan plan = group(BASE).instances().get(0).copies().orElseThrow();
        CopyPlan expected =
                new CopyPlan(
                        CopyPlan.Mode.STANDBY,
                        "16:00",
                        Optional.of(ZoneId.of("Europe/Berlin")),
                        false,
                        false,
                        "/srv/out",
                        "/srv/in",
                        3,
                        Optional.of(Duration.ofDays(14)),
                        Optional.of(200L << 30),
                        4,
                        Optional.of(50),
                        Optional.of("/etc/understudy/copies.key"),
                        Duration.ofHours(26),
                        plan.databases());
        assertEquals(expected, plan);
        assertEquals(
                List.of(
                        new ColdDatabase(
                                "config_db",
                                Engine.POSTGRESQL,
                                "127.0.0.1",
                                5432,
                                "copier",
                                Optional.of("/etc/understudy/copier"),
                                true,
                                true,
                                true,
                                List.of("/etc/understudy/check", "config")),
                        cold("ead", Engine.MARIADB, "localhost", 3306, "ead_user", false),
                        cold("files", Engine.H2, "/srv/h2", 0, "sa", true),
                        cold("own", Engine.UNDERSTUDY, "", 0, "", true)),
                plan.databases());
    }

    private static ColdDatabase cold(
            String name, Engine engine, String host, int port, String user, boolean transfer) {
        return new ColdDatabase(
                name, engine, host, port, user, Optional.empty(), true, transfer, true, List.of());
    }

    @Test
    void a_cold_database_is_none_that_the_node_runs() {
        InstanceConfiguration instance = group(BASE).instances().get(0);
        assertEquals(
                List.of("live"),
                instance.databases().stream().map(DatabaseConfiguration::name).toList());
    }

    @Test
    void a_cold_database_alone_is_copied_every_night() {
        String text = instance("{name: d, engine: postgresql, protection: cold, user: u}", "");
        InstanceConfiguration instance = group(text).instances().get(0);
        CopyPlan plan = instance.copies().orElseThrow();
        assertEquals(List.of(), instance.databases());
        assertEquals(
                new CopyPlan(
                        CopyPlan.Mode.STANDBY,
                        "03:00",
                        Optional.empty(),
                        true,
                        true,
                        "copies/backup",
                        "copies/restore",
                        7,
                        Optional.empty(),
                        Optional.empty(),
                        2,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofHours(36),
                        plan.databases()),
                plan);
    }

    @Test
    void a_database_that_the_node_runs_may_be_copied_too() {
        String text = instance("{name: d, engine: postgresql, port: 5433, copies: true}", "");
        GroupConfiguration group = group(text);
        InstanceConfiguration instance = group.instances().get(0);
        assertEquals(
                List.of("d"),
                instance.databases().stream().map(DatabaseConfiguration::name).toList());
        assertEquals(
                List.of(
                        new ColdDatabase(
                                "d",
                                Engine.REPLICATED,
                                "",
                                5433,
                                "",
                                Optional.empty(),
                                true,
                                true,
                                false,
                                List.of())),
                instance.copies().orElseThrow().databases());
        assertEquals(List.of(group), GroupFile.read(GroupFile.toTree(group), CAMPUS).orThrow());
    }

    @Test
    void a_restore_replaces_a_cold_database_and_unpacks_copies_of_others() {
        Map<Engine, Optional<String>> unpacked = new EnumMap<>(Engine.class);
        for (Engine engine : Engine.values()) {
            ColdDatabase database = cold("d", engine, "", 0, "", true);
            unpacked.put(engine, database.unpackedTo(InstanceName.of("nms")));
        }
        assertEquals(
                Map.of(
                        Engine.POSTGRESQL,
                        Optional.empty(),
                        Engine.MARIADB,
                        Optional.empty(),
                        Engine.MYSQL,
                        Optional.empty(),
                        Engine.COMMAND,
                        Optional.empty(),
                        Engine.H2,
                        Optional.empty(),
                        Engine.UNDERSTUDY,
                        Optional.of("copies/own/d"),
                        Engine.REPLICATED,
                        Optional.of("copies/replicated/nms/d")),
                unpacked);
    }

    @Test
    void an_engine_that_is_not_written_is_not_taken() {
        String text = instance("{name: d, engine: replicated, protection: cold}", "");
        assertEquals(List.of("instances[0].databases[0].engine"), fields(text));
    }

    @ParameterizedTest
    @CsvSource({
        "03:00, 36h",
        "every 30m, 45m",
        "every 5m, 10m",
        "0 3 * * mon-fri, 108h",
        "0 3 29 2 *, 52596h",
        "0 3 29 2 */7, 87600h",
        "off, 87600h"
    })
    void a_copy_is_late_half_a_pause_after_the_next_was_due(String schedule, String late) {
        String text =
                instance(
                        "{name: d, engine: understudy, protection: cold}",
                        "{schedule: \"" + schedule + "\"}");
        assertEquals(
                Duration.parse("PT" + late.toUpperCase(Locale.ROOT)),
                group(text).instances().get(0).copies().orElseThrow().lateAfter());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "late-after: 26h | ''",
                "late-after: 26h | late-after: 36h",
                "keep-for: 14d | ''",
                "keep-for: 14d | keep-for: 90m",
                "mode: standby | mode: off",
                "mode: standby | mode: single",
                "schedule: 16:00 | schedule: off",
                "schedule: 16:00 | schedule: '*/20 8-18 * * mon-fri'",
                "user: copier | user: copier, Ltd.",
            })
    void what_is_written_back_reads_the_same(String from, String to) {
        assertTrue(BASE.contains(from));
        GroupConfiguration group = group(BASE.replace(from, to));
        assertEquals(List.of(group), GroupFile.read(GroupFile.toTree(group), CAMPUS).orThrow());
    }

    @Test
    void what_follows_from_the_schedule_goes_on_following_it() {
        GroupConfiguration group = group(BASE.replace("late-after: 26h", ""));
        Map<?, ?> instance =
                (Map<?, ?>) ((List<?>) GroupFile.toTree(group).get("instances")).get(0);
        assertTrue(!((Map<?, ?>) instance.get("copies")).containsKey("late-after"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "schedule: 16:00 | schedule: 17:00 | copies.schedule: 16:00 -> 17:00",
                "late-after: 26h | '' | copies.late-after: 26h -> 36h",
                "keep-for: 14d | '' | copies.keep-for: 14d ->",
                "user: ead_user | user: other | databases[ead].user: ead_user -> other",
                "transfer: false | transfer: true | databases[ead].transfer: false -> true",
            })
    void changes_are_told(String from, String to, String change) {
        String after = BASE.replace(from, to);
        assertEquals(
                List.of("campus.instances[nms]." + change),
                GroupDiff.between(List.of(group(BASE)), List.of(group(after))).stream()
                        .map(c -> c.field() + ": " + (c.before() + " -> " + c.after()).strip())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{name: d, engine: postgresql} | {} | instances[0].copies",
                "{name: d, engine: h2} | '' | instances[0].databases[0].engine",
                "{name: d, engine: understudy, protection: none} | ''"
                        + " | instances[0].databases[0].engine",
                "{name: d, engine: postgresql, protection: cold} | {}"
                        + " | instances[0].databases[0].user",
            })
    void what_makes_no_sense_is_refused(String databases, String copies, String field) {
        assertEquals(List.of(field), fields(instance(databases, copies)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "engine: mariadb, user: u | engine: mariadb, user: v, host: localhost | refused",
                "engine: mariadb, user: u | engine: mariadb, user: u, port: 3307 | taken",
                "engine: mariadb, user: u | engine: postgresql, user: u | taken",
                "engine: h2, directory: /a | engine: h2, directory: /a | refused",
                "engine: h2, directory: /a | engine: h2, directory: /b | taken",
                "engine: understudy | engine: understudy | refused",
            })
    void two_instances_do_not_copy_the_same_database(String one, String other, String outcome) {
        String text =
                """
                {group: g, nodes: [alpha, beta], instances: [
                  {name: i, databases: [{name: d, protection: cold, %s}]},
                  {name: j, databases: [{name: e, engine: postgresql},
                                        {name: d, protection: cold, %s}]}]}
                """;
        assertEquals(
                outcome.equals("taken") ? List.of() : List.of("instances[1].databases[1]"),
                fields(text.formatted(one, other)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "schedule: 300 | write \"3:00\", with the quotation marks",
                "schedule: '0300' | write \"03:00\", with the quotation marks",
                "zone: Asia/Beijing | write Asia/Shanghai",
                "zone: Seoul | write Asia/Seoul",
                "zone: Atlantis | write one like Europe/Berlin, Asia/Seoul or UTC",
            })
    void a_time_or_zone_that_is_none_is_told_the_one_that_was_meant(String line, String mend) {
        String text = instance("{name: d, engine: postgresql, copies: true}", "{" + line + "}");
        assertEquals(
                List.of(mend),
                read(text).problems().stream().map(p -> p.mend().toString()).toList());
    }

    @Test
    void the_capitals_of_a_zone_do_not_matter() {
        String text = instance("{name: d, engine: postgresql, copies: true}", "{zone: asia/seoul}");
        assertEquals(
                Optional.of(ZoneId.of("Asia/Seoul")),
                group(text).instances().get(0).copies().orElseThrow().zone());
    }
}
