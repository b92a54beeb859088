package io.understudy.storage.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.host.load.HostLoad;
import io.understudy.host.process.JavaRuntime;
import io.understudy.host.process.Spawner;
import io.understudy.host.process.StopMode;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A mirror under a kernel of its own, in QEMU. Only there can the memory be exhausted, and a file
 * system grow on a machine that forbids that.
 */
@Tag("slow")
@Tag("release")
class MirrorMemoryTest {

    private static final Path KERNEL = Path.of("/opt/understudy-test-tools/kernel");

    /**
     * Dirty pages come faster than they can be written, while programs take all memory and are
     * killed.
     */
    private static final String EXHAUST =
            """
            echo 0 >/proc/self/oom_score_adj
            end=$(($(date +%s) + 45))
            more() { [ $(date +%s) -lt $end ]; }
            (while more; do dd if=/dev/zero of=srv/data/large bs=1M count=400 status=none || :; done) &
            (while more; do choom -n 1000 -- tail /dev/zero || :; done) &
            (while more; do echo x >>srv/data/small; sync srv/data/small || :; done) &
            wait
            """;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void writesGoOnWhileTheMemoryIsExhaustedAndAFullMirrorGrows(@TempDir Path directory)
            throws IOException {
        assumeTrue(
                Files.exists(KERNEL), "needs QEMU and a kernel; run bin/install-test-tools --slow");
        String guest =
                String.join(
                        " ",
                        JavaRuntime.executable().toString(),
                        "-Xmx48m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp",
                        System.getProperty("java.class.path"),
                        getClass().getName());
        CommandResult result =
                Command.of(
                                "sh",
                                "src/test/resources/mirror/emulate.sh",
                                KERNEL.toString(),
                                directory.toString(),
                                guest)
                        .run(Duration.ofMinutes(18));
        System.out.println(result.output());
        assertTrue(result.output().contains("all is well"), result::output);
    }

    /** Runs in the emulated host. */
    public static void main(String[] none) throws Exception {
        try (Spawner spawner = new Spawner()) {
            TestMirror alpha =
                    new TestMirror(spawner, Path.of("/mnt"), 7790, "alpha", "127.0.0.1", "");
            TestMirror beta =
                    new TestMirror(spawner, Path.of("/mnt"), 7790, "beta", "127.0.0.2", "");
            var unused =
                    Threads.scheduler("load")
                            .scheduleWithFixedDelay(
                                    HostLoad.THIS_HOST::sample, 0, 500, TimeUnit.MILLISECONDS);
            alpha.lead(1);
            beta.follow(alpha, 1, 0);
            assertEquals(
                    "0",
                    alpha.run(
                            "for p in $(pgrep -f 'Mirror[M]ain'); do cat /proc/$p/task/*/stat; done | sed 's/.*) //' | awk '{ lacking += int($7 / 524288) % 2 == 0 } END { print lacking }'"),
                    "threads without PF_MEMALLOC_NOIO");
            alpha.run(EXHAUST);
            System.out.println(
                    alpha.run(
                            "grep oom_kill /proc/vmstat | grep -v ' 0$'; wc -l srv/data/small; echo last >srv/data/last; sync -f srv/data"));
            assertTrue(
                    alpha.replica.observe().standbyAttached(), alpha.replica.observe()::toString);

            alpha.run(
                    "rm srv/data/large; fallocate -l 850M srv/data/first; until fallocate -l 500M srv/data/second; do rm srv/data/second; sleep 2; done; sync -f srv/data");
            alpha.stop(1, StopMode.KILL);
            beta.lead(2);
            assertEquals("last", beta.run("test -s srv/data/second; cat srv/data/last"));
            beta.stop(2, StopMode.ORDERLY);
            beta.run("e2fsck -fn " + beta.image());
            System.out.println("all is well");
        }
    }
}
