package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.testsupport.BenchmarkComparison;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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

    /** OpenSSH with the same cipher, and its server on a pipe instead of a port. */
    private static final String SSH =
            """
            ssh-keygen -qt ed25519 -N '' -f key
            [ "$(id -u)" != 0 ] || mkdir -p /run/sshd
            cat > ssh_config <<END
            ProxyCommand /usr/sbin/sshd -i -f /dev/null -h $PWD/key -o StrictModes=no -o AuthorizedKeysFile=$PWD/key.pub
            IdentityFile $PWD/key
            Ciphers aes128-gcm@openssh.com
            UserKnownHostsFile $PWD/known
            StrictHostKeyChecking accept-new
            END
            """;

    @TempDir Path directory;

    private int additions;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void manyFilesAndALargeOneFitIntoASmallHeap() throws Throwable {
        Files.createDirectories(directory.resolve("alpha/site"));
        int port = FreePorts.block(4);
        Trees.sh(directory, SSH);
        Process standby = start("beta", port);
        Process active = null;
        try {
            assertEquals("ready", standby.inputReader().readLine());
            active = start("alpha", port);
            assertEquals("ready", active.inputReader().readLine());
            measureDelay("a small file in a small tree", active);
            measure(
                    "a file of 500 MB",
                    active,
                    added -> Trees.sh(directory, "head -c 500M /dev/urandom > added"));
            measure("20,000 new files of 1 KB", active, FileBenchmarkTest::writeSmallFiles);
            measure("no change among 100,000 files", active, added -> {});
            measureDelay("a small file among 100,000", active);
            Trees.sh(directory, "diff -r -x .understudy alpha/site beta/site");
        } finally {
            standby.destroyForcibly().waitFor();
            if (active != null) {
                active.destroyForcibly().waitFor();
            }
        }
        Trees.sh(directory, "rm -r alpha beta rsync");
    }

    private Process start(String node, int port) throws IOException {
        return TestNode.java(BenchmarkNode.class, directory.resolve(node).toString(), "" + port)
                .redirectError(directory.resolve(node + ".log").toFile())
                .start();
    }

    /** Times single files until the standby's index, which it stores last, has changed too. */
    private void measureDelay(String what, Process active) throws Exception {
        TestNode.sync(active);
        Path index =
                Path.of(Trees.sh(directory, "ls $PWD/beta/file-replication/web/*/index").strip());
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < 21; i++) {
            Thread.sleep(700);
            String name = "site/" + ++additions;
            long size = Files.size(index);
            Files.writeString(directory.resolve("alpha/" + name), "small");
            long began = System.nanoTime();
            while (!Files.exists(directory.resolve("beta/" + name)) || Files.size(index) == size) {
                Thread.sleep(1);
            }
            millis.add((System.nanoTime() - began) / 1_000_000);
        }
        Collections.sort(millis);
        System.out.printf(
                "%s: median %d ms, longest %d ms%n", what, millis.get(10), millis.get(20));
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
     * Both sync each file before they rename it, and the directories at the end.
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
            Trees.sh(
                    directory,
                    "rsync -aAX --fsync -e 'ssh -F ssh_config' --exclude /.understudy alpha/site/ standby:$PWD/rsync; sync -f .");
            seconds.add((ours - began) / 1e9, (System.nanoTime() - ours) / 1e9);
        }
        System.out.println(seconds);
    }
}
