package io.understudy.backup.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.api.ClusterBackups.Download;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.backup.restore.RestoredDatabase;
import io.understudy.backup.restore.SavedLog;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.ClusterBackupView.BackupStorage;
import io.understudy.host.rclone.S3Bucket;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.process.Command;
import io.understudy.os.process.ProgramSearch;
import io.understudy.os.threads.Threads;
import io.understudy.storage.contract.BundledPair;
import io.understudy.storage.directory.RestoredDirectory;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incremental backups of two nodes through rclone, by a simulated clock. */
@Tag("servers")
@Tag("full")
class OffSiteBackupTest {
    private static final Passphrase PASSPHRASE = Passphrase.of("correct horse battery");
    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final String RCLONE = "[vault]\ntype = local\n";
    private static final int MIB = 1 << 20;
    private static final String ROWS = "SELECT md5(string_agg(note, '' ORDER BY id)) FROM notes";

    private final BackupTestNode.Shared shared = new BackupTestNode.Shared();
    private final ResourceStack resources = new ResourceStack();
    private final Random random = new Random(90);
    @TempDir private Path directory;
    private Path site;
    private Path vault;
    private String remote;
    private String rclone = RCLONE;
    private BackupTestNode alpha;
    private BackupTestNode beta;

    @BeforeEach
    void start() throws IOException {
        Assumptions.assumeFalse(
                ProgramSearch.ofPath().all("rclone").isEmpty(),
                "there is no rclone; run bin/install-test-tools");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        site = Files.createDirectories(directory.resolve("site/.understudy")).getParent();
        vault = Files.createDirectory(directory.resolve("vault"));
        remote = "vault:" + vault;
        shared.groups =
                YamlDocument.groups(
                                "{ group: campus, nodes: [alpha, beta], instances: [{ name: shop, databases: [{ name: app, engine: postgresql }], files: [{ path: %s }] }] }"
                                        .formatted(site),
                                ValidationContext.unknown())
                        .orThrow();
        alpha = resources.add(new BackupTestNode(LoopbackNode.ALPHA, directory, shared));
        beta = resources.add(new BackupTestNode(LoopbackNode.BETA, directory, shared));
        BackupTestNode witness =
                resources.add(new BackupTestNode(NodeName.of("witness"), directory, shared));
        await().atMost(LIMIT)
                .until(
                        () ->
                                Stream.of(alpha, beta, witness)
                                        .allMatch(node -> node.peering.hasVoted()));
    }

    @AfterEach
    void stop() {
        resources.close();
    }

    private void schedule(int keep, boolean pointInTime, BackupStorage storage) throws Exception {
        BackupSchedule set =
                alpha.backups.changeSchedule(
                        new BackupScheduleChange(
                                "02:30",
                                null,
                                keep,
                                PASSPHRASE.reveal(),
                                remote,
                                rclone,
                                null,
                                pointInTime,
                                null,
                                "off",
                                null,
                                storage),
                        "ann");
        await().atMost(LIMIT).until(() -> beta.backups.schedule().equals(set));
    }

    private void write(String name, int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        Files.write(site.resolve(name), bytes);
    }

    private static String checksums(Path root) {
        return Command.of("sh", "-c", "cd \"$0\" && md5sum *", root.toString())
                .output(LIMIT)
                .orElseThrow();
    }

