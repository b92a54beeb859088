package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.lease.Epoch;
import io.understudy.storage.backlog.StandbyBacklog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A clean-up job or a package script has changed the standby's tree. */
class StandbyDamageTest extends FilePair {

    @BeforeEach
    void replicate() throws Exception {
        start(alpha, beta, 1);
        change("mkdir images; echo good > images/logo; echo good > settings");
    }

    @Test
    void theCheckBeforeAPlannedMoveRepairsIt() throws Exception {
        Trees.sh(beta.root, "rm images/logo; echo edit > settings");

        await(alpha, StandbyBacklog.rounds(alpha.files).get(0).mark()::isApplied);

        Trees.assertEqual(alpha.root, beta.root);
        assertEquals("settings=edit", Trees.kept(beta.root, "set-aside"));
    }

    @ParameterizedTest
    @CsvSource({
        "echo edit > settings, settings=good",
        "ln -sf /dev/null settings, settings=good",
        "rm images/logo, images/logo=good",
        "rm -r images, images/logo=good",
        "touch settings, ''"
    })
    void afterAFailoverTheReturningNodeKeepsItsGoodFile(String damage, String kept)
            throws Exception {
        alpha.files.stop();
        Trees.sh(beta.root, damage);
        beta.clockOffset = Duration.ofMinutes(1);

        start(beta, alpha, 2);

        Trees.assertEqual(beta.root, alpha.root);
        assertEquals(kept, Trees.kept(alpha.root, "set-aside"));
    }

    @Test
    void aWriteWhileTheTakeoverReadsTheFileIsNoDamage() throws Exception {
        change("head -c 32M /dev/zero > journal");
        alpha.files.stop();
        Trees.sh(beta.root, "touch journal; sleep 0.1");
        Path journal = beta.root.resolve("journal").toRealPath();

        try (RandomAccessFile service = new RandomAccessFile(journal.toFile(), "rw")) {
            service.seek(service.length() - 1);
            beta.files.serve(new Epoch(2));
            // On a busy host, the read may pass unseen.
            long deadline = System.nanoTime() + Duration.ofSeconds(2).toNanos();
            while (timesOpen(journal) < 2 && System.nanoTime() < deadline) {
                Thread.onSpinWait();
            }
            service.write(1);
        }
        start(beta, alpha, 2);

        Trees.assertEqual(beta.root, alpha.root);
        assertEquals(List.of(), alpha.setAside);
    }

    private static long timesOpen(Path file) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors.filter(one -> isLinkTo(one, file)).count();
        }
    }

    private static boolean isLinkTo(Path link, Path file) {
        try {
            return Files.readSymbolicLink(link).equals(file);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    @Test
    void aStandbyThatTakesOverFromASnapshotReplacesNoFileForGood() throws Exception {
        alpha.files.stop();
        Trees.sh(directory, "cp -a beta snapshot");
        start(alpha, beta, 1);
        change("echo newer > settings");
        alpha.files.stop();
        beta.close();
        Trees.sh(directory, "rm -r beta && mv snapshot beta");
        beta = new TestNode(directory.resolve("beta"), 0);
        beta.peerPort = alpha.port();
        start(beta, alpha, 2);
        assertEquals("settings=newer", Trees.kept(alpha.root, "set-aside"));
    }
}
