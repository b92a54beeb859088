package io.understudy.web;

import static io.understudy.web.CommandRunner.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.view.AlarmView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code alarms}, {@code check} and {@code status} against the REST resources. */
class AlarmCommandsTest {

    private static RestServer server;
    private static CommandRunner command;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        Path token = Files.writeString(data.resolve("token"), RestServer.TOKEN + "\n");
        server = new RestServer(token);
        command = new CommandRunner(server.page(), token);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void reset() {
        server.node.reset();
    }

    private static Fault undelivered(String destination, Severity severity) {
        return Fault.of("NOTICES_FAIL", severity, destination, 3, "status 500").about(destination);
    }

    private static String raise(Fault... faults) {
        server.node.faults = List.of(faults);
        return server.node.view().alarms().get(0).id();
    }

    @Test
    void checkExitsAsANagiosPluginWhileStatusExitsWithZero() {
        assertEquals(
                "UNDERSTUDY OK - No alarms are open. | alarms=0;;0;0 warnings=0;0;;0 silenced=0;;;0\n",
                command.run("alarms check"));
        raise(undelivered("duty", Severity.WARNING));
        assertContains(
                command.run(1, "", "alarms check"),
                "UNDERSTUDY WARNING - Alerts to duty",
                "warnings=1;");

        raise(undelivered("duty", Severity.WARNING), undelivered("a|b\nc", Severity.ALARM));
        String critical = command.run(2, "", "alarms check");
        assertTrue(critical.startsWith("UNDERSTUDY CRITICAL - Alerts to a/b c"), critical);
        assertEquals(3, critical.lines().count(), critical);
        assertEquals(critical.indexOf('|'), critical.lastIndexOf('|'), critical);

        String status = command.run("status");
        assertContains(
                status, "Alerts to duty cannot be delivered.", "understudy alerts test duty");
        assertFalse(status.contains("No action"), status);
    }

    @Test
    void checkIsUnknownWithoutAnAnswerOrWithWrongUsage() {
        server.node.failure = new IllegalStateException("broken");
        assertContains(command.run(3, "", "alarms check"), "UNDERSTUDY UNKNOWN - ");
        command.run(3, "", "alarms check --no-such-option");
    }

    @Test
    void silenceQuietsCheckButNotStatusUntilAlertsAreResumed() {
        String id = raise(undelivered("duty", Severity.WARNING));
        assertContains(
                command.run("alarms"), id + " Warning NOTICES_FAIL", "Effect: Clients are not");
        assertContains(
                command.run("alarms acknowledge " + id + " --comment mine"),
                "Acknowledged by",
                "mine");
        command.run(1, "", "alarms check");

        command.run("alarms silence " + id + " --for 2h");
        assertEquals("2026-01-01T02:00:00Z", server.node.view().alarms().get(0).note().until());
        assertContains(command.run("alarms check"), "silenced=1;");
        assertContains(command.run("status"), "Alerts to duty", "Silenced by");

        command.run("alarms resume " + id);
        command.run(1, "", "alarms check");
    }

    @Test
    void badRequestsAreRefusedWithTheirCause() {
        String id = raise(undelivered("duty", Severity.WARNING));
        String silence = "alarms silence " + id;
        assertContains(command.run(1, "", silence + " --for 31d"), "within 30 days");
        assertContains(command.run(1, "", silence + " --until 2020-01-01T00:00"), "in the future");
        assertContains(command.run(1, "", silence + " --for soon"), "soon");
        assertContains(
                command.run(1, "", silence + " --for 1h --comment " + "x".repeat(201)), "200");
        assertContains(
                command.run(1, "", "alarms acknowledge 0000"), "No open alarm has the ID 0000");
        assertContains(
                command.run(2, "", "alarms --url " + server.page() + " acknowledge " + id),
                "after acknowledge");
        assertEquals(AlarmView.AlarmState.ACTIVE, server.node.view().alarms().get(0).state());
    }
}
