package io.understudy.storage.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.process.Spawner;
import io.understudy.host.process.StopMode;
import io.understudy.os.files.DurableFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code bin/benchmark mirror}. The standby is in memory, so that it does not share the disk. */
@Tag("slow")
@Tag("campaign")
class MirrorBenchmarkTest {

    @Test
    void measure() throws Exception {
        Path disk = Files.createTempDirectory(Path.of("target").toRealPath(), "mirror");
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "mirror");
        try (Spawner spawner = new Spawner()) {
            for (int gigabytes : List.of(1, 10)) {
                int port = TestMirror.freePort();
                TestMirror alpha =
                        new TestMirror(
                                spawner,
                                disk.resolve("of" + gigabytes),
                                port,
                                "alpha",
                                "127.0.0.1",
                                "");
                TestMirror beta =
                        new TestMirror(
                                spawner,
                                (gigabytes == 1 ? memory : disk).resolve("of" + gigabytes),
                                port,
                                "beta",
                                "127.0.0.2",
                                "");
                try {
                    alpha.size = 2L * gigabytes << 30;
                    alpha.lead(1);
                    beta.follow(alpha, 1, 0);
                    if (gigabytes == 1) {
                        Path loads = Path.of("src/test/resources/mirror/loads.py").toAbsolutePath();
                        System.out.println(
                                alpha.run("mkdir local; python3 " + loads + " local srv/data"));
                    }
                    catchUpAndFailOver(alpha, beta, gigabytes);
                } finally {
                    alpha.replica.close();
                    beta.replica.close();
                }
            }
        } finally {
            DurableFile.removeTree(disk);
            DurableFile.removeTree(memory);
        }
    }

    private static void catchUpAndFailOver(TestMirror alpha, TestMirror beta, int gigabytes)
            throws Exception {
        alpha.run(
                "dd if=/dev/zero bs=1M count=%d status=none | tr '\\0' x >srv/data/old"
                        .formatted(gigabytes << 10));
        // The regions have rested by the time of the absence.
        alpha.stop(1, StopMode.ORDERLY);
        alpha.lead(2);
        beta.follow(alpha, 2, 0);
        beta.stop(2, StopMode.KILL);
        alpha.replica.replicate(new Epoch(2), ReplicationMode.ASYNCHRONOUS, TestMirror.LIMIT);
        alpha.run(
                "for n in $(seq 600); do head -c 100k /dev/urandom >srv/data/$n; sync srv/data/$n; done");
        long began = System.nanoTime();
        beta.follow(alpha, 2, 0);
        long caughtUp = System.nanoTime();
        alpha.run("echo >srv/data/last; sync srv/data/last");
        alpha.stop(2, StopMode.KILL);
        long killed = System.nanoTime();
        beta.lead(3);
        System.out.printf(
                "| with %d GB: catch-up of 60 MB; promotion and mount | %.2f s; %.2f s |%n",
                gigabytes, (caughtUp - began) / 1e9, (System.nanoTime() - killed) / 1e9);
        assertEquals("600", beta.run("ls srv/data | grep -c '^[0-9]'"));
    }
}
