package io.understudy.host.guard;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.host.port.HostPorts;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Mark;
import io.understudy.host.process.MarkedProcesses;
import io.understudy.os.process.ProcessId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without control groups: what has left its parent is known by its mark. */
class GuardedMarkTest {

    private static final InstanceName NMS = InstanceName.of("nms");

    @TempDir private Path directory;
    private final String mark = "understudy-test-" + System.nanoTime() + "/nms~service.web";
    private Guard guard;

    @BeforeEach
    void open() {
        guard =
                new Guard(
                        System::nanoTime,
                        () -> 0,
                        new Registry(directory.resolve("processes")),
                        HostPorts.open("test", System::nanoTime));
    }

    @AfterEach
    void close() {
        guard.close();
        new Mark(mark).signal();
    }

    /** Nobody's child, in a session of its own. */
    private long daemon() throws Exception {
        ProcessBuilder builder = new ProcessBuilder("setsid", "-f", "sleep", "300").inheritIO();
        builder.environment().put(MarkedProcesses.VARIABLE, mark);
        assertEquals(0, builder.start().waitFor());
        // A process shows no environment while it replaces its program.
        List<Long> found =
                await().until(() -> new MarkedProcesses().with(mark), all -> all.size() == 1);
        return found.get(0);
    }

    private static void awaitEnd(long pid) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (ProcessId.of(pid).isPresent()) {
            assertTrue(System.nanoTime() - end < 0, "process " + pid + " still lives");
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    @Test
    void daemonsLiveAsLongAsTheLeaseAndTheNextOneFindsItsOwn() throws Exception {
        for (int tenure = 0; tenure < 2; tenure++) {
            guard.lease(NMS, System.nanoTime() + TimeUnit.SECONDS.toNanos(60));
            guard.group(NMS, mark, ChildKind.LEASED);
            long pid = daemon();
            assertFalse(guard.isStopped());
            assertTrue(ProcessId.of(pid).isPresent(), "killed while the lease is valid");
            guard.lease(NMS, 0);
            awaitEnd(pid);
        }
    }

    @Test
    void daemonsDieWithTheConnection() throws Exception {
        guard.connectionOpened();
        guard.group(NMS, mark, ChildKind.BOUND);
        long pid = daemon();
        guard.connectionClosed();
        awaitEnd(pid);
    }

    @Test
    void theNextLauncherClearsWhatIsLeft() throws Exception {
        String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        Path left = directory.resolve("left");
        Files.writeString(left, "boot " + boot + "\ngroup " + mark + "\n");
        long pid = daemon();
        assertEquals(1, new Registry(left).clearRemnants(TimeUnit.SECONDS.toNanos(5)));
        awaitEnd(pid);
    }

    /** It hands over in good order: only then what it left may go. */
    @Test
    void aKillOfTheLauncherAloneLeavesTheServerTheTimeToStop() throws Exception {
        Process server = new ProcessBuilder("sleep", "300").start();
        Path registry = directory.resolve("of-a-launcher");
        ProcessId id = ProcessId.of(server.pid()).orElseThrow();
        Files.writeString(
                registry, "boot x\n" + id.pid() + " " + id.startTicks() + "\ngroup " + mark + "\n");
        Process launcher =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-cp",
                                System.getProperty("java.class.path"),
                                GuardedGroupTest.class.getName(),
                                registry.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try {
            assertEquals('r', launcher.getInputStream().read());
            long sentinel = launcher.toHandle().children().findFirst().orElseThrow().pid();
            long pid = daemon();
            launcher.destroyForcibly().waitFor();
            awaitLook(sentinel);
            assertTrue(ProcessId.of(pid).isPresent(), "ended before the server had stopped");
            server.destroyForcibly().waitFor();
            awaitEnd(pid);
        } finally {
            launcher.destroyForcibly();
            server.destroyForcibly();
        }
    }

    /** The sentinel sleeps between two looks at the server. */
    private static void awaitLook(long sentinel) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (ProcessHandle.of(sentinel).orElseThrow().children().findAny().isEmpty()) {
            assertTrue(System.nanoTime() - end < 0, "the sentinel does not look");
            TimeUnit.MILLISECONDS.sleep(2);
        }
    }

    @Test
    void whatCouldBeAnyProcessIsNoMark() {
        for (String name : List.of("x", "understudy-", "understudy-a", "understudy-a/")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> guard.group(NMS, name, ChildKind.LEASED),
                    name);
        }
    }
}
