package io.understudy.storage.mirror;

import static io.understudy.storage.mirror.TestMirror.DATA;
import static io.understudy.storage.mirror.TestMirror.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.view.SplitReport.SplitTable;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.core.view.SplitsView.SplitCopyState;
import io.understudy.host.process.Spawner;
import io.understudy.host.process.StopMode;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.compare.ContentComparison;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DifferenceSink;
import io.understudy.storage.replica.StaleEpochException;
import io.understudy.storage.replica.StandbyResult;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two copies on this machine, with the real kernel and the real processes. */
@Tag("full")
@Timeout(120)
class MirrorReplicaTest {

    private static final String MORE = "/srv/more";

    private final Spawner spawner = new Spawner();
    private Path directory;
    private TestMirror alpha;
    private TestMirror beta;

    /**
     * The temporary directory may be in memory, and the account {@code app} differs between the
     * hosts.
     */
    @BeforeEach
    void createPair() throws Exception {
        directory = Files.createTempDirectory(Path.of("target").toRealPath(), "mirror");
        assumeTrue(MirrorImages.obstacle(directory).isEmpty(), "needs root, FUSE and loop devices");
        int port = TestMirror.freePort();
        alpha =
                new TestMirror(
                        spawner,
                        directory,
                        port,
                        "alpha",
                        "127.0.0.1",
                        "app:x:101\\nother:x:102\\n");
        beta =
                new TestMirror(
                        spawner,
                        directory,
                        port,
                        "beta",
                        "127.0.0.2",
                        "app:x:102\\nother:x:101\\n");
        alpha.run(
                "cd srv/data; echo old >kept; ln kept linked; echo x >gone; echo 1 >edited; chown -R 101:101 .; chmod 750 .");
        alpha.beforeMove =
                "cd srv/data; rm -f gone; touch -r edited time; echo 2 >edited; touch -r time edited; rm time";
        alpha.lead(1);
        alpha.beforeMove = ":";
        assertTrue(beta.follow(alpha, 1, 0).seeded());
    }

    @AfterEach
    void removePair() throws IOException {
        Stream.of(alpha, beta).filter(Objects::nonNull).forEach(node -> node.replica.close());
        spawner.close();
        DurableFile.removeTree(directory);
    }

    private void assertEqualAndClean() throws IOException {
        alpha.run("cmp " + alpha.image() + " " + beta.image() + "; e2fsck -fn " + alpha.image());
    }

    /** BIND commits to its journal in this way, and does not load a zone with half a commit. */
    @Test
    void aFailoverShowsAllPagesOfOneFsyncOrNone() throws Exception {
        String writer =
                """
                import itertools, os
                journal = os.open("srv/data/journal", os.O_RDWR)
                os.posix_fadvise(journal, 0, 0, os.POSIX_FADV_DONTNEED)
                os.posix_fadvise(journal, 0, 0, os.POSIX_FADV_RANDOM)
                for number in itertools.count():
                    for page in range(16):
                        os.pwrite(journal, b"%8d\\n" % number, page << 21)
                    os.fdatasync(journal)
                """;
        alpha.run("head -c 32M /dev/zero >srv/data/journal; sync srv/data/journal srv/data");
        for (int epoch = 2; epoch < 10; epoch++) {
            TestMirror active = epoch % 2 == 0 ? alpha : beta;
            TestMirror standby = epoch % 2 == 0 ? beta : alpha;
            active.run("timeout 30 python3 -c '" + writer + "' >/dev/null 2>&1 & sleep 0.5");
            active.signal("KILL");
            active.await(facts -> facts.role() == DatabaseRole.FAILED);
            standby.lead(epoch);
            assertEquals("1", standby.run("tr -d '\\0' <srv/data/journal | uniq | wc -l"));
            active.follow(standby, epoch, 0);
        }
    }

