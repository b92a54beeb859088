package io.understudy.host.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.host.port.HostPorts;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.JavaRuntime;
import io.understudy.os.process.ProcessId;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A guard whose standard error is a full pipe, as with a stalled journal. */
class GuardWithBlockedLogTest {

    @TempDir private Path directory;

    @Test
    void killsAtTheEndOfEachLeaseAndExits() throws Exception {
        Process guard =
                new ProcessBuilder(
                                JavaRuntime.executable().toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Guarding.class.getName(),
                                directory.resolve("processes").toString())
                        .start();
        try {
            assertTrue(guard.waitFor(60, TimeUnit.SECONDS), "the guard waits for its log");
            assertEquals(0, guard.exitValue(), "children that outlived their lease");
        } finally {
            guard.descendants().forEach(ProcessHandle::destroyForcibly);
            guard.destroyForcibly();
        }
    }

    /** Exits with the number of children that were not killed. */
    static final class Guarding {

        private Guarding() {}

        public static void main(String[] arguments) throws Exception {
            Guard guard =
                    new Guard(
                            System::nanoTime,
                            () -> 0,
                            new Registry(Path.of(arguments[0])),
                            HostPorts.open("blocked-log", System::nanoTime));
            Thread filler = new Thread(() -> System.err.print("x".repeat(2_000_000)));
            filler.setDaemon(true);
            filler.start();
            int survivors = 0;
            // The second one shows that logging the first has not stopped the guard.
            for (String name : new String[] {"first", "second"}) {
                Process child = new ProcessBuilder("sleep", "60").start();
                InstanceName instance = InstanceName.of(name);
                guard.lease(instance, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(200));
                guard.child(instance, ProcessId.of(child.pid()).orElseThrow(), ChildKind.LEASED);
                survivors += child.waitFor(10, TimeUnit.SECONDS) ? 0 : 1;
                child.destroyForcibly();
            }
            guard.close();
            System.exit(survivors);
        }
    }
}
