package io.understudy.ejb.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.radius.RadiusDevices;
import io.understudy.devices.radius.SeenLogins;
import io.understudy.devices.reach.ReachRound;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.devices.view.TrapSettings;
import io.understudy.ejb.devices.view.DeviceDrift.UnmanagedNas;
import io.understudy.ejb.devices.view.DeviceGroup;
import io.understudy.ejb.devices.view.DeviceReach;
import io.understudy.ejb.devices.view.InventoryDevice;
import io.understudy.ejb.devices.view.InventoryFilter;
import io.understudy.ejb.devices.view.InventoryRequest;
import io.understudy.ejb.imports.ImportRequest;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.Connections;
import io.understudy.part.view.SheetFault;
import io.understudy.part.view.SheetReport;
import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Manages devices, groups and credentials in PostgreSQL, and reads them as the daemon does. */
@Tag("servers")
class InventoryServiceTest {

    private static final KeySettings SHELL =
            new KeySettings("SSH", "admin", "its password", "", "", "", "", "", false);
    private static final KeySettings COMMUNITY =
            new KeySettings("SNMP2C", "", "of one device", "", "", "", "", "", false);

    private static DeviceDatabase postgres;
    private static BeanContainer beans;
    private static SealedSettings seal;

    private final Connections connections = new Connections(postgres::place);
    private final DeviceGroupService groups = beans.get(DeviceGroupService.class);
    private final DeviceTargets targets = new DeviceTargets(seal);
    private final InventoryService inventory = beans.get(InventoryService.class);
    private final ImportService imports = beans.get(ImportService.class);

    /** Fails the test if a device is probed. */
    private static final class NoDevices implements DeviceFinder {
        @Override
        public CompletableFuture<FoundDevice> find(DeviceAccess device) {
            throw new AssertionError("nobody is to be asked");
        }
    }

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
    void empty() throws Exception {
        postgres.query(
                "TRUNCATE understudy_device, understudy_device_group, understudy_device_import"
                        + " CASCADE; DROP TABLE IF EXISTS nas");
        groups.save(
                "office",
                new DeviceGroup(
                        "", "all floors", 0, SHELL, null, logins("shared", "10.77.0.1"), null));
    }

    private static LoginSettings logins(String secret, String... servers) {
        return new LoginSettings(List.of(servers), null, null, secret, null, null, null, null);
    }

    private static InventoryRequest entry(String address, String group, KeySettings key) {
        return new InventoryRequest(
                address, null, null, "comware-7", group, null, key, null, null, null);
    }

    private DeviceAccess access(long id) throws Exception {
        return connections.read(c -> targets.of(c, List.of(id))).get(0).access().get();
    }

    private DeviceKey key(long id) throws Exception {
        return access(id).key();
    }

    @Test
    void aDeviceWithoutCredentialsUsesThoseOfItsGroup() throws Exception {
        InventoryDevice made = inventory.create(entry("10.80.1.1", "office", null));
        assertTrue(key(made.id()) instanceof DeviceKey.ShellUser);
        InventoryDevice own =
                inventory.update(made.id(), entry("10.80.1.1", "office", COMMUNITY)).after();
        assertEquals(HiddenWord.SHOWN, own.key().password(), "a secret is only ever written");
        inventory.update(made.id(), entry("10.80.1.1", "office", own.key()));
        assertEquals(
                new DeviceKey.SnmpCommunity(new HiddenWord("of one device")),
                key(made.id()),
                "dots leave it as it is");
        KeySettings typed =
                new KeySettings(
                        "SNMP2C", "", HiddenWord.SHOWN + "new", null, null, null, null, null, null);
        inventory.update(made.id(), entry("10.80.1.1", "office", typed));
        assertEquals(new DeviceKey.SnmpCommunity(new HiddenWord("new")), key(made.id()));
        inventory.update(made.id(), entry("10.80.1.1", "office", KeySettings.NONE));
        assertTrue(key(made.id()) instanceof DeviceKey.ShellUser);
        String rows =
                postgres.query(
                        "SELECT string_agg(d::text || g::text, '') FROM understudy_device d,"
                                + " understudy_device_group g");
        assertFalse(rows.contains("its password") || rows.contains("shared"), rows);
    }

    @Test
    void theCredentialsSelectTheProtocol() throws Exception {
        long id = inventory.create(entry("10.80.1.1", "office", COMMUNITY)).id();
        assertEquals(DeviceAccess.SNMP, access(id).kind());
        inventory.update(id, entry("10.80.1.1", "office", SHELL));
        assertEquals("comware-7", access(id).kind());
        postgres.query("UPDATE understudy_device SET kind = 'snmp'");
        assertEquals("", access(id).kind(), "it is to be found out");
    }

