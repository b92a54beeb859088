package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.kept;
import static io.understudy.storage.directory.Trees.sh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.lease.Epoch;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two nodes in one process; find and sha256sum compare their trees. */
class ReplicatedFilesTest extends FilePair {

    @Test
    void copiesContentsModesTimesAndLinks() throws Exception {
        assertFalse(facts(alpha).current());
        start(alpha, beta, 1);
        change(
                """
                mkdir -p a/b a.b empty; echo one > a/b/f; echo two > a.b/f; : > a-
                head -c 1000000 /dev/urandom > large; ln large hard; mkfifo pipe
                chmod 4750 a/b/f; chmod 2775 a; chmod 750 .; touch -d '2001-02-03 04:05:06.7' large
                ln -s a/b/ relative; ln -s /nowhere dangling
                if [ "$(id -u)" = 0 ]; then chown nobody a.b/f; chown -h 54321:54321 relative; fi
                """);
        assertTrue(facts(alpha).current());
        assertEquals(11, facts(alpha).entries());
        change("chmod 600 large; touch a-; chmod 700 empty; ln -sfn a.b relative; mv a c");
        assertEquals(List.of(), beta.setAside);
    }

    @Test
    void keepsNamesThatAreNotValidInAnyLocale() throws Exception {
        start(alpha, beta, 1);
        change(
                """
                gbk=$(printf '\\304\\343\\272\\303'); latin=$(printf 'caf\\351'); utf=$(printf '\\346\\227\\245')
                mkdir "$gbk" "$utf"; echo 1 > "$gbk/$latin"; echo 2 > "$(printf 'caf\\350')"
                echo 3 > "$utf/%41 ?#\\\\"; echo 4 > "$(printf 'new\\nline')"
                ln -s "../$gbk/$latin" "$utf/link"; ln -s "/$latin/" absolute
                """);
        change("rm -r \"$(printf '\\304\\343\\272\\303')\"");
        assertEquals(List.of(), beta.setAside);
    }

    @Test
    void sendsAChangeThatKeepsSizeAndModificationTime() throws Exception {
        start(alpha, beta, 1);
        change("echo old > f; touch -d 2020-01-01 f");
        change("echo new > f; touch -d 2020-01-01 f");
    }

    @Test
    void sendsAWriteThroughMmapThatChangesNoTime() throws Exception {
        MappedByteBuffer mapped = map(alpha.root.resolve("f"));
        mapped.put(0, (byte) 1);
        alpha.clockOffset = Duration.ofMinutes(1);
        start(alpha, beta, 1);
        for (byte value = 2; value < 5; value++) {
            // Lets the kernel's clock tick, as it has when a file is a minute old.
            Thread.sleep(20);
            mapped.put(1, value);
            change("");
        }
    }

