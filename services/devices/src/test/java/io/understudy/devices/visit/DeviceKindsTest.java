package io.understudy.devices.visit;

import static io.understudy.devices.visit.KindFixture.ALPHA;
import static io.understudy.devices.visit.KindFixture.BETA;
import static io.understudy.devices.visit.KindFixture.FORMER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.LoginTimers;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushStep;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.visit.EmulatedCli.Configuration;
import io.understudy.devices.visit.EmulatedCli.Fault;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Huawei, Ruijie, NX-OS, ArubaOS-CX and Junos, on emulators that enforce syntax and modes. */
@Execution(ExecutionMode.CONCURRENT)
class DeviceKindsTest {

    private static final String KINDS = "io.understudy.devices.visit.KindFixture#kinds";
    private static final DeviceIntent BOTH = ShellPushTest.both();

    private static DeviceVisits visits;

    @BeforeAll
    static void start() throws IOException {
        visits = KindFixture.visits();
    }

    @AfterAll
    static void end() {
        visits.close();
    }

    private static void assertEnd(End end, PushOutcome outcome) {
        assertEquals(end, outcome.end(), outcome::toString);
    }

    private static void assertFailed(End end, Cause cause, PushOutcome outcome) {
        assertEnd(end, outcome);
        assertEquals(cause, outcome.trouble().orElseThrow().cause(), outcome::toString);
    }

    private static DeviceIntent logins(String scheme) {
        HiddenWord secret = BOTH.logins().orElseThrow().secret();
        return new DeviceIntent(
                Optional.empty(),
                Optional.of(
                        new LoginIntent(
                                List.of(ALPHA, BETA),
                                1812,
                                1813,
                                secret,
                                scheme,
                                LoginTimers.USUAL)));
    }

