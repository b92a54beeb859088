package io.understudy.storage.directory;

import static io.understudy.storage.directory.Trees.sh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.lease.Epoch;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Single files, changes between the rounds, and what a failover leaves behind. */
class FileRecoveryTest extends FilePair {

    private static DirectoryConfiguration path(String path) {
        return new DirectoryConfiguration(path, Duration.ofSeconds(30), List.of());
    }

    private void awaitOnStandby(String path, String content) throws Exception {
        Path file = beta.root.resolve(path);
        await(alpha, () -> Files.exists(file) && Files.readString(file).strip().equals(content));
    }

    @Test
    void singleFilesAreReplicatedAndRestoredWithoutTheirNeighbours() throws Exception {
        sh(alpha.root, "echo 1 > a.conf; echo 2 > b.conf; echo alpha > own; chmod 700 .");
        sh(beta.root, "touch a.conf b.conf; echo beta > own; chmod 755 .");
        for (TestNode node : List.of(alpha, beta)) {
            node.files.configure(List.of(path("site/a.conf"), path("site/b.conf")));
        }
        start(alpha, beta, 1);
        sh(alpha.root, "rm b.conf; sed -i s/1/3/ a.conf");
        sync(alpha);
        assertFalse(Files.exists(beta.root.resolve("b.conf")));
        sh(alpha.root, "echo 4 > b.conf");
        sync(alpha);
        assertEquals("3 4 beta 755", sh(beta.root, "echo $(cat *; stat -c %a .)").strip());

        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        new DirectoryBackup(alpha.root.getParent(), path("site/a.conf"), Clock.systemUTC())
                .write(backup);
        sh(directory, "mkdir new; echo kept > new/own");
        try (RestoredDirectory restored =
                new RestoredDirectory(directory.resolve("new/a.conf"), Clock.systemUTC())) {
            restored.unpack(new ByteArrayInputStream(backup.toByteArray()));
            restored.install();
        }
        assertEquals("3 kept", sh(directory, "echo $(cat new/*)").strip());
    }

    @Test
    void aDirectoryInThePlaceOfAFileIsLeftAlone() throws Exception {
        sh(alpha.root, "echo 1 > a");
        sh(beta.root, "mkdir a; echo kept > a/f");
        for (TestNode node : List.of(alpha, beta)) {
            node.files.configure(List.of(path("site/a")));
        }
        beta.files.follow(new Epoch(1));
        alpha.files.serve(new Epoch(1));
        awaitProblem(beta, "a file on one node");
        assertEquals("f", sh(beta.root, "ls -A a").strip());
    }

    @Test
    void aFailoverHasAPeriodOfLossAndAHandOverHasNone() throws Exception {
        Instant before = Instant.now();
        start(alpha, beta, 1);
        assertFalse(beta.files.missingSince().orElseThrow().isBefore(before));
        assertTrue(alpha.files.handOver(LIMIT));
        assertEquals(Optional.empty(), beta.files.missingSince());
    }

    @Test
    void unsentFilesComeBackOnceWhereTheirPathIsFree() throws Exception {
        sh(beta.root, "echo old > from-before");
        sh(alpha.root, "mkdir d; echo 1 > d/sent");
        start(alpha, beta, 1);
        alpha.files.stop();
        beta.files.prepareTakeover(false);
        sh(alpha.root, "mkdir -m 750 d/new; echo lost > d/new/f; echo alpha > both");
        sh(beta.root, "echo beta > both; rm d/sent");
        start(beta, alpha, 2);

        UnsentFiles from = new UnsentFiles(alpha.root.getParent(), path("site"), Clock.systemUTC());
        UnsentFiles to = new UnsentFiles(beta.root.getParent(), path("site"), Clock.systemUTC());
        Map<String, Boolean> added = new TreeMap<>();
        for (String name : from.list()) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            from.write(name, out);
            to.recover(new ByteArrayInputStream(out.toByteArray()), added::put);
            from.markRecovered(name);
        }
        to.recoverOwn(added::put);
        assertEquals(Map.of(beta.root + "/both", false, beta.root + "/d/new", true), added);
        assertEquals(
                "beta lost 750", sh(beta.root, "echo $(cat both d/*/f; stat -c %a d/new)").strip());
        assertEquals(List.of(), from.list());
    }

    @Test
    void aRenamedFileArrivesAlthoughTheStandbyHadLostIt() throws Exception {
        sh(alpha.root, "echo 1 > a");
        start(alpha, beta, 1);
        sh(beta.root, "rm a");
        sh(alpha.root, "mv a b");
        awaitOnStandby("b", "1");
    }

    @Test
    void moreChangesThanTheWatcherHoldsAllArrive() throws Exception {
        start(alpha, beta, 1);
        change("mkdir -p a/b/c; echo 1 > a/b/c/f; seq 1500 | xargs touch");
    }

    @Test
    void aDirectoryThatIsMovedAwayAndCreatedAgainIsStillWatched() throws Exception {
        sh(alpha.root, "mkdir d");
        FileTree tree = new FileTree(alpha.root, Clock.systemUTC());
        try (ChangeWatcher watcher = new ChangeWatcher(() -> {})) {
            watcher.watch(tree, "");
            watcher.watch(tree, "d");
            sh(alpha.root, "mv d ..; mkdir d");
            await(alpha, () -> watcher.take().contains("d"));
            watcher.watch(tree, "d");
            sh(alpha.root, "touch d/f");
            await(alpha, () -> watcher.take().contains("d/f"));
        }
    }

    @Test
    void randomChangesBetweenRoundsLeaveEqualTrees() throws Exception {
        start(alpha, beta, 1);
        Random random = new Random(87);
        List<String> names = List.of("a", "a.b", "a/a", "a/b", "a/b/c", "b", "b/a");
        List<String> steps =
                List.of(
                        "mkdir -p $(dirname %1$s); echo %3$d > %1$s",
                        "echo %3$d >> %1$s", "mv -T %s %s", "rm -r %s");
        StringBuilder script = new StringBuilder("set +e\n");
        for (int i = 0; i < 80; i++) {
            script.append(
                            steps.get(random.nextInt(steps.size()))
                                    .formatted(
                                            names.get(random.nextInt(names.size())),
                                            names.get(random.nextInt(names.size())),
                                            i))
                    .append("; sleep 0.02\n");
        }
        change(script.toString());
    }
}
