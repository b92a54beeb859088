package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWarning;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A push is done only if logins and traps reach both servers, and says beforehand what it risks.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class ReachPushTest {

    private static final DeviceIntent BOTH = ShellPushTest.both();

    private static DeviceVisits visits;

    @BeforeAll
    static void start() throws IOException {
        PushLimits limits =
                new PushLimits(
                        16, 8, 100, Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ZERO);
        visits = new DeviceVisits(ShellPushTest.templates(), limits, new Random(1));
    }

    @AfterAll
    static void end() {
        visits.close();
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(2, TimeUnit.MINUTES);
    }

    private static List<String> sorted(EmulatedConfiguration configuration) {
        return configuration.text().lines().sorted().toList();
    }

    /** Pushes and undoes, and returns the configuration in between. */
    private static String pushAndUndo(
            DeviceAccess access,
            EmulatedConfiguration configuration,
            DeviceIntent intent,
            KeptWatch watch)
            throws Exception {
        List<String> before = sorted(configuration);
        PushOutcome pushed = get(visits.push(access, intent, watch));
        assertEquals(End.DONE, pushed.end(), pushed::toString);
        String changed = configuration.text();
        PushOutcome undone = get(visits.undo(access, pushed.wayBack(), new KeptWatch()));
        assertEquals(End.DONE, undone.end(), undone::toString);
        assertEquals(before, sorted(configuration));
        return changed;
    }

    @Test
    void unusedSchemeIsRefusedByCheckAndPushWithTheOneInUse() throws Exception {
        try (EmulatedComware device = new EmulatedComware("sw")) {
            DeviceAccess access = device.start().access("comware-7");
            DeviceIntent other = RollbackTest.logins("understudy", "10.77.0.1");
            List<String> before = sorted(device.configuration);

            DeviceComparison checked = get(visits.compare(access, other));
            PushOutcome pushed = get(visits.push(access, other, new KeptWatch()));

            assertEquals(Cause.SCHEME_NOT_USED, checked.trouble().orElseThrow().cause());
            assertEquals(
                    Map.of("scheme", "understudy", "used", "office"),
                    checked.trouble().get().values());
            assertEquals(End.UNTOUCHED, pushed.end());
            assertEquals(checked.trouble(), pushed.trouble());
            assertEquals(before, sorted(device.configuration));
        }
    }

    @Test
    void pushCanBeUndoneAfterItsSchemeWentOutOfUse() throws Exception {
        try (EmulatedComware device = new EmulatedComware("sw")) {
            DeviceAccess access = device.start().access("comware-7");
            String wayBack = get(visits.push(access, BOTH, new KeptWatch())).wayBack();
            device.domain("system").clear();

            assertEquals(End.DONE, get(visits.undo(access, wayBack, new KeptWatch())).end());
            assertFalse(device.configuration.has("radius scheme office"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 9})
    void serversBehindTheManagementVpnAnswerTheTestLogins(int release) throws Exception {
        try (EmulatedComware device = new EmulatedComware("sw", release)) {
            device.serverVpn = "mgmt";
            device.configuration
                    .in("interface M-Ethernet0")
                    .addAll(
                            List.of(
                                    "ip binding vpn-instance mgmt",
                                    "ip address 127.0.0.1 255.0.0.0"));
            device.scheme("office")
                    .add("primary authentication 10.77.0.9 key cipher $c$3$x vpn-instance mgmt");
            Set<String> asked = ConcurrentHashMap.newKeySet();
            device.radius = (user, server) -> asked.add(server);
            KeptWatch watch = new KeptWatch((user, name, server) -> asked.contains(server));

            String changed =
                    pushAndUndo(
                            device.start().access("comware-" + release),
                            device.configuration,
                            BOTH,
                            watch);

            assertEquals(Set.of("10.77.0.1", "10.77.0.2"), asked);
            assertTrue(changed.contains("udp-domain 10.77.0.2 vpn-instance mgmt params"), changed);
        }
    }

    @Test
    void sourceAddressIsRegisteredAndItsSecretIsPushed() throws Exception {
        try (EmulatedComware device = new EmulatedComware("sw")) {
            device.scheme("office").add("nas-ip 10.80.1.1");
            DeviceAccess access = device.start().access("comware-7");
            KeptWatch watch = new KeptWatch();
            watch.clients = Map.of("10.80.1.1", new HiddenWord("Its-0wn"));

            assertEquals(
                    List.of(PushWarning.otherSource("10.80.1.1")),
                    get(visits.compare(access, BOTH)).warnings());
            String changed = pushAndUndo(access, device.configuration, BOTH, watch);

            assertTrue(
                    changed.contains("10.77.0.1 key cipher $c$3$" + "Its-0wn".hashCode()), changed);
            assertFalse(watch.configurations.get(0).contains("10.77.0.1"));
            assertTrue(
                    watch.configurations
                            .get(watch.configurations.size() - 1)
                            .contains("10.77.0.1"));
        }
    }

    @Test
    void ios12GetsHostLinesAndKeepsItsOwnAndItsVersionOneTrapLine() throws Exception {
        try (EmulatedIos device = new EmulatedIos("sw").asRelease12()) {
            String ports = " auth-port 1812 acct-port 1813";
            device.configuration
                    .in("")
                    .addAll(
                            List.of(
                                    "radius-server host 10.77.0.1" + ports + " key 7 wrong",
                                    "snmp-server host 10.77.0.1 tr4ps"));
            device.group("office").add("server 10.77.0.1" + ports);

            String changed =
                    pushAndUndo(
                            device.start().access("ios"),
                            device.configuration,
                            BOTH,
                            new KeptWatch((user, name, server) -> true));

            assertTrue(
                    changed.contains(" server 10.77.0.1" + ports + "\n server 10.77.0.2" + ports),
                    changed);
            assertTrue(changed.contains("radius-server host 10.77.0.2" + ports), changed);
            assertFalse(changed.contains("wrong"), changed);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void builtInGroupGetsGlobalServersAndNoGroup(boolean release12) throws Exception {
        try (EmulatedIos device =
                release12 ? new EmulatedIos("sw").asRelease12() : new EmulatedIos("sw")) {
            device.configuration.in("").add("aaa authentication dot1x default group radius");
            DeviceIntent builtIn = RollbackTest.logins("radius", "10.77.0.1", "10.77.0.2");

            String changed =
                    pushAndUndo(
                            device.start().access("ios"),
                            device.configuration,
                            builtIn,
                            new KeptWatch());

            assertTrue(
                    changed.contains(
                            release12 ? "radius-server host 10.77.0.2" : "address ipv4 10.77.0.2"),
                    changed);
            assertFalse(changed.contains("aaa group server"), changed);
        }
    }

    @Test
    void checkWarnsOfSoftwareWithoutARollbackTimer() throws Exception {
        try (EmulatedComware comware = new EmulatedComware("sw");
                EmulatedIos ios = new EmulatedIos("sw").asRelease12().withArchive()) {
            comware.isNew = false;
            for (DeviceAccess access :
                    List.of(comware.start().access("comware-7"), ios.start().access("ios"))) {
                DeviceComparison checked = get(visits.compare(access, BOTH));

                assertEquals(Optional.empty(), checked.trouble());
                assertFalse(checked.returnsByItself());
                assertEquals(List.of(PushWarning.noAutomaticRollback()), checked.warnings());
            }
        }
    }

    @Test
    void deviceThatRefusesItsPromisedTimerIsNotChanged() throws Exception {
        try (EmulatedComware comware = new EmulatedComware("sw");
                EmulatedIos ios = new EmulatedIos("sw").withArchive()) {
            comware.configuration.refusesTimer = true;
            ios.configuration.refusesTimer = true;
            for (DeviceAccess access :
                    List.of(comware.start().access("comware-7"), ios.start().access("ios"))) {
                PushOutcome outcome = get(visits.push(access, BOTH, new KeptWatch()));

                assertEquals(End.UNTOUCHED, outcome.end(), outcome::toString);
                assertEquals(Cause.ROLLBACK_NOT_SET, outcome.trouble().orElseThrow().cause());
            }
            assertEquals(comware.configuration.saved(), comware.configuration.text());
            assertEquals(ios.configuration.saved(), ios.configuration.text());
        }
    }
}
