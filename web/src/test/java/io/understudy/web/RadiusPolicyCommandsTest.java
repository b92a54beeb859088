package io.understudy.web;

import static io.understudy.web.CommandRunner.assertContains;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.part.store.SealedSecrets;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attributes, device groups and explanations: from the command to the daemon and radclient. */
@Tag("full")
class RadiusPolicyCommandsTest {

    private static final String SECRET = "shared-with-radclient";

    @TempDir private static Path data;
    private static RadiusFixture radius;
    private static RestServer server;
    private static CommandRunner command;
    private static String address;

    @BeforeAll
    static void start() throws Exception {
        radius = new RadiusFixture(data.resolve("run"));
        Path dictionaries = Files.createDirectory(data.resolve("dictionaries"));
        Files.writeString(
                dictionaries.resolve("dictionary.example"),
                """
                VENDOR Example 32473
                BEGIN-VENDOR Example
                ATTRIBUTE Example-Tier 1 integer
                VALUE Example-Tier Gold 3
                END-VENDOR Example
                """);
        radius.startDaemon("radius.dictionary-directory=" + dictionaries);
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(data.resolve("run/radius.properties"))) {
            settings.load(file);
        }
        address = "127.0.0.1:" + settings.getProperty("radius.auth-port");
        Path token = Files.writeString(data.resolve("token"), RestServer.TOKEN);
        server = new RestServer(token);
        command = new CommandRunner(server.page(), token);
        command.run(0, SECRET, "radius clients add 127.0.0.1 --name switch");
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            server.close();
        } finally {
            radius.close();
        }
    }

    private static String radclient(String user, String password, String nas) throws Exception {
        Process process =
                new ProcessBuilder("radclient", "-x", "-r1", "-t3", address, "auth", SECRET)
                        .redirectErrorStream(true)
                        .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(
                    "User-Name=%s,User-Password=%s,NAS-Identifier=%s,Message-Authenticator=0x00"
                            .formatted(user, password, nas)
                            .getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }

    /** Repeats a login until the daemon, which follows the tables, gives this answer. */
    private static void awaitAnswer(String user, String password, String nas, String expected) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertContains(radclient(user, password, nas), expected));
    }

    private static String awaitEntry(String condition) {
        return await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> radius.query("SELECT max(id) FROM radpostauth WHERE " + condition),
                        id -> id != null);
    }

    @Test
    void anyAttributeCanBeSetAndReachesTheDevice() throws Exception {
        command.run(0, "first", "radius users add ann --groups plan");
        assertContains(
                command.run("radius attributes search --reply example-t"), "Example-Tier", "Gold");
        command.run("radius attributes add --user ann --reply Example-Tier:=Gold");
        command.run("radius attributes add --group plan --reply Mikrotik-Rate-Limit=1M/1M");
        command.run("radius attributes set --group plan --reply Mikrotik-Rate-Limit=5M/5M");
        awaitAnswer("ann", "first", "sw", "Mikrotik-Rate-Limit = \"5M/5M\"");
        command.awaitLogin("ann", "first", true, "Example-Tier = Gold");

        String changed =
                command.run(
                        0,
                        "second",
                        "radius attributes set --user ann --check Cleartext-Password:=");
        assertFalse(changed.contains("second"), changed);
        assertTrue(
                SealedSecrets.isSealed(
                        radius.query("SELECT value FROM radcheck WHERE username = 'ann'")));
        command.run("radius attributes remove --user ann --reply example-tier");
        command.run("radius users set ann --vlan 7");
        awaitAnswer("ann", "second", "sw", "Tunnel-Private-Group-Id:0 = \"7\"");
    }

    @Test
    void anInvalidAttributeIsRefusedWithItsCause() throws Exception {
        String add = "radius attributes add --group wrong ";
        assertContains(command.run(1, "", add + "--reply No-Such=1"), "No dictionary has");
        assertContains(
                command.run(1, "", add + "--reply Idle-Timeout=soon"), "Idle-Timeout", "number");
        assertContains(command.run(1, "", add + "--reply Idle-Timeout=~1"), "operator");
        assertContains(
                command.run(1, "", add + "--check Idle-Timeout:=60"), "move it to the reply");
        assertContains(
                command.run(1, "", add + "--check Huntgroup-Name==no"), "no device group 'no'");
        assertContains(command.run(2, "", add + "--check NT-Password:=00"), "standard input");
        assertContains(command.run(1, "00", add + "--check NT-Password:="), "malformed");
        assertNull(radius.query("SELECT id FROM radgroupcheck WHERE groupname = 'wrong'"));
        assertNull(radius.query("SELECT id FROM radgroupreply WHERE groupname = 'wrong'"));
    }

    @Test
    void aRejectionByADeviceGroupIsExplainedAsItWasAndAsItIsNow() throws Exception {
        command.run(0, "bobs-password", "radius users add bob --groups staff");
        command.run(
                "radius device-groups add core --device NAS-Identifier==core1 --allow-group admins");
        awaitAnswer("bob", "bobs-password", "sw", "Received Access-Accept");
        awaitAnswer("bob", "bobs-password", "core1", "Received Access-Reject");
        String explain = "radius logins explain " + awaitEntry("rule = 'device group core'");

        command.run("radius device-groups set core --allow-user bob");
        command.run("radius attributes add --group staff --check Huntgroup-Name==core");
        command.run("radius attributes add --group staff --reply Filter-Id=on-core");
        awaitAnswer("bob", "bobs-password", "core1", "on-core");
        assertContains(
                command.run(explain),
                "as recorded",
                "Device group core: did not match",
                "NAS-Identifier == core1 <- decided");
        assertContains(
                command.run(explain + " --current"),
                "today's rules",
                "Device group core: matched",
                "Group staff: matched",
                "No rule rejects it today");
        assertContains(
                command.run(
                        "radius logins explain "
                                + awaitEntry("username = 'bob' AND reply = 'Access-Accept'")),
                "today's rules",
                "The log has only");

        radclient("bob", "mistyped-password", "sw");
        String wrong = awaitEntry("username = 'bob' AND reason = 'the password is wrong'");
        assertContains(
                command.run("radius logins explain " + wrong),
                "Cleartext-Password := \u2026 <- decided",
                "Group staff: did not match");
        assertContains(command.run("radius logins list bob --rejected"), wrong);
        assertNull(
                radius.query(
                        "SELECT id FROM radpostauth p WHERE p::text ~ '(bobs|mistyped)-password'"));
        assertContains(command.run(1, "", "radius device-groups remove core"), "'staff'");
    }

    @Test
    void aHuntgroupsFileIsImportedAndReplaced() throws Exception {
        command.run(0, "one", "radius users add cy");
        Path file = data.resolve("huntgroups");
        Files.writeString(
                file,
                "\ufefffw NAS-Identifier == fw1\r\n\tUser-Name == root\r\nold NAS-Identifier == a\r\nold NAS-Identifier == b\r\n");
        assertContains(command.run("radius import --huntgroups " + file), "Device groups: 2");
        assertContains(command.run("radius device-groups show old"), "== a", "== b");
        awaitAnswer("cy", "one", "sw", "Received Access-Accept");
        awaitAnswer("cy", "one", "fw1", "Received Access-Reject");

        Files.writeString(file, "fw NAS-Identifier == fw1\n\tUser-Name == cy\n");
        command.run(1, "", "radius import --huntgroups " + file);
        assertContains(
                command.run("radius import --replace --huntgroups " + file), "device_group old");
        awaitAnswer("cy", "one", "fw1", "Received Access-Accept");
        command.run(1, "", "radius device-groups show old");
    }
}
