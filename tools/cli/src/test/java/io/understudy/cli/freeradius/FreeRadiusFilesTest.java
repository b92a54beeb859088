package io.understudy.cli.freeradius;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.NodeClient;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows and findings that {@code users} and {@code clients.conf} result in. */
class FreeRadiusFilesTest {

    @TempDir private Path directory;
    private Terminal terminal;
    private List<String> findings;

    @BeforeEach
    void withoutANode() {
        String none = directory.resolve("none").toString();
        terminal =
                new Terminal(
                        Map.of("UNDERSTUDY_FILE", none, "UNDERSTUDY_ENDPOINTS", none), Locale.ROOT);
    }

    /** Returns the uploaded rows, one per line, with their values separated by spaces. */
    private String convert(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        ImportedSite site =
                new ImportedSite(name.equals("users") ? "--users" : "--clients", file.toString());
        findings =
                site.findings().stream()
                        .filter(
                                finding ->
                                        finding.different()
                                                || finding.effect() == Findings.Effect.SAME)
                        .map(Findings.Finding::code)
                        .toList();
        return site.rows().stream()
                .filter(row -> row[0].startsWith("rad") || row[0].equals("nas"))
                .filter(row -> !row[2].equals(RuleSupport.EXACT_NAME))
                .map(row -> String.join(" ", row) + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void quotesEscapesAndTagsSurviveAWindowsEditor() throws IOException {
        String users =
                """
                \uFEFF"Jo Doe" Cleartext-Password:="a,#\\"\\303\\244", NAS-Identifier =~ "^sw\\.1" # note
                  Tunnel-Type:1 = VLAN,
                # between
                  Reply-Message += "Hi %{User-Name}", Reply-Message += '%{x}', Filter-Id = "'q'"
                """;
        assertEquals(
                """
                radcheck Jo Doe Cleartext-Password := a,#"ä
                radcheck Jo Doe NAS-Identifier =~ ^sw\\.1
                radreply Jo Doe Tunnel-Type:1 = VLAN
                radreply Jo Doe Reply-Message += `Hi %{User-Name}`
                radreply Jo Doe Reply-Message += %{x}
                radreply Jo Doe Filter-Id = ''q''
                """,
                convert("users", users.replace("\n", "\r\n")));
        assertEquals(List.of(), findings);
    }

    @Test
    void entriesKeepTheirPositions() throws IOException {
        String rows =
                convert(
                        "users",
                        """
                DEFAULT Ldap-Group == "gone", Auth-Type := Reject
                ann Cleartext-Password := a
                  Fall-Through = Yes
                bob Cleartext-Password := b
                cy NAS-Port == 1, Cleartext-Password := c
                cy Cleartext-Password := d
                DEFAULT
                  Idle-Timeout = 60
                late Cleartext-Password := e
                """);
        assertEquals(
                """
                radgroupcheck DEFAULT#1 Ldap-Group == gone
                radgroupcheck DEFAULT#1 Auth-Type := Reject
                radgroupcheck DEFAULT#1 Users-File-Entry := 1
                radgroupcheck DEFAULT#2 Users-File-Entry := 6
                radgroupreply DEFAULT#2 Idle-Timeout = 60
                radcheck ann Cleartext-Password := a
                radcheck ann Users-File-Entry := 2
                radreply ann Fall-Through = Yes
                radcheck bob Cleartext-Password := b
                radcheck bob Users-File-Entry := 3
                radgroupcheck cy#1 NAS-Port == 1
                radgroupcheck cy#1 Cleartext-Password := c
                radgroupcheck cy#1 Users-File-Entry := 4
                radusergroup cy cy#1 1
                radgroupcheck cy#2 Cleartext-Password := d
                radgroupcheck cy#2 Users-File-Entry := 5
                radusergroup cy cy#2 2
                """,
                rows);
        assertTrue(
                findings.containsAll(
                        List.of("rejects", "default-entry", "entry-group", "unreachable")),
                findings::toString);
    }

    @Test
    void clientsAreReadWithIncludesVariablesAndOldSyntax() throws IOException {
        Path included = Files.createDirectory(directory.resolve("clients.d"));
        Files.writeString(
                included.resolve("ap"), "client ap { ipaddr = ap.example, secret = $ENV{KEY} }");
        Files.writeString(included.resolve("ap~"), "not read");
        String rows =
                convert(
                        "clients.conf",
                        """
                shared = s#1
                client 10.0.0.0 {
                  netmask = 8
                  secret = "${shared} x"
                  limit {
                    lifetime = 0
                  }
                  nastype = cisco
                  require_message_authenticator = yes
                }
                client again { ipaddr = 10.0.0.0/8, secret = other }
                client radsec { ipaddr = 10.1.1.1, proto = tls }
                $INCLUDE ${confdir}/clients.d/
                $-INCLUDE absent
                """);
        assertEquals(
                "nas 10.0.0.0/8 10.0.0.0 cisco s#1 x yes null\nnas ap.example ap other exported null null\n",
                rows);
        assertEquals(List.of("client-kind", "duplicate-client"), findings);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --users   | ann Cleartext-Password := "hunter2  | file:1: expected
                    --users   | ann Cleartext-Password := a hunter2 | file:1: expected
                    --users   | $INCLUDE file                       | nested more than
                    --users   | $INCLUDE absent                     | Cannot read
                    --users   | 张三丰 Cleartext-Password := hunter2 | not UTF-8
                    --clients | client a { secret = hunter2         | file:1: expected
                    --clients | client a { secret = ${key} }        | not defined
                    """)
    void aBadFileIsRefusedWithoutShowingItsSecrets(String option, String text, String error)
            throws IOException {
        Path file = Files.writeString(directory.resolve("file"), text, Charset.forName("GBK"));
        assertEquals(
                ExitCode.FAILED,
                terminal.run("radius", "import", "--dry-run", option, file.toString()));
        assertTrue(terminal.err().contains(error), terminal.err());
        assertFalse(terminal.err().contains("hunter2"), terminal.err());
    }

    @Test
    void unlangThatRejectsIsNotWaivedWithOtherDifferences() throws IOException {
        Files.writeString(
                directory.resolve("radiusd.conf"),
                """
                policy {
                  only_staff {
                    if (&User-Name !~ /^s#[0-9]{3}/) { # a comment
                      reject
                    }
                  }
                }
                server default {
                  authorize {
                    only_staff
                  }
                }
                """);
        Path users = Files.writeString(directory.resolve("users"), "ann Cleartext-Password := a");
        assertEquals(
                ExitCode.FAILED,
                terminal.run(
                        "radius", "import", "--accept-differences", "--users", users.toString()));
        assertTrue(terminal.out().contains("radiusd.conf:10  only_staff"), terminal.out());
        assertTrue(terminal.err().contains("--accept-wider-access"), terminal.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    ann Cleartext-Password := `/bin/echo hunter2`
                    ann Cleartext-Password := "%{sql:SELECT 'hunter2'}"
                    ann Cleartext-Password := ""
                    ann Cleartext-Password != hunter2
                    ann NS-MTA-MD5-Password := hunter2, Cleartext-Password := a
                    ann Auth-Type := Accept, Realm == NULL
                    ann Auth-Type := Accept, Max-Data := 1
                    ann Auth-Type := Accept, Mikrotik-Total-Limit := 1
                    ann Auth-Type := Accept, Calling-Station-Id := "LONG"
                    """)
    void anEntryThatCannotBeRepresentedIsListedAndRejects(String entry) throws Exception {
        Path users =
                Files.writeString(
                        directory.resolve("users"), entry.replace("LONG", "x".repeat(2000)));
        ImportedSite site = new ImportedSite("--users", users.toString());
        assertTrue(site.findings().stream().anyMatch(finding -> finding.code().equals("rejects")));
        assertFalse(site.findings().toString().contains("hunter2"));
        String why = ImportedSite.ask(site.policy(), new LoginRequests().encode("ann pap a")).why();
        assertTrue(why.contains("lets nobody in") && !why.contains("hunter2"), why);
    }

    @Test
    void aPasswordInTheUrlIsRefused() {
        assertEquals(Optional.empty(), DatabaseUrl.parse("mariadb://radius:hunter2@db/radius"));
        assertEquals(
                Optional.empty(), DatabaseUrl.parse("postgresql://db/radius?password=hunter2"));
    }

    @Test
    void aDryRunNeedsNoNodeAndNamesEachLine() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("users"),
                        "ann Cleartext-Password := hunter2\n Site-Key = hunter2");
        assertEquals(
                ExitCode.DONE,
                terminal.run("radius", "import", "--dry-run", "--json", "--users", file.toString()),
                terminal.err());
        JsonNode listed = NodeClient.JSON.readTree(terminal.out()).path("findings");
        assertEquals(
                List.of("no-configuration", "rejects", "realms"), listed.findValuesAsText("code"));
        JsonNode finding = listed.get(1);
        assertEquals("LOSS", finding.path("effect").asText());
        assertEquals(file + ":2", finding.at("/rows/0/source").asText());
        assertFalse(terminal.out().contains("hunter2"), terminal.out());
    }
}
