package io.understudy.backup.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.backup.testing.TestShare;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.ClusterBackupView.BackupStorage;
import io.understudy.node.access.StandbyContents;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.storage.compare.ContentComparison;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterBackupServiceTest {

    private static final String PASSPHRASE = "correct horse battery";
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String GROUP =
            """
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: nms
                services:
                  - name: radius
                    kind: process
                    runs: both
                    start: ["/usr/bin/understudy", "radius", "--config", "%s/radius.properties"]
                databases:
                  - { name: nms, engine: postgresql, protection: synchronous }
                  - { name: old, engine: h2, protection: cold, directory: h2, backup: false }
            """;

    private final BackupTestNode.Shared shared = new BackupTestNode.Shared();

    @TempDir private Path directory;
    private BackupTestNode alpha;
    private BackupTestNode beta;
    private BackupTestNode witness;

    @BeforeEach
    void start() throws IOException {
        shared.groups =
                YamlDocument.groups(GROUP.formatted(directory), ValidationContext.unknown())
                        .orThrow();
        Files.writeString(
                directory.resolve("radius.properties"),
                """
                \uFEFFradius.key-file=radius.key\r
                radius.proxy-file=proxy.yaml\r
                radius.user-crl-files=gone.crl\r
                data.directory=.\r
                """);
        Files.writeString(directory.resolve("radius.key"), "the key");
        Files.writeString(directory.resolve("proxy.yaml"), "a: { secret-file: home.secret }");
        Files.writeString(directory.resolve("home.secret"), "the secret");
        startNodes();
    }

    private void startNodes() throws IOException {
        alpha = new BackupTestNode(LoopbackNode.ALPHA, directory, shared);
        beta = new BackupTestNode(LoopbackNode.BETA, directory, shared);
        witness = new BackupTestNode(NodeName.of("witness"), directory, shared);
        await().atMost(LIMIT)
                .until(() -> Stream.of(alpha, beta, witness).allMatch(n -> n.peering.hasVoted()));
    }

    @AfterEach
    void stop() {
        Stream.of(alpha, beta, witness).forEach(BackupTestNode::close);
    }

    private void pass(Duration time) throws RefusedException {
        shared.now = shared.now.plus(time);
        beta.tick();
        alpha.tick();
    }

    private void awaitState(BackupTestNode node, BackupState state) {
        await().atMost(LIMIT).until(() -> node.backups.status(Locale.ROOT).state() == state);
    }

    private static void awaitFaults(BackupTestNode node, String... codes) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertEquals(
                                        List.of(codes),
                                        node.backups.faults().stream().map(Fault::code).toList()));
    }

    private static BackupScheduleChange change(
            String schedule, String directory, Integer keep, String passphrase) {
        return new BackupScheduleChange(
                schedule,
                directory,
                keep,
                passphrase,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private void schedule(String store, int keep) throws Exception {
        alpha.backups.changeSchedule(
                new BackupScheduleChange(
                        "02:30",
                        store,
                        keep,
                        PASSPHRASE,
                        null,
                        null,
                        null,
                        null,
                        null,
                        "off",
                        null,
                        null),
                "ann");
    }

    @Test
    void aBackupOfOneNodeIsSeenDownloadedVerifiedAndDeletedFromTheOther() throws Exception {
        Files.writeString(beta.data.resolve("audit/1.jsonl"), "a record of beta");
        assertEquals(BackupState.NONE, beta.backups.status(Locale.ROOT).state());
        BackupRun run = alpha.backups.create(PASSPHRASE, false, "ann");
        assertEquals(BackupRunState.DONE, run.state(), run.error());
        assertTrue(run.warnings().get(0).contains("nms.public.cache"), run.warnings().toString());
        assertTrue(run.warnings().get(1).contains("nms/old"), run.warnings().toString());
        assertTrue(run.warnings().get(2).contains("gone.crl on alpha"), run.warnings().toString());
        awaitState(beta, BackupState.OK);

        List<String> logs = new ArrayList<>();
        InputStream content = beta.backups.download(run.archive()).content();
        try (ArchiveReader reader = new ArchiveReader(content, Passphrase.of(PASSPHRASE))) {
            reader.read(
                    new ArchiveReader.Visitor() {
                        @Override
                        public void log(String name, InputStream log) {
                            logs.add(name);
                        }
                    });
            assertEquals(
                    List.of("radius.properties", "radius.key", "proxy.yaml", "home.secret"),
                    reader.manifest().hosts().get(1).files().stream()
                            .map(file -> Path.of(file.path()).getFileName().toString())
                            .toList());
        }
        assertTrue(logs.contains("audit/beta/1.jsonl"), logs.toString());
        assertEquals(
                BackupRunState.DONE, beta.backups.verify(run.archive(), PASSPHRASE, "ann").state());
        assertEquals(
                "The passphrase is wrong.",
                beta.backups.verify(run.archive(), "another passphrase", "ann").error());
        assertEquals(
                ErrorCode.NOT_FOUND,
                assertThrows(RefusedException.class, () -> beta.backups.download("../../secret"))
                        .code());
        beta.backups.delete(run.archive());
        assertEquals(List.of(), alpha.backups.archives().archives());

        shared.now = shared.now.plus(Duration.ofDays(8));
        assertEquals(BackupState.OLD, beta.backups.status(Locale.ROOT).state());
    }

    @Test
    void theScheduleRunsOnceOnOneNodeAndKeepsOnlyItsNewestArchives() throws Exception {
        Path share = Files.createDirectory(directory.resolve("share"));
        Path foreign =
                Files.createFile(
                        share.resolve(
                                "campus-00000000-20200101T000000.000Z-alpha-scheduled.backup"));
        schedule(share.toString(), 2);
        String stored = Files.readString(alpha.data.resolve("backup-state/current.json"));
        assertFalse(stored.contains(PASSPHRASE));
        pass(Duration.ofHours(1));
        assertEquals(List.of(), alpha.events);
        for (int day = 0; day < 3; day++) {
            pass(Duration.ofDays(1));
            pass(Duration.ofMinutes(1));
        }
        assertEquals(Collections.nCopies(3, "INFO CLUSTER_BACKUP_DONE"), alpha.events);
        assertEquals(List.of(), beta.events);
        assertEquals(List.of(true, true, true), alpha.verifications);
        assertEquals(
                List.of("2026-03-04T02:02:00Z", "2026-03-03T02:01:00Z"),
                alpha.backups.archives().archives().stream().map(BackupArchive::created).toList());
        assertTrue(Files.exists(foreign));
    }

    @Test
    void aFirstDrillThatFellIntoADowntimeFollowsTheMissedBackupOnce() throws Exception {
        alpha.backups.changeSchedule(change("02:30", null, 3, PASSPHRASE), "ann");
        pass(Duration.ofHours(2));
        awaitState(beta, BackupState.OK);
        await().atMost(LIMIT)
                .until(
                        () ->
                                alpha.peering
                                        .backupState()
                                        .current()
                                        .equals(beta.peering.backupState().current()));
        alpha.close();
        shared.now = shared.now.plus(Duration.ofDays(2));
        alpha = new BackupTestNode(LoopbackNode.ALPHA, directory, shared);
        for (int i = 0; i < 4; i++) {
            pass(Duration.ofMinutes(2));
        }
        assertEquals(
                1, alpha.events.stream().filter(event -> event.contains("CLUSTER_DRILL")).count());
        assertEquals(1, Collections.frequency(alpha.events, "INFO CLUSTER_BACKUP_DONE"));
    }

    @Test
    void theOtherNodeTakesTheScheduleOverAndSaysWhatIsMissing() throws Exception {
        schedule("cluster-backups", 7);
        await().atMost(LIMIT).until(() -> beta.backups.schedule().passphraseSet());
        alpha.close();
        shared.peerHeard = false;
        shared.now = shared.now.plus(Duration.ofHours(2));
        beta.tick();
        List<String> warnings = beta.backups.status(Locale.ROOT).lastSuccess().warnings();
        assertTrue(warnings.get(0).contains("alpha, which did not answer"), warnings.toString());
        assertEquals(List.of("alpha"), beta.backups.archives().unreachable());
    }

    @Test
    void aScheduledBackupWaitsForTheDatabaseThenFailsWithAWarningEvent() throws Exception {
        schedule("cluster-backups", 7);
        shared.active = Optional.empty();
        pass(Duration.ofHours(2));
        assertEquals(List.of(), alpha.events);
        pass(Duration.ofHours(1));
        assertEquals(List.of("WARNING CLUSTER_BACKUP_FAILED"), alpha.events);
        awaitState(beta, BackupState.FAILED);
        assertTrue(beta.backups.status(Locale.CHINA).message().contains("没有节点为 nms/nms"));
        try (Stream<Path> left = Files.list(alpha.data.resolve("cluster-backups"))) {
            assertEquals(List.of(), left.toList());
        }
        awaitFaults(beta, "CLUSTER_BACKUP_FAILED");
        shared.active = Optional.of(LoopbackNode.BETA);
        backUp(alpha);
        awaitFaults(beta);
    }

    @Test
    void onlyAScheduledBackupBecomesOverdue() throws Exception {
        alpha.backups.changeSchedule(change("off", null, null, null), "ann");
        backUp(alpha);
        shared.now = shared.now.plus(Duration.ofDays(30));
        awaitFaults(alpha);
        schedule("cluster-backups", 7);
        awaitFaults(alpha);
        shared.now = shared.now.plus(Duration.ofDays(3));
        awaitFaults(beta, "CLUSTER_BACKUP_LATE");
        backUp(alpha);
        awaitFaults(beta);
    }

    @Test
    void aFailedDrillIsAFaultUntilOnePasses() throws Exception {
        alpha.paused = true;
        alpha.backups
                .jobs()
                .abort(new JobKey(alpha.backups.drill(PASSPHRASE, "ann").id(), "DRILL"));
        awaitFaults(beta, "CLUSTER_DRILL_FAILED");
        shared.now = shared.now.plusSeconds(1);
        JobKey again = new JobKey(alpha.backups.drill(PASSPHRASE, "ann").id(), "DRILL");
        alpha.backups
                .jobs()
                .execute(again, ClusterTask.class, task -> task.part().set("site.backup"));
        alpha.backups.jobs().complete(again);
        awaitFaults(beta);
    }

    @Test
    void aStandbyThatDiffersIsAFaultUntilItIsEqual() throws Exception {
        StandbyContents contents =
                new StandbyContents(directory.resolve("contents.json"), store -> Optional.empty());
        shared.contents = Optional.of(contents);
        contents.record("nms", checked(ContentComparison.Verdict.DIFFERENT));
        awaitFaults(beta, "STANDBY_DIFFERS");
        assertEquals(
                "The data of nms/nms differs on the standby alpha.",
                beta.backups.faults().get(0).what().toString());
        contents.record("nms", checked(ContentComparison.Verdict.EQUAL));
        awaitFaults(beta);
    }

    private StandbyContents.Checked checked(ContentComparison.Verdict verdict) {
        return new StandbyContents.Checked(
                shared.now,
                new ContentComparison.Result(verdict, null, Phrase.plain("nms.hosts")),
                null);
    }

    @Test
    void aSecondBackupIsRefusedUntilAStalledOneIsGivenUp() throws Exception {
        alpha.paused = true;
        BackupRun first = alpha.backups.create(PASSPHRASE, false, "ann");
        assertEquals(
                ErrorCode.OPERATION_UNDER_WAY,
                assertThrows(
                                RefusedException.class,
                                () -> alpha.backups.create(PASSPHRASE, false, "bob"))
                        .code());
        pass(Duration.ofMinutes(16));
        assertEquals(BackupRunState.FAILED, alpha.backups.run(first.id(), Locale.ROOT).state());
        assertEquals(
                BackupRunState.RUNNING, alpha.backups.create(PASSPHRASE, false, "bob").state());
    }

    @Test
    void aBackupThatItsNodeDidNotSurviveIsReportedAtTheNextStart() throws Exception {
        alpha.paused = true;
        BackupRun run = alpha.backups.create(PASSPHRASE, false, "ann");
        Path store = Files.createDirectory(alpha.data.resolve("cluster-backups"));
        Path partial = Files.createFile(store.resolve(run.archive() + ".part"));
        alpha.close();
        alpha = new BackupTestNode(LoopbackNode.ALPHA, directory, shared);
        assertEquals(List.of("WARNING CLUSTER_BACKUP_FAILED"), alpha.events);
        assertFalse(Files.exists(partial));
    }

    @Test
    void anInvalidScheduleOrPassphraseIsRefusedWhole() {
        Map<String, BackupScheduleChange> invalid =
                Map.of(
                        "schedule", change("25:00", null, 3, PASSPHRASE),
                        "passphrase", change("02:30", null, 3, null),
                        "keep", change("02:30", null, 0, PASSPHRASE),
                        "directory", change("02:30", "../secret", 3, PASSPHRASE));
        invalid.forEach(
                (field, change) ->
                        assertEquals(
                                field,
                                assertThrows(
                                                InvalidConfigurationException.class,
                                                () -> alpha.backups.changeSchedule(change, "ann"))
                                        .problems()
                                        .get(0)
                                        .field()));
        assertEquals(7, alpha.backups.schedule().keep());
        assertThrows(
                InvalidConfigurationException.class,
                () -> alpha.backups.create("too short", false, "ann"));
    }

    private String backUp(BackupTestNode node) throws Exception {
        shared.now = shared.now.plusSeconds(1);
        BackupRun run = node.backups.create(PASSPHRASE, false, "ann");
        assertEquals(BackupRunState.DONE, run.state(), run.error());
        return run.archive();
    }

    private void assertDirectoryRefused(BackupTestNode node, Path store) throws Exception {
        shared.now = shared.now.plusSeconds(1);
        BackupRun run = node.backups.create(PASSPHRASE, false, "ann");
        assertEquals(BackupRunState.FAILED, run.state());
        assertTrue(run.error().contains("not the one that was set up"), run.error());
        assertTrue(run.next().endsWith("--directory '" + store + "'"), run.next());
        assertEquals(Set.of(), archives(store));
    }

    private static Set<String> archives(Path store) {
        String[] names = store.toFile().list((parent, name) -> name.endsWith(".backup"));
        return names == null ? Set.of() : Set.of(names);
    }

    private void awaitDirectory(BackupTestNode node, Path store) {
        await().atMost(LIMIT)
                .until(() -> node.backups.schedule().directory().equals(store.toString()));
    }

    @Test
    void aDirectoryThatWasReplacedFailsOnBothNodesUntilItIsSetUpAgain() throws Exception {
        Path store = directory.resolve("the share");
        schedule(store.toString(), 2);
        awaitDirectory(beta, store);
        pass(Duration.ZERO);
        backUp(alpha);

        Files.move(store, directory.resolve("away"));
        assertDirectoryRefused(alpha, store);
        Files.createDirectory(store);
        assertDirectoryRefused(beta, store);
        assertEquals(List.of("alpha", "beta"), alpha.backups.archives().unreachable());
        alpha.backups.changeSchedule(change(null, null, 3, null), "ann");
        assertDirectoryRefused(alpha, store);

        schedule(store.toString(), 2);
        assertEquals(Set.of(backUp(alpha)), archives(store));
    }

    @Test
    void aNodeThatHasNeverSeenTheShareDoesNotWriteToItsMountPoint() throws Exception {
        Path store = directory.resolve("the share");
        try (TestShare share = new TestShare(store)) {
            schedule(store.toString(), 2);
            awaitDirectory(beta, store);
            share.unmount();
            pass(Duration.ZERO);
            assertDirectoryRefused(beta, store);
            assertDirectoryRefused(alpha, store);
            share.mount();
            assertFalse(alpha.backups.archives().unreachable().contains("beta"));
        }
    }

    @Test
    void theFilesThatSettingsNameAreArchivedOrListed() throws Exception {
        Files.writeString(
                directory.resolve("proxy.yaml"),
                "servers: { a: { secret-file: home.secret }, b: { secret-file: 'b c' } }");
        Files.writeString(directory.resolve("b c"), "another secret");
        Path settings = Files.createDirectories(alpha.data.resolve("databases/nms/nms/settings"));
        Files.writeString(
                settings.resolve("local.conf"),
                """
                ssl_cert_file = '%s/it''s.crt' # ssl_crl_file = 'comment'
                include_dir 'more'
                include_if_exists = 'optional.conf'
                ssl_crl_file = ''
                ssl_dh_params_file = 'in-the-base-backup.pem'
                ssl_ca_file = '/nonexistent/ca.crt'
                """
                        .formatted(directory));
        Files.writeString(
                Files.createDirectory(settings.resolve("more")).resolve("tls.conf"),
                "SSL_KEY_FILE='../settings/db.key'\ninclude '../local.conf'\n");
        Files.writeString(settings.resolve("db.key"), "key");
        Files.writeString(directory.resolve("it's.crt"), "certificate");

        InputStream content = alpha.backups.download(backUp(alpha)).content();
        try (ArchiveReader reader = new ArchiveReader(content, Passphrase.of(PASSPHRASE))) {
            BackupManifest.Host host = reader.manifest().hosts().get(0);
            assertEquals(
                    List.of("home.secret", "b c", "local.conf", "it's.crt", "tls.conf", "db.key"),
                    host.files().stream()
                            .skip(3)
                            .map(file -> Path.of(file.path()).getFileName().toString())
                            .toList());
            assertEquals(
                    Set.of("/nonexistent/ca.crt", directory + "/gone.crl"),
                    Set.copyOf(host.skipped()));
        }
    }

    /** Restarts the cluster with a new first line in its secret. */
    private void renewSecret() throws IOException {
        stop();
        shared.secret =
                Secret.forWitness(Secret.fresh())
                        + shared.secret.substring(shared.secret.indexOf('\n'));
        startNodes();
    }

    @Test
    void aRestoredClusterPrunesOnlyItsOwnArchivesAlsoAfterItsSecretIsRotated() throws Exception {
        Path store = directory.resolve("share");
        schedule(store.toString(), 1);
        backUp(alpha);
        renewSecret();
        String origin = backUp(alpha);
        assertEquals(Set.of(origin), archives(store));

        Files.writeString(
                alpha.data.resolve("restore.json"), "{\"archive\":\"one\",\"phase\":\"WRITTEN\"}");
        renewSecret();
        String restored = backUp(alpha);
        assertEquals(Set.of(origin, restored), archives(store));

        // Beta has no record of the restore, like a node that has joined later.
        await().atMost(LIMIT)
                .until(
                        () -> {
                            alpha.tick();
                            BackupRun last = beta.backups.status(Locale.ROOT).lastSuccess();
                            return last != null && last.archive().equals(restored);
                        });
        renewSecret();
        String onBeta = backUp(beta);
        assertEquals(Set.of(origin, onBeta), archives(store));
        await().atMost(LIMIT)
                .until(
                        () ->
                                alpha.backups
                                        .status(Locale.ROOT)
                                        .lastSuccess()
                                        .archive()
                                        .equals(onBeta));
        assertEquals(Set.of(origin, backUp(alpha)), archives(store));
    }

    /** A log whose position counts the pieces that were read. */
    private static final class CountingLog implements ChangeLog {
        volatile boolean lost;
        volatile String held = "";

        @Override
        public String position() {
            lost = false;
            return "0";
        }

        @Override
        public End read(String from, OutputStream out) throws DatabaseException {
            if (lost) {
                throw new GapException(null);
            }
            return new End(Long.toString(Long.parseLong(from) + 1), true);
        }

        @Override
        public boolean hold(String position) {
            held = position;
            return true;
        }

        @Override
        public void release() {}
    }

    private void passMinutesUntil(Callable<Boolean> condition) {
        await().atMost(LIMIT)
                .until(
                        () -> {
                            pass(Duration.ofMinutes(1));
                            return condition.call();
                        });
    }

    private int windows() {
        return beta.backups.status(Locale.ROOT).stores().get(0).windows().size();
    }

    @Test
    void eachFaultOfTheSavedLogIsReportedAndFollowedByAWindow() throws Exception {
        CountingLog log = new CountingLog();
        shared.log = Optional.of(log);
        Path share = Files.createDirectory(directory.resolve("share"));
        alpha.backups.changeSchedule(
                new BackupScheduleChange(
                        "23:30",
                        share.toString(),
                        7,
                        PASSPHRASE,
                        null,
                        null,
                        null,
                        true,
                        null,
                        "off",
                        null,
                        null),
                "ann");
        passMinutesUntil(() -> windows() == 1);

        Path away = Files.move(share, directory.resolve("away"));
        passMinutesUntil(() -> beta.events.contains("WARNING CLUSTER_BACKUP_LOG_FAILED"));
        String held = log.held;
        awaitFaults(beta, "CLUSTER_BACKUP_LOG_FAILED");
        assertTrue(
                beta.backups.status(Locale.ROOT).problems().toString().contains(share.toString()));
        Files.move(away, share);
        passMinutesUntil(
                () ->
                        beta.events.contains("INFO CLUSTER_BACKUP_LOG_SAVED")
                                && !log.held.equals(held));
        assertEquals(1, windows());
        awaitFaults(beta);

        log.lost = true;
        passMinutesUntil(() -> windows() == 2);
        assertEquals(1, Collections.frequency(beta.events, "WARNING CLUSTER_BACKUP_LOG_GAP"));

        shared.clockBack = Duration.ofHours(1);
        passMinutesUntil(
                () -> Collections.frequency(beta.events, "WARNING CLUSTER_BACKUP_LOG_GAP") == 2);
    }

    @Test
    void aNewScheduleBringsADrillThatIsMadeUpAfterADowntimeAndEndsWithIt() throws Exception {
        alpha.backups.changeSchedule(change("30 2 20 * *", null, 7, PASSPHRASE), "ann");
        backUp(alpha);
        awaitState(beta, BackupState.OK);
        stop();
        shared.now = shared.now.plus(Duration.ofDays(2));
        startNodes();
        alpha.paused = true;
        pass(Duration.ofMinutes(2));
        assertEquals(BackupRunKind.DRILL, alpha.backups.activity(Locale.ROOT).runs().get(0).kind());

        assertEquals(
                "off",
                alpha.backups.changeSchedule(change("off", null, null, null), "ann").drill());
    }

    @Test
    @Tag("full")
    void aLowerRetentionMakesRoomOnATargetThatTakesNoArchive() throws Exception {
        Path target = Files.createDirectory(directory.resolve("target"));
        alpha.backups.changeSchedule(
                new BackupScheduleChange(
                        "02:30",
                        null,
                        7,
                        PASSPHRASE,
                        "vault:" + target,
                        "[vault]\ntype = local\n",
                        null,
                        null,
                        null,
                        "off",
                        null,
                        null),
                "ann");
        for (int day = 0; day < 3; day++) {
            pass(Duration.ofDays(1));
        }
        String newest = Collections.max(archives(target));
        String blocked = newest.replace("20260304", "20260305").replace("_3-", "_4-");
        Files.createDirectories(target.resolve(blocked).resolve("in the way"));
        pass(Duration.ofDays(1));
        awaitState(alpha, BackupState.FAILED);
        assertEquals(4, archives(target).size());

        alpha.backups.changeSchedule(
                new BackupScheduleChange(
                        null, null, null, null, null, null, 1, null, null, null, null, null),
                "ann");
        pass(Duration.ofMinutes(1));
        assertEquals(Set.of(newest, blocked), archives(target));
    }

    @Test
    void aNewClusterIsBackedUpToBothNodesFromItsFirstNight() throws Exception {
        alpha.tick();
        await().atMost(LIMIT).until(() -> alpha.backups.schedule().schedule().equals("02:30"));
        pass(Duration.ofHours(2));
        awaitState(alpha, BackupState.OK);
        assertEquals(List.of(), alpha.backups.faults());
        String name = alpha.backups.status(Locale.ROOT).lastSuccess().archive();
        Path kept = beta.data.resolve("cluster-backups");
        Passphrase shown =
                Passphrase.of(Files.readString(alpha.data.resolve("backup-passphrase")).strip());
        try (ArchiveReader reader =
                new PackedArchives(new DirectoryRepository(kept), directory.resolve("work"))
                        .open(Files.newInputStream(kept.resolve(name)), shown)) {
            reader.verify();
        }
        assertThrows(
                InvalidConfigurationException.class,
                () ->
                        alpha.backups.changeSchedule(
                                change(null, directory + "/share", null, null), "ann"));
        beta.backups.delete(name);
        assertEquals(List.of(), alpha.backups.archives().archives());
    }

    @Test
    void theLastArchiveWithoutDamagedPagesAndAHeldOneAreKept() throws Exception {
        schedule(null, 1);
        List<String> names = new ArrayList<>();
        for (int night = 0; night < 5; night++) {
            shared.damage = Optional.of("public.users").filter(any -> names.size() >= 2);
            pass(Duration.ofDays(1));
            names.add(0, alpha.backups.status(Locale.ROOT).lastSuccess().archive());
            if (night == 0) {
                alpha.backups.changeSchedule(
                        new BackupScheduleChange(
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                new BackupStorage(
                                        null, null, null, null, null, null, List.copyOf(names))),
                        "ann");
            }
        }
        assertEquals(
                List.of(names.get(0), names.get(3), names.get(4)),
                alpha.backups.archives().archives().stream().map(BackupArchive::name).toList());
        assertTrue(
                alpha.backups
                        .faults()
                        .toString()
                        .matches(".*CLUSTER_BACKUP_INCOMPLETE.*public.users.*"),
                alpha.backups.faults()::toString);
    }

    @Test
    void aStoreThatDoesNotAnswerFailsTheBackup() throws Exception {
        beta.close();
        assertTrue(alpha.backups.create(PASSPHRASE, false, "ann").error().contains("nms/nms"));
    }
}
