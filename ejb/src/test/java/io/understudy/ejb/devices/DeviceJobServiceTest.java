package io.understudy.ejb.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.job.DeviceWork;
import io.understudy.devices.job.JobWorker;
import io.understudy.devices.job.NightlyCheck;
import io.understudy.devices.store.DeviceTables;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.ejb.devices.view.DeviceDrift;
import io.understudy.ejb.devices.view.DeviceGroup;
import io.understudy.ejb.devices.view.DeviceJob;
import io.understudy.ejb.devices.view.DeviceJobRequest;
import io.understudy.ejb.devices.view.InventoryFilter;
import io.understudy.ejb.devices.view.InventoryRequest;
import io.understudy.ejb.devices.view.JobDevice;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Submits jobs through the service bean, and has the daemon's workers run them. */
@Tag("servers")
class DeviceJobServiceTest {

    private static final List<String> BOTH = List.of("10.77.0.1", "10.77.0.2");
    private static final String GROUP = "office";

    private static DeviceDatabase postgres;
    private static BeanContainer beans;
    private static SealedSettings seal;

    private final DeviceGroupService groups = beans.get(DeviceGroupService.class);
    private final DeviceTargets targets = new DeviceTargets(seal);
    private final Clock clock = Clock.systemUTC();
    private final DeviceJobService jobs = beans.get(DeviceJobService.class);
    private final MemoryDevices devices = new MemoryDevices();
    private final InventoryService inventory = beans.get(InventoryService.class);
    private final List<JobWorker> workers = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path run) throws Exception {
        postgres = new DeviceDatabase(run);
        beans = new BeanContainer(run);
        seal = postgres.cipher();
    }

    @AfterAll
    static void stop() throws Exception {
        if (beans != null) {
            beans.close();
        }
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void enterAGroup() throws Exception {
        postgres.query(
                "TRUNCATE understudy_device, understudy_device_group, understudy_device_job"
                        + " CASCADE");
        groups.save(
                GROUP,
                new DeviceGroup(
                        GROUP,
                        null,
                        0,
                        new KeySettings("SSH", "admin", "its password", "", "", "", "", "", false),
                        null,
                        new LoginSettings(BOTH, null, null, "shared", null, null, null, null),
                        null));
    }

    @AfterEach
    void end() {
        workers.forEach(JobWorker::close);
        devices.close();
    }

    private void enter(int count, String kind) throws Exception {
        for (int i = 0; i < count; i++) {
            String name = kind + "-" + i;
            inventory.create(
                    new InventoryRequest(
                            name + ".test", null, name, kind, GROUP, null, null, "", null, null));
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

    private DeviceJob submit(String kind, Long undoes) throws Exception {
        return jobs.submit(new DeviceJobRequest(kind, GROUP, null, undoes), "li.wei");
    }

    private DeviceJob ended(long id) throws Exception {
        await(() -> find(id).ended() != null);
        return find(id);
    }

    private DeviceJob find(long id) throws ServiceException {
        return jobs.find(id).job();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(condition);
    }

    @Test
    void anInvalidRequestOrOneWithoutDevicesCreatesNoJob() throws Exception {
        enter(1, "ios");
        for (DeviceJobRequest request :
                List.of(
                        new DeviceJobRequest(null, GROUP, null, null),
                        new DeviceJobRequest("REBOOT", GROUP, null, null),
                        new DeviceJobRequest("CHECK", GROUP, Arrays.asList(1L, null), null),
                        new DeviceJobRequest("CHECK", "unknown", null, null),
                        new DeviceJobRequest("PUSH", null, null, null),
                        new DeviceJobRequest("PUSH", GROUP, List.of(-1L), null),
                        new DeviceJobRequest("UNDO", null, null, null))) {
            ServiceException error =
                    assertThrows(ServiceException.class, () -> jobs.submit(request, "li.wei"));
            assertEquals(ServiceException.Kind.MALFORMED_REQUEST, error.kind(), request::toString);
        }
        assertEquals(List.of(), jobs.list());
    }

    @Test
    void oldJobsArePrunedOnlyAfterTheyEnd() throws Exception {
        enter(1, "ios");
        submit("CHECK", null);
        postgres.query("UPDATE understudy_device_job SET ended = now()");
        long open = submit("CHECK", null).id();
        postgres.query("SELECT setval('understudy_device_job_id_seq', " + (open + 200) + ")");

        long latest = submit("check", null).id();

        assertEquals(List.of(latest, open), jobs.list().stream().map(DeviceJob::id).toList());
    }

    @Test
    void aPushIsSeenBeforehandCarriedOutAndUndone() throws Exception {
        enter(30, "ios");
        devices.servers.put("ios-1", BOTH);
        devices.servers.put("ios-2", List.of(BOTH.get(0)));
        work("alpha");
        assertEquals(30, ended(submit("CHECK", null).id()).good());
        DeviceDrift.GroupDrift drift = beans.get(DriftService.class).report().groups().get(0);
        assertEquals(List.of(30, 29), List.of(drift.devices(), drift.oneServer()));
        assertEquals(
                List.of(BOTH.get(1)),
                inventory
                        .list(new InventoryFilter("ios-2", "", ""), SortOrder.of("name"), "", 5)
                        .devices()
                        .get(0)
                        .check()
                        .missing());

        DeviceJob push = ended(submit("PUSH", null).id());
        assertEquals(List.of(29, 29), List.of(push.devices(), push.good()), "only what differs");
        assertEquals("alpha", push.node());
        assertTrue(devices.servers.values().stream().allMatch(BOTH::equals), "" + devices.servers);

        DeviceJob undone = ended(submit("UNDO", push.id()).id());
        assertEquals(29, undone.good());
        assertEquals(List.of(BOTH.get(0)), devices.servers.get("ios-2"), "as it was");
        assertTrue(
                devices.undone.contains(MemoryDevices.OBSERVED + BOTH.get(0)),
                "the undo gets what the push observed");
        assertThrows(ServiceException.class, () -> submit("UNDO", push.id()), "once is enough");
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
        DeviceJob push = ended(submit("PUSH", null).id());
        assertEquals(List.of(4, 1, 3), List.of(push.good(), push.failed(), push.left()));
        JobDevice first = jobs.find(push.id()).devices().get(0);
        assertEquals("COMMAND_REFUSED", first.trouble().cause(), "who failed comes first");
    }

    @Test
    void aPushDoesNotCallADeviceRightWhoseGroupWasChangedMeanwhile() throws Exception {
        enter(1, "ios");
        long push = submit("PUSH", null).id();
        groups.save(
                GROUP,
                new DeviceGroup(
                        GROUP,
                        null,
                        0,
                        null,
                        null,
                        new LoginSettings(
                                List.of("10.77.0.9"), null, null, null, null, null, null, null),
                        null));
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
            assertEquals(1, ended(submit("PUSH", null).id()).failed());
        } finally {
            postgres.query("DROP TABLE nas");
        }
    }

    @Test
    void anotherNodeEndsTheJobOfOneThatDied() throws Exception {
        enter(14, "ios");
        devices.hangs = "ios-0";
        JobWorker alpha = work("alpha");
        long push = submit("PUSH", null).id();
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
