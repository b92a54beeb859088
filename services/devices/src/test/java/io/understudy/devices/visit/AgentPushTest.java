package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.intent.TrapIntent.TrapVersion;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.testsupport.FreePorts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Pushes to the agent of net-snmp, which then sends real traps to two real receivers. */
@Tag("servers")
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class AgentPushTest {

    private static final String AUTHENTICATION_FAILURE = ".1.3.6.1.6.3.1.1.5.5";

    private DeviceVisits visits;
    private NetSnmp snmp;
    private int port;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        assumeTrue(NetSnmp.isInstalled(), "snmpd and snmptrapd are not installed");
        visits = new DeviceVisits(ShellPushTest.templates(), PushLimits.USUAL, new Random(1));
        snmp = new NetSnmp(directory);
        snmp.startAgent();
        port = FreePorts.next();
    }

    @AfterEach
    void end() throws InterruptedException {
        if (visits != null) {
            visits.close();
            snmp.end();
        }
    }

    /** Two managers on loopback, which is all of 127.0.0.0/8. */
    private DeviceIntent traps(String... managers) {
        return new DeviceIntent(
                Optional.of(
                        new TrapIntent(
                                List.of(managers), port, TrapVersion.V2C, new HiddenWord("tr4ps"))),
                Optional.empty());
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private void askWithAWrongCommunity() throws Exception {
        DeviceAccess wrong = snmp.access(NetSnmp.community("wrong"));
        DeviceAccess hasty =
                new DeviceAccess(
                        wrong.name(),
                        wrong.address(),
                        wrong.port(),
                        wrong.kind(),
                        wrong.key(),
                        Duration.ofSeconds(2),
                        StandardCharsets.UTF_8);
        FoundDevice found = get(visits.find(hasty));
        assertEquals(Cause.NOT_REACHED, found.trouble().orElseThrow().cause());
    }

    @Test
    void bothManagersGetATrapAlsoAfterTheDeviceWasRestarted() throws Exception {
        DeviceAccess device = snmp.access(NetSnmp.community("wr1te"));
        DeviceIntent both = traps("127.0.0.1", "127.0.0.2");
        Path primary = snmp.receiver("127.0.0.1", port);
        Path standby = snmp.receiver("127.0.0.2", port);

        PushOutcome outcome = get(visits.push(device, both, new KeptWatch()));

        assertEquals(End.DONE, outcome.end(), outcome::toString);
        assertFalse(outcome.sent().toString().contains("tr4ps"));
        askWithAWrongCommunity();
        for (Path log : List.of(primary, standby)) {
            NetSnmp.await(() -> NetSnmp.said(log, AUTHENTICATION_FAILURE), "no trap in " + log);
        }

        snmp.endAgent();
        snmp.startAgent();

        assertTrue(get(visits.compare(device, both)).isAsWanted(), "it still knows both");

        PushOutcome undone = get(visits.undo(device, outcome.wayBack(), new KeptWatch()));
        assertEquals(End.DONE, undone.end(), undone::toString);
        assertEquals(2, get(visits.compare(device, both)).differences().size());
    }

    @Test
    void aDeviceThatForgetsIsFoundAndCompleted() throws Exception {
        DeviceAccess device = snmp.access(NetSnmp.user("opsAuthPass1"));
        DeviceIntent both = traps("127.0.0.1", "127.0.0.2");
        PushOutcome one = get(visits.push(device, traps("127.0.0.1"), new KeptWatch()));
        assertEquals(End.DONE, one.end(), one::toString);

        DeviceComparison second = get(visits.compare(device, both));
        assertEquals(
                List.of("127.0.0.2:" + port),
                second.differences().stream().map(lack -> lack.place()).toList());
        PushOutcome other = get(visits.push(device, both, new KeptWatch()));
        assertEquals(End.DONE, other.end(), other::toString);

        snmp.endAgent();
        snmp.forget();
        snmp.startAgent();

        DeviceComparison drift = get(visits.compare(device, both));
        assertEquals(2, drift.differences().size(), drift::toString);
        PushOutcome again = get(visits.push(device, both, new KeptWatch()));
        assertEquals(End.DONE, again.end(), again::toString);
        get(visits.undo(device, other.wayBack(), new KeptWatch()));
        assertTrue(get(visits.compare(device, traps("127.0.0.1"))).isAsWanted());
    }

    @Test
    void aWrongPasswordAndAnIntentThatAgentsDoNotKnowAreSaid() throws Exception {
        DeviceAccess stranger = snmp.access(NetSnmp.user("another-password"));
        assertEquals(
                Cause.LOGIN_REFUSED,
                get(visits.compare(stranger, traps("127.0.0.1"))).trouble().orElseThrow().cause());

        DeviceAccess device = snmp.access(NetSnmp.user("opsAuthPass1"));
        assertTrue(get(visits.find(device)).says().startsWith("Linux"));
        assertEquals(
                Cause.NOT_POSSIBLE,
                get(visits.compare(device, ShellPushTest.both())).trouble().orElseThrow().cause());
    }
}
