package io.understudy.backup.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.pack.Scrub;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.process.Command;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.directory.RestoredDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixes backups, clock steps, kills, and damage or loss at an off-site target. After each step, the
 * newest backup restores equal from the target, or an alarm says why not; and the nodes end that by
 * themselves.
 */
@Tag("servers")
@Tag("full")
class BackupPropertyTest {
    private static final long SEED = Long.getLong("understudy.seed", 109);
    private static final int ROUNDS = Integer.getInteger("understudy.backup-rounds", 1);
    private static final Passphrase PASSPHRASE = Passphrase.of("correct horse battery");
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String RCLONE = "[vault]\ntype = local\n";

    private enum Step {
        MANUAL_BACKUP,
        OTHER_NODE_BACKS_UP,
        CLOCK_AHEAD,
        CLOCK_BEHIND,
        KILL,
        ARCHIVE_LOST,
        PACK_LOST,
        PACK_CUT_SHORT,
        UPLOAD_CUT_SHORT,
        CHANGED_WITH_SAME_SIZE_AND_TIME,
        RENAMED_AND_DELETED,
        SHRUNK_AND_BACKDATED,
        BIT_FLIPPED,
        CHECKSUM_FILES_LOST,
        TARGET_EMPTIED,
        TARGET_ROLLED_BACK,
        CLONE_WRITES
    }

    private final BackupTestNode.Shared shared = new BackupTestNode.Shared();
    private final ResourceStack resources = new ResourceStack();
    private final Random random = new Random(SEED);
    private final List<Step> done = new ArrayList<>();
    private final List<Path> foreign = new ArrayList<>();
    @TempDir private Path directory;
    private Path site;
    private Path vault;
    private Repository target;
    private BackupTestNode alpha;
    private BackupTestNode beta;