    @Test
    void unsafeValuesAreRejectedAndNothingIsStored() throws Exception {
        for (LoginSettings wrong :
                List.of(logins("a;b", "10.77.0.1"), logins("ok", "10.77.0.1\nreload"))) {
            assertThrows(
                    ServiceException.class,
                    () ->
                            groups.save(
                                    "office",
                                    new DeviceGroup("", "", 0, SHELL, null, wrong, null)));
        }
        assertThrows(
                ServiceException.class,
                () -> groups.save(" ", new DeviceGroup("", "", 0, SHELL, null, null, null)));
        TrapSettings traps = new TrapSettings(List.of("10.77.0.1"), null, "V9", "public");
        ServiceException refused =
                assertThrows(
                        ServiceException.class,
                        () ->
                                groups.save(
                                        "x", new DeviceGroup("", "", 0, null, traps, null, null)));
        assertEquals("NOT_OFFERED", refused.faults().get(0).code());
        assertEquals(List.of("10.77.0.1"), groups.list().get(0).logins().servers());
        assertThrows(
                ServiceException.class,
                () -> inventory.create(entry("10.80.1.1;x", "office", null)));
        assertThrows(
                ServiceException.class, () -> inventory.create(entry("10.80.1.1", "none", null)));
        assertEquals(
                0,
                inventory
                        .list(new InventoryFilter("", "", ""), SortOrder.of("name"), "", 5)
                        .total());
    }

    private static InventoryRequest renamed(InventoryDevice device, String name) {
        return new InventoryRequest(
                device.address(),
                device.port(),
                name,
                device.kind(),
                device.group(),
                device.note(),
                device.key(),
                null,
                null,
                device.editVersion());
    }

    private static void assertFails(ServiceException.Kind kind, Executable call) {
        assertEquals(kind, assertThrows(ServiceException.class, call).kind());
    }

    @Test
    void aStaleDeviceEditIsRejectedEvenIfOnlyASecretChanged() throws Exception {
        InventoryDevice read = inventory.create(entry("10.80.1.1", "office", COMMUNITY));
        importCsv("address,community\n10.80.1.1,another\n");

        assertFails(
                ServiceException.Kind.EDIT_CONFLICT,
                () -> inventory.update(read.id(), renamed(read, "late")));
        assertEquals(read.name(), inventory.find(read.id()).name());
    }

    @Test
    void aCheckResultIsNoEditConflictAndSurvivesARename() throws Exception {
        InventoryDevice read = inventory.create(entry("10.80.1.1", "office", COMMUNITY));
        postgres.query("UPDATE understudy_device SET state = 'AS_WANTED', version = '7.1'");

        inventory.update(read.id(), renamed(read, "hall"));

        InventoryDevice stored = inventory.find(read.id());
        assertEquals(
                List.of("hall", "AS_WANTED", "7.1"),
                List.of(stored.name(), stored.state(), stored.version()));
    }

    @Test
    void aNewAddressKindOrGroupSettingDiscardsTheCheckResult() throws Throwable {
        long id = inventory.create(entry("10.80.1.1", "office", null)).id();
        List<Executable> changes =
                List.of(
                        () -> inventory.update(id, entry("10.80.1.2", "office", null)),
                        () -> importCsv("address,kind\n10.80.1.2,ios\n"),
                        () -> groups.save("office", emptyGroup(null)));
        for (Executable change : changes) {
            postgres.query("UPDATE understudy_device SET state = 'DIFFERS', comparison = '{}'");
            change.execute();
            assertEquals("UNCHECKED", inventory.find(id).state());
            assertNull(inventory.find(id).check());
        }
    }

    private static DeviceGroup emptyGroup(String version) {
        return new DeviceGroup(null, null, null, null, null, null, version);
    }

    @Test
    void aGroupThatWasCreatedChangedOrDeletedMeanwhileIsNotOverwritten() throws Exception {
        ServiceException.Kind conflict = ServiceException.Kind.EDIT_CONFLICT;
        DeviceGroup created = groups.save("yard", emptyGroup(Versions.ABSENT)).after();
        assertFails(conflict, () -> groups.save("yard", emptyGroup(Versions.ABSENT)));

        DeviceGroup changed = groups.save("yard", created).after();
        assertFails(conflict, () -> groups.save("yard", created));

        groups.delete("yard");
        assertFails(conflict, () -> groups.save("yard", changed));
    }

