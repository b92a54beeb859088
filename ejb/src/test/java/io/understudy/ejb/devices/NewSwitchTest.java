package io.understudy.ejb.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.server.DeviceService;
import io.understudy.devices.server.DeviceServiceSettings;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.visit.EmulatedAgents;
import io.understudy.ejb.devices.view.ConfigurationVersion;
import io.understudy.ejb.devices.view.DeviceConfigurationDiff;
import io.understudy.ejb.devices.view.DeviceGroup;
import io.understudy.ejb.devices.view.DeviceJobDevices;
import io.understudy.ejb.devices.view.DeviceJobRequest;
import io.understudy.ejb.devices.view.DeviceProbeResult;
import io.understudy.ejb.devices.view.InventoryRequest;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.part.control.ServiceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Configures an emulated switch through the service beans and a real daemon. */
@Tag("servers")
class NewSwitchTest {

    private static final String GROUP =
            """
            {"key":{"way":"SNMP2C","password":"wr1te"},
             "logins":{"servers":["10.77.0.100","10.77.0.2"],"secret":"shared","scheme":"office"},
             "traps":{"managers":["10.77.0.1","10.77.0.2"],"community":"public"}}
            """;

    @TempDir private Path directory;

    @Test
    void aSwitchIsIdentifiedConfiguredAndRolledBack() throws Exception {
        try (DeviceDatabase postgres = new DeviceDatabase(directory.resolve("unused"));
                EmulatedAgents agents = new EmulatedAgents(1);
                BeanContainer beans = new BeanContainer(directory)) {
            postgres.query(
                    "CREATE TABLE nas (id serial, nasname text, shortname text, type text,"
                            + " secret text)");
            DeviceService daemon = startDaemon(postgres);
            try {
                configureAndRollBack(beans, agents);
            } finally {
                daemon.close();
            }
            assertEquals(
                    "127.0.0.1 shared", postgres.query("SELECT nasname || ' ' || secret FROM nas"));
        }
    }

    private DeviceService startDaemon(DeviceDatabase postgres) throws IOException {
        Path settings = directory.resolve("devices.properties");
        Files.write(
                settings,
                List.of(
                        "devices.key-file=" + postgres.keyFile(),
                        "database.name=postgres",
                        "database.user=" + postgres.place().user(),
                        "database.addresses=" + postgres.place().addresses()));
        Map<String, String> environment =
                Map.of("UNDERSTUDY_STATE_FILE", directory.resolve("state").toString());
        return new DeviceService(
                DeviceServiceSettings.read(settings, environment, "alpha"),
                Path.of("../config/devices"),
                Clock.systemUTC());
    }

    private static void configureAndRollBack(BeanContainer beans, EmulatedAgents agents)
            throws Exception {
        InventoryService inventory = beans.get(InventoryService.class);
        DeviceJobService jobs = beans.get(DeviceJobService.class);
        DeviceGroup group = SealedSettings.read(GROUP, DeviceGroup.class);
        withoutSecrets(beans.get(DeviceGroupService.class).save("office", group));
        InventoryRequest request =
                new InventoryRequest(
                        "127.0.0.1",
                        agents.port(0),
                        null,
                        null,
                        "office",
                        null,
                        null,
                        null,
                        null,
                        null);
        long id = inventory.create(request).id();
        DeviceProbeResult probe = withoutSecrets(beans.get(DeviceProbeService.class).probe(id));
        assertEquals("snmp", probe.device().kind(), probe::toString);

        long push = run(jobs, new DeviceJobRequest("PUSH", "office", List.of(id), null));
        assertEquals("AS_WANTED", inventory.find(id).state());
        assertEquals(
                Map.of("10.77.0.100:1812", "shared", "10.77.0.2:1812", "shared"),
                agents.loginServers(0, "office"));

        run(jobs, new DeviceJobRequest("UNDO", null, null, push));
        assertEquals(Map.of(), agents.loginServers(0, "office"));
        run(jobs, new DeviceJobRequest("CHECK", null, null, null));
        assertEquals("ONE_SERVER", withoutSecrets(inventory.find(id)).state());
        assertEquals(1, beans.get(DriftService.class).report().groups().get(0).oneServer());
        assertHistory(beans.get(DeviceConfigurationService.class), id, push);
    }

    private static void assertHistory(DeviceConfigurationService history, long device, long push)
            throws Exception {
        // The first nightly check may have read the device before the push did.
        List<ConfigurationVersion> versions = history.list(device).subList(0, 4);
        assertEquals(
                List.of("AFTER_UNDO", "BEFORE_UNDO", "AFTER_PUSH", "BEFORE_PUSH"),
                versions.stream().map(ConfigurationVersion::reason).toList());
        DeviceConfigurationDiff pushed =
                withoutSecrets(history.compare(device, null, versions.get(2).id()));
        assertEquals(push, pushed.from().job());
        assertEquals("li.wei", pushed.to().who());
        assertTrue(
                pushed.lines()
                        .containsAll(
                                List.of(
                                        "+trap target 10.77.0.2:162 v2c",
                                        "+ secondary 10.77.0.2:1812")),
                pushed::toString);
        assertEquals(
                List.of(),
                history.compare(device, versions.get(3).id(), versions.get(0).id()).lines());
        assertThrows(ServiceException.class, () -> history.find(device + 1, versions.get(0).id()));
    }

    private static long run(DeviceJobService jobs, DeviceJobRequest request) throws Exception {
        long id = jobs.submit(request, "li.wei").id();
        DeviceJobDevices result =
                Awaitility.await()
                        .pollInSameThread()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> jobs.find(id), found -> found.job().ended() != null);
        assertEquals(1, withoutSecrets(result).job().good(), result::toString);
        return id;
    }

    private static <T> T withoutSecrets(T response) {
        String json = SealedSettings.write(response);
        assertFalse(json.matches("(?s).*(wr1te|shared|public).*"), json);
        return response;
    }
}
