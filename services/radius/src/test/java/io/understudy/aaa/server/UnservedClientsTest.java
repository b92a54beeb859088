package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.tacacs.TacacsClient;
import io.understudy.aaa.traffic.ActivityRepository;
import io.understudy.aaa.traffic.ClientActivity;
import io.understudy.part.health.Health;
import io.understudy.part.store.Connections;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faults that the server reports for real requests, most of them from radclient. */
@Tag("servers")
@Tag("full")
class UnservedClientsTest {
    private static final String RIGHT = RadiusHere.SECRET;
    private static final String PAP = "User-Name = alice, User-Password = right";
    private static final String SIGNED = PAP + ", Message-Authenticator = 0x00";
    private static final String START =
            "User-Name = alice, Acct-Status-Type = Start, Acct-Session-Id = a";
    private static final String POLICY =
            """
            nas:
              - { id: 1, nasname: 127.0.0.1, shortname: local, secret: shared-by-both }
              - { id: 2, nasname: 127.0.0.2, shortname: signed, secret: shared-by-both }
              - { id: 3, nasname: 127.0.0.3, shortname: pap, secret: shared-by-both }
              - { id: 4, nasname: 127.0.0.4, shortname: accounting, secret: shared-by-both }
              - { id: 5, nasname: 127.0.0.5, shortname: strict, secret: shared-by-both, messageauthenticator: "yes" }
              - { id: 6, nasname: 127.0.0.6, shortname: typos, secret: shared-by-both }
            radcheck:
              - { id: 1, username: alice, attribute: Cleartext-Password, op: ":=", value: right }
            """;

    @TempDir private Path directory;
    private final List<Process> running = new ArrayList<>();

    private interface Traffic {
        void send() throws Exception;
    }

