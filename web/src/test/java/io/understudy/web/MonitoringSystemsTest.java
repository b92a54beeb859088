package io.understudy.web;

import static io.understudy.web.CommandRunner.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.core.alarm.AlarmMetrics;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.metric.Sample;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.web.node.RememberingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * docs/operate/monitoring-systems.md and its files, checked by promtool and a Nagios plugin
 * library.
 */
@Tag("full")
class MonitoringSystemsTest {

    private static final String PROMTOOL =
            "/opt/understudy-test-tools/unpacked/prometheus/usr/bin/promtool";
    private static final Path RULES = Path.of("../config/prometheus/understudy.rules.yml");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Prints each figure with the exit code that its own thresholds give. */
    private static final String PARSE_PERFORMANCE_DATA =
            """
            use Monitoring::Plugin::Performance;
            print join ', ',
                map { $_->label . '=' . $_->value . ' ' . $_->threshold->get_status($_->value) }
                Monitoring::Plugin::Performance->parse_perfstring($ARGV[0]);
            """;

    @TempDir private Path directory;

    @Test
    void rulesPassLintAndTheirScenarios() throws IOException {
        run(PROMTOOL, "check", "rules", "--lint-fatal", RULES.toString());
        run(PROMTOOL, "test", "rules", "src/test/resources/prometheus/rules-test.yml");
    }

    @Test
    void rulesMatchTheMetricsOfANode() throws IOException {
        RememberingNode node = new RememberingNode();
        node.faults = List.of(fault("a", Severity.ALARM), fault("b", Severity.WARNING));
        List<Map<String, String>> series =
                AlarmMetrics.of(node.view().alarms()).stream()
                        .map(MonitoringSystemsTest::series)
                        .toList();
        String scenario =
                """
                rule_files: ['%s']
                tests:
                  - interval: 1m
                    input_series: %s
                    promql_expr_test:
                      - expr: count by (alertname) (ALERTS{code="NOTICES_FAIL"})
                        eval_time: 1m
                        exp_samples:
                          - {labels: '{alertname="UnderstudyAlarm"}', value: 1}
                          - {labels: '{alertname="UnderstudyWarning"}', value: 1}
                """
                        .formatted(RULES.toAbsolutePath(), JSON.writeValueAsString(series));
        run(PROMTOOL, "test", "rules", write(scenario));
    }

    @Test
    void documentedConfigurationLoadsTheRules() throws IOException {
        String page = Files.readString(Path.of("../docs/operate/monitoring-systems.md"));
        String yaml = page.split("```yaml\n", 2)[1].split("```", 2)[0];
        Files.copy(RULES, directory.resolve(RULES.getFileName()));
        assertContains(run(PROMTOOL, "check", "config", write(yaml)), "1 rule files found");
    }

    @Test
    void dashboardQueriesAreValid() throws IOException {
        String dashboard = Files.readString(Path.of("../config/grafana/understudy.json"));
        List<Map<String, String>> rules =
                JSON.readTree(dashboard).findValuesAsText("expr").stream()
                        .map(query -> Map.of("record", "panel", "expr", query))
                        .toList();
        String file = write("groups: [{name: all, rules: " + JSON.writeValueAsString(rules) + "}]");
        run(PROMTOOL, "check", "rules", "--lint=none", file);
    }

    @Test
    void performanceDataOfAViewersCheckAgreesWithItsExitCode() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), RestServer.TOKEN + "\n");
        try (RestServer server = new RestServer(token)) {
            String created =
                    new CommandRunner(server.page(), token)
                            .run("access tokens add nagios viewer --days 366 --json");
            Path viewer =
                    Files.writeString(
                            directory.resolve("viewer"),
                            JSON.readTree(created).get("token").asText());
            CommandRunner nagios = new CommandRunner(server.page(), viewer);

            assertEquals("alarms=0 0, warnings=0 0, silenced=0 0", check(nagios, 0));
            server.node.faults = List.of(fault("duty", Severity.WARNING));
            assertEquals("alarms=0 0, warnings=1 1, silenced=0 0", check(nagios, 1));
            server.node.faults = List.of(fault("a|b=7\nc", Severity.ALARM));
            assertEquals("alarms=1 2, warnings=0 0, silenced=0 0", check(nagios, 2));
        }
    }

    private static String check(CommandRunner nagios, int exitCode) throws IOException {
        String first = nagios.run(exitCode, "", "alarms check").lines().findFirst().orElseThrow();
        return run("perl", "-e", PARSE_PERFORMANCE_DATA, first.substring(first.indexOf('|') + 1));
    }

    private static Fault fault(String destination, Severity severity) {
        return Fault.of("NOTICES_FAIL", severity, destination, 3, "status 500").about(destination);
    }

    private static Map<String, String> series(Sample sample) {
        StringBuilder name = new StringBuilder(sample.metric().metricName() + "{job='understudy'");
        for (int i = 0; i < sample.tags().size(); i++) {
            name.append(",%s='%s'".formatted(sample.metric().tags().get(i), sample.tags().get(i)));
        }
        return Map.of("series", name + "}", "values", Double.toString(sample.value()));
    }

    private String write(String yaml) throws IOException {
        return Files.writeString(directory.resolve("input.yml"), yaml).toString();
    }

    private static String run(String... words) throws IOException {
        Command command = Command.of(words);
        command.environment().put("LC_ALL", "C");
        CommandResult result = command.run(Duration.ofMinutes(1));
        assertTrue(result.succeeded(), result.output());
        return result.output();
    }
}
