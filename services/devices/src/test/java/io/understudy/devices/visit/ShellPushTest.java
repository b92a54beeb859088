package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.LoginTimers;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.intent.TrapIntent.TrapVersion;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushStep;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWatch;
import io.understudy.devices.template.DeviceTemplates;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pushes to emulators of Comware and IOS, with the habits that real ones are known for. */
@Execution(ExecutionMode.CONCURRENT)
class ShellPushTest {

    private static final String ALPHA = "10.77.0.1";
    private static final String BETA = "10.77.0.2";
    private static final String SECRET = "Sh4red-Secret";

    private static DeviceVisits visits;

    @BeforeAll
    static void start() throws IOException {
        PushLimits limits =
                new PushLimits(
                        8,
                        8,
                        100,
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(5),
                        Duration.ofSeconds(1));
        visits = new DeviceVisits(templates(), limits, new Random(1));
    }

    static DeviceTemplates templates() throws IOException {
        return DeviceTemplates.read(List.of(Path.of("../../config/devices")));
    }

    @AfterAll
    static void end() {
        visits.close();
    }

    static DeviceIntent both() {
        return new DeviceIntent(
                Optional.of(
                        new TrapIntent(
                                List.of(ALPHA, BETA),
                                162,
                                TrapVersion.V2C,
                                new HiddenWord("tr4ps"))),
                Optional.of(logins()));
    }

    private static LoginIntent logins() {
        return new LoginIntent(
                List.of(ALPHA, BETA),
                1812,
                1813,
                new HiddenWord(SECRET),
                "office",
                LoginTimers.USUAL);
    }