    private void radclient(RadiusHere radius, int host, String secret, String attributes)
            throws IOException {
        boolean accounting = attributes.contains("Acct-");
        Process process =
                new ProcessBuilder(
                                "radclient",
                                "-r3",
                                "-t1",
                                "127.0.0.1:"
                                        + (accounting
                                                ? radius.accountingPort()
                                                : radius.loginPort()),
                                accounting ? "acct" : "auth",
                                secret)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        running.add(process);
        try (OutputStream input = process.getOutputStream()) {
            input.write(
                    (attributes + ", Packet-Src-IP-Address = 127.0.0." + host + "\n")
                            .getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private void awaitFaults(RadiusHere radius, Traffic traffic, String... expected) {
        Callable<Set<String>> round =
                () -> {
                    try {
                        traffic.send();
                    } finally {
                        for (Process process : running) {
                            process.waitFor(20, TimeUnit.SECONDS);
                            process.destroyForcibly();
                        }
                        running.clear();
                    }
                    return new TreeSet<>(
                            radius.faults().stream()
                                    .map(one -> one.object() + ":" + one.cause())
                                    .toList());
                };
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofSeconds(1))
                .until(round, Set.of(expected)::equals);
    }

    @Test
    void misconfiguredClientsAreFaultsUntilTheyAreCorrected() throws Exception {
        int tacacs = FreePorts.next();
        try (RadiusHere radius =
                new RadiusHere(directory, POLICY, 5_000, "tacacs.port=" + tacacs)) {
            awaitFaults(
                    radius,
                    () -> sendAll(radius, tacacs, "another", PAP),
                    "local:WRONG_SECRET",
                    "signed:WRONG_SECRET",
                    "pap:WRONG_SECRET",
                    "accounting:WRONG_SECRET",
                    "strict:NO_MESSAGE_AUTHENTICATOR");
            assertEquals(Health.HEALTHY, radius.health());
            awaitFaults(radius, () -> sendAll(radius, tacacs, RIGHT, SIGNED));
        }
    }

    private void sendAll(RadiusHere radius, int tacacs, String secret, String ofStrict)
            throws Exception {
        radclient(radius, 6, RIGHT, "User-Name = alice, User-Password = \"wr\\366ng\"");
        radclient(radius, 99, "of-a-stranger", SIGNED);
        radclient(radius, 2, secret, SIGNED);
        radclient(radius, 3, secret, PAP);
        radclient(radius, 4, secret, START);
        radclient(radius, 5, RIGHT, ofStrict);
        new TacacsClient(tacacs, secret, new Random(1)).logIn("alice", "right");
    }

    @Test
    void failuresOfOtherServersAndOfTlsAreFaults() throws Exception {
        new TestAuthority(directory, "authority").sign("radsec", "radius.test");
        Files.writeString(directory.resolve("secret"), "of-the-home-server");
        int radSec = FreePorts.next();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket silentHome = new DatagramSocket(0, loopback);
                ServerSocket silentDirectory = new ServerSocket(0, 50, loopback)) {
            Files.writeString(
                    directory.resolve("proxy.yaml"),
                    """
                    servers:
                      home: { host: 127.0.0.1, port: %d, secret-file: secret, timeout-seconds: 1 }
                    realms:
                      away.test: { servers: [home], accounting: false }
                    """
                            .formatted(silentHome.getLocalPort()));
            String settings =
                    """
                    radius.proxy-file=proxy.yaml
                    radsec.port=%d
                    radsec.certificate-file=radsec.pem
                    radsec.certificate-key-file=radsec.key
                    radsec.authority-file=authority.pem
                    directory.servers=ldaps://127.0.0.1:%d
                    directory.reader=cn=reader
                    directory.password-file=secret
                    directory.base=dc=test
                    directory.groups=cn=staff,dc=test -> staff
                    """
                            .formatted(radSec, silentDirectory.getLocalPort());
            try (RadiusHere radius = new RadiusHere(directory, POLICY, 5_000, settings)) {
                Traffic traffic =
                        () -> {
                            radclient(radius, 2, RIGHT, SIGNED.replace("alice", "bob@away.test"));
                            radclient(radius, 3, RIGHT, PAP.replace("alice", "carol"));
                            try (Socket withoutTls = new Socket(loopback, radSec)) {
                                withoutTls.getOutputStream().write(new byte[20]);
                            }
                        };
                awaitFaults(radius, traffic, "home:", "pap:UNDECIDED", "local:TLS");
            }
        }
    }

    /** Nothing in an unsigned CHAP login depends on the secret; only the retransmissions tell. */
    @Test
    void clientThatKeepsRepeatingAnAnsweredRequestIsAFault() throws Exception {
        RadiusRequests requests = new RadiusRequests(new Random(1), "another");
        try (RadiusHere radius = new RadiusHere(directory, POLICY)) {
            Traffic traffic =
                    () -> {
                        byte[] login =
                                requests.login(
                                        false,
                                        requests.authenticator(),
                                        RadiusRequests.text(Attribute.USER_NAME, "alice"),
                                        Attribute.of(Attribute.CHAP_PASSWORD, new byte[17]));
                        for (int i = 0; i < 3; i++) {
                            radius.ask(login);
                        }
                    };
            awaitFaults(radius, traffic, "local:RESPONSES_IGNORED");
        }
    }

    @Test
    void databaseHasTheActivityAndItsRefusalsAreFaults() throws Exception {
        try (Postgres postgres = new Postgres();
                RadiusHere radius =
                        new RadiusHere(
                                directory,
                                "",
                                5_000,
                                "database.addresses=" + postgres.place().addresses())) {
            await().atMost(Duration.ofSeconds(60)).until(radius::health, Health.HEALTHY::equals);
            postgres.query(
                    "INSERT INTO nas (id, nasname, shortname, secret) VALUES (1, '127.0.0.0/24', 'hall', '"
                            + RIGHT
                            + "')");
            Traffic accounting = () -> radclient(radius, 2, RIGHT, START);

            postgres.query("ALTER TABLE radacct ADD CONSTRAINT never CHECK (false)");
            awaitFaults(radius, accounting, ":23514");
            radclient(radius, 3, "another", SIGNED);
            postgres.query(
                    "ALTER TABLE radacct DROP CONSTRAINT never; ALTER TABLE radacct RENAME TO aside");
            awaitFaults(radius, accounting, ":42P01");
            postgres.query("ALTER TABLE aside RENAME TO radacct");
            awaitFaults(radius, accounting);

            Connections database = new Connections(postgres::place);
            ClientActivity stored =
                    await().atMost(Duration.ofSeconds(60))
                            .until(
                                    () ->
                                            database.read(
                                                            c ->
                                                                    ActivityRepository.find(
                                                                            c, List.of(1L)))
                                                    .getOrDefault("1", ClientActivity.NONE),
                                    one -> one.lastFailure() != null && one.lastSuccess() != null);
            assertEquals("WRONG_SECRET", stored.failureCause());
            assertEquals("127.0.0.3", stored.failureAddress());

            awaitFaults(radius, () -> radclient(radius, 3, "another", SIGNED), "hall:WRONG_SECRET");
            // As the other node writes it when the corrected device asks there.
            awaitFaults(
                    radius,
                    () -> postgres.query("UPDATE understudy_nas_activity SET success = now()"));
        }
    }
}
