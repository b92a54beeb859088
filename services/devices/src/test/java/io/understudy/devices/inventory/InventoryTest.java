package io.understudy.devices.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.job.DriftReport;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.radius.RadiusDevices;
import io.understudy.devices.radius.SeenLogins;
import io.understudy.devices.reach.ReachRound;
import io.understudy.devices.store.DevicePostgres;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceDrift.Stranger;
import io.understudy.devices.view.DeviceGroup;
import io.understudy.devices.view.DeviceReach;
import io.understudy.devices.view.InventoryDevice;
import io.understudy.devices.view.InventoryEntry;
import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.devices.view.TrapSettings;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetImport;
import io.understudy.part.store.Connections;
import io.understudy.part.view.SheetFault;
import io.understudy.part.view.SheetReport;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Devices, groups and keys to them in a real database. */
@Tag("servers")
class InventoryTest {

    private static final KeySettings SHELL =
            new KeySettings("SSH", "admin", "its password", "", "", "", "", "", false);
    private static final KeySettings COMMUNITY =
            new KeySettings("SNMP2C", "", "of one device", "", "", "", "", "", false);

    private static DevicePostgres postgres;
    private static SealedSettings seal;

    private final Connections connections = new Connections(postgres::place);
    private final DeviceGroups groups = new DeviceGroups(connections, seal);
    private final DeviceTargets targets = new DeviceTargets(seal, groups);
    private final InventoryStore inventory =
            new InventoryStore(connections, seal, groups, new NoDevices());

    /** Knows kinds, and asks nobody. */
    private static final class NoDevices implements DeviceFinder {
        @Override
        public CompletableFuture<FoundDevice> find(DeviceAccess device) {
            throw new AssertionError("nobody is to be asked");
        }

        @Override
        public List<DeviceKind> kinds() {
            return List.of(new DeviceKind("comware-7", "Comware 7", "SSH", true));
        }
    }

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
    void empty() throws Exception {
        postgres.query(
                "TRUNCATE understudy_device, understudy_device_group, understudy_device_import"
                        + " CASCADE; DROP TABLE IF EXISTS nas");
        groups.change(
                "office",
                new DeviceGroup("", "all floors", 0, SHELL, null, logins("shared", "10.77.0.1")));
    }

    private static LoginSettings logins(String secret, String... servers) {
        return new LoginSettings(List.of(servers), null, null, secret, null, null, null, null);
    }

    private static InventoryEntry entry(String address, String group, KeySettings key) {
        return new InventoryEntry(address, null, null, "comware-7", group, null, key, null);
    }

    private DeviceAccess access(long id) throws Exception {
        return connections.read(c -> targets.of(c, List.of(id))).get(0).access().get();
    }

    private DeviceKey key(long id) throws Exception {
        return access(id).key();
    }

    @Test
    void aDeviceHasTheKeyOfItsGroupUntilItHasItsOwn() throws Exception {
        InventoryDevice made = inventory.save(0, entry("10.80.1.1", "office", null));
        assertTrue(key(made.id()) instanceof DeviceKey.ShellUser);
        InventoryDevice own = inventory.save(made.id(), entry("10.80.1.1", "office", COMMUNITY));
        assertEquals(HiddenWord.SHOWN, own.key().password(), "a secret is only ever written");
        inventory.save(made.id(), entry("10.80.1.1", "office", own.key()));
        assertEquals(
                new DeviceKey.SnmpCommunity(new HiddenWord("of one device")),
                key(made.id()),
                "dots leave it as it is");
        KeySettings typed =
                new KeySettings(
                        "SNMP2C", "", HiddenWord.SHOWN + "new", null, null, null, null, null, null);
        inventory.save(made.id(), entry("10.80.1.1", "office", typed));
        assertEquals(new DeviceKey.SnmpCommunity(new HiddenWord("new")), key(made.id()));
        inventory.save(made.id(), entry("10.80.1.1", "office", KeySettings.NONE));
        assertTrue(key(made.id()) instanceof DeviceKey.ShellUser);
        String rows =
                postgres.query(
                        "SELECT string_agg(d::text || g::text, '') FROM understudy_device d,"
                                + " understudy_device_group g");
        assertFalse(rows.contains("its password") || rows.contains("shared"), rows);
    }

    @Test
    void aDeviceIsSpokenToAsItsKeySays() throws Exception {
        long id = inventory.save(0, entry("10.80.1.1", "office", COMMUNITY)).id();
        assertEquals(DeviceAccess.SNMP, access(id).kind());
        inventory.save(id, entry("10.80.1.1", "office", SHELL));
        assertEquals("comware-7", access(id).kind());
        postgres.query("UPDATE understudy_device SET kind = 'snmp'");
        assertEquals("", access(id).kind(), "it is to be found out");
    }

    @Test
    void whatCannotBeSentToADeviceIsRefusedWhole() throws Exception {
        for (LoginSettings wrong :
                List.of(logins("a;b", "10.77.0.1"), logins("ok", "10.77.0.1\nreload"))) {
            assertThrows(
                    ServiceException.class,
                    () -> groups.change("office", new DeviceGroup("", "", 0, SHELL, null, wrong)));
        }
        assertThrows(
                ServiceException.class,
                () -> groups.change(" ", new DeviceGroup("", "", 0, SHELL, null, null)));
        TrapSettings traps = new TrapSettings(List.of("10.77.0.1"), null, "V9", "public");
        ServiceException refused =
                assertThrows(
                        ServiceException.class,
                        () -> groups.change("x", new DeviceGroup("", "", 0, null, traps, null)));
        assertEquals("NOT_OFFERED", refused.faults().get(0).code());
        assertEquals(List.of("10.77.0.1"), groups.list().get(0).logins().servers());
        assertThrows(
                ServiceException.class,
                () -> inventory.save(0, entry("10.80.1.1;x", "office", null)));
        assertThrows(
                ServiceException.class, () -> inventory.save(0, entry("10.80.1.1", "none", null)));
        assertEquals(0, inventory.list("", "", "", "", 5).total());
    }