    @Test
    void aMissingBodyOrAControlCharacterIsAClientError() {
        ServiceException.Kind malformed = ServiceException.Kind.MALFORMED_REQUEST;
        assertFails(malformed, () -> inventory.create(null));
        assertFails(malformed, () -> groups.save("yard", null));
        assertFails(malformed, () -> inventory.create(entry("10.80.1.1", "a\0b", null)));
    }

    @Test
    void nothingIsEncryptedWithAKeyThatTheDaemonDoesNotHave() throws Exception {
        String key = Files.readString(postgres.keyFile());
        Files.writeString(postgres.keyFile(), "B" + key.substring(1));
        try {
            assertFails(
                    ServiceException.Kind.PART_SILENT,
                    () -> inventory.create(entry("10.80.1.1", "office", SHELL)));
        } finally {
            Files.writeString(postgres.keyFile(), key);
        }
        assertEquals("0", postgres.query("SELECT count(*) FROM understudy_device"));
    }

    @Test
    void aLargeExportIsCompleteAndImportsUnchanged() throws Exception {
        postgres.query(
                "INSERT INTO understudy_device (address, port, name)"
                        + " SELECT '10.80.1.1', n, 'switch-' || n FROM generate_series(1, 2001) n");
        StringWriter csv = new StringWriter();
        inventory.export(new InventoryFilter("", "", ""), new SheetWriter(csv));

        assertEquals(2001, importCsv(csv.toString()).same());
    }

    @Test
    void radiusClientsThatAreNoIpv4AddressesDoNotBreakTheDriftReport() throws Exception {
        inventory.create(entry("core.test", "office", null));
        inventory.create(entry("10.80.1.999", "office", null));
        postgres.query(
                "CREATE TABLE nas (id serial, nasname text, shortname text);"
                        + " INSERT INTO nas (nasname) VALUES (' Core.test'), ('10.80.0.0/99'),"
                        + " ('2001:db8::/32'), ('10.80.1.0/24')");

        assertEquals(
                List.of("10.80.0.0/99", "2001:db8::/32", "10.80.1.0/24"),
                beans.get(DriftService.class).report().strangers().stream()
                        .map(UnmanagedNas::address)
                        .toList());
    }

    @Test
    void anImportIsAppliedAndUndoneAsAWhole() throws Exception {

        inventory.create(entry("10.80.1.1", "office", null));
        String faulty = "address,kind\n10.80.1.2,vax\n10.80.1.3,\n";
        assertEquals(
                List.of(new SheetFault(2, "kind", "NOT_OFFERED", "vax")),
                importCsv(faulty).faults());
        SheetReport report =
                importCsv(
                        "IP 地址,设备名,类型,组,团体名\n10.80.1.1,一楼,COMWARE 7,office,\n"
                                + "10.80.1.2,二楼,,yard,private\n");
        assertEquals(List.of(1, 1), List.of(report.made(), report.changed()), report.toString());
        InventoryDevice second =
                inventory
                        .list(new InventoryFilter("二楼", "yard", ""), SortOrder.of("name"), "", 5)
                        .devices()
                        .get(0);
        assertEquals("SNMP2C", second.key().way());
        assertEquals(
                "comware-7",
                inventory
                        .list(new InventoryFilter("10.80.1.1", "", ""), SortOrder.of("name"), "", 5)
                        .devices()
                        .get(0)
                        .kind());
        assertEquals(2, groups.list().size(), "a group that only the sheet names is made");
        imports.undo(BuiltInService.DEVICES, report.id());
        assertEquals(
                "10.80.1.1",
                inventory
                        .list(new InventoryFilter("", "", ""), SortOrder.of("name"), "", 5)
                        .devices()
                        .get(0)
                        .name());
    }

    @Test
    void aPasswordFromASpreadsheetLeavesTheRestOfTheKeyAsItIs() throws Exception {
        KeySettings own = new KeySettings("SSH", "admin", "old", "", "", "", "", "enable", true);
        long id = inventory.create(entry("10.80.1.1", "office", own)).id();

        assertEquals(1, importCsv("address,password\n10.80.1.1,new\n").changed());
        assertEquals(
                new DeviceKey.ShellUser(
                        "admin",
                        new HiddenWord("new"),
                        HiddenWord.NONE,
                        new HiddenWord("enable"),
                        "",
                        true),
                key(id));
    }