    private BackupArchive night(BackupTestNode node) {
        shared.now = shared.now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(27));
        node.tick();
        ClusterBackupView status = node.backups.status(Locale.ROOT);
        assertEquals(BackupState.OK, status.state(), status.message());
        assertEquals(shared.now.toString(), status.lastSuccess().started());
        return await().atMost(LIMIT)
                .until(
                        () -> {
                            node.backups.tick();
                            return node.backups.archives().offSite().stream()
                                    .filter(
                                            one ->
                                                    one.name()
                                                            .equals(status.lastSuccess().archive()))
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private static List<Path> files(Path root, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    private void awaitSavedLog() {
        Instant wanted = shared.now.plusSeconds(1);
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(400))
                .untilAsserted(
                        () -> {
                            shared.now = shared.now.plusSeconds(56);
                            alpha.backups.tick();
                            beta.backups.tick();
                            ClusterBackupView status = alpha.backups.status(Locale.ROOT);
                            assertTrue(
                                    status.stores().get(0).windows().stream()
                                            .anyMatch(
                                                    window ->
                                                            Instant.parse(window.to())
                                                                    .isAfter(wanted)),
                                    status::toString);
                        });
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void afterThirtyDaysWithFailoversEveryKeptBackupRestoresEqual() throws Exception {
        Map<String, List<String>> expected = new HashMap<>();
        List<String> newest;
        long sent = 0;
        try (BundledPair pair = new BundledPair(directory.resolve("pair"))) {
            shared.active = Optional.of(LoopbackNode.ALPHA);
            shared.replicas = pair::backups;
            pair.sql(
                    "CREATE TABLE notes AS SELECT id, md5(id::text) AS note FROM generate_series(1, 50000) id");
            write("large", 20 * MIB);
            schedule(1, true, new BackupStorage(null, null, 4, 4, 2, null, null));
            Instant first = shared.now;
            for (int day : new int[] {1, 2, 9, 14, 15, 21, 23, 27, 28, 29, 30, 31}) {
                shared.now =
                        first.plus(Duration.ofDays(day - 1))
                                .plus(Duration.ofHours(day == 1 ? 0 : 12));
                pair.sql("UPDATE notes SET note = md5(note) WHERE id / 500 = " + day);
                write("file-" + random.nextInt(8), random.nextInt(200_000));
                Files.deleteIfExists(site.resolve("file-" + random.nextInt(8)));
                if (day % 7 == 2) {
                    shared.active = Optional.of(pair.failOver());
                }
                List<String> state = List.of(pair.sql(ROWS).get(0), checksums(site));
                shared.peerHeard = day % 5 != 0;
                BackupArchive archive = night(shared.peerHeard ? alpha : beta);
                shared.peerHeard = true;
                // Packs are renewed after 7 to 15 days.
                sent += archive.addedBytes();
                assertTrue(sent < archive.bytes() * (2 + day / 4.0), archive::toString);
                expected.put(archive.name(), state);
                awaitSavedLog();
            }
            pair.sql("DELETE FROM notes WHERE id < 9");
            newest = pair.sql(ROWS);
            awaitSavedLog();
            assertFalse(
                    Stream.of(alpha, beta)
                            .anyMatch(node -> node.events.toString().contains("WARNING")),
                    alpha.events + " " + beta.events);
            resources.close();
        }
        for (String lost : List.of("pair", "alpha", "beta", "site")) {
            DurableFile.removeTree(directory.resolve(lost));
        }
        RcloneRepository target =
                resources.add(
                        new RcloneRepository(
                                "vault:" + vault, RCLONE, directory.resolve("scratch")));
        RepositoryIndex index = target.index();
        assertEquals(
                List.of("04-01", "03-31", "03-30", "03-29", "03-28", "03-22", "03-15"),
                index.newest().stream()
                        .map(one -> one.created().toString().substring(5, 10))
                        .toList());
        for (ArchiveName archive : index.newest()) {
            assertEquals(
                    expected.get(archive.toString()),
                    restore(target, archive, Optional.empty()),
                    archive.toString());
        }
        RestorePoint acrossAFailover =
                RestorePoint.choose(
                        index, index.newest().get(3)::equals, any -> true, Optional.empty());
        assertEquals(
                newest.get(0),
                restore(
                                target,
                                acrossAFailover.archive(),
                                Optional.of(new SavedLog(target, acrossAFailover, PASSPHRASE)))
                        .get(0));
        assertTrue(
                index.pieces().stream()
                        .noneMatch(
                                piece ->
                                        piece.time()
                                                .isBefore(Instant.parse("2026-03-27T00:00:00Z"))));
    }

    private List<String> restore(Repository target, ArchiveName archive, Optional<SavedLog> logs)
            throws Exception {
        Path host = Files.createDirectory(directory.resolve("host-" + UUID.randomUUID()));
        InstanceConfiguration instance = shared.groups.get(0).instances().get(0);
        try (ArchiveReader reader =
                        new PackedArchives(target, host)
                                .open(target.open(archive.toString()), PASSPHRASE);
                RestoredDatabase database =
                        new RestoredDatabase(
                                DatabasePlace.offline(
                                        instance.name(),
                                        instance.databases().get(0),
                                        LoopbackNode.ALPHA,
                                        host,
                                        purpose -> "new"),
                                new RestoreOptions(
                                        ".restored",
                                        Optional.empty(),
                                        Optional.of(BundledPair.programs()),
                                        host,
                                        Optional.empty()),
                                logs);
                RestoredDirectory files =
                        new RestoredDirectory(host.resolve("site"), Clock.systemUTC())) {
            reader.read(
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store store, InputStream content) throws IOException {
                            if (store.name().equals("app")) {
                                database.unpack(content);
                            } else {
                                files.unpack(content);
                            }
                        }
                    });
            files.install();
            database.recover();
            RestoredCopy.Login login = database.open(0);
            try (Connection connection =
                    DriverManager.getConnection(
                            "jdbc:postgresql://127.0.0.1:" + login.port() + "/app",
                            login.user(),
                            login.password())) {
                return List.of(
                        Sql.column(connection, ROWS).get(0), checksums(host.resolve("site")));
            }
        }
    }

    @Test
    void withoutALocalCopyTheOtherNodeResumesAKilledUpload() throws Exception {
        write("large", 30 * MIB);
        schedule(0, false, new BackupStorage(null, "24", null, null, null, null, null));
        assertEquals(7, alpha.backups.schedule().offSiteKeep());
        shared.now = shared.now.plus(Duration.ofHours(2));
        CompletableFuture<Void> running = CompletableFuture.runAsync(alpha::tick);
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(
                        () ->
                                files(vault, "").stream()
                                                .filter(file -> file.toString().contains(".pack"))
                                                .count()
                                        == 2);
        List<ProcessHandle> uploads =
                ProcessHandle.current()
                        .descendants()
                        .filter(
                                process ->
                                        process.info()
                                                .commandLine()
                                                .orElse("")
                                                .contains("--bwlimit=2929k copy"))
                        .toList();
        assertEquals(1, uploads.size());
        uploads.get(0).destroyForcibly();
        running.get();
        alpha.close();
        shared.peerHeard = false;
        BackupArchive resumed = night(beta);
        assertTrue(resumed.addedBytes() < 15 * MIB, resumed::toString);
        assertEquals(2, files(vault, ".pack").size());
        assertEquals(List.of(), files(beta.data, ".pack"));
        assertNull(beta.backups.verify(resumed.name(), null, "ann").error());
    }

    @Test
    void aLostPackIsAnAlarmUntilTheNextBackupHasRepairedIt() throws Exception {
        write("a", MIB);
        schedule(3, false, null);
        night(alpha);
        Path pack = files(vault, ".pack").get(0);
        Files.delete(pack);
        shared.now = shared.now.plus(Duration.ofHours(2));
        await().atMost(LIMIT)
                .until(
                        () -> {
                            beta.backups.tick();
                            return beta.backups
                                    .faults()
                                    .toString()
                                    .contains(pack.getFileName().toString());
                        });
        assertTrue(
                beta.backups
                        .status(Locale.ROOT)
                        .problems()
                        .toString()
                        .contains("missing or damaged"));
        assertNull(night(alpha).damagedFile());
        assertTrue(alpha.events.contains("WARNING CLUSTER_BACKUP_DAMAGED"));
        assertNull(alpha.backups.archives().offSite().get(1).damagedFile());
        await().atMost(LIMIT)
                .until(
                        () -> {
                            beta.backups.tick();
                            return beta.backups.faults().isEmpty();
                        });
    }

    @Test
    void aDamagedLocalPackIsReplacedAndTheOtherNodeDownloadsOneFile() throws Exception {
        write("a", MIB);
        schedule(3, false, null);
        night(alpha);
        Path pack = files(alpha.data.resolve("cluster-backups"), ".pack").get(0);
        Files.write(pack, new byte[(int) Files.size(pack)]);
        for (Duration time : List.of(Duration.ofDays(1), Duration.ofMinutes(2))) {
            shared.now = shared.now.plus(time);
            alpha.tick();
        }
        ClusterBackupView status = alpha.backups.status(Locale.ROOT);
        assertEquals(BackupState.OK, status.state(), status.message());
        assertTrue(alpha.events.contains("WARNING CLUSTER_BACKUP_DAMAGED"));
        Download download = beta.backups.download(status.lastSuccess().archive());
        Path saved = directory.resolve("saved");
        try (InputStream content = download.content()) {
            assertEquals(download.bytes(), Files.copy(content, saved));
        }
        try (ArchiveReader reader = new ArchiveReader(Files.newInputStream(saved), PASSPHRASE)) {
            reader.verify();
        }

        for (Path stored : files(beta.data.resolve("cluster-backups"), ".pack")) {
            Files.write(stored, new byte[(int) Files.size(stored)]);
        }
        RefusedException refused =
                assertThrows(
                        RefusedException.class,
                        () -> beta.backups.download(status.lastSuccess().archive()));
        assertTrue(refused.getMessage().contains(".pack"), refused::getMessage);
    }

    @Test
    void aBackupWithAnotherPassphraseIsSelfContained() throws Exception {
        schedule(3, false, null);
        BackupRun run = alpha.backups.create("a passphrase of its own", false, "ann");
        assertNull(run.error());
        try (ArchiveReader reader =
                new ArchiveReader(
                        Files.newInputStream(vault.resolve(run.archive())),
                        Passphrase.of("a passphrase of its own"))) {
            reader.verify();
        }
    }

    /** On the node that makes the backups. The other follows when it has listed the target. */
    private List<String> localMonths() throws IOException {
        return files(alpha.data, ".backup").stream()
                .map(
                        file ->
                                file.getFileName()
                                        .toString()
                                        .replaceFirst(".*-\\d{4}(\\d\\d)\\d\\dT.*", "$1"))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void addingATargetKeepsTheMonthlyArchivesFromBefore(int keep) throws Exception {
        alpha.backups.changeSchedule(
                new BackupScheduleChange(
                        "02:30",
                        null,
                        1,
                        PASSPHRASE.reveal(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        "off",
                        null,
                        new BackupStorage(null, null, null, null, 3, null, null)),
                "ann");
        shared.now = shared.now.plus(Duration.ofHours(2));
        alpha.tick();
        schedule(keep, false, null);
        for (List<String> months :
                List.of(List.of("04", "03"), List.of("05", "03"), List.of("06"))) {
            shared.now = shared.now.plus(Duration.ofDays(31));
            night(alpha);
            assertEquals(months.subList(1 - keep, months.size()), localMonths());
        }
    }

    @Test
    void theDirectoryKeepsTheMonthlyArchivesThatTheSitesExpiryDeletes() throws Exception {
        BackupStorage storage = new BackupStorage(null, null, null, null, 3, 40, null);
        InvalidConfigurationException refused =
                assertThrows(
                        InvalidConfigurationException.class, () -> schedule(0, false, storage));
        assertTrue(refused.problems().toString().contains("only 20 days"), refused::getMessage);
        schedule(1, false, storage);
        write("a", 1000);
        for (int month = 0; month < 4; month++) {
            shared.now = shared.now.plus(Duration.ofDays(31));
            night(alpha);
        }
        assertEquals(List.of("07", "06", "05"), localMonths());
        DurableFile.removeTree(vault);
        assertNull(
                alpha.backups
                        .verify(alpha.backups.archives().archives().get(2).name(), null, "ann")
                        .error());
    }

    @Test
    void withAnS3KeyThatCannotDeleteOnlyThePackThatCannotBeReadIsReplaced() throws Exception {
        S3Bucket bucket = resources.add(new S3Bucket(directory.resolve("s3")));
        remote = S3Bucket.REMOTE;
        rclone = bucket.create();
        RcloneRepository target =
                resources.add(new RcloneRepository(remote, rclone, directory.resolve("scratch")));
        write("a", MIB);
        schedule(1, false, new BackupStorage(null, null, null, null, null, 400, null));
        BackupArchive first = night(alpha);
        String pack =
                target.index().packFiles().keySet().stream()
                        .filter(name -> name.endsWith(".pack"))
                        .findFirst()
                        .orElseThrow();
        assertThrows(BackupException.class, () -> target.delete(List.of(pack)));
        write("b", 4 * MIB);
        night(alpha);

        // All files are due for their check. A key that can read nothing is no fault of theirs.
        bucket.denyReading("*");
        shared.now = shared.now.plus(Duration.ofDays(31));
        alpha.tick();
        assertEquals(BackupState.FAILED, alpha.backups.status(Locale.ROOT).state());
        assertTrue(
                target.index().packFiles().keySet().stream()
                        .noneMatch(name -> name.endsWith(".pack.damaged")));

        bucket.denyReading(pack, pack.replace(".pack", ".index"));
        shared.now = shared.now.plus(Duration.ofDays(31));
        shared.peerHeard = false;
        BackupArchive repaired = night(beta);
        assertNull(repaired.damagedFile());
        assertTrue(repaired.addedBytes() < 2 * MIB, repaired::toString);
        assertTrue(beta.events.contains("WARNING CLUSTER_BACKUP_DAMAGED"));
        assertEquals(
                List.of(pack),
                beta.backups.archives().offSite().stream()
                        .filter(one -> one.name().equals(first.name()))
                        .map(BackupArchive::damagedFile)
                        .toList());
        try (ArchiveReader reader =
                new PackedArchives(target, directory.resolve("downloads"))
                        .open(target.open(repaired.name()), PASSPHRASE)) {
            reader.verify();
        }
    }

    @Test
    void aBackupThatIsTooSlowForItsLogFails() throws Exception {
        try (BundledPair pair = new BundledPair(directory.resolve("pair"))) {
            Files.writeString(
                    pair.data().resolve("postgresql.auto.conf"),
                    "max_slot_wal_keep_size = 8MB\nwal_keep_size = 8MB\n");
            pair.administer("SELECT pg_reload_conf()");
            pair.sql("CREATE TABLE notes (id int)");
            CountDownLatch reading = new CountDownLatch(1);
            CompletableFuture<Void> line = new CompletableFuture<>();
            OutputStream slow =
                    new OutputStream() {
                        private long bytes;

                        @Override
                        public void write(int next) {
                            if (++bytes == MIB) {
                                reading.countDown();
                                line.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
                            }
                        }
                    };
            FutureTask<Void> backup =
                    new FutureTask<>(
                            () -> {
                                pair.backups(LoopbackNode.ALPHA).copy(slow);
                                return null;
                            });
            Threads.start("backup", backup);
            assertTrue(reading.await(LIMIT.toSeconds(), TimeUnit.SECONDS));
            await().atMost(LIMIT)
                    .until(
                            () -> {
                                pair.sql("INSERT INTO notes VALUES (1)");
                                pair.administer("SELECT pg_switch_wal()");
                                pair.administer("CHECKPOINT");
                                return pair.sql(
                                                "SELECT 1 FROM pg_replication_slots WHERE temporary AND restart_lsn IS NOT NULL")
                                        .isEmpty();
                            });
            line.complete(null);
            assertInstanceOf(
                    DatabaseException.class,
                    assertThrows(ExecutionException.class, backup::get).getCause());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40})
    void aTargetThatCannotDeleteIsIncrementalOnlyIfItsExpiryIsKnown(int days) throws Exception {
        schedule(1, false, new BackupStorage(null, null, null, null, null, days, null));
        if (days == 0) {
            alpha.backups.changeSchedule(
                    new BackupScheduleChange(
                            null, null, null, null, null, null, 0, null, null, null, null, null),
                    "ann");
        }
        night(alpha);
        List<Path> before = files(vault, "");
        write("a", MIB);
        assertEquals(days > 0, night(alpha).addedBytes() != null);
        assertTrue(files(vault, "").containsAll(before));
    }

    @Test
    void anS3ServerThatFailsSingleRequestsDamagesNothing() throws Exception {
        S3Bucket bucket = resources.add(new S3Bucket(directory.resolve("s3")));
        remote = S3Bucket.REMOTE;
        FlakyRelay relay = resources.add(new FlakyRelay(bucket.createWritable()));
        rclone = relay.configuration();
        write("a", MIB);
        schedule(3, false, null);
        relay.failEvery(7);
        night(alpha);
        write("b", MIB);
        BackupArchive second = night(alpha);
        RcloneRepository target =
                resources.add(new RcloneRepository(remote, rclone, directory.resolve("scratch")));
        for (int attempt = 0; attempt < 4; attempt++) {
            try (ArchiveReader reader =
                    new PackedArchives(target, directory.resolve("downloads"))
                            .open(target.open(second.name()), PASSPHRASE)) {
                reader.verify();
            }
        }
        assertTrue(relay.failed() > 5, "only " + relay.failed() + " requests have failed");
        assertFalse(alpha.events.contains("WARNING CLUSTER_BACKUP_DAMAGED"));
    }
}
