package io.understudy.cli.compare;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.aaa.server.RadiusServer;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.freeradius.SourceSite;
import io.understudy.cli.remote.NodeClient;
import io.understudy.part.store.PartPostgres;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the real FreeRADIUS with our server, both on loopback and with different secrets. */
@Tag("full")
class CompareWithFreeRadiusTest {

    private static final String OLD_SITE =
            """
            users ann Cleartext-Password := "pw-ann"
            users \tFilter-Id = "staff", Tunnel-Type:1 = L2TP, Tunnel-Password:1 = "longer than one block of MD5"
            users bob Cleartext-Password := "pw-bob"
            users \tFilter-Id = "a", Filter-Id += "b", Idle-Timeout = 60, Tunnel-Password = "key-old"
            users left Auth-Type := Reject
            users lost Cleartext-Password := "pw-lost"
            users term Cleartext-Password := "pw-term", Expiration := "1 Jan 2037"
            users echo Cleartext-Password := "pw-echo"
            users \tReply-Message = "you typed %{User-Password}"
            users vpn Cleartext-Password := "pw-vpn"
            users \tFramed-IP-Address = 10.8.0.200
            """;

    private static final String NEW_SITE =
            """
            INSERT INTO nas (nasname, shortname, secret) VALUES ('127.0.0.1', 'desk', 'of-ours');
            INSERT INTO radcheck (username, attribute, op, value)
                SELECT name, 'Cleartext-Password', ':=', 'pw-' || name
                FROM unnest(ARRAY['ann', 'bob', 'left', 'term', 'echo', 'vpn']) name;
            INSERT INTO radcheck (username, attribute, op, value) VALUES
                ('term', 'Expiration', ':=', '1 Jan 2037'), ('vpn', 'Pool-Name', ':=', 'vpn');
            INSERT INTO radreply (username, attribute, op, value) VALUES
                ('ann', 'Tunnel-Password:1', '=', 'longer than one block of MD5'),
                ('ann', 'Tunnel-Type:1', '=', 'L2TP'), ('ann', 'Filter-Id', '=', 'staff'),
                ('bob', 'Filter-Id', '+=', 'b'), ('bob', 'Filter-Id', '+=', 'a'),
                ('bob', 'Tunnel-Password', '=', 'key-new');
            INSERT INTO radippool (pool_name, framedipaddress)
                SELECT 'vpn', inet '10.8.0.0' + generate_series(1, 9)
            """;

    private static final String ANN = "User-Name = ann, User-Password = pw-ann\n";

