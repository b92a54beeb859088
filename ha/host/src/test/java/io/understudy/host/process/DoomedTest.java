package io.understudy.host.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.host.Wait;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTree;
import io.understudy.testsupport.Timing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that hangs on a disk, for which a file system is frozen; needs root. */
@Tag("full")
class DoomedTest {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    @TempDir Path directory;
    private Path disk;
    private FrozenDisk frozen;
    private final Spawner spawner = new Spawner();

    @BeforeEach
    void freezeDisk() throws Exception {
        disk = directory.resolve("disk");
        frozen = FrozenDisk.at(disk, 8);
        frozen.freeze();
    }

    @AfterEach
    void takeAway() throws Exception {
        if (frozen != null) {
            frozen.close();
        }
        spawner.close();
    }

    private Child start(String script) throws Exception {
        return spawner.start(
                new Launch(
                        "test",
                        List.of("/bin/sh", "-c", script, "sh", disk.resolve("file").toString()),
                        Map.of(),
                        false,
                        Path.of("/"),
                        directory.resolve("log"),
                        Optional.empty()),
                Enclosure.none());
    }

    @Test
    void whatIsKilledAndHangsOnADiskNeverRunsAgain() throws Exception {
        Path said = directory.resolve("said");
        Child child = start("echo begun; echo x > \"$1\"; echo went on > " + said);
        Process other = new ProcessBuilder("sleep", "30").start();
        try {
            // It hangs, but nothing has been sent to it: it could go on.
            Thread.sleep(300);
            assertTrue(child.canAct());
            assertFalse(child.isDoomed());

            long began = System.nanoTime();
            assertFalse(ProcessTree.kill(child.identity()), "it hangs in the kernel");
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            assertTrue(child.isAlive());
            assertTrue(child.isDoomed());
            assertFalse(child.canAct());
            Timing.record("kill of a process on a hung disk", took, Duration.ofMillis(900));
            assertFalse(ProcessId.of(other.pid()).orElseThrow().isDoomed());

            frozen.thaw();
            assertTrue(child.awaitEnd(Duration.ofSeconds(10)));
            assertFalse(child.isDoomed());
            assertFalse(Files.exists(said), "it ran after it had been killed");
        } finally {
            other.destroyForcibly();
        }
    }

    /** It was forked just before the blow, and is not known when the next one comes. */
    @Test
    void whatADoomedProcessStartedIsKilledToo() throws Exception {
        Path started = directory.resolve("started");
        Child child = start("sleep 100 & echo $! > " + started + "; echo x > \"$1\"");
        Wait.until("it started another", LIMIT, () -> Files.exists(started));
        Wait.until("its number is written", LIMIT, () -> Files.size(started) > 0);
        Path stat = Path.of("/proc", Long.toString(child.pid()), "stat");
        Wait.until("it hangs", LIMIT, () -> Files.readString(stat).contains(") D "));
        long pid = Long.parseLong(Files.readString(started).strip());
        ProcessId other = ProcessId.of(pid).orElseThrow();
        try {
            child.signal("KILL");
            Wait.until("it never runs again", LIMIT, child::isDoomed);
            assertTrue(other.isAlive());
            ProcessTree.kill(child.identity());
            assertFalse(other.isAlive());
        } finally {
            other.kill();
        }
    }
}
