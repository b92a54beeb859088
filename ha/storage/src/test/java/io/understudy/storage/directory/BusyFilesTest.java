package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.kept;
import static io.understudy.storage.directory.Trees.sh;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Files that are written while they are read, and files that are excluded. */
class BusyFilesTest extends FilePair {

    private static final int SIZE = 1 << 20;

    private final AtomicLong writes = new AtomicLong();

    private interface Write {
        void apply(long number) throws IOException;
    }

    /** Writes so many times, whenever the active node has read a chunk or begins a pass. */
    private void whileReading(long times, Write write) {
        AtomicLong left = new AtomicLong(times);
        alpha.onProgress =
                () -> {
                    try {
                        if (left.getAndDecrement() > 0) {
                            write.apply(writes.incrementAndGet());
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
    }

    /** Writes a number at both ends of a file, like a database's header and its last page. */
    private void commit(long number, boolean grow) throws IOException {
        try (FileChannel file = FileChannel.open(alpha.root.resolve("db"), WRITE)) {
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, number), 0);
            file.write(
                    ByteBuffer.allocate(Long.BYTES).putLong(0, number),
                    file.size() - (grow ? 0 : Long.BYTES));
        }
    }

    @Test
    void aGrowingFileIsCopiedAndThenOnlyItsRest() throws Exception {
        sh(alpha.root, "head -c %d /dev/urandom > log".formatted(SIZE));
        Path log = alpha.root.resolve("log");
        whileReading(Long.MAX_VALUE, number -> Files.writeString(log, number + "\n", APPEND));
        start(alpha, beta, 1);
        long received = beta.receivedBytes.get();
        for (int round = 0; round < 3; round++) {
            long before = Files.size(log);
            assertTrue(alpha.files.flush(LIMIT));
            assertTrue(Files.mismatch(log, beta.root.resolve("log")) >= before);
        }
        whileReading(0, number -> {});
        change("echo last >> log; chmod 440 log");
        assertTrue(beta.receivedBytes.get() - received < SIZE / 4);
        assertEquals(List.of(), beta.setAside);
        assertEquals(0, beta.endedConnections.get());
    }

    @Test
    void aFileThatGrowsAndChangesIsNotTakenForAppended() throws Exception {
        start(alpha, beta, 1);
        change("echo old > f");
        change("(echo new; echo more) > f");
    }

    @Test
    void aLogIsRotatedByRenamingAndByTruncating() throws Exception {
        start(alpha, beta, 1);
        change("seq 100 > log");
        change("seq 5 >> log; mv log log.1; seq 2 200 > log");
        change("mv log.1 log.2; cp log log.1; : > log");
        change("seq 3 >> log");
        change("seq 3 >> log");
        assertEquals(List.of(), beta.setAside);
    }

    @Test
    void appendingLeavesOtherNamesAndLocalEditsOfTheStandbysFile() throws Exception {
        sh(alpha.root, "echo 1 > a; cp -p a b; echo 1 > edited");
        sh(beta.root, "cp -p %s/a a; ln a b".formatted(alpha.root));
        start(alpha, beta, 1);
        change("echo 2 >> b");
        sh(beta.root, "echo x > edited");
        change("echo 2 >> edited");
        assertEquals("edited=x", kept(beta.root, "set-aside"));
    }

    @Test
    void aFileThatIsRewrittenInPlaceArrivesAsItOnceWas() throws Exception {
        sh(alpha.root, "truncate -s %d db".formatted(SIZE));
        start(alpha, beta, 1);
        for (int times = 1; times < 30; times += 2) {
            boolean grow = times % 4 == 1;
            commit(writes.incrementAndGet(), grow);
            whileReading(times, number -> commit(number, grow));
            sync(alpha);
            whileReading(0, number -> {});
            ByteBuffer copy = ByteBuffer.wrap(Files.readAllBytes(beta.root.resolve("db")));
            assertEquals(copy.getLong(0), copy.getLong(copy.limit() - Long.BYTES));
        }
    }

    @Test
    void aFileThatNeverRestsIsNamedUntilItIsExcluded() throws Exception {
        start(alpha, beta, 1);
        sh(alpha.root, "truncate -s 16 db");
        whileReading(Long.MAX_VALUE, number -> commit(number, false));
        sh(alpha.root, "echo 1 > other");
        awaitProblem(alpha, "site/db changes whenever it is read");
        assertFalse(alpha.files.flush(Duration.ofSeconds(5)));
        assertEquals("1", sh(beta.root, "cat other"));

        alpha.exclude("db");
        sync(alpha);
        assertTrue(facts(alpha).problem().isEmpty());
    }

    @Test
    void excludedFilesStayAsTheyAreOnBothNodes() throws Exception {
        start(alpha, beta, 1);
        change("mkdir cache; echo 1 > cache/f; echo 1 > a.log");
        alpha.exclude("*.log", "/cache/");
        sync(alpha);
        sh(beta.root, "echo own > own.log");
        sh(
                alpha.root,
                "rm -r cache; echo 2 > a.log; mkdir -p d/cache; echo 2 | tee d/b.log d/cache/f");
        start(alpha, beta, 2);
        assertEquals(
                "a.log:1 cache/f:1 d/cache/f:2 own.log:own",
                sh(beta.root, "grep -r '' * | sort | xargs"));
        assertEquals(List.of(), beta.setAside);

        alpha.exclude();
        change("");
        assertEquals("a.log=1 cache/f=1 own.log=own", kept(beta.root, "set-aside"));
    }
}
