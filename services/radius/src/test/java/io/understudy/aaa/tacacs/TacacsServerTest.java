package io.understudy.aaa.tacacs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.aaa.drop.Drops;
import io.understudy.aaa.journal.CommandRecord;
import io.understudy.aaa.journal.Journal;
import io.understudy.aaa.journal.JournalReader;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.SlowHashes;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyFile;
import io.understudy.aaa.traffic.ClientTraffic;
import io.understudy.aaa.traffic.PortMonitor;
import io.understudy.aaa.traffic.Protocol;
import io.understudy.testsupport.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Administrators of a switch: who gets in, who may type what, and what is written down. */
class TacacsServerTest {

    private static final String SECRET = "shared-by-both";

    private static final String POLICY =
            """
            nas:
              - { id: 1, nasname: 127.0.0.1, shortname: switch-1, secret: shared-by-both }
            radcheck:
              - { id: 1, username: alice, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 2, username: bob, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 3, username: guest, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 4, username: carol, attribute: PBKDF2-Password, op: ":=", value: "HMACSHA2+256:AAAD6A==:c2FsdHNhbHQ=:RKsqN7rF04zZ27fy+kQxAkWSnqX9EnNpxqwRUXeGIh8=" }
              - { id: 5, username: erin, attribute: Cleartext-Password, op: ":=", value: right }
            radreply:
              - { id: 1, username: alice, attribute: Service-Type, op: "=", value: Administrative-User }
              - { id: 2, username: bob, attribute: Cisco-AVPair, op: "=", value: "shell:priv-lvl=7" }
              - { id: 3, username: bob, attribute: Cisco-AVPair, op: "+=", value: "shell:idletime=10" }
              - { id: 4, username: bob, attribute: Shell-Command, op: "+=", value: "deny show running-config *" }
              - { id: 5, username: bob, attribute: Shell-Command, op: "+=", value: "allow show *" }
              - { id: 6, username: carol, attribute: Service-Type, op: "=", value: Administrative-User }
              - { id: 7, username: dave, attribute: Cisco-AVPair, op: "+=", value: 'shell:roles="network-admin"' }
              - { id: 8, username: dave, attribute: H3C-User-Role, op: "+=", value: 'level-3' }
              - { id: 9, username: erin, attribute: Juniper-Local-User-Name, op: "+=", value: 'noc' }
              - { id: 10, username: erin, attribute: Juniper-Deny-Commands, op: "+=", value: 'request' }
              - { id: 11, username: erin, attribute: Fortinet-Access-Profile, op: "+=", value: 'super_admin' }
              - { id: 12, username: erin, attribute: Fortinet-Group-Name, op: "+=", value: 'noc' }
              - { id: 13, username: erin, attribute: PaloAlto-Admin-Role, op: "+=", value: 'superuser' }
              - { id: 14, username: erin, attribute: Cisco-AVPair, op: "+=", value: 'ciscowlc:role1=ALL' }
              - { id: 15, username: erin, attribute: Cisco-AVPair, op: "+=", value: 'ppp:F5-LTM-User-Info-1*adm' }
              - { id: 16, username: guest, attribute: Fortinet-Group-Name, op: "+=", value: 'vpn' }
              - { id: 17, username: guest, attribute: Cisco-AVPair, op: "+=", value: 'ip:addr-pool=guests' }
              - { id: 18, username: carol, attribute: Juniper-Deny-Configuration, op: "+=", value: 'LONG' }
            """
                    .replace("LONG", "x".repeat(240));

    /** Authorization requests, each with the status and arguments of its reply. */
    private static final List<String[]> SERVICES =
            """
            dave service=shell cmd* | 1 roles="network-admin level-3"
            dave service=shell cmd= cisco-av-pair* shell:roles* | 1 shell:roles="network-admin level-3"
            dave service=shell cmd=display | 1
            erin service=junos-exec | 1 local-user-name=noc deny-commands=request
            erin service=fortigate memberof* admin_prof* | 1 admin_prof=super_admin memberof=noc
            erin service=PaloAlto protocol=firewall | 1 PaloAlto-Admin-Role=superuser
            erin service=ciscowlc protocol=common | 1 role1=ALL
            erin service=ppp protocol=ip | 1 F5-LTM-User-Info-1*adm
            erin service=shell cmd= | 16
            erin service=shell cmd=reload | 16
            alice service=junos-exec | 16
            guest service=fortigate | 16
            guest service=ip | 16
            carol service=junos-exec | 16
            """
                    .lines()
                    .map(line -> line.split(" \\| "))
                    .toList();