    @Test
    void whatWasSyncedSurvivesAKillWithItsOwnersAndTheFormerPrimaryCatchesUp() throws Exception {
        alpha.run(
                "cd srv/data; echo new >synced; sync synced .; head -c 30M /dev/urandom >unsynced");
        alpha.signal("KILL");
        alpha.await(facts -> facts.role() == DatabaseRole.FAILED);
        beta.lead(2);
        assertEquals(
                "new old 2 750:102:102 2",
                beta.run(
                        "cd srv/data; test ! -e gone; echo $(cat synced kept edited; stat -c %a:%u:%g .; stat -c %h linked)"));
        beta.run("cd srv/data; head -c 40M /dev/urandom >large; touch others; chown 101 others");

        assertEquals(
                new StandbyResult(false, Optional.empty(), Optional.empty()),
                alpha.follow(beta, 2, 0));
        assertTrue(beta.stop(2, StopMode.ORDERLY).standbyHasAll());
        assertEqualAndClean();
        alpha.lead(3);
        assertEquals("101 102", alpha.run("echo $(stat -c %u srv/data/kept srv/data/others)"));
        assertThrows(StaleEpochException.class, () -> alpha.lead(2));
    }

    @Test
    void aSyncWaitsForTheStandbyUntilTheLedgerSaysOtherwise() throws Exception {
        beta.signal("KILL");
        CompletableFuture<Boolean> synced =
                CompletableFuture.supplyAsync(
                        () ->
                                assertDoesNotThrow(
                                        () ->
                                                alpha.attempt("echo >srv/data/x; sync srv/data/x")
                                                        .succeeded()));
        alpha.await(facts -> !facts.standbyAttached());
        assertThrows(TimeoutException.class, () -> synced.get(2, TimeUnit.SECONDS));
        alpha.replica.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
        assertTrue(synced.get());
        assertThrows(
                DatabaseException.class,
                () -> alpha.replica.replicate(new Epoch(1), ReplicationMode.SYNCHRONOUS, LIMIT));
        assertEquals(ReplicationMode.ASYNCHRONOUS, alpha.replica.observe().replication());
    }

    @Test
    void aHangingProcessIsEndedAndItsWritersGetAnError() throws Exception {
        alpha.signal("STOP");
        assertFalse(alpha.attempt("echo >srv/data/x; sync srv/data/x").succeeded());
        alpha.await(facts -> facts.role() == DatabaseRole.FAILED);
    }

    @Test
    void aStopWritesTheFilesThatAreOpenAndRefusesLaterWrites() throws Exception {
        try (FileOutputStream open =
                new FileOutputStream(alpha.place.onHost(DATA + "/open").toFile())) {
            open.write('a');
            assertTrue(alpha.stop(1, StopMode.ORDERLY).standbyHasAll());
            assertThrows(IOException.class, () -> open.write('b'));
        }
        assertEqualAndClean();
        beta.lead(2);
        assertEquals("a", beta.run("cat srv/data/open"));
    }

    @Test
    void aSnapshotKeepsItsMomentWhileWritesGoOn() throws Exception {
        alpha.run("echo before >srv/data/note");
        List<String> seen = new ArrayList<>();
        MirrorSnapshots.Reader reader =
                places -> {
                    alpha.run("echo after | dd of=srv/data/note conv=notrunc,fsync");
                    seen.add(Files.readString(places.apply(DATA).resolve("note")).substring(0, 5));
                };
        for (String moment : List.of("first", "first", "second")) {
            alpha.replica.readSnapshot(moment, reader);
        }
        assertEquals(List.of("befor", "befor", "after"), seen);
    }

    @Test
    void afterAnAcceptedLossTheLoserIsKeptAndCompared() throws Exception {
        beta.stop(1, StopMode.KILL);
        alpha.replica.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
        alpha.run("echo alone >srv/data/lost; sync -f srv/data");
        alpha.stop(1, StopMode.KILL);
        beta.lead(2);
        beta.run("echo changed >srv/data/edited; sync -f srv/data");

        String kept = alpha.follow(beta, 2, 2).aside().orElseThrow();
        SplitTable table =
                alpha.replica
                        .compareSetAside(
                                new SplitCopy("app", "mirror", SplitCopyState.SET_ASIDE, 0L, kept),
                                new Lines())
                        .tables()
                        .get(0);
        assertEquals(
                List.of(
                        "difference,file\n",
                        "only-loser,\"/srv/data/lost\"\n",
                        "changed,\"/srv/data/edited\"\n"),
                table.sample());
        assertEquals(
                "alone",
                alpha.run(
                        "mkdir m; mount -o loop "
                                + kept
                                + "/image m; cat m/files/srv/data/lost; umount m"));
    }

