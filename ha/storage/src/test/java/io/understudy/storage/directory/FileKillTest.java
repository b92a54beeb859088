package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills either side with SIGKILL at random moments while files change. */
@Tag("slow")
class FileKillTest {

    private static final int FILES = 400;
    private static final int KILLS = 30;

    @TempDir Path directory;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void theStandbyHoldsOnlyWholeFilesAndEndsUpEqual() throws Exception {
        long seed = Long.getLong("understudy.seed", System.nanoTime());
        System.out.println("-Dunderstudy.seed=" + seed);
        Random random = new Random(seed);
        int port = FreePorts.next();
        Process[] nodes = {start(0, port), start(1, port)};
        Path source = directory.resolve("0/site");
        Path target = directory.resolve("1/site");
        try {
            for (int kill = 0; kill < KILLS; kill++) {
                change(source, random);
                nodes[0].getOutputStream().write('\n');
                nodes[0].getOutputStream().flush();
                awaitTransfer(target);
                Thread.sleep(random.nextInt(400));
                int victim = random.nextInt(2);
                nodes[victim].destroyForcibly().waitFor();
                assertWhole(target);
                nodes[victim] = start(victim, port);
            }
            nodes[0].destroyForcibly().waitFor();
            nodes[0] = start(0, port);
            nodes[0].getOutputStream().write('\n');
            nodes[0].getOutputStream().flush();
            assertEquals("synced", nodes[0].inputReader().readLine());
            Trees.assertEqual(source, target);
            assertEquals("", Trees.sh(target, "ls -A .understudy/staging"));
            assertEquals("", Trees.sh(target, "find .understudy -path '*/set-aside/*' -type f"));
        } finally {
            for (Process node : nodes) {
                node.destroyForcibly().waitFor();
            }
        }
    }

    private Process start(int node, int standbyPort) throws IOException {
        Path data = directory.resolve("" + node);
        Process process =
                node == 0
                        ? TestNode.startProcess(data, 0, standbyPort, "active")
                        : TestNode.startProcess(data, standbyPort, 0, "standby");
        assertEquals("ready", process.inputReader().readLine());
        return process;
    }

    private static void awaitTransfer(Path target) throws InterruptedException {
        for (int i = 0; i < 1000; i++) {
            String[] staged =
                    target.resolve(DirectoryState.MARKER)
                            .resolve(DirectoryState.STAGING)
                            .toFile()
                            .list();
            if (staged != null && staged.length > 0) {
                return;
            }
            Thread.sleep(5);
        }
    }

    /** A file consists of one byte value, which also gives its size. */
    private void change(Path source, Random random) throws IOException {
        for (int i = 0; i < FILES; i++) {
            Path file = file(source, random.nextInt(FILES));
            if (random.nextInt(5) == 0) {
                Files.deleteIfExists(file);
                continue;
            }
            Files.createDirectories(file.getParent());
            Path written = Files.write(directory.resolve("new"), content(1 + random.nextInt(127)));
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static Path file(Path root, int number) {
        return root.resolve(number % 20 + "/" + number);
    }

    private static byte[] content(int value) {
        byte[] bytes = new byte[value * value * 20];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static void assertWhole(Path target) throws IOException {
        for (int i = 0; i < FILES; i++) {
            try {
                byte[] found = Files.readAllBytes(file(target, i));
                assertEquals(-1, Arrays.mismatch(content(found[0]), found), "file " + i);
            } catch (NoSuchFileException notYet) {
                // A missing file is not a partial one.
            }
        }
    }
}
