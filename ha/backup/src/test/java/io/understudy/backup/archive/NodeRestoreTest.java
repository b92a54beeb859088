package io.understudy.backup.archive;

import static io.understudy.cluster.testing.Eventually.eventually;
import static io.understudy.cluster.testing.Eventually.result;
import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static io.understudy.cluster.testing.TestNodes.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.restore.HostRestore;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.EventView;
import io.understudy.storage.restore.RestoreOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores beta, the standby, and starts real members on the result. */
class NodeRestoreTest {

    private final TestArchive archive = new TestArchive();
    private final List<Peering> members = new ArrayList<>();

    @TempDir private Path directory;
    private NodeRestore.Target target;

    @BeforeEach
    void chooseTarget() throws IOException {
        target =
                new NodeRestore.Target(
                        directory.resolve("etc/node.properties"),
                        directory.resolve("etc/secret"),
                        Files.createDirectory(directory.resolve("beta")));
    }

    @AfterEach
    void stop() {
        members.forEach(Peering::close);
    }

    private void restore(byte[] bytes, NodeRestore.Recovery recovery, String... map)
            throws IOException {
        try (ArchiveReader reader = TestArchive.open(bytes)) {
            RestorePlan plan = new RestorePlan(reader.manifest(), List.of(map), Map.of());
            new NodeRestore(target, recovery)
                    .restore(reader, plan, plan.hosts().get(1), Clock.systemUTC());
        }
    }

    private void restore(String... map) throws IOException {
        restore(archive.write(), NodeRestoreTest::store, map);
    }

    private static PreparedStore store(Store store, InputStream content, Path data)
            throws IOException {
        Files.copy(
                content,
                Files.createDirectories(data.resolve(store.entry()).resolve("data"))
                        .resolve("content"));
        return () -> {};
    }

    private PreparedStore unpackForReal(Store store, InputStream content, Path data)
            throws IOException {
        RestoreOptions options =
                new RestoreOptions(
                        ".restored",
                        Optional.empty(),
                        Optional.empty(),
                        data.resolve("cache"),
                        Optional.empty());
        return new HostRestore(
                        new RestorePlan(archive.manifest(), List.of(), Map.of()),
                        BETA,
                        options,
                        Optional.empty(),
                        Clock.systemUTC(),
                        note -> {})
                .unpack(store, content, data);
    }

    private Peering start(NodeName name, Secret secret) throws IOException {
        Peering member =
                new Peering(
                        archive.nodes.node(name),
                        directory.resolve(name.value()),
                        secret,
                        "0.3.0",
                        Timers.FAST,
                        alarm -> {});
        members.add(member);
        member.start();
        return member;
    }

    private static String refusal(Executable action) {
        return assertThrows(BackupException.class, action).phrase().key();
    }