    @Test
    void aSpreadsheetComesAndGoesAsOne() throws Exception {
        SheetImport imports =
                new SheetImport(
                        connections, "understudy_device_import", Map.of("devices", inventory));
        inventory.save(0, entry("10.80.1.1", "office", null));
        String faulty = "address,kind\n10.80.1.2,vax\n10.80.1.3,\n";
        assertEquals(
                List.of(new SheetFault(2, "kind", "NOT_OFFERED", "vax")),
                bring(imports, faulty).faults());
        SheetReport report =
                bring(
                        imports,
                        "IP 地址,设备名,类型,组,团体名\n10.80.1.1,一楼,COMWARE 7,office,\n"
                                + "10.80.1.2,二楼,,yard,private\n");
        assertEquals(List.of(1, 1), List.of(report.made(), report.changed()), report.toString());
        InventoryDevice second = inventory.list("二楼", "yard", "", "", 5).devices().get(0);
        assertEquals("SNMP2C", second.key().way());
        assertEquals(
                "comware-7", inventory.list("10.80.1.1", "", "", "", 5).devices().get(0).kind());
        assertEquals(2, groups.list().size(), "a group that only the sheet names is made");
        imports.undo(report.id());
        assertEquals("10.80.1.1", inventory.list("", "", "", "", 5).devices().get(0).name());
    }

    @Test
    void aPasswordFromASpreadsheetLeavesTheRestOfTheKeyAsItIs() throws Exception {
        KeySettings own = new KeySettings("SSH", "admin", "old", "", "", "", "", "enable", true);
        long id = inventory.save(0, entry("10.80.1.1", "office", own)).id();
        SheetImport imports =
                new SheetImport(
                        connections, "understudy_device_import", Map.of("devices", inventory));
        assertEquals(1, bring(imports, "address,password\n10.80.1.1,new\n").changed());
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

    private SheetImport imports() {
        return new SheetImport(
                connections, "understudy_device_import", Map.of("devices", inventory));
    }

    @Test
    void aChineseSheetWithPortsAndEnablePasswordsIsRead() throws Exception {
        long known = inventory.save(0, entry("10.80.1.1", "office", null)).id();
        String table =
                """
                设备IP,设备名称,设备类型,分组,SNMP团体名,用户名,密码,enable密码,端口
                10.80.1.1,汇聚-1,H3C,office, ,ops, Birch-41q,,22
                10.80.1.1,汇聚-2,comware7,yard,,ops,Birch-41q,Birch-52r,2201
                """;
        SheetReport report = bring(imports(), table);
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
                key(inventory.list("汇聚-2", "", "", "", 5).devices().get(0).id()));
        assertEquals(2, bring(imports(), table).same());

        assertEquals(0, imports().undo(report.id()).left());
        assertEquals(1, inventory.list("", "", "", "", 5).total());
        assertEquals(null, inventory.find(known).port());
    }

    @Test
    void aUsernameIsNotTheNameAndASpaceIsNotAPassword() throws Exception {
        bring(
                imports(),
                "IP Address,Username,Hostname,Community,Password\n10.80.1.1,ops,hall-1,private,\" \"\n"
                        + "10.80.1.2,ops,hall-2, , \n");
        assertEquals(
                List.of("hall-1 SNMP2C", "hall-2 "),
                inventory.list("", "", "", "", 5).devices().stream()
                        .map(device -> device.name() + " " + device.key().way())
                        .toList());
        assertEquals(
                List.of(new SheetFault(2, "port", "OUT_OF_RANGE", "Gi1/0/1")),
                bring(imports(), "address,port\n10.80.1.3,Gi1/0/1\n").faults());
    }

    private static SheetReport bring(SheetImport imports, String text) throws Exception {
        return imports.bring(
                new SheetImport.Request(
                        text.getBytes(StandardCharsets.UTF_8), "devices", "", "zh", "li.wei"));
    }

    @Test
    void eachNodeSaysWhichDevicesItReaches() throws Exception {
        ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        try (ReachRound alpha = reach("alpha");
                ReachRound beta = reach("beta")) {
            InventoryEntry device =
                    new InventoryEntry(
                            "127.0.0.1", open.getLocalPort(), "", "", "office", null, null, null);
            long id = inventory.save(0, device).id();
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
        } finally {
            postgres.query("DROP TABLE radpostauth");
        }
    }

    @Test
    void devicesThatOnlyRadiusKnowsAreNamed() throws Exception {
        InventoryDevice made = inventory.save(0, entry("10.80.1.1", "office", null));
        DriftReport drift = new DriftReport(connections, targets);
        assertFalse(drift.now().radius());
        postgres.query(
                "CREATE TABLE nas (id serial, nasname text, shortname text, type text, secret"
                        + " text); INSERT INTO nas (nasname, shortname) VALUES ('10.80.2.0/24',"
                        + " 'yard'), ('10.80.0.0/23', 'floors'), ('10.80.3.1', 'hall')");
        assertEquals(
                List.of(new Stranger("10.80.3.1", "hall"), new Stranger("10.80.2.0/24", "yard")),
                drift.now().strangers());
        InventoryDevice hall = inventory.save(0, entry("10.80.9.9", "office", null));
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