    private static EmulatedComware comware() {
        EmulatedComware device = new EmulatedComware("floor-1");
        device.scheme("office")
                .addAll(
                        List.of(
                                "primary authentication 10.77.0.1 key cipher $c$3$old",
                                "primary accounting 10.77.0.1 key cipher $c$3$old",
                                "nas-ip 10.80.1.1"));
        device.configuration.save();
        return device;
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    @Test
    void comwareLearnsTheSecondServerAndGoesOnAskingTheFirst() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            DeviceAccess access = device.access("comware-7");
            Set<String> arrived = ConcurrentHashMap.newKeySet();
            device.radius = (user, server) -> arrived.add(user + " " + server);
            KeptWatch watch =
                    new KeptWatch((user, name, server) -> arrived.contains(user + " " + server));

            PushOutcome outcome = get(visits.push(access, both(), watch));

            assertEquals(End.DONE, outcome.end(), outcome::toString);
            assertEquals(
                    List.of(
                            "primary authentication 10.77.0.1 key cipher $c$3$old",
                            "primary accounting 10.77.0.1 key cipher $c$3$old",
                            "nas-ip 10.80.1.1",
                            "secondary authentication 10.77.0.2 key cipher $c$3$"
                                    + SECRET.hashCode(),
                            "secondary accounting 10.77.0.2 key cipher $c$3$" + SECRET.hashCode(),
                            "timer quiet 1",
                            "accounting-on enable"),
                    device.scheme("office"));
            assertEquals(
                    List.of(
                            PushStep.READ,
                            PushStep.ARM,
                            PushStep.CHANGE,
                            PushStep.READ_AGAIN,
                            PushStep.TEST_LOGIN,
                            PushStep.VERIFY_LOGIN,
                            PushStep.CONFIRM,
                            PushStep.SAVE),
                    watch.steps);
            assertEquals(
                    Set.of(ALPHA, BETA),
                    arrived.stream().map(one -> one.split(" ")[1]).collect(Collectors.toSet()),
                    "each server has seen a login of its own");
            assertEquals(device.configuration.text(), device.configuration.saved());
            assertFalse(device.configuration.hasWayBack(), "the way back is let go");
            assertEquals(
                    """
                    snmp-agent target-host trap address udp-domain 10.77.0.1 udp-port 162 params securityname •••••• v2c
                    snmp-agent target-host trap address udp-domain 10.77.0.2 udp-port 162 params securityname •••••• v2c
                    radius scheme office
                    secondary authentication 10.77.0.2 1812 key simple ••••••
                    secondary accounting 10.77.0.2 1813 key simple ••••••
                    timer quiet 1
                    accounting-on enable
                    quit
                    """,
                    String.join("\n", outcome.sent()) + "\n");
            assertFalse(outcome.toString().contains(SECRET));
            assertFalse(String.join("\n", outcome.sent()).contains(SECRET), "sent without secrets");
            assertTrue(get(visits.compare(access, both())).isAsWanted());
            assertEquals(
                    End.NOTHING_TO_DO, get(visits.push(access, both(), new KeptWatch())).end());
        }
    }

    @Test
    void undoneIsWhatWasPushedAndNothingThatOthersDidSince() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            String before = device.configuration.text();
            PushOutcome pushed =
                    get(visits.push(device.access("comware-7"), both(), new KeptWatch()));
            assertEquals(End.DONE, pushed.end(), pushed::toString);
            device.configuration.in("interface GigabitEthernet1/0/1").add("shutdown");

            PushOutcome undone =
                    get(visits.undo(device.access("comware-7"), pushed.wayBack(), new KeptWatch()));

            assertEquals(End.DONE, undone.end(), undone::toString);
            assertEquals(
                    before.replace("description uplink\n", "description uplink\n shutdown\n"),
                    device.configuration.text());
            assertEquals(device.configuration.text(), device.configuration.saved());
        }
    }

    @Test
    void whatAPushHasDoneThatWasCutIsConfirmedByTheNext() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            DeviceAccess access = device.access("comware-7");
            assertEquals(End.DONE, get(visits.push(access, both(), new KeptWatch())).end());
            // As it stands when the process dies before it confirms.
            device.configuration.setWayBack(5);
            KeptWatch next = new KeptWatch();
            next.wasCut = true;

            PushOutcome outcome = get(visits.push(access, both(), next));

            assertEquals(End.DONE, outcome.end(), outcome::toString);
            assertFalse(device.configuration.hasWayBack(), "it would take back both servers");
        }
    }

    @Test
    void aDeviceThatIsLostInTheMiddleGoesBackByItself() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            device.configuration.minuteMillis = 400;
            device.diesAt = "accounting-on";
            String before = device.configuration.text();
            KeptWatch watch = new KeptWatch();

            PushOutcome outcome = get(visits.push(device.access("comware-7"), both(), watch));

            assertEquals(End.UNKNOWN, outcome.end(), outcome::toString);
            assertEquals(watch.wayBack, outcome.wayBack(), "it can still be taken back by hand");
            for (int i = 0; i < 100 && !before.equals(device.configuration.text()); i++) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
            assertEquals(before, device.configuration.text());
        }
    }

    @Test
    void aDeviceThatSaysOkAndDoesNothingHasFailedAndIsPutBack() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            device.liesAt = "secondary accounting";
            device.isNew = false;
            String before = device.configuration.text();

            PushOutcome outcome =
                    get(visits.push(device.access("comware-7"), both(), new KeptWatch()));

            assertEquals(End.TAKEN_BACK, outcome.end(), outcome::toString);
            assertEquals(Cause.NOT_DONE, outcome.trouble().orElseThrow().cause());
            assertEquals(before, device.configuration.text());
        }
    }

    @Test
    void aServerThatIsDownDoesNotKeepADeviceFromTheOther() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            device.deadServer = ALPHA;
            Set<String> arrived = ConcurrentHashMap.newKeySet();
            device.radius = (user, server) -> arrived.add(user + server);
            KeptWatch watch =
                    new KeptWatch((user, name, server) -> arrived.contains(user + server));

            PushOutcome outcome = get(visits.push(device.access("comware-7"), both(), watch));

            assertEquals(End.DONE, outcome.end(), outcome::toString);
            assertTrue(
                    device.configuration
                            .text()
                            .contains("authentication 10.77.0.1 key cipher $c$3$old"));

            device.deadServer = BETA;
            PushOutcome undone =
                    get(visits.undo(device.access("comware-7"), outcome.wayBack(), watch));
            assertEquals(End.DONE, undone.end(), undone::toString);
            PushOutcome refused = get(visits.push(device.access("comware-7"), both(), watch));
            assertEquals(End.TAKEN_BACK, refused.end(), "a new server has to answer");
        }
    }

    @Test
    void aFailureOfTheCallerDoesNotLeaveADeviceHalfConfigured() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            String before = device.configuration.text();
            PushWatch failing =
                    new PushWatch() {
                        @Override
                        public void reached(PushStep step) {
                            if (step == PushStep.READ_AGAIN) {
                                throw new IllegalStateException("the caller has failed");
                            }
                        }

                        @Override
                        public void willChange(String wayBack) {
                            assertTrue(wayBack.contains("undo secondary authentication"));
                        }

                        @Override
                        public Optional<LoginSight> logins() {
                            return Optional.empty();
                        }
                    };

            ExecutionException failure =
                    assertThrows(
                            ExecutionException.class,
                            () -> get(visits.push(device.access("comware-7"), both(), failing)));

            assertEquals("the caller has failed", failure.getCause().getMessage());
            assertEquals(before, device.configuration.text());
        }
    }

    @Test
    void aServerThatSeesNoTestLoginStopsThePush() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            String before = device.configuration.text();

            PushOutcome outcome =
                    get(
                            visits.push(
                                    device.access("comware-7"),
                                    both(),
                                    new KeptWatch((user, name, server) -> server.equals(ALPHA))));

            assertEquals(End.TAKEN_BACK, outcome.end(), outcome::toString);
            assertEquals(Cause.NO_TEST_LOGIN, outcome.trouble().orElseThrow().cause());
            assertEquals(BETA, outcome.trouble().orElseThrow().values().get("server"));
            assertEquals(before, device.configuration.text());
        }
    }

    @Test
    void bannersPagesLogLinesAndChineseDoNotDisturb() throws Exception {
        try (EmulatedComware device = comware()) {
            device.charset = Charset.forName("GBK");
            device.banner = "******\r\n<floor-9>\r\nPress ENTER to continue";
            device.linesOfAPage = 3;
            device.logLine =
                    "%Dec 23 08:15:42:123 2026 floor-1 SHELL/5/SHELL_LOGIN: ops logged in.";
            device.configuration.in("interface GigabitEthernet1/0/1").add("description 三楼交换机");
            device.start();

            DeviceComparison found = get(visits.compare(device.access("comware-7"), both()));

            assertEquals(Optional.empty(), found.trouble());
            assertEquals(6, found.differences().size(), () -> found.differences().toString());
            assertTrue(found.returnsByItself());
            assertTrue(found.unsaved(), "somebody's description is not saved");
            assertFalse(String.join("\n", found.preview()).contains(SECRET));
        }
    }

    @ParameterizedTest
    @CsvSource({"floor-1, 三楼交换机", "办公楼-接入1, uplink"})
    void aDeviceInAnotherEncodingIsNeitherComparedNorChanged(String name, String description)
            throws Exception {
        try (EmulatedComware device = new EmulatedComware(name)) {
            device.configuration
                    .in("interface GigabitEthernet1/0/1")
                    .add("description " + description);
            device.start();
            DeviceAccess inUtf8 = device.access("comware-7");
            device.charset = Charset.forName("GBK");
            String before = device.configuration.text();

            DeviceComparison found = get(visits.compare(inUtf8, both()));
            PushOutcome outcome = get(visits.push(inUtf8, both(), new KeptWatch()));

            assertEquals(Cause.OTHER_ENCODING, found.trouble().orElseThrow().cause());
            assertEquals(List.of(), found.differences());
            assertEquals(Cause.OTHER_ENCODING, outcome.trouble().orElseThrow().cause());
            assertFalse(device.heard.contains("system-view"), device.heard::toString);
            assertEquals(before, device.configuration.text());
        }
    }

    @Test
    void pagesOfADeviceThatCannotStopThemAreTurned() throws Exception {
        try (EmulatedComware device = comware()) {
            device.linesOfAPage = 2;
            device.liesAt = "screen-length disable";
            device.start();

            DeviceComparison found = get(visits.compare(device.access("comware-7"), both()));

            assertEquals(Optional.empty(), found.trouble());
            assertEquals(6, found.differences().size(), () -> found.differences().toString());
        }
    }

    @Test
    void noPasswordIsSentToADeviceWithAnotherHostKey() throws Exception {
        try (EmulatedComware device = comware()) {
            device.start();
            FoundDevice unknown = get(visits.find(device.access("", "", false)));
            assertEquals(Cause.HOST_KEY_NEW, unknown.trouble().orElseThrow().cause());
            assertEquals(device.hostKey(), unknown.trouble().orElseThrow().values().get("found"));

            DeviceComparison other =
                    get(visits.compare(device.access("comware-7", "SHA256:other", false), both()));
            assertEquals(Cause.HOST_KEY_CHANGED, other.trouble().orElseThrow().cause());

            FoundDevice known = get(visits.find(device.access("")));
            assertEquals("comware-7", known.kind(), known::toString);
            assertEquals("7.1.070, Release 6328P03", known.version());
        }
    }

    @Test
    void oldAlgorithmsAreUsedWhereTheyAreAllowedOnly() throws Exception {
        try (EmulatedComware device = comware()) {
            device.onlyOldAlgorithms();
            device.start();

            DeviceComparison refused = get(visits.compare(device.access("comware-7"), both()));
            assertEquals(Cause.OLD_ALGORITHMS, refused.trouble().orElseThrow().cause());

            DeviceComparison allowed =
                    get(visits.compare(device.access("comware-7", device.hostKey(), true), both()));
            assertEquals(Optional.empty(), allowed.trouble());
        }
    }

    @Test
    void aHangingDeviceAndAnAskingOneSayWhatTheyWaitFor() throws Exception {
        try (EmulatedComware hanging = comware();
                EmulatedComware asking = comware()) {
            hanging.hangsAt = "display current-configuration";
            // The limit also applies to the SSH login.
            hanging.silence = Duration.ofSeconds(15);
            hanging.start();
            asking.asksAt = "display current-configuration";
            asking.start();

            CompletableFuture<DeviceComparison> first =
                    visits.compare(hanging.access("comware-7"), both());
            CompletableFuture<DeviceComparison> second =
                    visits.compare(asking.access("comware-7"), both());

            assertEquals(Cause.HANGS, get(first).trouble().orElseThrow().cause());
            assertEquals(Cause.QUESTION, get(second).trouble().orElseThrow().cause());
        }
    }

    @Test
    void iosGetsBothServersInTheirOrderUnderItsOwnWayBack() throws Exception {
        try (EmulatedIos device = new EmulatedIos("R1").withArchive()) {
            device.configuration
                    .in("radius server old")
                    .add("address ipv4 10.77.0.9 auth-port 1812 acct-port 1813");
            device.group("office").add("server name old");
            device.start();
            String before = device.configuration.text();
            DeviceAccess access = device.access("ios-xe");
            assertEquals("ios-xe", get(visits.find(access)).kind());
            KeptWatch watch = new KeptWatch();

            PushOutcome outcome = get(visits.push(access, both(), watch));

            assertEquals(End.DONE, outcome.end(), outcome::toString);
            assertTrue(watch.steps.contains(PushStep.ARM));
            assertEquals(
                    """
                    snmp-server host 10.77.0.1 version 2c •••••• udp-port 162
                    snmp-server host 10.77.0.2 version 2c •••••• udp-port 162
                    radius server understudy-10.77.0.1
                    address ipv4 10.77.0.1 auth-port 1812 acct-port 1813
                    timeout 3
                    retransmit 2
                    key 0 ••••••
                    exit
                    aaa group server radius office
                    server name understudy-10.77.0.1
                    exit
                    radius server understudy-10.77.0.2
                    address ipv4 10.77.0.2 auth-port 1812 acct-port 1813
                    timeout 3
                    retransmit 2
                    key 0 ••••••
                    exit
                    aaa group server radius office
                    server name understudy-10.77.0.2
                    no server name old
                    server name old
                    exit
                    snmp-server enable traps
                    aaa group server radius office
                    deadtime 1
                    exit
                    """,
                    String.join("\n", outcome.sent()) + "\n");
            assertEquals(
                    List.of(
                            "server name understudy-10.77.0.1",
                            "server name understudy-10.77.0.2",
                            "server name old",
                            "deadtime 1"),
                    device.group("office"));
            assertTrue(device.heard.contains("configure confirm"));

            PushOutcome undone = get(visits.undo(access, outcome.wayBack(), watch));

            assertEquals(End.DONE, undone.end(), undone::toString);
            assertEquals(before, device.configuration.text());
        }
    }

    @Test
    void aWrongSecretIsFoundByATestLoginAndPutRight() throws Exception {
        DeviceIntent logins = new DeviceIntent(Optional.empty(), Optional.of(logins()));
        try (EmulatedComware comware = comware();
                EmulatedIos ios = new EmulatedIos("R1")) {
            comware.scheme("office")
                    .set(0, "primary authentication 10.77.0.1 key cipher $c$3$wrong");
            ios.configuration
                    .in("radius server old")
                    .addAll(
                            List.of(
                                    "address ipv4 10.77.0.1 auth-port 1812 acct-port 1813",
                                    "key 7 wrong"));
            ios.group("office").add("server name old");
            for (EmulatedShell device : List.of(comware, ios)) {
                device.start();
                String kind = device == ios ? "ios" : "comware-7";

                PushOutcome outcome =
                        get(
                                visits.push(
                                        device.access(kind),
                                        logins,
                                        new KeptWatch((user, name, server) -> true)));

                assertEquals(End.DONE, outcome.end(), outcome::toString);
                assertFalse(
                        (device == ios ? ios.configuration : comware.configuration)
                                .text()
                                .contains("wrong"));
                PushOutcome undone =
                        get(visits.undo(device.access(kind), outcome.wayBack(), new KeptWatch()));
                assertEquals(End.DONE, undone.end(), undone::toString);
            }
            assertTrue(comware.configuration.text().contains("$c$3$wrong"), "as it was before");
            assertTrue(ios.configuration.text().contains("key 7 wrong"), "as it was before");
        }
    }

    @Test
    void whatCouldBeACommandIsRefusedBeforeAnythingIsSent() {
        for (String bad : List.of("office\nreload", "office;reload", "of\u0007fice", "of fice")) {
            DeviceIntent intent =
                    new DeviceIntent(
                            Optional.empty(),
                            Optional.of(
                                    new LoginIntent(
                                            List.of(ALPHA, BETA),
                                            1812,
                                            1813,
                                            new HiddenWord(SECRET + bad.charAt(2) + "\r"),
                                            bad,
                                            LoginTimers.USUAL)));
            assertEquals(
                    List.of("secret", "scheme"),
                    intent.faults().stream().map(fault -> fault.field()).toList());
            DeviceAccess nowhere =
                    new DeviceAccess(
                            "floor-1",
                            "127.0.0.1",
                            1,
                            "comware-7",
                            null,
                            Duration.ofSeconds(1),
                            StandardCharsets.UTF_8);
            assertThrows(
                    Exception.class,
                    () -> visits.push(nowhere, intent, new KeptWatch()).get(1, TimeUnit.SECONDS));
        }
    }
}