    private static KindFixture withFormerServer(String kind) throws IOException {
        return new KindFixture(visits, kind, text -> text.replace(ALPHA, FORMER));
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void aDeviceIsRecognisedComparedPushedAndUndone(String kind) throws Exception {
        try (KindFixture one = new KindFixture(visits, kind)) {
            assertEquals(kind, visits.find(one.device.access("")).get(1, TimeUnit.MINUTES).kind());
            one.device.unknown.clear();

            DeviceComparison before = one.compare(BOTH);
            assertEquals(Optional.empty(), before.trouble());
            assertFalse(before.isAsWanted());
            assertEquals(one.hasTimer(), before.returnsByItself());
            assertEquals(one.hasTimer() ? 0 : 1, before.warnings().size(), before::toString);
            assertEquals(one.original, one.running());

            PushOutcome push = one.push();
            assertEnd(End.DONE, push);
            assertEquals(one.pushed, one.running());
            assertEquals(one.pushed, one.saved());
            assertEquals(List.of(ALPHA, BETA), one.device.servers());
            assertNull(one.device.timerBase);
            assertFalse(push.sent().toString().matches(".*(?:Sh4red|tr4ps).*"), "no secrets");
            assertTrue(one.compare(BOTH).isAsWanted());

            assertEnd(End.DONE, one.undo(push));
            assertEquals(one.original, one.running());
            assertEquals(one.original, one.saved());
            assertNull(one.device.timerBase);
            assertEquals(List.of(), one.device.unknown);
        }
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void anotherServerStaysBehindOursAndIsFirstAgainAfterAnUndo(String kind) throws Exception {
        try (KindFixture one = withFormerServer(kind)) {
            PushOutcome push = one.push();

            assertEnd(End.DONE, push);
            assertEquals(ALPHA, one.device.servers().get(0));
            assertTrue(one.device.servers().containsAll(List.of(BETA, FORMER)));
            assertEnd(End.DONE, one.undo(push));
            assertEquals(one.original, one.running());
        }
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void aChangeThatLocksAdministratorsOutIsRolledBack(String kind) throws Exception {
        try (KindFixture one = withFormerServer(kind)) {
            one.device.acceptsLogins = () -> one.device.servers().get(0).equals(FORMER);

            assertFailed(End.TAKEN_BACK, Cause.NEW_LOGIN_FAILED, one.push());

            assertEquals(one.original, one.running());
            assertNull(one.device.timerBase);
        }
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void anUndoThatLocksAdministratorsOutIsReverted(String kind) throws Exception {
        try (KindFixture one = withFormerServer(kind)) {
            PushOutcome push = one.push();
            List<String> pushed = one.running();
            one.device.acceptsLogins = () -> one.device.servers().get(0).equals(ALPHA);

            assertFailed(End.TAKEN_BACK, Cause.NEW_LOGIN_FAILED, one.undo(push));

            assertEquals(pushed, one.running());
            assertNull(one.device.timerBase);
        }
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void aLockoutWithALostConnectionEndsByTheTimerOrARestart(String kind) throws Exception {
        try (KindFixture one = withFormerServer(kind)) {
            one.device.acceptsLogins = () -> one.device.servers().get(0).equals(FORMER);
            KeptWatch watch = one.watch();
            watch.onStep =
                    step -> {
                        if (step == PushStep.READ_AGAIN) {
                            one.device.fault = Fault.DISCONNECTED;
                            one.device.faultAt = one.device.commands.size();
                        }
                    };

            assertNotEquals(End.DONE, one.push(BOTH, watch).end());

            one.device.expireTimer();
            assertEquals(one.original, one.hasTimer() ? one.running() : one.saved());
        }
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void aSchemeThatNoLoginUsesIsRefusedAndTheUsedOneOffered(String kind) throws Exception {
        try (KindFixture one = new KindFixture(visits, kind)) {
            PushOutcome push = one.push(logins("spare"), one.watch());

            assertFailed(End.UNTOUCHED, Cause.SCHEME_NOT_USED, push);
            assertEquals("office", push.trouble().orElseThrow().values().get("used"));
            assertEquals(one.original, one.running());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vrp-5", "vrp-8", "vrp-8-ce", "vrp-8-ne", "nx-os"})
    void aWrongSecretIsFoundByTheTestLoginAndReplaced(String kind) throws Exception {
        try (KindFixture one =
                new KindFixture(
                        visits,
                        kind,
                        text -> text.replace("#13", "#stale").replace("Q13", "Qstale"))) {
            PushOutcome push = one.push(logins("office"), one.watch());

            assertEnd(End.DONE, push);
            assertFalse(one.device.running.text().contains("stale"));
            assertEnd(End.DONE, one.undo(push));
            assertEquals(one.original, one.running());
        }
    }

    /** Gives the existing server a source, which is the address 10.9.9.9. */
    private static String withSource(String text, String source) {
        if (source.startsWith("source-address")) {
            return text + "set access radius-server " + ALPHA + " " + source + "\n";
        }
        return text.replaceAll("(?m)^( radius.server a\\w+ .* vpn-instance oam)", "$1 " + source)
                + "interface LoopBack0\n ip binding vpn-instance oam\n ip address 10.9.9.9 255.255.255.255\n";
    }

    /**
     * @param owner the server that has the source
     * @param other a server of ours that the device has without one
     */
    private static void assertSourceIsWritten(
            String kind, String source, String owner, String other) throws Exception {
        UnaryOperator<String> edit =
                text -> {
                    StringBuilder edited = new StringBuilder();
                    for (String line : withSource(text, source).lines().toList()) {
                        boolean server = line.contains(ALPHA) && line.contains("radius");
                        edited.append(server ? line.replace(ALPHA, owner) : line).append('\n');
                        if (server && !other.isEmpty() && !line.contains("source-address")) {
                            edited.append(line.replace(ALPHA, other).replace(" " + source, ""));
                            edited.append(kind.equals("vrp-8-ce") ? " secondary\n" : "\n");
                        }
                    }
                    return edited.toString();
                };
        try (KindFixture one = new KindFixture(visits, kind, edit)) {
            assertTrue(one.compare(BOTH).warnings().toString().contains("10.9.9.9"));

            PushOutcome push = one.push();

            assertEnd(End.DONE, push);
            assertEquals(ALPHA, one.device.servers().get(0));
            for (String server : List.of(ALPHA, BETA)) {
                assertEquals(
                        kind.equals("junos") ? 1 : 2,
                        one.running().stream()
                                .filter(line -> line.contains(server) && line.contains(source))
                                .count(),
                        one.device.running::text);
            }
            assertTrue(one.compare(BOTH).isAsWanted());
            assertEnd(End.DONE, one.undo(push));
            assertEquals(one.original, one.running());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "junos, source-address 10.9.9.9",
        "vrp-5, source LoopBack 0",
        "vrp-8-ce, source LoopBack0",
        "vrp-8-ne, source ip-address 10.9.9.9"
    })
    void aSourcePerServerIsWrittenOnOurNewAndExistingEntries(String kind, String source)
            throws Exception {
        assertSourceIsWritten(kind, source, FORMER, "");
        assertSourceIsWritten(kind, source, FORMER, ALPHA);
        assertSourceIsWritten(kind, source, BETA, ALPHA);
    }

    @Test
    void aServerThatLearnsOfTheClientLateIsAskedAgain() throws Exception {
        try (KindFixture one = new KindFixture(visits, "nx-os")) {
            AtomicInteger requests = new AtomicInteger();
            one.device.drops = server -> server.equals(BETA) && requests.incrementAndGet() == 1;

            assertEnd(End.DONE, one.push());
        }
    }

    @ParameterizedTest
    @CsvSource({"true, NO_TEST_ANSWER, arrived at", "false, NO_TEST_LOGIN, did not arrive at"})
    void anUnansweredTestLoginSaysWhetherItArrived(boolean arrives, Cause cause, String words)
            throws Exception {
        try (KindFixture one = new KindFixture(visits, "nx-os")) {
            one.device.drops = BETA::equals;

            PushOutcome push =
                    one.push(
                            BOTH,
                            new KeptWatch((user, name, server) -> arrives || server.equals(ALPHA)));

            assertFailed(End.TAKEN_BACK, cause, push);
            assertTrue(
                    push.trouble().orElseThrow().words().contains(words + " " + BETA),
                    push::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vrp-5", "vrp-8-ne", "nx-os"})
    void aTestLoginThatNoServerSeesIsRolledBack(String kind) throws Exception {
        try (KindFixture one = new KindFixture(visits, kind)) {
            one.device.radius = (user, server) -> {};

            assertFailed(End.TAKEN_BACK, Cause.NO_TEST_LOGIN, one.push());

            assertEquals(one.original, one.running());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ruijie | radius | aaa authentication dot1x default group radius"
                        + "~radius-server host 10.77.0.1 key 7 Q13",
                "nx-os | radius | aaa authentication login default group radius"
                        + "~radius-server host 10.77.0.1 key 7 Q13 authentication accounting",
                "aos-cx | radius | radius-server host 10.77.0.1 key ciphertext Q13"
                        + "~aaa authentication port-access mac-auth~ enable",
                "junos | system | set system authentication-order radius"
                        + "~set system radius-server 10.77.0.1 secret \"$9$13\""
            })
    void globalServersAreCompletedWhereLoginsUseNoGroup(String kind, String scheme, String lines)
            throws Exception {
        try (KindFixture one = new KindFixture(visits, kind, text -> lines.replace('~', '\n'))) {
            PushOutcome push = one.push(logins(scheme), new KeptWatch());

            assertEnd(End.DONE, push);
            assertEquals(List.of(ALPHA, BETA), one.device.servers());
            assertEnd(End.DONE, one.undo(push));
            assertEquals(one.original, one.running());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "vrp-5, version v2c v3, version v3, sys-info version v2c",
        "vrp-8-ce, radius enable, sysname core, radius enable",
        "ruijie, radius-server host, radius-server host oob, radius-server host oob",
        "junos, access radius-server, access profile office radius-server, its own RADIUS servers"
    })
    void aDeviceOnWhichThePushWouldHaveNoEffectIsLeftAlone(
            String kind, String from, String to, String advice) throws Exception {
        try (KindFixture one = new KindFixture(visits, kind, text -> text.replace(from, to))) {
            PushOutcome push = one.push();

            assertFailed(End.UNTOUCHED, Cause.NOT_POSSIBLE, push);
            assertTrue(push.trouble().orElseThrow().words().contains(advice), push::toString);
        }
    }

    @Test
    void arubaLeavesOutTheDefaultCommunity() throws Exception {
        TrapIntent traps =
                new TrapIntent(
                        List.of(ALPHA), 162, TrapIntent.TrapVersion.V2C, new HiddenWord("public"));
        try (KindFixture one = new KindFixture(visits, "aos-cx")) {
            DeviceIntent intent = new DeviceIntent(Optional.of(traps), Optional.empty());

            assertEnd(End.DONE, one.push(intent, one.watch()));

            assertTrue(one.device.running.text().contains("trap version v2c vrf mgmt"));
        }
    }

    @ParameterizedTest
    @MethodSource(KINDS)
    void trapsAloneFollowTheManagementVrfAndLeaveLoginsAlone(String kind) throws Exception {
        try (KindFixture one = new KindFixture(visits, kind)) {
            DeviceIntent traps = new DeviceIntent(BOTH.traps(), Optional.empty());

            PushOutcome push = one.push(traps, one.watch());

            assertEnd(End.DONE, push);
            assertEquals(snmpLines(one.pushed), snmpLines(one.running()));
            assertEquals(List.of(ALPHA), one.device.servers());
            assertEnd(End.DONE, one.undo(push));
            assertEquals(one.original, one.running());
        }
    }

    private static List<String> snmpLines(List<String> lines) {
        return lines.stream().filter(line -> line.contains("snmp")).toList();
    }

    @Test
    void junosNeverCommitsTheUncommittedChangesOfOthers() throws Exception {
        try (KindFixture one = new KindFixture(visits, "junos")) {
            ((EmulatedJunos) one.device).modifiedByOthers = true;

            assertFailed(End.TAKEN_BACK, Cause.COMMAND_REFUSED, one.push());

            assertTrue(one.device.commands.stream().noneMatch(line -> line.startsWith("commit")));
        }
    }

    @Test
    void aJunosRollbackKeepsWhatOthersCommittedInBetween() throws Exception {
        try (KindFixture one = new KindFixture(visits, "junos")) {
            KeptWatch watch = one.watch();
            watch.onStep =
                    step -> {
                        if (step == PushStep.VERIFY_LOGIN) {
                            Configuration theirs = one.device.running.copy();
                            theirs.in("").add("set system location rack 4");
                            ((EmulatedJunos) one.device).commitByOthers(theirs);
                            one.device.acceptsLogins = () -> false;
                        }
                    };

            assertFailed(End.UNKNOWN, Cause.NOT_RESTORED, one.push(BOTH, watch));

            assertTrue(one.device.running.text().contains("location rack 4"));
            assertEquals(List.of(ALPHA), one.device.servers());
        }
    }
}