    @Test
    void aChineseSheetWithPortsAndEnablePasswordsIsRead() throws Exception {
        long known = inventory.create(entry("10.80.1.1", "office", null)).id();
        String table =
                """
                设备IP,设备名称,设备类型,分组,SNMP团体名,用户名,密码,enable密码,端口
                10.80.1.1,汇聚-1,H3C,office, ,ops, Birch-41q,,22
                10.80.1.1,汇聚-2,comware7,yard,,ops,Birch-41q,Birch-52r,2201
                """;
        SheetReport report = importCsv(table);
        assertEquals(List.of(1, 1), List.of(report.made(), report.changed()), report::toString);
        assertEquals(List.of("yard"), report.newGroups());
        assertEquals(
                Map.of(
                        "address",
                        "10.80.1.1",
                        "name",
                        "汇聚-2",
                        "kind",
                        "comware-7",
                        "groups",
                        "yard",
                        "loginname",
                        "ops",
                        "port",
                        "2201"),
                report.preview().get(1).values());
        assertFalse(report.toString().contains("Birch"), report::toString);
        assertEquals("comware-7", inventory.find(known).kind());
        assertEquals(
                new DeviceKey.ShellUser(
                        "ops",
                        new HiddenWord("Birch-41q"),
                        HiddenWord.NONE,
                        new HiddenWord("Birch-52r"),
                        "",
                        false),
                key(
                        inventory
                                .list(
                                        new InventoryFilter("汇聚-2", "", ""),
                                        SortOrder.of("name"),
                                        "",
                                        5)
                                .devices()
                                .get(0)
                                .id()));
        assertEquals(2, importCsv(table).same());

        assertEquals(0, imports.undo(BuiltInService.DEVICES, report.id()).left());
        assertEquals(
                1,
                inventory
                        .list(new InventoryFilter("", "", ""), SortOrder.of("name"), "", 5)
                        .total());
        assertEquals(null, inventory.find(known).port());
    }

    @Test
    void aUsernameIsNotTheNameAndASpaceIsNotAPassword() throws Exception {
        importCsv(
                "IP Address,Username,Hostname,Community,Password\n10.80.1.1,ops,hall-1,private,\" \"\n"
                        + "10.80.1.2,ops,hall-2, , \n");
        assertEquals(
                List.of("hall-1 SNMP2C", "hall-2 "),
                inventory
                        .list(new InventoryFilter("", "", ""), SortOrder.of("name"), "", 5)
                        .devices()
                        .stream()
                        .map(device -> device.name() + " " + device.key().way())
                        .toList());
        assertEquals(
                List.of(new SheetFault(2, "port", "OUT_OF_RANGE", "Gi1/0/1")),
                importCsv("address,port\n10.80.1.3,Gi1/0/1\n").faults());
    }

    @Test
    void rowsInDifferentChunksDoNotClaimTheSameDevice() throws Exception {
        importCsv("address,name\n10.80.1.1,plain\n");
        StringBuilder csv = new StringBuilder("address,port,name\n10.80.1.1,22,ssh\n");
        for (int port = 1; port <= 1_000; port++) {
            csv.append("10.80.1.2,").append(port).append(",other\n");
        }
        SheetReport report = importCsv(csv + "10.80.1.1,,plain\n");
        assertEquals(List.of(1_001, 0, 1), List.of(report.made(), report.changed(), report.same()));
    }

    @Test
    void aDeviceKeepsItsEncodingUntilAnotherIsNamed() throws Exception {
        importCsv("address,group,encoding\n10.80.1.1,office,gbk\n10.80.1.2,office,\n");
        assertEquals(List.of("GB18030", "UTF-8"), encodings());

        assertEquals(2, importCsv("address,note\n10.80.1.1,a\n10.80.1.2,b\n").changed());
        SheetReport changed = importCsv("address,encoding\n10.80.1.2,MS932\n");
        assertEquals("Shift_JIS", changed.preview().get(0).values().get("encoding"));
        assertEquals(List.of("GB18030", "windows-31j"), encodings());

        imports.undo(BuiltInService.DEVICES, changed.id());
        assertEquals(List.of("GB18030", "UTF-8"), encodings());
        assertEquals(
                List.of(new SheetFault(2, "encoding", "NOT_OFFERED", "UTF-16")),
                importCsv("address,encoding\n10.80.1.1,UTF-16\n").faults());
    }

    /** Returns the charsets in which the daemon speaks to the devices. */
    private List<String> encodings() throws Exception {
        return connections.read(targets::all).stream()
                .map(target -> target.access().orElseThrow())
                .sorted(Comparator.comparing(DeviceAccess::address))
                .map(access -> access.charset().name())
                .toList();
    }

