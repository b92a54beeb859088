package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replicates a large tree between two processes with 32 MB of heap, and times it beside rsync. */
@Tag("slow")
@Tag("campaign")
class FileBenchmarkTest {

    private static final int FILES = 100_000;

    @TempDir Path directory;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void manyFilesAndALargeOneFitIntoASmallHeap() throws Exception {
        Path source = Files.createDirectories(directory.resolve("alpha/site"));
        writeSmallFiles(source);
        int port = TestNode.freePort();
        Process standby = TestNode.startProcess(directory.resolve("beta"), port, 0, "standby");
        Process active = null;
        try {
            assertEquals("ready", standby.inputReader().readLine());
            Trees.sh(directory, "sync -f .");
            long began = System.nanoTime();
            active = TestNode.startProcess(directory.resolve("alpha"), 0, port, "active");
            assertEquals("ready", active.inputReader().readLine());
            compare("100,000 files of 1 KB", active, began);
            compare("no change", active, System.nanoTime());
            Trees.sh(directory, "head -c 2G /dev/urandom > large; sync -f .; sleep 2");
            Files.move(directory.resolve("large"), source.resolve("large"));
            compare("a file of 2 GB", active, System.nanoTime());
            Trees.sh(directory, "diff -r -x .understudy alpha/site beta/site");
        } finally {
            standby.destroyForcibly().waitFor();
            if (active != null) {
                active.destroyForcibly().waitFor();
            }
        }
        Trees.sh(directory, "rm -r alpha beta rsync");
    }

    private static void writeSmallFiles(Path source) throws Exception {
        Random random = new Random(1);
        byte[] content = new byte[1024];
        for (int i = 0; i < FILES; i++) {
            Path parent = source.resolve("d" + i / 100);
            if (i % 100 == 0) {
                Files.createDirectory(parent);
            }
            random.nextBytes(content);
            Files.write(parent.resolve("f" + i), content);
        }
    }

    /**
     * rsync syncs once at its end, so unlike ours its files are not safe from a power cut before.
     */
    private void compare(String what, Process active, long began) throws Exception {
        active.getOutputStream().write('\n');
        active.getOutputStream().flush();
        assertEquals("synced", active.inputReader().readLine());
        long ours = System.nanoTime();
        Trees.sh(directory, "rsync -a --exclude /.understudy alpha/site/ rsync; sync -f .");
        System.out.printf(
                "%s: %.1f s; rsync %.1f s%n",
                what, (ours - began) / 1e9, (System.nanoTime() - ours) / 1e9);
    }
}
