package io.understudy.devices.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.inventory.DeviceGroups;
import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.inventory.InventoryStore;
import io.understudy.devices.store.DevicePostgres;
import io.understudy.devices.store.DeviceTables;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceDrift;
import io.understudy.devices.view.DeviceGroup;
import io.understudy.devices.view.DeviceJob;
import io.understudy.devices.view.DeviceJobOrder;
import io.understudy.devices.view.InventoryEntry;
import io.understudy.devices.view.JobDevice;
import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.Connections;
import java.time.Clock;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs in a real database, carried out by one of two services that know of it. */
@Tag("servers")
class DeviceJobsTest {

    private static final List<String> BOTH = List.of("10.77.0.1", "10.77.0.2");
    private static final String GROUP = "office";

    private static DevicePostgres postgres;
    private static SealedSettings seal;

    private final Connections connections = new Connections(postgres::place);
    private final DeviceGroups groups = new DeviceGroups(connections, seal);
    private final DeviceTargets targets = new DeviceTargets(seal, groups);
    private final Clock clock = Clock.systemUTC();
    private final DeviceJobs jobs = new DeviceJobs(connections, seal, targets, clock);
    private final MemoryDevices devices = new MemoryDevices();
    private final InventoryStore inventory = new InventoryStore(connections, seal, groups, devices);
    private final List<JobWorker> workers = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        postgres = new DevicePostgres();
        seal = postgres.seal();
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void enterAGroup() throws Exception {
        postgres.query(
                "TRUNCATE understudy_device, understudy_device_group, understudy_device_job"
                        + " CASCADE");
        groups.change(
                GROUP,
                new DeviceGroup(
                        GROUP,
                        null,
                        0,
                        new KeySettings("SSH", "admin", "its password", "", "", "", "", "", false),
                        null,
                        new LoginSettings(BOTH, null, null, "shared", null, null, null, null)));
    }

    @AfterEach
    void end() {
        workers.forEach(JobWorker::close);
        devices.close();
    }

    private void enter(int count, String kind) throws Exception {
        for (int i = 0; i < count; i++) {
            String name = kind + "-" + i;
            inventory.save(
                    0, new InventoryEntry(name + ".test", null, name, kind, GROUP, null, null, ""));
        }
    }

    /** Its clock runs a hundred times as fast, so that nobody waits for a former worker. */
    private JobWorker work(String node) {
        JobWorker worker =
                new JobWorker(
                        DeviceTables.writable(postgres::place),
                        seal,
                        targets,
                        () ->
                                new DeviceWork(
                                        devices, devices, Optional.empty(), seal, clock, () -> {}),
                        new NightlyCheck(targets, LocalTime.MIDNIGHT, ZoneOffset.UTC),
                        clock,
                        () -> System.nanoTime() * 100,
                        node);
        worker.start();
        workers.add(worker);
        return worker;
    }

    private DeviceJob order(String kind, Long undoes) throws Exception {
        return jobs.order(new DeviceJobOrder(kind, GROUP, null, undoes), "li.wei");
    }

    private DeviceJob ended(long id) throws Exception {
        await(() -> find(id).ended() != null);
        return find(id);
    }

    private DeviceJob find(long id) {
        try {
            return jobs.find(id).job();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static void await(BooleanSupplier there) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!there.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, "nothing happens for a minute");
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    @Test
    void aPushIsSeenBeforehandCarriedOutAndUndone() throws Exception {
        enter(30, "ios");
        devices.servers.put("ios-1", BOTH);
        devices.servers.put("ios-2", List.of(BOTH.get(0)));
        work("alpha");
        assertEquals(30, ended(order("CHECK", null).id()).good());
        DeviceDrift.GroupDrift drift = new DriftReport(connections, targets).now().groups().get(0);
        assertEquals(List.of(30, 29), List.of(drift.devices(), drift.oneServer()));
        assertEquals(
                List.of(BOTH.get(1)),
                inventory.list("ios-2", "", "", "", 5).devices().get(0).check().missing());

        DeviceJob push = ended(order("PUSH", null).id());
        assertEquals(List.of(29, 29), List.of(push.devices(), push.good()), "only what differs");
        assertEquals("alpha", push.node());
        assertTrue(devices.servers.values().stream().allMatch(BOTH::equals), "" + devices.servers);

        DeviceJob undone = ended(order("UNDO", push.id()).id());
        assertEquals(29, undone.good());
        assertEquals(List.of(BOTH.get(0)), devices.servers.get("ios-2"), "as it was");
        assertTrue(
                devices.undone.contains(MemoryDevices.OBSERVED + BOTH.get(0)),
                "the undo gets what the push observed");
        assertThrows(ServiceException.class, () -> order("UNDO", push.id()), "once is enough");
        assertEquals(
                "29",
                postgres.query(
                        "SELECT count(*) FROM understudy_device WHERE state <> 'AS_WANTED'"));
    }

    @Test
    void theFirstFailureOfAKindLeavesOutTheOthersOfIt() throws Exception {
        enter(5, "ios");
        enter(3, "comware-7");
        devices.broken.add("ios-0");
        work("alpha");
        DeviceJob push = ended(order("PUSH", null).id());
        assertEquals(List.of(4, 1, 3), List.of(push.good(), push.failed(), push.left()));
        JobDevice first = jobs.find(push.id()).devices().get(0);
        assertEquals("COMMAND_REFUSED", first.trouble().cause(), "who failed comes first");
    }

    @Test
    void aPushDoesNotCallADeviceRightWhoseGroupWasChangedMeanwhile() throws Exception {
        enter(1, "ios");
        long push = order("PUSH", null).id();
        groups.change(
                GROUP,
                new DeviceGroup(
                        GROUP,
                        null,
                        0,
                        null,
                        null,
                        new LoginSettings(
                                List.of("10.77.0.9"), null, null, null, null, null, null, null)));
        work("alpha");
        assertEquals(1, ended(push).good());
        assertEquals(
                "0",
                postgres.query("SELECT count(*) FROM understudy_device WHERE state = 'AS_WANTED'"));
    }

    @Test
    void aReportThatCannotBeWrittenCostsItsOwnDeviceOnly() throws Exception {
        enter(1, "ios");
        work("alpha");
        postgres.query("CREATE TABLE nas (id serial)");
        try {
            assertEquals(1, ended(order("PUSH", null).id()).failed());
        } finally {
            postgres.query("DROP TABLE nas");
        }
    }

    @Test
    void anotherNodeEndsTheJobOfOneThatDied() throws Exception {
        enter(14, "ios");
        devices.hangs = "ios-0";
        JobWorker alpha = work("alpha");
        long push = order("PUSH", null).id();
        await(() -> devices.servers.containsKey("ios-0"));
        work("beta");
        assertEquals("alpha", find(push).node(), "one at a time");
        alpha.close();
        devices.hanging.countDown();
        DeviceJob job = ended(push);
        assertEquals(List.of("beta", 14), List.of(job.node(), job.good()));
        assertTrue(devices.servers.get("ios-0").containsAll(BOTH), "no device is half configured");
        assertEquals(List.of(), List.copyOf(devices.clashes));
        assertEquals(
                "2",
                postgres.query("SELECT max(cardinality(ways)) FROM understudy_device_work"),
                "both ways back are kept");
    }
}
