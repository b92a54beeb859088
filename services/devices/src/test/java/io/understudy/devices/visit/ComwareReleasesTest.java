package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushStep;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWarning;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Comware 5 and 9 from recognition to undo, on a switch whose administrators log in by RADIUS. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class ComwareReleasesTest {

    private static final DeviceIntent BOTH = ShellPushTest.both();
    private static final String OLD_SERVER = "authentication 10.77.0.9 key cipher $c$3$x";
    private static final String OUR_KEY = "$c$3$" + "Sh4red-Secret".hashCode();

    /** One command of each step of a push and of an undo. */
    private static final Predicate<String> ONE_PER_STEP =
            command ->
                    command.matches(
                            "display (current|saved)-configuration|configuration commit( delay 5)?"
                                    + "|primary authentication .*|save force");

    private static DeviceVisits visits;

    private enum Fault {
        REFUSED,
        IGNORED,
        DISCONNECTED
    }

    @BeforeAll
    static void start() throws IOException {
        // JUnit starts a further test for each one that waits, so all may be queued at once.
        PushLimits limits =
                new PushLimits(
                        16, 8, 1000, Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ZERO);
        visits = new DeviceVisits(ShellPushTest.templates(), limits, new Random(1));
    }

    @AfterAll
    static void end() {
        visits.close();
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(2, TimeUnit.MINUTES);
    }

    /** A switch that asks another server, and sends SNMPv1 traps to one of ours. */
    private static final class Switch implements AutoCloseable {

        final EmulatedComware device;
        final DeviceAccess access;
        final List<String> original;
        private volatile String lockedOutAt = "";

        Switch(int release) throws IOException {
            device = new EmulatedComware("sw", release);
            device.scheme("office").add("primary " + OLD_SERVER);
            device.configuration
                    .in("")
                    .add(
                            "snmp-agent target-host trap address udp-domain 10.77.0.1 params securityname tr4ps");
            device.configuration.save();
            device.acceptsLogins = this::hasWorkingLogin;
            device.beforeCommand = this::checkLogin;
            device.start();
            access = device.access("comware-" + release);
            original = running();
        }

        private boolean hasWorkingLogin() {
            return scheme().stream()
                    .filter(line -> line.startsWith("primary authentication "))
                    .anyMatch(line -> line.endsWith(OLD_SERVER) || line.endsWith(OUR_KEY));
        }

        private void checkLogin(String command) {
            if (!hasWorkingLogin()) {
                lockedOutAt = command;
            }
        }

        List<String> scheme() {
            return device.configuration.read("radius scheme office");
        }

        List<String> running() {
            return device.configuration.text().lines().sorted().toList();
        }

        List<String> saved() {
            return device.configuration.saved().lines().sorted().toList();
        }

        List<String> commands() {
            return device.heard.stream().filter(command -> !command.isEmpty()).toList();
        }

        /** Makes one of the next commands fail, once. */
        void inject(Fault fault, int index) {
            AtomicInteger count = new AtomicInteger();
            device.beforeCommand =
                    command -> {
                        checkLogin(command);
                        boolean now = !command.isEmpty() && count.getAndIncrement() == index;
                        device.refusesAt = now && fault == Fault.REFUSED ? command : "none";
                        device.liesAt = now && fault == Fault.IGNORED ? command : "none";
                        device.disconnectsAt =
                                now && fault == Fault.DISCONNECTED ? command : "none";
                    };
        }

        PushOutcome push() throws Exception {
            return get(visits.push(access, BOTH, new KeptWatch()));
        }

        PushOutcome undo(String wayBack) throws Exception {
            return get(visits.undo(access, wayBack, new KeptWatch()));
        }

        void assertRestored() {
            assertEquals(original, running());
            assertEquals(original, saved());
        }

        void assertNeverLockedOut() {
            assertEquals("", lockedOutAt);
            assertTrue(hasWorkingLogin());
        }

        @Override
        public void close() throws IOException {
            device.close();
        }
    }

    private static void assertDone(PushOutcome outcome) {
        assertEquals(End.DONE, outcome.end(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"5, '5.20.99, Release 2222P11', false", "9, '9.1.055, Release 5210P01', true"})
    void isRecognisedComparedPushedReadBackAndUndone(int release, String version, boolean hasTimer)
            throws Exception {
        try (Switch sw = new Switch(release)) {
            FoundDevice found = get(visits.find(sw.device.access("")));
            assertEquals("comware-" + release, found.kind());
            assertEquals(version, found.version());

            DeviceComparison before = get(visits.compare(sw.access, BOTH));
            assertEquals(hasTimer, before.returnsByItself());
            assertEquals(
                    hasTimer ? List.of() : List.of(PushWarning.noAutomaticRollback()),
                    before.warnings());
            sw.assertRestored();

            PushOutcome pushed = sw.push();
            assertDone(pushed);
            assertEquals(
                    List.of(
                            "primary authentication 10.77.0.1 key cipher " + OUR_KEY,
                            "secondary authentication 10.77.0.2 key cipher " + OUR_KEY,
                            "secondary " + OLD_SERVER),
                    sw.scheme().stream().filter(line -> line.contains("authentication")).toList());
            assertEquals(sw.running(), sw.saved());
            assertTrue(get(visits.compare(sw.access, BOTH)).isAsWanted());

            assertDone(sw.undo(pushed.wayBack()));
            sw.assertRestored();
            sw.assertNeverLockedOut();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 9})
    void pushToServersThatDoNotKnowTheAdministratorIsRolledBack(int release) throws Exception {
        try (Switch sw = new Switch(release)) {
            sw.device.acceptsLogins = () -> sw.scheme().contains("primary " + OLD_SERVER);

            PushOutcome outcome = sw.push();

            assertEquals(End.TAKEN_BACK, outcome.end(), outcome::toString);
            assertEquals(Cause.NEW_LOGIN_FAILED, outcome.trouble().orElseThrow().cause());
            sw.assertRestored();
        }
    }

    /** Without a timer, only the saved configuration is left: a restart brings the login back. */
    @ParameterizedTest
    @ValueSource(ints = {5, 9})
    void lockOutWithALostSessionLeavesTheSavedConfigurationAndTheTimer(int release)
            throws Exception {
        try (Switch sw = new Switch(release)) {
            sw.device.acceptsLogins = () -> sw.scheme().contains("primary " + OLD_SERVER);
            sw.device.disconnectsAt = "timer quiet";

            assertEquals(End.UNKNOWN, sw.push().end());

            assertEquals(sw.original, sw.saved());
            assertEquals(release == 9, sw.device.configuration.hasWayBack());
        }
    }

    @Test
    void comware5KeepsOurAddressOnAnotherPortWhenItRefusesTheSecondEntry() throws Exception {
        try (Switch sw = new Switch(5)) {
            sw.device
                    .scheme("office")
                    .add("secondary authentication 10.77.0.2 1645 key cipher $c$3$y");
            List<String> before = sw.running();
            KeptWatch watch = new KeptWatch();

            PushOutcome outcome = get(visits.push(sw.access, BOTH, watch));

            assertEquals(End.TAKEN_BACK, outcome.end(), outcome::toString);
            assertFalse(watch.steps.contains(PushStep.SAVE));
            assertEquals(before, sw.running());
        }
    }

    @Test
    void pushThatLosesThePreviousPrimaryServerIsRolledBack() throws Exception {
        try (Switch sw = new Switch(5)) {
            sw.device.liesAt = "secondary authentication 10.77.0.9";

            PushOutcome outcome = sw.push();

            assertEquals(End.TAKEN_BACK, outcome.end(), outcome::toString);
            assertEquals(Cause.NOT_DONE, outcome.trouble().orElseThrow().cause());
            sw.assertRestored();
        }
    }

    @TestFactory
    List<DynamicTest> failureAtEachStep() throws Exception {
        return failures(ONE_PER_STEP, List.of(Fault.DISCONNECTED));
    }

    @Tag("slow")
    @TestFactory
    List<DynamicTest> failureOfEveryKindAtEveryCommand() throws Exception {
        return failures(command -> true, List.of(Fault.values()));
    }

    /** Records the commands of a push and an undo, and returns a test for each and each fault. */
    private static List<DynamicTest> failures(Predicate<String> chosen, List<Fault> faults)
            throws Exception {
        List<DynamicTest> tests = new ArrayList<>();
        for (int release : List.of(5, 9)) {
            List<String> commands;
            int pushed;
            try (Switch sw = new Switch(release)) {
                String wayBack = sw.push().wayBack();
                pushed = sw.commands().size();
                assertDone(sw.undo(wayBack));
                commands = sw.commands();
            }
            for (int i = 0; i < commands.size(); i++) {
                boolean inPush = i < pushed;
                int index = inPush ? i : i - pushed;
                for (Fault fault : chosen.test(commands.get(i)) ? faults : List.<Fault>of()) {
                    String name =
                            "Comware %d, %s %d, %s: %s"
                                    .formatted(
                                            release,
                                            inPush ? "push" : "undo",
                                            index,
                                            fault,
                                            commands.get(i));
                    tests.add(
                            dynamicTest(name, () -> survive(name, release, inPush, fault, index)));
                }
            }
        }
        return tests;
    }

    private static void survive(String name, int release, boolean inPush, Fault fault, int index)
            throws Exception {
        try (Switch sw = new Switch(release)) {
            if (inPush) {
                pushWith(sw, fault, index);
            } else {
                undoWith(sw, fault, index);
            }
            sw.assertNeverLockedOut();
        } catch (AssertionError e) {
            throw new AssertionError(name + ": " + e.getMessage(), e);
        }
    }

    private static void pushWith(Switch sw, Fault fault, int index) throws Exception {
        sw.inject(fault, index);

        PushOutcome outcome = sw.push();

        assertTrue(sw.commands().size() > index, "the fault was injected");
        if (outcome.end() == End.DONE) {
            assertTrue(get(visits.compare(sw.access, BOTH)).isAsWanted());
            assertTrue(sw.scheme().contains("secondary " + OLD_SERVER), "the old server is kept");
            assertEquals(sw.running(), sw.saved());
            return;
        }
        if (outcome.end() == End.UNKNOWN) {
            assertDone(sw.undo(outcome.wayBack()));
        }
        sw.assertRestored();
    }

    private static void undoWith(Switch sw, Fault fault, int index) throws Exception {
        PushOutcome pushed = sw.push();
        assertDone(pushed);
        String wayBack = pushed.wayBack();
        sw.inject(fault, index);

        if (sw.undo(wayBack).end() != End.DONE) {
            assertDone(sw.undo(wayBack));
        }

        sw.assertRestored();
    }
}
