package io.understudy.web;

import static io.understudy.web.CommandRunner.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.devices.inventory.GroupSettings;
import io.understudy.devices.server.DeviceService;
import io.understudy.devices.server.DeviceServiceSettings;
import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.devices.visit.EmulatedAgents;
import io.understudy.ejb.devices.DeviceDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code understudy devices} against the application, a real daemon and emulated switches. */
@Tag("servers")
@Tag("full")
class DeviceCommandsTest {

    private static final String ROWS =
            """
            INSERT INTO understudy_device_group VALUES ('office', '', '%s');
            INSERT INTO understudy_device (address, port, name, kind, groupname) VALUES
                ('127.0.0.1', %d, 'floor-1', 'snmp', 'office'), ('127.0.0.1', %d, 'floor-10', 'snmp', 'office');
            INSERT INTO understudy_device_job (kind, groupname, maker, made, ended)
                VALUES ('CHECK', '', '', now(), now());
            """;

    @TempDir private Path data;
    private DeviceDatabase database;
    private EmulatedAgents agents;
    private RestServer server;
    private DeviceService daemon;
    private CommandRunner command;

    @BeforeEach
    void start() throws Exception {
        Path token = Files.writeString(data.resolve("token"), RestServer.TOKEN);
        database = new DeviceDatabase(data.resolve("run"), (method, word) -> Optional.empty());
        agents = new EmulatedAgents(2);
        GroupSettings group =
                new GroupSettings(
                        new KeySettings("SNMP2C", "", "wr1te", "", "", "", "", "", false),
                        null,
                        new LoginSettings(
                                List.of("10.77.0.1", "10.77.0.2"),
                                1812,
                                1813,
                                "sh4red",
                                "office",
                                3,
                                3,
                                1));
        database.query(
                ROWS.formatted(database.cipher().seal(group), agents.port(0), agents.port(1)));
        server = new RestServer(token);
        command = new CommandRunner(server.page(), token);
    }

    private void startDaemon() throws Exception {
        Path settings =
                Files.write(
                        data.resolve("devices.properties"),
                        List.of(
                                "devices.key-file=run/devices.key",
                                "database.name=postgres",
                                "database.user=" + database.place().user(),
                                "database.addresses=" + database.place().addresses()));
        daemon =
                new DeviceService(
                        DeviceServiceSettings.read(settings, Map.of(), "alpha"),
                        Path.of("../config/devices"),
                        Clock.systemUTC());
    }

    @AfterEach
    void stop() throws Exception {
        if (daemon != null) {
            daemon.close();
        }
        server.close();
        agents.close();
        database.close();
    }

    private JsonNode json(String arguments) throws Exception {
        return new ObjectMapper().readTree(command.run(arguments + " --json"));
    }

    @Test
    void aPushIsPreviewedConfirmedRecordedAndUndone() throws Exception {
        startDaemon();
        assertContains(
                command.run("devices check"),
                "floor-10 (127.0.0.1:",
                "+ 10.77.0.2 (authentication server)",
                "Different: 2.");
        assertContains(
                command.run(2, "", "devices push floor-1"),
                "Warning: This device cannot roll back by itself",
                "--yes");
        assertContains(
                command.run("devices push --group office --dry-run --yes"), "Nothing was pushed.");
        assertEquals(0, agents.configured());

        JsonNode pushed = json("devices push floor-1 --yes");
        assertEquals("DONE", pushed.at("/results/0/state").asText(), pushed::toString);
        assertFalse(pushed.toString().contains("sh4red"));
        assertEquals(2, agents.loginServers(0, "office").size());
        assertEquals(Map.of(), agents.loginServers(1, "office"));
        assertEquals(
                "floor-1", json("devices list --state as_wanted").at("/devices/0/name").asText());
        assertContains(
                command.run("devices list --limit 1"), "ID Name Address", "Only the first 1");
        assertContains(command.run("devices history floor-1"), "After push", "Before push");
        assertContains(command.run("devices diff floor-1"), "+ secondary 10.77.0.2:1812");
        long latest = json("devices history id:1").at("/0/id").asLong();
        assertContains(command.run("devices history floor-1 " + latest), "\nlogin scheme office\n");

        String undo = "devices undo " + pushed.at("/job/id").asLong();
        assertContains(command.run(2, "", undo), "floor-1 (127.0.0.1)", "--yes");
        assertContains(command.run(undo + " --yes"), "(undo): 1 succeeded");
        assertEquals(Map.of(), agents.loginServers(0, "office"));
        assertContains(command.run(1, "", undo + " --yes"), "MALFORMED_REQUEST");

        database.query("UPDATE understudy_device SET key = 'damaged' WHERE id = 2");
        assertContains(
                command.run(1, "", "devices push --group office --yes"),
                "[NO_KEY]",
                "(push): 1 succeeded",
                "cannot be configured: 1");
    }

    @Test
    void wrongInputAndUnfinishedJobsHaveTheirExitCodes() {
        assertContains(command.run(2, "", "devices"), "COMMAND");
        command.run(2, "", "devices push --yes");
        command.run(2, "", "devices check floor-1 --group office");
        command.run(2, "", "devices check --wait soon");
        command.run(2, "", "devices list --state broken");
        assertContains(command.run(1, "", "devices check floor"), "There is no device floor.");
        assertContains(command.run(1, "", "devices check 127.0.0.1"), "2 devices have");
        assertContains(command.run(1, "", "devices check --group ofice"), "No device matches.");
        assertContains(command.run(1, "", "devices undo 1 --yes"), "not a finished push");
        assertContains(command.run(1, "", "devices jobs 99 --wait 1h"), "NOT_FOUND");
        assertContains(command.run(1, "", "devices diff floor-1"), "No configuration of floor-1");
        assertContains(
                command.run(1, "", "devices history floor-1 7"), "no configuration version 7");

        assertContains(
                command.run(4, "", "devices push floor-1 --yes --wait 0s"), "Nothing was pushed.");
        assertContains(command.run(4, "", "devices jobs 2"), "Job 2 is still running.");
        assertContains(command.run("devices jobs"), "check office", "running; of 1");
    }
}
