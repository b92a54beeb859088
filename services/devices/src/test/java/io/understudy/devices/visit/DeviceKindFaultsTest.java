package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.visit.EmulatedCli.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Injects a fault at each command of a push and of an undo, for each kind. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class DeviceKindFaultsTest {

    /** Commands that only set up the terminal. */
    private static final Pattern SETUP =
            Pattern.compile("(?:undo )?terminal .*|screen-length .*|no page|set cli .*");

    /** Commands whose effect the configuration shows, so that ignoring them can be noticed. */
    private static final Pattern VISIBLE =
            Pattern.compile(
                    "(?:set|radius|server|snmp|deadtime|save|write|copy|commit (?:trial|conf)).*");

    private static final Map<String, Commands> COMMANDS = new ConcurrentHashMap<>();
    private static DeviceVisits visits;

    /** The commands of a push and its undo when nothing fails. */
    private record Commands(List<String> push, List<String> undo) {}

    private interface Scenario {
        void run(KindFixture one, Fault fault, int at) throws Exception;
    }

    @BeforeAll
    static void start() throws IOException {
        visits = KindFixture.visits();
    }

    @AfterAll
    static void end() {
        visits.close();
    }

    @TestFactory
    List<DynamicTest> aPushWithARefusedCommandIsCompleteOrLeavesNothing() {
        return atEachCommand(Fault.REFUSED, false, DeviceKindFaultsTest::push);
    }

    @Tag("slow")
    @TestFactory
    List<DynamicTest> aPushWithALostConnectionIsCompleteOrLeavesNothing() {
        return atEachCommand(Fault.DISCONNECTED, false, DeviceKindFaultsTest::push);
    }

    @Tag("slow")
    @TestFactory
    List<DynamicTest> aPushWithAnIgnoredCommandIsCompleteOrLeavesNothing() {
        return atEachCommand(Fault.IGNORED, false, DeviceKindFaultsTest::push);
    }

    @Tag("slow")
    @TestFactory
    List<DynamicTest> anUndoWithARefusedCommandCanBeRepeated() {
        return atEachCommand(Fault.REFUSED, true, DeviceKindFaultsTest::undo);
    }

    @Tag("slow")
    @TestFactory
    List<DynamicTest> anUndoWithALostConnectionCanBeRepeated() {
        return atEachCommand(Fault.DISCONNECTED, true, DeviceKindFaultsTest::undo);
    }

    private static void push(KindFixture one, Fault fault, int at) throws Exception {
        one.device.fault = fault;
        one.device.faultAt = at;

        PushOutcome outcome = one.push();

        one.device.expireTimer();
        assertTrue(one.device.commands.size() > at, () -> "not reached: " + outcome);
        assertNotEquals(End.UNKNOWN, outcome.end(), outcome::toString);
        List<String> expected = outcome.end() == End.DONE ? one.pushed : one.original;
        if (outcome.end() == End.DONE && fault == Fault.IGNORED) {
            // An ignored line may have repeated a default of the device.
            assertTrue(one.compare(ShellPushTest.both()).isAsWanted());
            expected = one.running();
        }
        assertEquals(expected, one.running(), outcome::toString);
        assertEquals(expected, one.saved(), outcome::toString);
    }

    private static void undo(KindFixture one, Fault fault, int at) throws Exception {
        PushOutcome push = one.push();
        assertEquals(End.DONE, push.end(), push::toString);
        one.device.fault = fault;
        one.device.faultAt = one.device.commands.size() + at;

        PushOutcome outcome = one.undo(push);

        one.device.expireTimer();
        assertEquals(KindFixture.ALPHA, one.device.servers().get(0), "logins still have a server");
        if (outcome.end() != End.DONE) {
            outcome = one.undo(push);
        }
        assertEquals(End.DONE, outcome.end(), outcome::toString);
        assertEquals(one.original, one.running());
        assertEquals(one.original, one.saved());
    }

    private static List<DynamicTest> atEachCommand(Fault fault, boolean ofUndo, Scenario scenario) {
        KindFixture.kinds().parallelStream()
                .forEach(kind -> COMMANDS.computeIfAbsent(kind, DeviceKindFaultsTest::commandsOf));
        List<DynamicTest> tests = new ArrayList<>();
        for (String kind : KindFixture.kinds()) {
            List<String> commands = ofUndo ? COMMANDS.get(kind).undo() : COMMANDS.get(kind).push();
            for (int i = 0; i < commands.size(); i++) {
                String command = commands.get(i);
                if (!SETUP.matcher(command).matches()
                        && (fault != Fault.IGNORED || VISIBLE.matcher(command).matches())) {
                    tests.add(test(kind, fault, i, command, scenario));
                }
            }
        }
        return tests;
    }

    private static DynamicTest test(
            String kind, Fault fault, int at, String command, Scenario scenario) {
        String name = "%s, command %d: %s".formatted(kind, at, command);
        return DynamicTest.dynamicTest(
                name,
                () -> {
                    try (KindFixture one = new KindFixture(visits, kind)) {
                        scenario.run(one, fault, at);
                    } catch (AssertionError e) {
                        throw new AssertionError(name + ": " + e.getMessage(), e);
                    }
                });
    }

    private static Commands commandsOf(String kind) {
        try (KindFixture one = new KindFixture(visits, kind)) {
            PushOutcome push = one.push();
            assertEquals(End.DONE, push.end(), push::toString);
            List<String> pushed = List.copyOf(one.device.commands);
            one.device.commands.clear();
            assertEquals(End.DONE, one.undo(push).end());
            return new Commands(pushed, List.copyOf(one.device.commands));
        } catch (Exception e) {
            throw new IllegalStateException(kind, e);
        }
    }
}