    private SheetReport importCsv(String text) throws Exception {
        return imports.run(
                BuiltInService.DEVICES,
                new ImportRequest("devices", "", "li.wei", "", ""),
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void reachabilityIsReportedByNode() throws Exception {
        ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        try (ReachRound alpha = reach("alpha");
                ReachRound beta = reach("beta")) {
            InventoryRequest device =
                    new InventoryRequest(
                            "127.0.0.1",
                            open.getLocalPort(),
                            "",
                            "",
                            "office",
                            null,
                            null,
                            null,
                            null,
                            null);
            long id = inventory.create(device).id();
            alpha.lookAtNew();
            open.close();
            beta.lookAtNew();
            List<DeviceReach> reach = inventory.find(id).reach();
            assertEquals(List.of(true, false), reach.stream().map(DeviceReach::reached).toList());
            assertTrue(reach.get(1).why().contains("127.0.0.1 port "), reach::toString);
            beta.lookAtAll();
            assertEquals(reach, inventory.find(id).reach(), "as long as it lasts");
            alpha.lookAtAll();
            assertFalse(inventory.find(id).reach().get(0).reached());
        }
    }

    private ReachRound reach(String node) {
        return new ReachRound(connections, targets, new NoDevices(), Clock.systemUTC(), node);
    }

    @Test
    void aTestLoginIsSeenAtTheNodeThatAnsweredIt() throws Exception {
        SeenLogins logins = new SeenLogins(connections);
        assertFalse(logins.isPossible());
        postgres.query(
                "CREATE TABLE radpostauth (username text, node text, authdate timestamptz DEFAULT"
                        + " now()); INSERT INTO radpostauth VALUES ('understudy-x', 'alpha'); INSERT"
                        + " INTO understudy_device_node VALUES ('alpha', '{10.77.0.1,10.77.0.100}',"
                        + " now()), ('beta', '{10.77.0.2}', now())");
        try {
            assertTrue(logins.isPossible());
            assertTrue(logins.arrived("understudy-x", "floor-1", "10.77.0.100"));
            assertFalse(logins.arrived("understudy-x", "floor-1", "10.77.0.2"));
            assertTrue(logins.arrived("understudy-x", "floor-1", "203.0.113.1"), "on no interface");
            assertFalse(logins.arrived("understudy-y", "floor-1", "203.0.113.1"));
            try (ReachRound beta = reach("beta")) {
                beta.introduce(List.of());
                assertFalse(logins.arrived("understudy-x", "floor-1", "127.0.0.1"));
                beta.introduce(List.of("127.0.0.1"));
                assertTrue(
                        logins.arrived("understudy-x", "floor-1", "127.0.0.1"),
                        "a virtual address");
            }
        } finally {
            postgres.query("DROP TABLE radpostauth");
        }
    }

    @Test
    void devicesThatOnlyRadiusKnowsAreNamed() throws Exception {
        InventoryDevice made = inventory.create(entry("10.80.1.1", "office", null));
        DriftService drift = beans.get(DriftService.class);
        assertFalse(drift.report().radius());
        postgres.query(
                "CREATE TABLE nas (id serial, nasname text, shortname text, type text, secret"
                        + " text); INSERT INTO nas (nasname, shortname) VALUES ('10.80.2.0/24',"
                        + " 'yard'), ('10.80.0.0/23', 'floors'), ('10.80.3.1', 'hall')");
        assertEquals(
                List.of(
                        new UnmanagedNas("10.80.3.1", "hall"),
                        new UnmanagedNas("10.80.2.0/24", "yard")),
                drift.report().strangers());
        InventoryDevice hall = inventory.create(entry("10.80.9.9", "office", null));
        postgres.query("UPDATE nas SET secret = 'of the floors' WHERE shortname = 'floors'");
        assertEquals("of the floors", agreed(made.id()), "it logs people in with that already");
        assertEquals("shared", agreed(hall.id()));
        assertEquals(
                "shared",
                postgres.query("SELECT secret FROM nas WHERE nasname = '10.80.9.9'"),
                "RADIUS answers a device before that asks it");
    }

    private String agreed(long id) throws Exception {
        return connections.change(
                c -> {
                    DeviceTargets.Target target = targets.of(c, List.of(id)).get(0);
                    return RadiusDevices.agreed(
                                    c, target.access().get(), target.settings().intent(), seal)
                            .logins()
                            .get()
                            .secret()
                            .word();
                });
    }
}