    @Test
    void sendsAWriteThroughAMappingThatHasEndedOnTmpfs() throws Exception {
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "understudy-files");
        try (TestNode active = new TestNode(memory, 0)) {
            active.peerPort = beta.port();
            active.clockOffset = Duration.ofMinutes(1);
            sh(active.root, "truncate -s 8 f");
            start(active, beta, 1);
            Process writer = TestNode.java(MappedWriter.class, active.root + "/f").start();
            assertEquals(0, writer.waitFor());
            sync(active);
            assertEquals(1, Files.readAllBytes(beta.root.resolve("f"))[0]);
        } finally {
            sh(directory, "rm -rf " + memory + " || rm -rf " + memory);
        }
    }

    /** Reads before it writes, which changes no time on tmpfs. */
    static final class MappedWriter {
        public static void main(String[] arguments) throws IOException {
            MappedByteBuffer mapped = map(Path.of(arguments[0]));
            mapped.put(0, (byte) (mapped.get(0) + 1));
        }
    }

    private static MappedByteBuffer map(Path path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            return file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 8);
        }
    }

    @Test
    void replacesEachKindOfEntryByEachOther() throws Exception {
        start(alpha, beta, 1);
        change("echo 1 > a; mkdir -p b/c; echo 2 > b/c/f; ln -s a c");
        change("rm -r a b c; mkdir a; echo 3 > a/f; ln -s a b; echo 4 > c");
        change("rm -r a b c; echo 5 > a; mkdir b; echo 6 > b/f; ln -s b c");
    }

    @Test
    void keepsDeletedFilesForADay() throws Exception {
        start(alpha, beta, 1);
        change("mkdir -p d/e; echo one > d/e/f; echo two > g");
        change("rm -r d g");
        assertEquals("d/e/f=one g=two", kept(beta.root, "deleted"));

        beta.clockOffset = Duration.ofHours(23);
        start(alpha, beta, 2);
        assertEquals("d/e/f=one g=two", kept(beta.root, "deleted"));
        beta.clockOffset = Duration.ofHours(25);
        start(alpha, beta, 3);
        assertEquals("", kept(beta.root, "deleted"));
    }

    @Test
    void setsAsideWhatAStandbyHadBeforeUnlessItIsEqual() throws Exception {
        sh(alpha.root, "echo same > same; echo new > differs");
        sh(beta.root, "echo same > same; echo old > differs; mkdir d; echo own > d/own");
        start(alpha, beta, 1);
        Trees.assertEqual(alpha.root, beta.root);
        assertEquals("d/own=own differs=old", kept(beta.root, "set-aside"));
        assertEquals(1, beta.setAside.size());
    }

    @Test
    void setsAsideOnlyTheUnsentFilesOfAReturningNode() throws Exception {
        start(alpha, beta, 1);
        change("echo 1 > edited; echo 1 > later; echo 1 > removed");
        alpha.files.stop();
        sh(alpha.root, "echo unsent > edited; echo unsent > new");
        beta.files.serve(new Epoch(2));
        // Appends: a truncation during the takeover's check can look like an edit on the standby.
        sh(beta.root, "echo 2 >> later; rm removed");

        start(beta, alpha, 2);
        Trees.assertEqual(beta.root, alpha.root);
        assertEquals("edited=unsent new=unsent", kept(alpha.root, "set-aside"));
        assertEquals("removed=1", kept(alpha.root, "deleted"));
    }

    @Test
    void setsAsideAnEditOnTheStandby() throws Exception {
        start(alpha, beta, 1);
        change("echo 1 > replaced; echo 1 > deleted; echo 1 > touched; mkdir d; echo 1 > d/f");
        sh(beta.root, "for f in replaced deleted touched; do echo edit > $f; done; rm -r d");
        change("echo 2 > replaced; rm deleted; chmod 600 touched; echo 2 > d/g");
        assertEquals("deleted=edit replaced=edit touched=edit", kept(beta.root, "set-aside"));
    }

    @Test
    void neverFollowsALinkOutOfTheTree() throws Exception {
        sh(directory, "mkdir outside; echo secret > outside/f");
        start(alpha, beta, 1);
        change("mkdir d; echo 1 > d/f; ln -s ../../outside out");
        sh(beta.root, "rm -r d; ln -s ../../outside d");
        change("echo 2 > d/f; echo 2 > d/g");
        change("rm -r d; ln -s ../../outside d");
        assertEquals("f:secret", sh(directory.resolve("outside"), "grep -r ''"));
    }

    @Test
    void anUnmountedSourceDeletesNothingAndCannotBeServed() throws Exception {
        start(alpha, beta, 1);
        change("echo kept > f");
        sh(alpha.root.getParent(), "mv site mounted; mkdir site");
        awaitProblem(alpha, "is missing its marker");
        assertFalse(alpha.files.flush(LIMIT));
        assertThrows(IOException.class, () -> alpha.files.prepareTakeover(false));
        assertEquals("kept", sh(beta.root, "cat f"));

        sh(alpha.root.getParent(), "rmdir site; mv mounted site");
        change("echo more > g");
        assertTrue(facts(alpha).problem().isEmpty());
    }

    @Test
    void acceptingAnEmptySourceSetsTheStandbysFilesAside() throws Exception {
        start(alpha, beta, 1);
        change("echo kept > f");
        sh(alpha.root.getParent(), "mv site lost; mkdir site");
        awaitProblem(alpha, "mkdir -p " + alpha.root + "/.understudy");
        change("mkdir -p .understudy");
        assertEquals("f=kept", kept(beta.root, "set-aside"));
    }

    @Test
    void anUnmountedStandbyIsNotWrittenTo() throws Exception {
        start(alpha, beta, 1);
        sh(beta.root.getParent(), "mv site mounted; mkdir site");
        sh(alpha.root, "echo 1 > f");
        awaitProblem(beta, "is missing its marker");
        assertFalse(alpha.files.flush(LIMIT));
        assertEquals("", sh(beta.root, "ls -A"));
    }

    @Test
    void aRebuiltNodeDoesNotServeAnEmptyDirectory() throws Exception {
        assertThrows(IOException.class, () -> alpha.files.prepareTakeover(false));
        sh(alpha.root, "echo restored > f");
        alpha.files.prepareTakeover(false);
    }

    @Test
    void refusesAnOlderEpochAndEverythingWhileItServes() throws Exception {
        start(alpha, beta, 1);
        change("echo 1 > f");
        for (Runnable later :
                List.<Runnable>of(
                        () -> beta.files.follow(new Epoch(2)),
                        () -> beta.files.serve(new Epoch(2)))) {
            later.run();
            sh(alpha.root, "echo stale > f");
            assertFalse(alpha.files.flush(LIMIT));
            int before = beta.endedConnections.get();
            await(alpha, () -> beta.endedConnections.get() >= before + 2);
            assertFalse(facts(alpha).connected());
            assertEquals("1", sh(beta.root, "cat f"));
        }
    }

    @Test
    void namesAFileForWhichTheStandbyHasNoRoom() throws Exception {
        start(alpha, beta, 1);
        long free = Files.getFileStore(beta.root).getUsableSpace();
        sh(alpha.root, "truncate -s %d sparse".formatted(free + (1L << 30)));
        awaitProblem(beta, "no room for " + beta.root.toRealPath() + "/sparse");
        change("rm sparse; echo 1 > f");
    }
}
