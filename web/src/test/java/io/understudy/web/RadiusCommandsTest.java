package io.understudy.web;

import static io.understudy.web.CommandRunner.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.part.store.SealedSecrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code aaa} and {@code import freeradius}, through REST and the database to the daemon. */
@Tag("full")
class RadiusCommandsTest {

    private static final Path DEBIAN = Path.of("/etc/freeradius/3.0");
    private static final String IMPORT = "radius import ";

    @TempDir private static Path data;
    private static RadiusFixture radius;
    private static RestServer server;
    private static CommandRunner command;

    @BeforeAll
    static void start() throws Exception {
        radius = new RadiusFixture(data.resolve("run"));
        radius.startDaemon();
        Path token = Files.writeString(data.resolve("token"), RestServer.TOKEN);
        server = new RestServer(token);
        command = new CommandRunner(server.page(), token);
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            server.close();
        } finally {
            radius.close();
        }
    }

    private static String schema(String dialect) throws IOException {
        return Files.readString(DEBIAN.resolve("mods-config/sql/main/" + dialect + "/schema.sql"))
                + Files.readString(
                        DEBIAN.resolve("mods-config/sql/ippool/" + dialect + "/schema.sql"));
    }

    private static String values(String select) throws SQLException {
        return radius.query("SELECT string_agg(r::text, ' ') FROM (" + select + ") r");
    }

    @Test
    void editingAUserOrGroupKeepsTheOtherFields() {
        command.run("radius groups set lab --vlan 30");
        command.run("radius groups set lab --max-sessions 2");
        assertContains(command.run("radius groups list"), "lab 0 30 - - 2");
        command.run(
                0,
                "first",
                "radius users add DOM\\eve --groups lab --vlan 7 --expires 2099-06-15 --blocked");
        command.run(0, "second", "radius users password DOM\\eve");
        assertContains(
                command.run("radius users show DOM\\eve"), "Blocked yes", "VLAN 7", "2099-06-1");
        command.run("radius users set DOM\\eve --no-blocked --vlan=");
        command.awaitLogin("DOM\\eve", "second", true, "Tunnel-Private-Group-Id = 30");
        command.run("radius users remove DOM\\eve");
        assertContains(command.run(1, "", "radius users show DOM\\eve"), "NOT_FOUND");
    }

    @ParameterizedTest
    @CsvSource({
        "users add twice, --vlan 7, --vlan 8, users show twice",
        "clients add 127.9.1.1, --name first, --name second, clients list 127.9.1.1",
        "device-groups add twice, --device 127.9.1.2, --device 127.9.1.3, device-groups list"
    })
    void addingAgainChangesNothing(String add, String first, String second, String show) {
        command.run(0, "sixteen letters.", "radius " + add + " " + first);
        String before = command.run("radius " + show);
        assertContains(
                command.run(1, "sixteen letters!", "radius " + add + " " + second), "NAME_TAKEN");
        assertEquals(before, command.run("radius " + show));
    }

    @Test
    void aClientIsFoundByItsAddressOrAUniqueName() throws Exception {
        command.run(1, "one", "radius clients add 127.9.0.1 --name hall --type h3c");
        command.run(0, "one", "radius clients add 127.9.0.1 --name hall --type h3c --short-secret");
        command.run(0, "sixteen letters.", "radius clients add 127.9.0.10 --name hall");
        assertContains(command.run(1, "", "radius clients remove hall"), "2 clients");
        command.run("radius clients remove 127.9.0.10");
        command.run(0, "three", "radius clients secret hall --short-secret");
        assertContains(command.run(1, "", "radius clients set hall --coa-port 70000"), "70000");
        command.run("radius clients set hall --coa-port 1700");
        command.run("radius clients set hall --message-authenticator yes");
        assertContains(command.run("radius clients list --json"), "1700");
        assertContains(command.run("radius clients list hall"), "hall 127.9.0.1 h3c yes");
        assertEquals(
                Optional.of("three"),
                radius.cipher()
                        .open(radius.query("SELECT secret FROM nas WHERE shortname = 'hall'")));
    }

    @Test
    void debiansFilesAreImportedWithTheirSampleUsers() throws Exception {
        String enabled =
                Files.readString(DEBIAN.resolve("users")).replaceFirst("#(bob.*\n)#", "$1");
        Path users = Files.writeString(data.resolve("users"), enabled);
        assertContains(
                command.run(
                        IMPORT
                                + "--users "
                                + users
                                + " --clients "
                                + DEBIAN.resolve("clients.conf")),
                "Differences: 0",
                "Users: 1. Groups: 0. Clients: 2.");
        command.awaitLogin("bob", "hello", true, "Hello, bob");
        assertTrue(
                SealedSecrets.isSealed(
                        radius.query(
                                "SELECT value FROM radcheck WHERE username = 'bob' AND attribute = 'Cleartext-Password'")));
    }

    @Test
    void aDatabaseErrorInALateChunkLeavesNothingBehind() throws Exception {
        Path users =
                Files.write(
                        data.resolve("many"),
                        IntStream.range(0, 2600)
                                .mapToObj(i -> "bulk" + i + " Cleartext-Password := x")
                                .toList());
        radius.query("ALTER TABLE radcheck ADD CONSTRAINT refusal CHECK (username <> 'bulk2599')");
        command.run(1, "", IMPORT + "--users " + users);
        assertNull(values("SELECT id FROM radcheck WHERE username LIKE 'bulk%'"));
        radius.query("ALTER TABLE radcheck DROP CONSTRAINT refusal");
        command.run(IMPORT + "--users " + users);
        String list = command.run("radius users list bulk --limit 501");
        assertEquals(501, list.lines().filter(line -> line.startsWith("bulk")).distinct().count());
        assertContains(list, "Only the first 501");
    }

    @Test
    void aPostgresqlSiteCanBeImportedAgainAtTheCutover() throws Exception {
        radius.query(
                "CREATE SCHEMA site; SET search_path = site;"
                        + schema("postgresql")
                        + """
                INSERT INTO radcheck (username, attribute, op, value) VALUES
                  ('pat', 'Cleartext-Password', ':=', 'old'), ('Pat', 'Cleartext-Password', ':=', 'other'),
                  ('pat', 'Max-Monthly-Session', ':=', '900000');
                INSERT INTO radusergroup (username, groupname) VALUES ('pat', 'vpn');
                INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('vpn', 'Filter-Id', '+=', 'v');
                INSERT INTO nas (nasname, shortname, secret) VALUES ('127.8.0.0/24', 'gateway', 's');
                INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime)
                  SELECT id, id, 'pat', '127.8.0.1', now() - interval '50 d', now() - days * interval '1 d'
                  FROM (VALUES ('open', NULL), ('moved', NULL), ('recent', 20), ('past', 40)) s (id, days);
                INSERT INTO radippool (pool_name, framedipaddress, expiry_time) VALUES ('vpn', '10.8.0.1', '2020-01-01'),
                  ('vpn', '10.8.0.2', '2020-01-01');
                """);
        String source =
                IMPORT
                        + "--database postgresql://part@"
                        + radius.database().addresses()
                        + "/postgres?currentSchema=site";
        assertContains(
                command.run(source),
                "Users: 2. Groups: 1. Clients: 1. Sessions: 3. Pool addresses: 2.");
        radius.query(
                """
                UPDATE site.radcheck SET value = 'new' WHERE value = 'old';
                UPDATE site.radacct SET acctsessiontime = 5;
                DELETE FROM site.radippool WHERE framedipaddress = '10.8.0.2';
                UPDATE site.radippool SET username = 'pat', expiry_time = '2099-01-01';
                UPDATE radacct SET sessionkey = 'adopted', acctsessiontime = 9 WHERE acctuniqueid = 'moved';
                UPDATE nas SET changeport = 1700 WHERE shortname = 'gateway';
                """);
        assertContains(command.run(1, "", source), "4 of the users", "--replace");
        command.run(source + " --replace");
        command.awaitLogin("pat", "new", true, "Filter-Id = v");
        command.awaitLogin("pat", "old", false, "the password is wrong");
        assertEquals(
                "(moved,9) (open,5) (recent,5)",
                values(
                        "SELECT acctuniqueid, acctsessiontime FROM radacct WHERE username = 'pat' ORDER BY 1"));
        assertEquals("(pat)", values("SELECT username FROM radippool WHERE pool_name = 'vpn'"));
        assertEquals("(v)", values("SELECT value FROM radgroupreply WHERE groupname = 'vpn'"));
        assertEquals("(1700)", values("SELECT changeport FROM nas WHERE shortname = 'gateway'"));
    }

    @Test
    void replacingRemovesWhatAnEarlierImportBroughtAndNothingElse(@TempDir Path site)
            throws Exception {
        String stays = "stays Cleartext-Password := right\n";
        String client = "client a { ipaddr = 127.6.0.1, secret = s }\n";
        Path users =
                Files.writeString(
                        site.resolve("users"),
                        stays
                                + "leaver Cleartext-Password := right\nDEFAULT NAS-Port == 77, Auth-Type := Reject");
        Path clients =
                Files.writeString(
                        site.resolve("clients"),
                        client + "client b { ipaddr = 127.6.0.2, secret = s }");
        String source = IMPORT + "--accept-differences --users " + users + " --clients " + clients;
        command.run(source);
        command.run(0, "right", "radius users add local");
        command.awaitLogin("leaver", "right", true);

        Files.writeString(users, stays);
        Files.writeString(clients, client);
        assertContains(
                command.run(source + " --dry-run"),
                "user leaver",
                "group DEFAULT#1",
                "nas 127.6.0.2",
                "user local");
        command.run(IMPORT + "--replace --clients " + clients);
        assertEquals("(127.6.0.1)", values("SELECT nasname FROM nas WHERE nasname LIKE '127.6.%'"));
        assertEquals(
                "(leaver)",
                values("SELECT DISTINCT username FROM radcheck WHERE username = 'leaver'"));

        assertContains(command.run(source + " --replace"), "Removed", "user leaver");
        command.awaitLogin("leaver", "right", false);
        command.awaitLogin("stays", "right", true);
        command.awaitLogin("local", "right", true);
        assertNull(values("SELECT id FROM radgroupcheck WHERE groupname = 'DEFAULT#1'"));
    }

    @Test
    void editingAUserDoesNotTurnAConditionalAcceptIntoAnOpenAccount() throws Exception {
        radius.query(
                """
                INSERT INTO radcheck (username, attribute, op, value) VALUES
                  ('backup', 'User-Password', '==', 'right'), ('backup', 'Auth-Type', ':=', 'Accept'),
                  ('line', 'Cleartext-Password', ':=', 'right'), ('line', 'Auth-Type', '==', 'Accept');
                """);
        for (String user : List.of("backup", "line")) {
            command.awaitLogin(user, "right", true);
            command.awaitLogin(user, "wrong", false);
            command.run(0, "new", "radius users password " + user);
            command.run("radius users set " + user + " --vlan 8");
            command.awaitLogin(user, "new", true, "Tunnel-Private-Group-Id = 8");
            command.awaitLogin(user, "wrong", false);
        }
    }

    @Test
    void aDaloRadiusSiteOnMariaDbKeepsItsMeaning(@TempDir Path directory) throws Exception {
        try (SourceMariaDb maria = new SourceMariaDb(directory);
                InputStream rows =
                        RadiusCommandsTest.class.getResourceAsStream("aaa/daloradius.sql")) {
            maria.execute(
                    schema("mysql") + new String(rows.readAllBytes(), StandardCharsets.UTF_8));
            String source = IMPORT + "--database " + maria.url();
            assertContains(
                    command.run(source + " --dry-run"),
                    "radcheck 5 hunt (Huntgroup-Name)",
                    "radacct 1 ANN -> Ann",
                    "Differences: 3.");
            assertContains(command.run(1, "", source), "--accept-differences");
            assertNull(values("SELECT id FROM radcheck WHERE username = 'Ann'"));
            command.run(source + " --accept-differences");
        }
        command.awaitLogin("Ann", "secret", true, "Filter-Id = staff-in");
        command.awaitLogin("o'brien", "密码", true);
        command.awaitLogin("gone", "secret", false, "daloRADIUS-Disabled-Users");
        assertContains(command.run("radius users show Ann"), "Note 安 Müller");
        assertContains(
                command.run("radius sessions list Ann"), "Ann 02-00-00-00-00-01 10.7.0.1 wlc");
        assertEquals(
                "(02:00:00,slot=1,t) (01:59:00,,f)",
                values(
                        "SELECT (acctstarttime AT TIME ZONE 'UTC')::time, nasportid, acctstoptime IS NULL FROM radacct WHERE username = 'Ann' ORDER BY radacctid"));
        assertEquals(
                "(10.7.0.1,t) (10.7.0.2,f)",
                values(
                        "SELECT framedipaddress, expiry_time > now() FROM radippool WHERE pool_name = 'wifi' ORDER BY 1"));
    }
}
