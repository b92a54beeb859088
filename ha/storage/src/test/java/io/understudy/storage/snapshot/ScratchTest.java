package io.understudy.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing secret outlives its use, even if that was killed. */
class ScratchTest {

    @TempDir Path parent;

    @Test
    void whatAKilledProcessLeftGoesWithTheNextUse() throws Exception {
        Path left = Files.createDirectory(parent.resolve("copying-999999999-1"));
        Files.writeString(left.resolve("pgpass"), "secret");
        Path others = Files.createDirectory(parent.resolve("copying-and-more"));
        try (Scratch first = Scratch.in(parent);
                Scratch second = Scratch.in(parent)) {
            Path secret = first.secret("pgpass", "secret");
            assertEquals(
                    "rw-------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(
                            Files.getPosixFilePermissions(secret.getParent())));
            second.secret("pgpass", "other");
            assertEquals("secret", Files.readString(secret));
        }
        try (Stream<Path> children = Files.list(parent)) {
            assertEquals(List.of(others), children.toList());
        }
    }

    /** After a start several databases are copied at once, and each finds the same leftovers. */
    @Test
    void severalUsesAtOnceRemoveTheSameLeftovers() throws Exception {
        int uses = 4;
        ExecutorService threads = Executors.newFixedThreadPool(uses);
        try {
            for (int round = 0; round < 100; round++) {
                Path left = Files.createDirectory(parent.resolve("copying-999999999-" + round));
                for (int i = 0; i < 20; i++) {
                    Files.createFile(left.resolve("secret" + i));
                }
                CyclicBarrier together = new CyclicBarrier(uses);
                Callable<Void> use =
                        () -> {
                            together.await();
                            Scratch.in(parent).close();
                            return null;
                        };
                for (Future<Void> each : threads.invokeAll(Collections.nCopies(uses, use))) {
                    each.get();
                }
                assertFalse(Files.exists(left));
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