    private void assertNothingWritten() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            assertEquals(List.of(directory, target.data()), all.toList());
        }
    }

    @Test
    void newMembersLearnLedgerDocumentsAndEventsFromTheRestoredNode() throws IOException {
        EventView old =
                new EventView(
                        41, "2026-03-01T02:00:00Z", "alpha", null, "INFO", "X", Map.of(), "Old.");
        archive.logs.put("events/events-0000000000000000041.jsonl", PeerJson.lines(List.of(old)));
        restore("192.0.2.10=192.0.2.20");
        Secret secret = Secret.load(target.secretFile());
        Peering beta = start(BETA, secret);
        Peering alpha = start(ALPHA, secret);
        Peering witness = start(WITNESS, secret);
        eventually("the new disks vote", () -> alpha.hasVoted() && witness.hasVoted());
        alpha.events().append(null, "INFO", "NODE_STARTED", Map.of(), "Started.");
        eventually(
                "alpha has learned everything",
                () ->
                        alpha.configuration().current().isPresent()
                                && alpha.people().current().isPresent()
                                && alpha.events().last() == 43);
        assertEquals(
                List.of("X", "CLUSTER_RESTORED", "NODE_STARTED"),
                alpha.events().after(0, 10).stream().map(EventView::code).toList());
        assertEquals("the accounts", alpha.people().current().orElseThrow().text());
        assertEquals(
                TestArchive.GROUPS.replace("192.0.2.10/", "192.0.2.20/"),
                alpha.configuration().current().orElseThrow().text());
        assertFalse(Files.exists(target.data().resolve("holds/current.json")));

        beta.close();
        LedgerEntry entry = result(alpha.ledger().read(InstanceName.of("nms"))).orElseThrow();
        assertFalse(entry.mayServe(ALPHA, true), "the empty home node must not serve");
        assertTrue(entry.mayServe(BETA, true));
        assertTrue(entry.epoch().value() > 7);
    }

    @Test
    void anOldMemberCannotCallTheRestoredNode() throws IOException {
        restore();
        start(BETA, Secret.load(target.secretFile()));
        Secret old = Secret.of(TestArchive.bytes(archive.secret));
        try (PeerClient client = new PeerClient(archive.nodes.node(ALPHA), old, "0.3.0")) {
            Duration limit = Duration.ofSeconds(10);
            PeerException refused =
                    assertThrows(
                            PeerException.class,
                            () ->
                                    result(
                                            client.call(
                                                    BETA,
                                                    PeerEndpoint.call(
                                                            "/ledger/keys",
                                                            Object.class,
                                                            Map.class),
                                                    null,
                                                    limit)));
            assertEquals(PeerException.Kind.NOT_AUTHENTIC, refused.kind());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void storedDataKeepsItsKeys(boolean singleLine) throws IOException {
        if (singleLine) {
            archive.secret = "a secret of an early release, on a single line\r\n";
        }
        restore();
        Secret old = Secret.of(TestArchive.bytes(archive.secret));
        Secret renewed = Secret.load(target.secretFile());
        assertEquals(old.ofNodes().deriveHex("data"), renewed.ofNodes().deriveHex("data"));
        assertNotEquals(old.deriveHex("members"), renewed.deriveHex("members"));
    }

    @Test
    void addressesAreReplacedWholeAndInOnePass() throws IOException {
        Path settings = directory.resolve("etc/radius.properties");
        archive.files =
                List.of(
                        HostFile.of(
                                settings.toString(),
                                "rw-r-----",
                                TestArchive.bytes(
                                        "a=127.81.2.1:5432,127.81.2.2:5432,127.81.2.11")));
        restore("127.81.2.1=127.81.2.2", "127.81.2.2 ＝ 127.81.2.1");
        assertEquals("a=127.81.2.2:5432,127.81.2.1:5432,127.81.2.11", Files.readString(settings));
        assertEquals("127.81.2.1", SavedFile.node(target.nodeFile(), Map.of()).orThrow().address());
    }

    @ParameterizedTest
    @CsvSource({
        "127.81.2.1, backup.map-invalid",
        "127.81.2.1=127.81.2.300, backup.map-invalid",
        "127.81.2.9=127.81.2.8, backup.map-unused",
        "127.81.2.1=127.81.2.2, backup.result-invalid",
        "nms=other, backup.map-renames",
        "witness=third, backup.map-renames"
    })
    void aBadReplacementIsRefused(String map, String cause) throws IOException {
        assertEquals(cause, refusal(() -> restore(map)));
        assertNothingWritten();
    }

    @Test
    void aTruncatedArchiveLeavesNothingBehind() throws IOException {
        byte[] log = new byte[300_000];
        new Random(1).nextBytes(log);
        archive.logs.put("audit/beta/1.jsonl", log);
        byte[] cut = Arrays.copyOf(archive.write(), 250_000);
        assertEquals("heard.backup-truncated", refusal(() -> restore(cut, NodeRestoreTest::store)));
        assertNothingWritten();
    }

    @Test
    void aDatabaseThatDoesNotFitLeavesNothingBehind() throws IOException {
        archive.databaseBytes = 1L << 55;
        assertEquals(
                "heard.backup-no-space",
                refusal(() -> restore(archive.write(), this::unpackForReal)));
        assertNothingWritten();
    }

    @Test
    void existingDataIsNeverReplaced() throws IOException {
        restore();
        String secret = Files.readString(target.secretFile());
        assertEquals("backup.occupied", refusal(this::restore));
        assertEquals(secret, Files.readString(target.secretFile()));
        Files.delete(target.nodeFile());
        Files.delete(target.secretFile());
        assertEquals("backup.occupied", refusal(this::restore));
    }

    @Test
    void aKilledRestoreCanBeRepeatedUnlessTheNodeHasRunSince() throws IOException {
        byte[] bytes = archive.write();
        NodeRestore.Recovery killed =
                (database, content, data) -> {
                    throw new InternalError("killed");
                };
        assertThrows(InternalError.class, () -> restore(bytes, killed));
        assertFalse(Files.exists(target.nodeFile()));
        Path member = Files.createDirectory(target.data().resolve("member"));
        assertEquals("backup.occupied", refusal(this::restore));
        Files.delete(member);
        restore();
        assertTrue(Files.exists(target.data().resolve("databases/nms/nms/data/content")));
    }

    @Test
    void theOtherNodesAuditLogIsKeptApart() throws IOException {
        archive.logs.put("audit/alpha/1.jsonl", TestArchive.bytes("of alpha"));
        archive.logs.put("audit/beta/1.jsonl", TestArchive.bytes("of beta"));
        restore();
        Path audit = target.data().resolve("audit");
        assertEquals("of beta", Files.readString(audit.resolve("1.jsonl")));
        assertEquals(
                "of alpha", Files.readString(audit.resolve("restored/alpha-archive-1/1.jsonl")));
    }

    @Test
    void aStandaloneInstanceIsRestoredOnItsOwnNodeAfterThatHasJoined() throws IOException {
        restore();
        assertFalse(Files.exists(target.data().resolve(TestArchive.LAB.entry())));
        RestoreRecord record = RestoreRecord.read(target.data()).orElseThrow();
        assertEquals(
                List.of("restore.json"),
                record.filesFor("witness").stream().map(HostFile::path).toList());
        Path alpha = directory.resolve("alpha");
        for (HostFile file : record.filesFor("alpha")) {
            file.install(alpha);
        }
        try (ArchiveReader reader = TestArchive.open(archive.write())) {
            new NodeRestore(new NodeRestore.Target(alpha, alpha, alpha), NodeRestoreTest::store)
                    .restoreDatabases(reader, RestoreRecord.read(alpha).orElseThrow());
        }
        assertEquals("old token\n", Files.readString(alpha.resolve("token")));
        assertTrue(Files.exists(alpha.resolve("databases/lab/lab/data/content")));
        assertFalse(Files.exists(alpha.resolve(TestArchive.NMS.entry())));
    }
}
