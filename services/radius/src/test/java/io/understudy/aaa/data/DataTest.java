package io.understudy.aaa.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.aaa.store.SecretEncryption;
import io.understudy.aaa.store.TableMaintenance;
import io.understudy.aaa.view.DeviceOrder;
import io.understudy.aaa.view.GroupOrder;
import io.understudy.aaa.view.NetworkUser;
import io.understudy.aaa.view.UserOrder;
import io.understudy.aaa.view.UserSession;
import io.understudy.aaa.view.WhyRefused;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetImport;
import io.understudy.part.store.Connections;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.store.WritableCopy;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetFault;
import io.understudy.part.view.SheetReport;
import io.understudy.part.view.SheetRow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users, devices, sessions and logins in a real database. */
@Tag("servers")
class DataTest {

    private static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");
    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    private static Postgres postgres;
    private static SealedSecrets secrets;

    private final Connections connections = new Connections(postgres::place);
    private final UserStore users = new UserStore(connections, Optional.of(secrets), ZONE);
    private final DeviceStore devices = new DeviceStore(connections, Optional.of(secrets));
    private final SheetImport imports =
            new SheetImport(
                    connections, "understudy_import", Map.of("users", users, "devices", devices));

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        postgres = new Postgres();
        Path key = directory.resolve("key");
        Files.writeString(key, Base64.getEncoder().encodeToString(new byte[32]));
        secrets = SealedSecrets.read(key, new SecureRandom());
        WritableCopy copy = RadiusTables.writable(postgres::place);
        copy.connect();
        copy.close();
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
                "TRUNCATE nas, radcheck, radreply, radusergroup, radgroupcheck, radgroupreply,"
                        + " radacct, radpostauth, understudy_command, understudy_user, understudy_import CASCADE");
    }

    private static UserOrder order(String name, String password, String ends) {
        return new UserOrder(
                name,
                password,
                false,
                List.of("staff"),
                ends,
                false,
                "40",
                null,
                "Wk0800-1800",
                2,
                "third floor",
                null);
    }

    @Test
    void aUserIsTheRowsThatFreeRadiusReads() throws Exception {
        NetworkUser made = users.add(order("ann", "four words", "2026-12-31"));
        assertEquals("2026-12-31T15:59:59Z", made.ends(), "the whole day where the server is");
        assertEquals(
                "Expiration := 31 Dec 2026 23:59:59, Login-Time := Wk0800-1800,"
                        + " Simultaneous-Use := 2",
                postgres.query(
                        "SELECT string_agg(attribute || ' ' || op || ' ' || value, ', ' ORDER BY"
                                + " attribute) FROM radcheck WHERE attribute NOT LIKE '%Password'"));
        assertEquals(
                "Tunnel-Medium-Type IEEE-802, Tunnel-Private-Group-Id 40, Tunnel-Type VLAN",
                postgres.query(
                        "SELECT string_agg(attribute || ' ' || value, ', ' ORDER BY attribute)"
                                + " FROM radreply"));
        String stored =
                postgres.query("SELECT value FROM radcheck WHERE attribute = 'Cleartext-Password'");
        assertEquals(Optional.of("four words"), secrets.open(stored));

        postgres.query(
                "INSERT INTO radreply (username, attribute, value) VALUES ('ann', 'X-Secret',"
                        + " 'y')");
        NetworkUser changed = users.change("ann", order("ann", null, null));
        assertTrue(changed.hasPassword(), "a password that is not given stays");
        assertNull(changed.ends());
        assertEquals(List.of("X-Secret = …"), changed.others());
        users.remove("ann");
        assertEquals("0", postgres.query("SELECT count(*) FROM radcheck"));

        postgres.query(
                "INSERT INTO radcheck (username, attribute, op, value)"
                        + " VALUES ('tls', 'Auth-Type', ':=', 'Local')");
        assertFalse(users.change("tls", order("tls", null, null)).hasPassword());
    }

    @Test
    void ofManyWhoAddAUserAtOnceOneDoes() throws Exception {
        ExecutorService people = Executors.newFixedThreadPool(8);
        try {
            List<Callable<NetworkUser>> adding =
                    Collections.nCopies(8, () -> users.add(order("ann", "x", null)));
            assertEquals(8, people.invokeAll(adding).size());
        } finally {
            people.shutdownNow();
        }
        assertEquals(
                "1",
                postgres.query("SELECT count(*) FROM radcheck WHERE attribute LIKE '%Password'"));
    }

    @Test
    void allSpellingsOfAHardwareAddressAreOneUser() throws Exception {
        UserOrder printer =
                new UserOrder(
                        "00:11:22:aa:bb:cc",
                        null,
                        true,
                        null,
                        null,
                        false,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);
        assertTrue(users.add(printer).withoutPassword());
        assertEquals("00:11:22:aa:bb:cc", users.find("0011-22AA-BBCC").orElseThrow().name());
        ServiceException refused =
                assertThrows(
                        ServiceException.class,
                        () -> users.add(order("001122aabbcc", "four words", null)));
        assertEquals(ServiceException.Kind.NAME_TAKEN, refused.kind());
    }

    @Test
    void whatCannotBeTakenIsNamedAndNothingIsChanged() throws Exception {
        UserOrder wrong =
                new UserOrder(
                        "ann",
                        "x",
                        false,
                        null,
                        "12/31/2026",
                        false,
                        "4095",
                        null,
                        "Wk9",
                        0,
                        null,
                        null);
        ServiceException refused = assertThrows(ServiceException.class, () -> users.add(wrong));
        assertEquals(
                List.of("NO_DAY", "NO_VLAN", "NO_TIMES", "NO_NUMBER"),
                refused.faults().stream().map(SheetFault::code).toList());
        assertEquals("0", postgres.query("SELECT count(*) FROM radcheck"));
        for (String name : List.of(" ", "a\0b")) {
            assertThrows(ServiceException.class, () -> users.add(order(name, "x", null)));
            assertThrows(
                    ServiceException.class,
                    () ->
                            new GroupStore(connections)
                                    .change(name, new GroupOrder("12", null, null, null)));
        }
    }

    @Test
    void aSecretIsNeverInTheOpen() throws Exception {
        DeviceOrder order =
                new DeviceOrder("10.0.8.0/24", "floor-2", null, null, "its secret", null);
        long id = devices.save(0, order).id();
        String stored = postgres.query("SELECT secret FROM nas");
        assertFalse(stored.contains("its secret"));
        devices.save(id, new DeviceOrder("10.0.8.0/24", "floor-3", "h3c", "yes", null, null));
        assertEquals(stored, postgres.query("SELECT secret FROM nas"));
        assertThrows(ServiceException.class, () -> devices.save(0, order), "the address is taken");
        assertEquals("floor-3", devices.list("FLOOR", "", 10).devices().get(0).name());
        assertEquals(0, devices.list("null", "", 10).total(), "a note that is not there");
    }

    @Test
    void theReasonOfARefusalIsFoundByUserAddressAndDevice() throws Exception {
        users.add(order("chen.yu", "four words", null));
        for (String login :
                List.of(
                        "'CAMPUS\\chen.yu', 'Access-Reject', '0011-2233-4455', 'hall-3',"
                                + " '10.80.3.2', 'chen.yu has ended on 2026-12-21T10:00:00Z', -60",
                        "'chen.yu@campus', 'Access-Accept', '0011-2233-4455', 'floor-2',"
                                + " '10.80.1.2', 'the password is right', -7200",
                        "'other', 'Access-Reject', 'AA-BB-CC-DD-EE-FF', 'hall-3', '10.80.3.2',"
                                + " 'the password is wrong', -30")) {
            postgres.query(
                    "INSERT INTO radpostauth (username, reply, callingstationid, nasname,"
                            + " nasipaddress, reason, authdate) SELECT a, b, c, d, e::inet, f,"
                            + " '"
                            + NOW
                            + "'::timestamptz + g * interval '1 second' FROM (VALUES ("
                            + login
                            + ")) t (a, b, c, d, e, f, g)");
        }
        LoginHistory history =
                new LoginHistory(connections, users, Clock.fixed(NOW, ZoneOffset.UTC));
        for (String text : List.of("Chen.Yu", "00:11:22:33:44:55")) {
            WhyRefused why = history.why(text);
            assertEquals("ENDED", why.refusal().reason().code(), text);
            assertEquals("chen.yu", why.user().name(), text);
            assertEquals(2, why.logins().size(), text);
            assertEquals(1, why.refused(), text);
            assertFalse(why.letIn(), text);
        }
        for (String text : List.of("hall-3", "10.80.3.2")) {
            WhyRefused why = history.why(text);
            assertEquals("DEVICE", why.subject(), text);
            assertEquals("WRONG_PASSWORD", why.refusal().reason().code(), text);
        }
        assertEquals("NOBODY", history.why("nobody").subject());
        assertEquals(
                List.of("other", "CAMPUS\\chen.yu"),
                history.list("", true, "", 5).logins().stream().map(l -> l.user()).toList());
        assertEquals(2, history.figures().refused());
    }

    @Test
    void whoIsOnLineIsSearchedAndTurnedPageByPage() throws Exception {
        postgres.query(
                "INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,"
                        + " callingstationid, acctstarttime, acctupdatetime, acctinterval,"
                        + " acctstoptime) SELECT i, i, 'user' || i, '10.0.8.4', '0011-2233-44' ||"
                        + " (10 + i), '"
                        + NOW
                        + "'::timestamptz - i * interval '1 hour', '"
                        + NOW
                        + "'::timestamptz - i * interval '1 hour', 600, CASE WHEN i > 7 THEN now()"
                        + " END FROM generate_series(0, 9) i");
        SessionHistory sessions =
                new SessionHistory(
                        connections,
                        address -> Optional.of("floor-2"),
                        Clock.fixed(NOW, ZoneOffset.UTC));
        var first = sessions.online("", "", 5);
        assertEquals(8, first.total());
        var second = sessions.online("", first.next(), 5);
        assertEquals(
                List.of("user5", "user6", "user7"),
                second.sessions().stream().map(UserSession::user).toList());
        assertEquals("", second.next());
        assertFalse(first.sessions().get(0).silent());
        assertTrue(first.sessions().get(1).silent());
        assertEquals("user3", sessions.online("00:11:22:33:44:13", "", 5).sessions().get(0).user());
        assertEquals(1, sessions.of("user9", "", 5).sessions().size());
    }

    private SheetReport bring(String text, String who) throws Exception {
        return imports.bring(
                new SheetImport.Request(
                        text.getBytes(StandardCharsets.UTF_8), "users", "", "en", who));
    }

    @Test
    void tenThousandUsersComeAndGoAsOne() throws Exception {
        users.add(order("u7", "older words", null));
        String table =
                "name,password,vlan\n"
                        + IntStream.range(0, 10_000)
                                .mapToObj(i -> "u" + i + ",pass" + i + ",12")
                                .collect(Collectors.joining("\n"));
        SheetReport preview = bring(table, "");
        assertEquals(
                List.of(9_999, 1, 0),
                List.of(preview.made(), preview.changed(), preview.faultyRows()));
        assertEquals(1, users.list("", false, "", 5).total());
        SheetReport done = bring(table, "li.wei");
        assertEquals(10_000, users.list("", false, "", 5).total());
        assertEquals(10_000, bring(table, "").same());
        assertEquals(List.of("staff"), users.find("u7").orElseThrow().groups(), "no such column");

        users.change("u9", order("u9", "of his own", null));
        PastImport undone = imports.undo(done.id());
        assertEquals(1, undone.left(), "what was changed since stays");
        assertEquals(2, users.list("", false, "", 5).total());
        assertEquals("40", users.find("u7").orElseThrow().vlan());
    }

    @Test
    void aPasswordThatIsBroughtIsAskedFor() throws Exception {
        bring("name,no password\n001122aabbcc,yes\n", "li.wei");
        assertTrue(users.find("001122aabbcc").orElseThrow().withoutPassword());
        bring("name,password\n001122aabbcc,x\n", "li.wei");
        assertFalse(users.find("001122aabbcc").orElseThrow().withoutPassword());
    }

    @Test
    void oneFaultyRowKeepsAllOut() throws Exception {
        SheetReport report =
                bring("name,password,ends\nann,x,\nbob,y,31/12/2026\nann,z,\n", "li.wei");
        assertEquals(
                List.of(
                        new SheetFault(3, "ends", "NO_DAY", "31/12/2026"),
                        new SheetFault(4, "name", "TWICE", "ann")),
                report.faults());
        assertEquals(0, report.id());
        assertEquals(0, users.list("", false, "", 5).total());
    }

    private SheetReport bring(String text, String who, String columns, String headingRow)
            throws Exception {
        byte[] file = text.getBytes(StandardCharsets.UTF_8);
        return imports.bring(
                new SheetImport.Request(file, "users", "", "en", who, columns, headingRow));
    }

    private static List<String> faults(SheetReport report) {
        return report.faults().stream()
                .map(one -> one.row() + " " + one.field() + " " + one.code())
                .toList();
    }

    @Test
    void thePreviewShowsParsedValuesAndNewGroupsButNoPassword() throws Exception {
        users.add(order("ann", "Birch-41q", null));
        new GroupStore(connections).change("guests", new GroupOrder("12", null, null, null));
        String table =
                """
                Name, Username, Password, Group, VLAN, Expires, Sessions, PIN
                Ann Lee, ann, , staff, ４０, 1 Mar 2028, 2.0, Birch-pin
                Bo Chen, bo, Birch-52r, Stafff; guests, 20.0, 20280630, , Birch-pin
                """;
        SheetReport preview = bring(table, "");
        assertEquals(List.of(), preview.faults());
        assertEquals(
                List.of(
                        new SheetRow(
                                2,
                                SheetRow.Change.CHANGED,
                                Map.of(
                                        "name",
                                        "ann",
                                        "groups",
                                        "staff",
                                        "vlan",
                                        "40",
                                        "ends",
                                        "2028-03-01T23:59:59+08:00",
                                        "places",
                                        "2"),
                                List.of()),
                        new SheetRow(
                                3,
                                SheetRow.Change.NEW,
                                Map.of(
                                        "name",
                                        "bo",
                                        "groups",
                                        "Stafff, guests",
                                        "vlan",
                                        "20",
                                        "ends",
                                        "2028-06-30T23:59:59+08:00",
                                        "places",
                                        ""),
                                List.of("password"))),
                preview.preview());
        assertEquals(List.of("Stafff"), preview.newGroups());
        assertEquals(List.of("Name", "PIN"), preview.ignored());
        assertFalse(preview.toString().contains("Birch"), preview::toString);

        assertEquals(List.of("Stafff"), bring(table, "li.wei").newGroups());
        assertEquals("20", users.find("bo").orElseThrow().vlan());
        assertEquals(
                SheetRow.Change.SAME,
                bring("name,password\nbo,Birch-52r\n", "").preview().get(0).change());
    }

    @Test
    void cellsThatExcelDamagedAreRowErrors() throws Exception {
        SheetReport report =
                bring(
                        """
                        name,password,vlan
                        2.027E+11,x,
                        2.027E+11,x,
                        ann,#N/A,#REF!
                        bo,1.23457E+11,-
                        cy,Birch,41q,10
                        """,
                        "li.wei");
        assertEquals(
                List.of(
                        "2 name NUMBER_FORMAT",
                        "3 name NUMBER_FORMAT",
                        "4 password FORMULA_ERROR",
                        "4 vlan FORMULA_ERROR",
                        "5 password NUMBER_FORMAT",
                        "5 vlan NO_VLAN",
                        "6 name EXTRA_CELLS"),
                faults(report));
        assertFalse(report.toString().matches(".*(1\\.23457|41q).*"), report::toString);
        assertEquals(0, users.list("", false, "", 5).total());
    }

    @Test
    void aUserWhoseStoredVlanIsInvalidCanStillBeBlocked() throws Exception {
        users.add(order("ann", "x", null));
        postgres.query("UPDATE radreply SET value = '-' WHERE value = '40'");
        assertEquals(List.of(), bring("name,blocked\nann,yes\n", "li.wei").faults());
        assertTrue(users.find("ann").orElseThrow().blocked());
    }

    @Test
    void columnsWithUnknownHeadingsAreMappedByTheUser() throws Exception {
        String table = "Kennung,Kennwort,Raum\nann,Birch-41q,12\n";
        ServiceException refused = assertThrows(ServiceException.class, () -> bring(table, ""));
        assertEquals("sheet-heading", refused.key());
        assertEquals("name", refused.values().get(0));

        SheetReport question = bring(table, "", "auto", "1");
        assertEquals(List.of("name"), question.unresolved());
        assertEquals(List.of("Kennung", "Kennwort", "Raum"), question.ignored());
        assertThrows(ServiceException.class, () -> bring(table, "li.wei", "auto", "1"));
        assertEquals(
                "sheet-heading-row-needed",
                assertThrows(
                                ServiceException.class,
                                () -> bring(table, "li.wei", "name,password", ""))
                        .key());

        assertEquals(1, bring(table, "li.wei", "name,password,note", "1").made());
        assertEquals("12", users.find("ann").orElseThrow().note());
        assertEquals(1, bring("Birch-41q,ann\n", "", "password,name", "0").same());
    }

    @Test
    void aDeviceSheetIsPreviewedWithoutItsSecrets() throws Exception {
        String table =
                "NAS IP,Username,Hostname,Secret,Signed\n10.0.8.4,ops,hall-1, Birch-41q,TRUE\n";
        byte[] file = table.getBytes(StandardCharsets.UTF_8);
        SheetReport report = imports.bring(new SheetImport.Request(file, "devices", "", "en", ""));
        assertEquals(
                Map.of("address", "10.0.8.4", "name", "hall-1", "signed", "yes"),
                report.preview().get(0).values());
        assertFalse(report.toString().contains("Birch"), report::toString);
    }

    @Test
    void aGroupKeepsTheRulesOfOtherTools() throws Exception {
        postgres.query(
                "INSERT INTO radgroupcheck (groupname, attribute, op, value)"
                        + " VALUES ('staff', 'NAS-Port-Type', '==', 'Ethernet')");
        GroupStore groups = new GroupStore(connections);
        groups.change("staff", new GroupOrder("12", "guests", null, null));
        assertEquals("12", groups.list().get(0).vlan());
        assertEquals(List.of("NAS-Port-Type == Ethernet"), groups.list().get(0).others());
    }

    @Test
    void aStudentNumberWithoutPasswordIsARowError() throws Exception {
        SheetReport report =
                bring(
                        "name,password,group\n202600010001,Maple-77x,students\n"
                                + "202600010002,,students\n",
                        "li.wei");
        List<SheetFault> missing = List.of(new SheetFault(3, "password", "MISSING", ""));
        assertEquals(missing, report.faults());
        assertEquals(missing, bring("name,Kennwort\n\n202600010002,x\n", "li.wei").faults());
        assertThrows(ServiceException.class, () -> users.add(order("202600010002", null, null)));
        assertEquals(0, users.list("", false, "", 5).total());

        bring("账号,初始密码,用户组\n202600010003,Maple-77x,students\n", "li.wei");
        NetworkUser student = users.find("202600010003").orElseThrow();
        assertTrue(student.hasPassword());
        assertFalse(student.withoutPassword());
    }

    @Test
    void openAccountsAreListedUntilTheyHaveAPasswordOrAreSeenAsAMacAddress() throws Exception {
        postgres.query(
                "INSERT INTO radcheck (username, attribute, op, value) SELECT n, 'Auth-Type', ':=',"
                        + " 'Accept' FROM unnest(ARRAY['202600010002', '001122334455', 'kiosk']) n;"
                        + " INSERT INTO radpostauth (username, reply, callingstationid) VALUES"
                        + " ('001122334455', 'Access-Accept', '00-11-22-33-44-55'),"
                        + " ('202600010002', 'Access-Accept', '192.0.2.7')");
        assertEquals(
                List.of("202600010002"),
                users.unverified("", false, "", 5).users().stream().map(u -> u.name()).toList());
        bring("name,password,nopassword\n202600010002,Maple-77x,yes\n", "li.wei");
        assertEquals(0, users.unverified("", false, "", 5).total());
    }

    @Test
    void loginsAndSessionsOfAStudentNumberAreFound() throws Exception {
        postgres.query(
                "INSERT INTO radpostauth (username, reply, callingstationid) VALUES"
                        + " ('202600010001', 'Access-Reject', 'AA-BB-CC-DD-EE-FF');"
                        + " INSERT INTO radacct (acctsessionid, acctuniqueid, username,"
                        + " nasipaddress, callingstationid, acctstarttime, acctupdatetime) VALUES"
                        + " (1, 1, '202600010001', '10.0.8.4', 'AA-BB-CC-DD-EE-FF', now(), now())");
        Clock clock = Clock.systemUTC();
        assertEquals(
                "USER", new LoginHistory(connections, users, clock).why("202600010001").subject());
        SessionHistory sessions = new SessionHistory(connections, a -> Optional.empty(), clock);
        assertEquals(1, sessions.online("202600010001", "", 5).total());
    }

    @Test
    void keysInRulesOfOtherToolsAreHiddenAndKept() throws Exception {
        users.add(order("DOM\\ann", "x", null));
        String rows =
                " SELECT 'DOM\\ann', a, '+=', v FROM (VALUES ('Cisco-AVPair', 'psk=hunter2'),"
                        + " ('Cisco-AVPair', 'shell:priv-lvl=15'), ('H3C-AV-Pair', 'hunter2'),"
                        + " ('Mikrotik-Wireless-PSK', 'hunter2'), ('Session-Timeout', '60')) t (a, v)";
        postgres.query("INSERT INTO radreply (username, attribute, op, value)" + rows);
        postgres.query("INSERT INTO radgroupreply (groupname, attribute, op, value)" + rows);
        List<String> shown =
                List.of(
                        "Cisco-AVPair += psk=…",
                        "Cisco-AVPair += shell:priv-lvl=15",
                        "H3C-AV-Pair += …",
                        "Mikrotik-Wireless-PSK += …",
                        "Session-Timeout += 60");
        assertEquals(shown, users.change("DOM\\ann", order(null, null, null)).others());
        assertEquals(shown, new GroupStore(connections).list().get(0).others());
        assertEquals("3", postgres.query("SELECT count(*) FROM radreply WHERE value ~ 'hunter2'"));
    }

    private static TableMaintenance maintenance(SecretEncryption encryption) {
        return new TableMaintenance(
                RadiusTables.writable(postgres::place), Optional.of(secrets), encryption);
    }

    /** Applies a setting, and returns the device secrets and passwords that are readable then. */
    private static String readableWith(SecretEncryption encryption) throws Exception {
        TableMaintenance maintenance = maintenance(encryption);
        maintenance.run();
        maintenance.close();
        return postgres.query(
                "SELECT string_agg(s, ' ' ORDER BY s) FROM (SELECT secret FROM nas UNION SELECT"
                        + " value FROM radcheck WHERE attribute LIKE '%Password') t (s)"
                        + " WHERE s NOT LIKE 'sealed:%'");
    }

    @Test
    void secretsOfOtherToolsAreEncryptedOnlyOnRequestAndCanBeDecrypted() throws Exception {
        users.add(order("ann", "password", null));
        devices.save(0, new DeviceOrder("10.0.0.1", null, null, null, "console", null));
        postgres.query(
                "INSERT INTO nas (id, nasname, shortname, type, secret) VALUES"
                        + " (901, '10.0.0.2', 'b', 'other', 'foreign'),"
                        + " (902, '10.0.0.3', 'c', 'understudy', 'pushed')");
        assertEquals("foreign", readableWith(SecretEncryption.read(Optional.empty(), true)));
        devices.save(901, new DeviceOrder("10.0.0.2", "b", null, null, "foreign-2", null));
        assertEquals("foreign-2", readableWith(SecretEncryption.OWN));
        assertNull(readableWith(SecretEncryption.ALL));
        assertEquals("console foreign-2 password pushed", readableWith(SecretEncryption.NONE));
        assertThrows(
                IllegalArgumentException.class,
                () -> SecretEncryption.read(Optional.of("none"), false));
    }

    @Test
    void commandsThatAnOlderNodeStoresAreMasked() throws Exception {
        TableMaintenance maintenance = maintenance(SecretEncryption.OWN);
        for (String command : List.of("key *** simple hunter2", "snmp-agent community *** x")) {
            postgres.query(
                    "INSERT INTO understudy_command (at, username, device, port, station, kind,"
                            + " command, node) VALUES (now(), '', '', '', '', 'TYPED', '"
                            + command
                            + "', 'beta')");
            maintenance.run();
        }
        maintenance.close();
        assertEquals(
                "key ***, snmp-agent community ***",
                postgres.query(
                        "SELECT string_agg(command, ', ' ORDER BY id) FROM understudy_command"));
    }
}
