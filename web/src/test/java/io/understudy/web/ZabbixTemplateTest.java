package io.understudy.web;

import static io.understudy.web.CommandRunner.assertContains;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.view.AlarmView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shipped template in a real Zabbix, which polls the REST resources with a viewer's token. */
@Tag("slow")
class ZabbixTemplateTest {

    private static final String WARNING = "2 ";
    private static final String HIGH = "4 ";

    /** Neither breaks the template's lines nor is expanded. */
    private static final String ODD_NAME = "值班 \"a\"\n\\1 {$UNDERSTUDY.TOKEN}";

    private RestServer server;
    private CommandRunner command;
    private ZabbixServer zabbix;

    @BeforeEach
    void create(@TempDir Path data) throws Exception {
        Path token = Files.writeString(data.resolve("token"), RestServer.TOKEN + "\n");
        server = new RestServer(token);
        command = new CommandRunner(server.page(), token);
        zabbix = new ZabbixServer(data);
    }

    @AfterEach
    void stop() {
        zabbix.close();
        server.close();
    }

    @Test
    @Timeout(600)
    void problemsFollowTheAlarmList() throws Exception {
        zabbix.start();
        notifyOfProblems();
        String host = createHost(importTemplate());

        Fault odd = undelivered(ODD_NAME, Severity.WARNING);
        String oddProblem =
                WARNING + "Alerts to " + ODD_NAME.replace('\n', ' ') + " cannot be delivered.";
        String duty = "Alerts to duty cannot be delivered.";
        server.node.faults = List.of(undelivered("duty", Severity.WARNING), odd);
        awaitProblems(WARNING + duty, oddProblem);

        server.node.faults = List.of(undelivered("duty", Severity.ALARM), odd);
        awaitProblems(HIGH + duty, oddProblem);
        AlarmView alarm = server.node.view().alarms().get(0);
        assertDetails(alarm);

        command.run("alarms silence " + alarm.id() + " --for 2h");
        awaitProblems(oddProblem);
        command.run("alarms acknowledge " + alarm.id());
        server.node.faults = List.of(undelivered("duty", Severity.ALARM));
        awaitProblems(HIGH + duty);

        command.run("access tokens remove zabbix");
        awaitProblems(HIGH + duty, HIGH + "Understudy: The alarm list cannot be read");
        server.node.faults = List.of();
        setMacrosWithNewToken(host);
        awaitProblems();
    }

    private static Fault undelivered(String destination, Severity severity) {
        return Fault.of("NOTICES_FAIL", severity, destination, 3, "status 500").about(destination);
    }

    /** Returns the template's ID. */
    private String importTemplate() throws Exception {
        zabbix.call(
                "configuration.import",
                """
                {"format": "yaml", "source": ?, "rules": {
                  "groups": {"createMissing": true}, "templates": {"createMissing": true},
                  "items": {"createMissing": true}, "triggers": {"createMissing": true},
                  "discoveryRules": {"createMissing": true}}}
                """,
                Files.readString(Path.of("../config/zabbix/understudy.yaml")));
        return zabbix.call("template.get", "{}").at("/0/templateid").asText();
    }

    private String createHost(String template) throws Exception {
        String host =
                zabbix.call("host.create", "{\"host\": \"campus\", \"groups\": [{\"groupid\": 2}]}")
                        .at("/hostids/0")
                        .asText();
        setMacrosWithNewToken(host);
        zabbix.call(
                "host.update",
                "{\"hostid\": ?, \"templates\": [{\"templateid\": ?}]}",
                host,
                template);
        return host;
    }

    private void setMacrosWithNewToken(String host) throws Exception {
        String created = command.run("access tokens add zabbix viewer --days 366 --json");
        zabbix.call(
                "host.update",
                """
                {"hostid": ?, "macros": [
                  {"macro": "{$UNDERSTUDY.URL}", "value": ?},
                  {"macro": "{$UNDERSTUDY.TOKEN}", "value": ?, "type": 1},
                  {"macro": "{$UNDERSTUDY.INTERVAL}", "value": "1s"},
                  {"macro": "{$UNDERSTUDY.NODATA}", "value": "30s"}]}
                """,
                host,
                "http://" + server.page().getAuthority(),
                new ObjectMapper().readTree(created).get("token").asText());
    }

    /** The user has no media, so the messages are only recorded. */
    private void notifyOfProblems() throws Exception {
        zabbix.call(
                "action.create",
                """
                {"name": "notify", "eventsource": 0, "operations": [{
                  "operationtype": 0, "opmessage_usr": [{"userid": 1}],
                  "opmessage": {"default_msg": 0, "subject": "", "message": "{EVENT.OPDATA}"}}]}
                """);
    }

    /** The frontend expands macros for its pages, and the server for its messages. */
    private void assertDetails(AlarmView alarm) throws Exception {
        String details =
                String.join(" ", alarm.why().text(), alarm.effect().text(), alarm.next().text());
        JsonNode problem =
                zabbix.call("problem.get", "{\"severities\": 4, \"selectTags\": \"extend\"}")
                        .get(0);
        assertEquals(details, problem.get("opdata").asText());
        assertEquals(alarm.code(), problem.at("/tags/0/value").asText());
        eventually(
                () ->
                        assertContains(
                                String.join(
                                        "\n",
                                        zabbix.call("alert.get", "{}").findValuesAsText("message")),
                                details));
    }

    /** Waits for exactly these open problems, each as its severity and name. */
    private void awaitProblems(String... expected) {
        eventually(
                () -> {
                    List<String> open = new ArrayList<>();
                    for (JsonNode problem : zabbix.call("problem.get", "{}")) {
                        open.add(
                                problem.get("severity").asText()
                                        + " "
                                        + problem.get("name").asText());
                    }
                    assertEquals(
                            Stream.of(expected).sorted().toList(),
                            open.stream().sorted().toList(),
                            zabbix.serverLog());
                });
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }
}