    @AfterEach
    void stop() {
        resources.close();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void theNewestBackupRestoresEqualOrAnAlarmSaysWhyNot() throws Exception {
        start();
        night(alpha);
        night(alpha);
        for (int round = 0; round < ROUNDS; round++) {
            List<Step> steps = new ArrayList<>(List.of(Step.values()));
            Collections.shuffle(steps, random);
            for (Step step : steps) {
                done.add(step);
                take(step);
                check();
            }
        }
        assertTrue(foreign.stream().allMatch(Files::exists), "a clone's archive was deleted");
    }

    private void start() throws Exception {
        Assumptions.assumeFalse(
                ProgramSearch.ofPath().all("rclone").isEmpty(),
                "there is no rclone; run bin/install-test-tools");
        site = Files.createDirectories(directory.resolve("site/.understudy")).getParent();
        vault = Files.createDirectory(directory.resolve("vault"));
        target =
                resources.add(
                        new RcloneRepository(
                                "vault:" + vault, RCLONE, directory.resolve("scratch")));
        shared.groups =
                YamlDocument.groups(
                                "{ group: campus, nodes: [alpha, beta], instances: [{ name: shop, files: [{ path: %s }] }] }"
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
        alpha.backups.changeSchedule(
                new BackupScheduleChange(
                        "02:30",
                        null,
                        3,
                        PASSPHRASE.reveal(),
                        "vault:" + vault,
                        RCLONE,
                        null,
                        null,
                        null,
                        "off",
                        null,
                        null),
                "ann");
        write("large");
    }

    private void write(String name) throws IOException {
        byte[] bytes = new byte[70_000 + random.nextInt(200_000)];
        random.nextBytes(bytes);
        Files.write(site.resolve(name), bytes);
    }

    private void change() throws IOException {
        write("file-" + random.nextInt(4));
        shared.active = Optional.of(random.nextBoolean() ? LoopbackNode.ALPHA : LoopbackNode.BETA);
    }

    private void night(BackupTestNode node) throws IOException {
        change();
        shared.now = shared.now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(27));
        await().atMost(LIMIT).until(() -> alpha.backups.schedule().equals(beta.backups.schedule()));
        node.tick();
        assertEquals(
                BackupState.OK,
                node.backups.status(Locale.ROOT).state(),
                () -> done + node.backups.status(Locale.ROOT).message());
    }

    private void backUpByHand() throws Exception {
        change();
        shared.now = shared.now.plusSeconds(60);
        assertEquals(null, alpha.backups.create(null, false, "ann").error(), done::toString);
    }

    private void backUpAndRestore() throws Exception {
        backUpByHand();
        assertEquals(checksums(site), restore(), done::toString);
    }

    private List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(vault)) {
            return all.filter(file -> file.toString().endsWith(ending) && !foreign.contains(file))
                    .sorted()
                    .toList();
        }
    }

    private void shell(String line) throws IOException {
        assertTrue(
                Command.of("sh", "-ec", "cd \"$0\"; " + line, directory.toString())
                        .run(LIMIT)
                        .succeeded(),
                line);
    }

    private void take(Step step) throws Exception {
        switch (step) {
            case MANUAL_BACKUP -> backUpByHand();
            case OTHER_NODE_BACKS_UP -> {
                shared.peerHeard = false;
                night(beta);
                shared.peerHeard = true;
            }
            case CLOCK_AHEAD, CLOCK_BEHIND -> {
                shared.clockBack = Duration.ofDays(step == Step.CLOCK_AHEAD ? -365 : 365);
                backUpAndRestore();
                shared.clockBack = Duration.ZERO;
                night(alpha);
            }
            case KILL -> {
                alpha.paused = true;
                alpha.backups.create(null, false, "ann");
                alpha.close();
                shared.now = shared.now.plusSeconds(60);
                alpha = resources.add(new BackupTestNode(LoopbackNode.ALPHA, directory, shared));
                assertFalse(alpha.backups.faults().isEmpty(), done::toString);
                night(alpha);
            }
            case ARCHIVE_LOST ->
                    Files.delete(vault.resolve(target.index().newest().get(0).toString()));
            case PACK_LOST -> {
                for (Path pack : files(".pack")) {
                    if (random.nextBoolean()) {
                        Files.delete(pack);
                    }
                }
            }
            case PACK_CUT_SHORT -> {
                for (Path pack : files(".pack")) {
                    byte[] bytes = Files.readAllBytes(pack);
                    Files.write(pack, Arrays.copyOf(bytes, random.nextInt(2) * bytes.length / 2));
                }
            }
            case UPLOAD_CUT_SHORT -> {
                backUpByHand();
                String newest = "vault/" + target.index().newest().get(0);
                shell("truncate -s -100 %1$s; rm %1$s.sha256".formatted(newest));
            }
            case CHANGED_WITH_SAME_SIZE_AND_TIME -> {
                shell(
                        "touch -r site/large time; echo %d | dd of=site/large conv=notrunc; touch -r time site/large"
                                .formatted(random.nextLong()));
                backUpAndRestore();
            }
            case RENAMED_AND_DELETED -> {
                write("moved");
                write("deleted");
                night(alpha);
                shell("mv site/moved site/renamed; rm site/deleted");
                backUpAndRestore();
            }
            case SHRUNK_AND_BACKDATED -> {
                write("shrunk");
                night(alpha);
                shell("truncate -s 900 site/shrunk; touch -d 2001-01-01 site/shrunk site/large");
                backUpAndRestore();
            }
            case BIT_FLIPPED -> {
                for (Path pack : files(".pack")) {
                    byte[] bytes = Files.readAllBytes(pack);
                    bytes[random.nextInt(bytes.length)] ^= 1;
                    Files.write(pack, bytes);
                }
            }
            case CHECKSUM_FILES_LOST -> {
                shell("rm vault/*.sha256");
                assertEquals(checksums(site), restore(), done::toString);
            }
            case TARGET_EMPTIED -> {
                shell("rm -r vault/*");
                foreign.clear();
            }
            case TARGET_ROLLED_BACK -> {
                shell("cp -a vault earlier");
                night(alpha);
                night(alpha);
                shell("rm -r vault; mv earlier vault");
            }
            case CLONE_WRITES -> {
                ArchiveName newest = target.index().newest().get(0);
                ArchiveName copy =
                        new ArchiveName(
                                newest.prefix(),
                                Instant.EPOCH.plusSeconds(done.size()),
                                "alpha",
                                1,
                                true);
                foreign.add(
                        Files.copy(
                                vault.resolve(newest.toString()), vault.resolve(copy.toString())));
                night(alpha);
                assertTrue(alpha.events.contains("WARNING CLUSTER_BACKUP_FOREIGN"), done::toString);
            }
        }
    }

    private void check() throws IOException {
        String expected = checksums(site);
        boolean equal = expected.equals(restore());
        shared.now = shared.now.plus(Duration.ofMinutes(61));
        if (!equal) {
            await(done.toString())
                    .atMost(LIMIT)
                    .until(
                            () -> {
                                alpha.backups.tick();
                                return alpha.backups
                                        .faults()
                                        .toString()
                                        .contains("CLUSTER_BACKUP_DAMAGED");
                            });
            await(done.toString())
                    .atMost(LIMIT)
                    .pollInSameThread()
                    .until(
                            () -> {
                                shared.now = shared.now.plusSeconds(30);
                                alpha.tick();
                                return alpha.backups.faults().isEmpty();
                            });
            assertEquals(expected, restore(), done::toString);
        }
    }

    private static String checksums(Path root) {
        return Command.of("sh", "-c", "cd \"$0\" && md5sum *", root.toString())
                .output(LIMIT)
                .orElseThrow();
    }

    /** Restores as the command does, which marks the damage that it finds. */
    private String restore() throws IOException {
        Path output = directory.resolve("restored-" + UUID.randomUUID());
        RepositoryIndex index = target.index();
        List<String> damaged = new ArrayList<>();
        PackedArchives packed =
                new PackedArchives(
                        target, directory.resolve("downloads"), bytes -> {}, damaged::add);
        try (RestoreSource source =
                        new RestoreSource(
                                new RestoreSource.Archives(
                                        target,
                                        index,
                                        Optional.empty(),
                                        PASSPHRASE,
                                        archive ->
                                                packed.open(
                                                        target.open(archive.toString()),
                                                        PASSPHRASE)),
                                among ->
                                        RestorePoint.choose(
                                                index, among, any -> false, Optional.empty()));
                RestoredDirectory files = new RestoredDirectory(output, Clock.systemUTC())) {
            source.read(
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store store, InputStream content) throws IOException {
                            files.unpack(content);
                        }
                    });
            files.install();
            return source.losses().isEmpty() ? checksums(output) : source.losses().toString();
        } catch (BackupException e) {
            return e.getMessage();
        } finally {
            for (String pack : damaged) {
                new Scrub(
                                target,
                                index.newest().get(0).prefix(),
                                directory.resolve("downloads"),
                                bytes -> {})
                        .mark(pack);
            }
        }
    }
}