    private record Lines(List<String> lines) implements DifferenceSink {
        Lines() {
            this(new ArrayList<>());
        }

        @Override
        public long rowLimit() {
            return 9;
        }

        @Override
        public void beginTable(String name) {}

        @Override
        public void write(byte[] chunk, boolean startsLine) {
            lines.add(new String(chunk, UTF_8));
        }

        @Override
        public List<String> endTable() {
            return lines;
        }
    }

    @Test
    void aHostThatWasSetBackOrHasLostItsImageIsNoticed() throws Exception {
        Path state = alpha.place.copies().data().resolve("state");
        byte[] earlier = Files.readAllBytes(state);
        alpha.run("echo >srv/data/x");
        alpha.stop(1, StopMode.ORDERLY);
        String position = beta.replica.history().sharedPosition().orElseThrow();
        assertFalse(alpha.replica.history().lacks(position));
        Files.write(state, earlier);
        assertTrue(alpha.replica.history().lacks(position));

        DurableFile.removeTree(alpha.place.root());
        alpha.restart();
        String refusal = assertThrows(DatabaseException.class, () -> alpha.lead(2)).getMessage();
        assertTrue(refusal.contains("has lost the image"), refusal);
    }

    @Test
    void theContentCheckFindsADamagedStandbyAndARebuildRepairsIt() throws Exception {
        ContentComparison.Standby standby =
                (range, digest) -> Optional.of(beta.replica.contents().read(range));
        beta.run("echo damage | dd of=" + beta.image() + " bs=1M seek=900 conv=notrunc,fsync");
        Contents.Range range =
                new Contents.Range(alpha.replica.contents().tables().get(0), "14", "15");
        ContentComparison check =
                new ContentComparison(alpha.replica.contents(), standby, () -> {});
        assertEquals("MiB 900", check.compare(range).detail().toString());
        beta.replica.requestRebuild();
        beta.follow(alpha, 1, 0);
        assertEquals(ContentComparison.Verdict.EQUAL, check.run().verdict());
    }

    @Test
    void aDirectoryDoesNotEnterWhileAnotherProcessWritesThere() throws Exception {
        alpha.stop(1, StopMode.ORDERLY);
        alpha.paths = List.of(MORE);
        String writer = alpha.run("sleep 60 >srv/more/note 2>&1 </dev/null & echo $!");
        try {
            String refusal =
                    assertThrows(DatabaseException.class, () -> alpha.lead(2)).getMessage();
            assertTrue(refusal.contains(writer) && refusal.contains("srv/more/note"), refusal);
            alpha.run("! mountpoint -q srv/more");
        } finally {
            alpha.run("kill " + writer);
        }
        alpha.stop(2, StopMode.ORDERLY);
        alpha.lead(3);
        alpha.run("mountpoint -q srv/more; test -e srv/more/note");
    }

    @Test
    void directoriesEnterAndLeaveWithTheirNewestFiles() throws Exception {
        alpha.run("echo staged >srv/more/note; echo newest >srv/data/kept");
        alpha.replica.stage(new Epoch(1), List.of(MORE));
        alpha.run("echo later >srv/more/note");
        alpha.stop(1, StopMode.ORDERLY);
        alpha.paths = List.of(MORE);
        alpha.lead(2);
        assertEquals(
                "newest later",
                alpha.run(
                        "mountpoint -q srv/more; ! mountpoint -q srv/data; echo $(cat srv/data/kept srv/more/note)"));

        beta.follow(alpha, 2, 0);
        alpha.stop(2, StopMode.ORDERLY);
        beta.paths = alpha.paths;
        beta.lead(3);
        beta.run("echo last >srv/more/note; chown 102 srv/more/note");
        beta.stop(3, StopMode.ORDERLY);
        beta.replica.leaveBehind(true);
        assertEquals(
                "last 102",
                beta.run(
                        "test ! -e srv/more/.understudy/mirrored; echo $(cat srv/more/note; stat -c %u srv/more/note)"));
    }
}