    @TempDir private static Path directory;
    private static SourceSite freeRadius;
    private static PartPostgres postgres;
    private static RadiusServer server;
    private static int port;

    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.isExecutable(SourceSite.PROGRAM), "FreeRADIUS is not installed");
        assumeTrue(Files.isReadable(Path.of("/etc/freeradius/3.0/policy.d")), "needs root");
        freeRadius = new SourceSite(directory.resolve("old"), OLD_SITE.lines().toList());
        postgres = new PartPostgres();
        port = FreePorts.next();
        Path settings =
                Files.writeString(
                        directory.resolve("radius.properties"),
                        """
                        radius.addresses=127.0.0.1
                        radius.auth-port=%s
                        radius.acct-port=%s
                        database.addresses=%s
                        database.name=postgres
                        database.user=part
                        """
                                .formatted(port, FreePorts.next(), postgres.place().addresses()));
        server =
                new RadiusServer(
                        RadiusSettings.read(settings, Map.of(), "host"), Clock.systemDefaultZone());
        Files.writeString(directory.resolve("old.secret"), SourceSite.SECRET + "\n");
        Files.writeString(directory.resolve("new.secret"), "\uFEFFof-ours\r\n");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> postgres.query("SELECT to_regclass('radippool')") != null);
        postgres.query(NEW_SITE);
        Terminal first = new Terminal(Map.of(), Locale.ROOT);
        await().atMost(Duration.ofMinutes(1)).until(() -> compare(first, ANN) == ExitCode.DONE);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable started : new AutoCloseable[] {server, postgres, freeRadius}) {
            if (started != null) {
                started.close();
            }
        }
    }

    private static int compare(Terminal terminal, String requests, String... options)
            throws IOException {
        return compareWithSecret(terminal, "old.secret", requests, options);
    }

    private static int compareWithSecret(
            Terminal terminal, String oldSecret, String requests, String... options)
            throws IOException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "radius",
                                "compare",
                                Files.writeString(directory.resolve("logins.txt"), requests)
                                        .toString(),
                                "--old=127.0.0.1:" + freeRadius.port(),
                                "--old-secret-file=" + directory.resolve(oldSecret),
                                "--new=127.0.0.1:" + port,
                                "--new-secret-file=" + directory.resolve("new.secret"),
                                "--rate=50"));
        arguments.addAll(List.of(options));
        return terminal.run(arguments.toArray(String[]::new));
    }

    @Test
    void equalRulesShowNoDifferenceWithAnyMethod() throws IOException {
        String requests =
                ANN
                        + """
                        User-Name = ann, CHAP-Password = pw-ann
                        User-Name = ann, MS-CHAP-Password = pw-ann
                        User-Name = lost, MS-CHAP-Password = wrong
                        User-Name = nobody, User-Password = wrong
                        User-Name = term, User-Password = pw-term
                        """;
        int exitCode = compare(terminal, requests);
        assertEquals(
                "Compared: 6 of 6. Different: 0. Accepted by both: 4. Accepted only by the new server: 0.\n",
                terminal.out());
        assertEquals(ExitCode.DONE, exitCode);
    }

    @Test
    void eachDifferenceIsListedWithoutSecrets() throws IOException {
        String requests =
                ANN
                        + """
                        User-Name = bob, User-Password = pw-bob
                        User-Name = left, User-Password = pw-left
                        User-Name = lost, User-Password = pw-lost
                        User-Name = echo, User-Password = pw-echo
                        """;
        assertEquals(ExitCode.FAILED, compare(terminal, requests));
        assertEquals(
                """
                Line 2, bob: old accepted, new accepted
                  Filter-Id: old "a", "b"; new "b", "a"
                  Idle-Timeout: old "60"; new (none)
                  Tunnel-Password: old "…"; new "…"
                Line 3, left: old rejected, new accepted
                Line 4, lost: old accepted, new rejected
                Line 5, echo: old accepted, new accepted
                  Reply-Message: old "…"; new (none)
                Compared: 5 of 5. Different: 4. Accepted by both: 3. Accepted only by the new server: 1.
                """,
                terminal.out() + terminal.err());
    }

    @Test
    void jsonHasTheDifferencesThatAreNotIgnored() throws IOException {
        compare(
                terminal,
                "User-Name = bob, User-Password = pw-bob",
                "--json",
                "--ignore=filter-id,Tunnel-Password");
        assertEquals(
                NodeClient.JSON.readTree(
                        """
                        {"requests": 1, "compared": 1, "different": 1, "acceptedByBoth": 1,
                         "acceptedOnlyByNew": 0, "differences": [
                          {"line": 1, "user": "bob", "old": "accept", "new": "accept",
                           "attributes": [{"name": "Idle-Timeout", "old": ["60"], "new": []}]}]}
                        """),
                NodeClient.JSON.readTree(terminal.out()));
    }

    @Test
    void repeatedRunsLeaseOneAddressAndStartNoSession() throws Exception {
        for (int run = 0; run < 3; run++) {
            compare(terminal, "User-Name = vpn, User-Password = pw-vpn");
            assertTrue(terminal.out().contains("old \"10.8.0.200\"; new \"10.8."), terminal.out());
        }
        assertEquals("1", postgres.query("SELECT count(*) FROM radippool WHERE username = 'vpn'"));
        assertEquals("0", postgres.query("SELECT count(*) FROM radacct"));
    }

    @Test
    void aFileOfWrongPasswordsIsNotTakenForAgreement() throws IOException {
        compare(terminal, "User-Name = lost, User-Password = outdated");
        assertTrue(terminal.out().contains("No login was accepted"), terminal.out());
    }

    @Test
    void aWrongSecretStopsAtTheFirstRequest() throws IOException {
        assertEquals(
                ExitCode.FAILED,
                compareWithSecret(terminal, "new.secret", ANN + ANN, "--timeout=1"));
        assertTrue(terminal.err().contains(freeRadius.port() + " does not answer"), terminal.err());
        assertTrue(terminal.err().contains("logins.txt:1."), terminal.err());
        assertFalse(terminal.err().contains("of-ours"), terminal.err());
    }
}