    @TempDir private Path directory;
    private final List<LoginRecord> logins = new CopyOnWriteArrayList<>();
    private final ThreadPoolExecutor slow =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1));
    private Journal journal;
    private TacacsServer server;
    private TacacsClient device;
    private int port;

    @BeforeEach
    void start() throws Exception {
        Files.writeString(directory.resolve("policy.yaml"), POLICY);
        Policy policy =
                new Policy(
                        new PolicyFile(directory.resolve("policy.yaml")).changed().orElseThrow(),
                        ZoneOffset.UTC);
        assertEquals(List.of(), policy.problems());
        journal = new Journal(directory.resolve("journal"), new Journal.Limits(1 << 20, 1 << 22));
        port = FreePorts.next();
        server =
                new TacacsServer(
                        port,
                        () -> Set.of(InetAddress.getLoopbackAddress()),
                        () -> Optional.of(policy),
                        new PortMonitor(
                                Protocol.TACACS,
                                new Drops(),
                                new ClientTraffic(
                                        policy::device, Clock.systemUTC(), System::nanoTime)),
                        desk(Optional.of(policy)));
        device = new TacacsClient(port, SECRET, new Random(1));
    }

    private TacacsDesk desk(Optional<Policy> policy) {
        return new TacacsDesk(
                () -> policy,
                new Logins(new SlowHashes(new SecureRandom())),
                slow,
                journal,
                logins::add,
                Clock.systemUTC(),
                "alpha");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        slow.shutdownNow();
        journal.close();
    }

    /** An error, and no refusal: the device asks its next server. */
    @Test
    void aSlowPasswordWaitsForItsTurnAndIsNoRefusalWhereThereIsNone() throws Exception {
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch room = new CountDownLatch(1);
        slow.execute(() -> awaitEnd(busy));
        slow.execute(room::countDown);
        assertEquals(LoginReply.ERROR, status("carol"));
        assertEquals(List.of(), logins);
        busy.countDown();
        assertTrue(room.await(10, TimeUnit.SECONDS), "the turns that waited are over");
        assertEquals(LoginReply.PASS, status("carol"));
        slow.shutdown();
        assertEquals(LoginReply.PASS, status("carol"), "a password that was right takes no turn");
    }

    private int status(String user) throws Exception {
        return device.exchange(TacacsPacket.LOGIN, 0, TacacsClient.start(2, 1, 1, user, "right"))[
                0][0];
    }

    private static void awaitEnd(CountDownLatch busy) {
        try {
            busy.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "alice, right, 1, the password is right",
        "alice, wrong, 2, the password is wrong",
        "nobody, right, 2, no user of this name is known",
        "guest, right, 2, 'the user has no level on devices, like Cisco-AVPair shell:priv-lvl=15'"
    })
    void aPasswordOpensForThoseWhoHaveALevel(String user, String password, int status, String why)
            throws Exception {
        byte[][] asked =
                device.exchange(
                        TacacsPacket.LOGIN,
                        0,
                        TacacsClient.start(1, 1, 1, "", ""),
                        TacacsClient.typed(user),
                        TacacsClient.typed(password));
        assertEquals(LoginReply.GET_USER, asked[0][0]);
        assertEquals(LoginReply.GET_PASSWORD, asked[1][0]);
        assertEquals(status, asked[2][0]);
        byte[][] pap =
                device.exchange(TacacsPacket.LOGIN, 0, TacacsClient.start(2, 1, 1, user, password));
        assertEquals(status, pap[0][0]);
        assertEquals(List.of(why, why), logins.stream().map(LoginRecord::why).toList());
    }

    @Test
    void moreRightsAreForThoseWhoseLevelReachesThem() throws Exception {
        for (int level : new int[] {7, 15}) {
            byte[] answer =
                    device.exchange(
                                    TacacsPacket.LOGIN,
                                    0,
                                    TacacsClient.start(1, LoginStart.ENABLE, level, "bob", ""),
                                    TacacsClient.typed("right"))[1];
            assertEquals(level == 7 ? LoginReply.PASS : LoginReply.FAIL, answer[0]);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "bob, show, version, 1",
        "bob, show, running-config, 16",
        "bob, reload, , 16",
        "alice, reload, , 1",
        "guest, show, version, 16"
    })
    void aCommandIsAllowedOrRefusedByTheFirstRuleThatFits(
            String user, String command, String word, int status) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("service=shell", "cmd=" + command));
        if (word != null) {
            arguments.add("cmd-arg=" + word);
        }
        arguments.add("cmd-arg=<cr>");
        byte[][] answer =
                device.exchange(
                        TacacsPacket.RIGHTS,
                        0,
                        TacacsClient.rights(user, arguments.toArray(new String[0])));
        assertEquals(status, answer[0][0]);
    }

    @Test
    void theDeviceIsToldTheLevelAndTheShellsSettings() throws Exception {
        byte[] answer =
                device.exchange(
                                TacacsPacket.RIGHTS,
                                TacacsPacket.SINGLE_CONNECTION,
                                TacacsClient.rights("bob", "service=shell", "cmd="))[0];
        assertEquals(AdminRequest.ALLOWED, answer[0]);
        assertTrue(
                new String(answer, StandardCharsets.UTF_8).endsWith("priv-lvl=7idletime=10"),
                Arrays.toString(answer));
    }

    @Test
    void eachServiceGetsOnlyItsOwnArguments() throws Exception {
        for (String[] service : SERVICES) {
            String[] request = service[0].split(" ", 2);
            TacacsFields reply =
                    new TacacsFields(
                            device.exchange(
                                            TacacsPacket.RIGHTS,
                                            0,
                                            TacacsClient.rights(request[0], request[1].split(" ")))[
                                    0]);
            int status = reply.next();
            int count = reply.next();
            reply.next(4);
            assertEquals(
                    service[1],
                    (status + " " + String.join(" ", reply.texts(reply.next(count)))).strip(),
                    service[0]);
        }
    }

    @Test
    @Tag("full")
    void scapyGetsTheSameAuthorizationReplies() throws Exception {
        Path script = Path.of(TacacsServerTest.class.getResource("authorize.py").toURI());
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "/usr/bin/python3",
                                script.toString(),
                                Integer.toString(port),
                                SECRET));
        SERVICES.forEach(service -> command.add(service[0]));
        Path errors = directory.resolve("errors");
        Process python = new ProcessBuilder(command).redirectError(errors.toFile()).start();
        String replies = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(
                SERVICES.stream().map(service -> service[1]).toList(),
                replies.lines().toList(),
                Files.readString(errors));
    }

    @Test
    void aRoleWithoutALevelAllowsLoginButNotEnable() throws Exception {
        assertEquals(LoginReply.PASS, status("erin"));
        byte[] enable = TacacsClient.start(2, LoginStart.ENABLE, 15, "erin", "right");
        assertEquals(LoginReply.FAIL, device.exchange(TacacsPacket.LOGIN, 0, enable)[0][0]);
    }

    @Test
    void whatIsTypedIsOnTheDiskBeforeTheAnswer() throws Exception {
        byte[] typed =
                TacacsClient.done(4, "bob", "service=shell", "cmd=show version <cr>", "task_id=1");
        assertEquals(AdminRequest.STORED, device.exchange(TacacsPacket.ACCOUNTING, 0, typed)[0][4]);
        try (JournalReader reader = new JournalReader(journal, 0)) {
            CommandRecord record =
                    CommandRecord.read(reader.next(10).records().get(0)).orElseThrow();
            assertEquals(
                    "TYPED bob switch-1 tty1 10.0.0.99 15 show version",
                    String.join(
                            " ",
                            record.kind().name(),
                            record.user(),
                            record.device(),
                            record.port(),
                            record.station(),
                            Integer.toString(record.level()),
                            record.command()));
        }
    }

    @Test
    void secretsAmongWhatIsTypedAreNotWrittenDown() throws Exception {
        List<String> typed =
                List.of(
                        "username eve secret 0 hunter2",
                        "enable password hunter2",
                        "key authentication simple hunter2",
                        "snmp-server host 192.0.2.1 version 2c hunter2",
                        "ntp authentication-key 1 md5 hunter2",
                        "crypto key zeroize rsa");
        for (String command : typed) {
            device.exchange(
                    TacacsPacket.ACCOUNTING,
                    0,
                    TacacsClient.done(4, "bob", "service=shell", "cmd=" + command));
        }
        try (JournalReader reader = new JournalReader(journal, 0)) {
            assertEquals(
                    typed.stream().map(command -> command.replace("hunter2", "***")).toList(),
                    reader.next(10).records().stream()
                            .map(record -> CommandRecord.read(record).orElseThrow().command())
                            .toList());
        }
    }

    @Test
    void whatCannotBeKnownOrStoredIsAnErrorAndNoRefusal() throws Exception {
        TacacsDesk desk = desk(Optional.empty());
        InetAddress address = InetAddress.getLoopbackAddress();
        Device asking = new Device("switch-1", new byte[] {1}, Device.Demand.AUTO);
        LoginStart start = LoginStart.read(TacacsClient.start(2, 1, 1, "alice", "right"));
        assertEquals(LoginReply.ERROR, desk.logIn(start, Optional.empty(), asking, address)[0]);
        AdminRequest wish = AdminRequest.read(TacacsClient.rights("alice", "cmd=show"), false);
        assertEquals(AdminRequest.UNDECIDED, desk.mayDo(wish, asking, address)[0]);
        journal.close();
        AdminRequest done = AdminRequest.read(TacacsClient.done(4, "alice", "cmd=show"), true);
        assertEquals(AdminRequest.NOT_STORED, desk.account(done, asking, address)[4]);
    }

    @Test
    void anotherSecretAndUncoveredPacketsOpenNothing() throws Exception {
        TacacsClient stranger = new TacacsClient(port, "another", new Random(2));
        byte[] answer =
                stranger.exchange(
                                TacacsPacket.LOGIN,
                                0,
                                TacacsClient.start(2, 1, 1, "alice", "right"))[0];
        assertTrue(answer == null || answer[0] != LoginReply.PASS);
        assertNull(
                device.exchange(
                                TacacsPacket.LOGIN,
                                TacacsPacket.UNCOVERED,
                                TacacsClient.start(2, 1, 1, "alice", "right"))[0]);
        assertEquals(List.of(), logins);
    }

    /** Debian's Perl client, of which nobody here wrote a line. */
    @Test
    @Tag("full")
    void aRealClientLogsIn() throws Exception {
        String program =
                "use Authen::TacacsPlus; for my $p ('right', 'wrong') { for my $t (1, 2) {"
                        + " my $c = Authen::TacacsPlus->new(Host => '127.0.0.1', Port => $ARGV[0],"
                        + " Key => 'shared-by-both', Timeout => 10);"
                        + " print $c->authen('alice', $p, $t) ? 'yes ' : 'no '; $c->close(); } }";
        Process perl =
                new ProcessBuilder("perl", "-e", program, Integer.toString(port))
                        .redirectErrorStream(true)
                        .start();
        String said = new String(perl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeTrue(!said.contains("Can't locate"), "libauthen-tacacsplus-perl is not installed");
        assertEquals("yes yes no no ", said);
    }

    @Test
    void damagedPacketsAreMalformedAndNothingElse() throws Exception {
        long seed = new SecureRandom().nextLong();
        Random random = new Random(seed);
        byte[][] whole = {
            TacacsClient.start(1, 1, 1, "alice", "right"),
            TacacsClient.rights("bob", "service=shell", "cmd=show", "cmd-arg=version"),
            TacacsClient.done(4, "bob", "service=shell", "cmd=show"),
            TacacsClient.typed("right")
        };
        for (int i = 0; i < 20_000; i++) {
            byte[] body = whole[random.nextInt(whole.length)].clone();
            for (int j = random.nextInt(4); j > 0; j--) {
                body[random.nextInt(body.length)] = (byte) random.nextInt();
            }
            body = Arrays.copyOf(body, random.nextInt(body.length + 3));
            byte[] wire = new TacacsPacket(0xc0, 1, 1, 0, i, body).bytes(new byte[] {7});
            TacacsPacket read = TacacsPacket.read(new ByteArrayInputStream(wire), new byte[] {7});
            assertArrayEquals(body, read.body());
            try {
                switch (i % 4) {
                    case 0 -> LoginStart.read(body);
                    case 1 -> AdminRequest.read(body, false).command();
                    case 2 -> AdminRequest.read(body, true).command();
                    default -> LoginReply.typed(body);
                }
            } catch (MalformedPacketException e) {
                assertTrue(e.getMessage().startsWith("it"), "seed " + seed);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + Arrays.toString(body), e);
            }
        }
    }
}
