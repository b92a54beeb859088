package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.testsupport.BenchmarkComparison;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Replicates a large tree between two processes with 32 MB of heap, and times it beside rsync. */
@Tag("slow")
@Tag("campaign")
class FileBenchmarkTest {

    private static final int FILES_PER_RUN = 20_000;

    @TempDir Path directory;

    private int additions;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void manyFilesAndALargeOneFitIntoASmallHeap() throws Throwable {
        Files.createDirectories(directory.resolve("alpha/site"));
        int port = FreePorts.next();
        Process standby = TestNode.startProcess(directory.resolve("beta"), port, 0, "standby");
        Process active = null;
        try {
            assertEquals("ready", standby.inputReader().readLine());
            active = TestNode.startProcess(directory.resolve("alpha"), 0, port, "active");
            assertEquals("ready", active.inputReader().readLine());
            measure("20,000 new files of 1 KB", active, FileBenchmarkTest::writeSmallFiles);
            measure("no change among 100,000 files", active, added -> {});
            measure(
                    "a file of 500 MB",
                    active,
                    added -> Trees.sh(directory, "head -c 500M /dev/urandom > added"));
            Trees.sh(directory, "diff -r -x .understudy alpha/site beta/site");
        } finally {
            standby.destroyForcibly().waitFor();
            if (active != null) {
                active.destroyForcibly().waitFor();
            }
        }
        Trees.sh(directory, "rm -r alpha beta rsync");
    }

    private static void writeSmallFiles(Path tree) throws Exception {
        Random random = new Random(1);
        byte[] content = new byte[1024];
        for (int i = 0; i < FILES_PER_RUN; i++) {
            Path parent = tree.resolve("d" + i / 100);
            if (i % 100 == 0) {
                Files.createDirectories(parent);
            }
            random.nextBytes(content);
            Files.write(parent.resolve("f" + i), content);
        }
    }

    /**
     * rsync syncs once at its end, so unlike ours its files are not safe from a power cut before.
     *
     * @param prepare creates what a run adds to the tree, if anything
     */
    private void measure(String what, Process active, ThrowingConsumer<Path> prepare)
            throws Throwable {
        BenchmarkComparison seconds = new BenchmarkComparison(what + ": seconds", "rsync");
        Path added = directory.resolve("added");
        for (int run = 0; run < BenchmarkComparison.RUNS; run++) {
            prepare.accept(added);
            Trees.sh(directory, "sync -f .; sleep 2");
            long began = System.nanoTime();
            if (Files.exists(added)) {
                Files.move(added, directory.resolve("alpha/site/" + ++additions));
            }
            TestNode.sync(active);
            long ours = System.nanoTime();
            Trees.sh(directory, "rsync -a --exclude /.understudy alpha/site/ rsync; sync -f .");
            seconds.add((ours - began) / 1e9, (System.nanoTime() - ours) / 1e9);
        }
        System.out.println(seconds);
    }
}
