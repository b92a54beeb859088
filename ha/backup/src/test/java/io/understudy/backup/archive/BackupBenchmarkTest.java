package io.understudy.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackStore;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.set.BlockOutputStream;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.contract.AdoptedPrimary;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.directory.DirectoryBackup;
import io.understudy.storage.directory.RestoredDirectory;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.testsupport.BenchmarkComparison;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up and restores data that compresses poorly, beside pgBackRest and restic. All compress and
 * encrypt.
 */
@Tag("servers")
@Tag("slow")
@Tag("campaign")
class BackupBenchmarkTest {
    private static final int MEGABYTES = Integer.getInteger("understudy.scale", 5000);
    private static final int DAYS = Integer.getInteger("understudy.days", 1);
    private static final String PREFIX = "site-";

    /** 1,792 random bytes; four such rows fill a page. */
    private static final String RANDOM = "gen_random_bytes(896) || gen_random_bytes(896)";

    private final Map<String, BenchmarkComparison> figures = new LinkedHashMap<>();
    private ArchiveName newest;
    private long heapBytes;

    @TempDir Path directory;

    private static double seconds(Executable work) throws Throwable {
        long began = System.nanoTime();
        work.execute();
        return (System.nanoTime() - began) / 1e9;
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void besidePgBackRest() throws Throwable {
        Assumptions.assumeFalse(
                ProgramSearch.ofPath().all("pgbackrest").isEmpty(), "there is no pgBackRest");
        String config = "--config=" + directory.resolve("pgbackrest.conf");
        try (AdoptedPrimary primary =
                new AdoptedPrimary(
                        directory,
                        "archive_mode = on\narchive_command = 'test ! -e ../repository || pgbackrest "
                                + config
                                + " --stanza=main archive-push %p'\n")) {
            Path home = primary.home();
            int port = primary.place().port();
            Files.writeString(
                    directory.resolve("pgbackrest.conf"),
                    """
                    [global]
                    repo1-path=%1$s/repository
                    repo1-cipher-type=aes-256-cbc
                    repo1-cipher-pass=benchmark
                    compress-type=zst
                    process-max=2
                    repo1-retention-full=1
                    start-fast=y
                    log-level-file=off
                    lock-path=%1$s
                    [main]
                    pg1-path=%1$s/data
                    pg1-socket-path=%1$s
                    pg1-port=%2$d
                    """
                            .formatted(home, port));

            sql(
                    primary,
                    "CREATE EXTENSION pgcrypto; CREATE TABLE blobs AS SELECT id, %s AS content FROM generate_series(1, %d) id"
                            .formatted(RANDOM, MEGABYTES * 488));
            sql(primary, "VACUUM FREEZE");
            sql(primary, "CHECKPOINT");
            primary.run("pgbackrest", config, "--stanza=main", "stanza-create");
            backUpDatabase(primary, config);
            restoreDatabase(primary, config);
        }
    }

    private static void sql(AdoptedPrimary primary, String statement) throws Exception {
        primary.run(
                "psql", "-h", primary.home(), "-p", primary.place().port(), "-c", statement, "app");
    }

    /**
     * Each day changes a row in every hundredth page. restic gets the data directory, without the
     * log.
     */
    private void backUpDatabase(AdoptedPrimary primary, String config) throws Throwable {
        ChangeLog log = primary.engine().backups().changeLog().orElseThrow();
        String position = log.position();
        for (int day = 0; day <= DAYS; day++) {
            log.hold(position);
            Path theirs = primary.home().resolve("repository");
            double[] before = {
                megabytes(ours()), megabytes(theirs), megabytes(directory.resolve("restic"))
            };
            if (day > 0) {
                sql(
                        primary,
                        "UPDATE blobs SET content = %s WHERE id %% 400 = %d"
                                .formatted(RANDOM, 100 * day));
                sql(primary, "CHECKPOINT");
            }
            String label = "database, " + (day == 0 ? "first backup" : "next backup");
            double own =
                    seconds(
                            () ->
                                    backUp(
                                            entry ->
                                                    assertDoesNotThrow(
                                                            () ->
                                                                    primary.engine()
                                                                            .backups()
                                                                            .copy(entry))));
            add(
                    label + ": seconds",
                    "pgBackRest",
                    own,
                    seconds(() -> primary.run("pgbackrest", config, "--stanza=main", "backup")));
            position = saveLog(log, position);
            add(
                    label + " with log: MB",
                    "pgBackRest",
                    megabytes(ours()) - before[0],
                    megabytes(theirs) - before[1]);
            if (day < 2) {
                restic("backup", "--exclude=pg_wal", primary.home() + "/data");
                add(
                        label + ": MB",
                        "restic",
                        megabytes(ours()) - before[0],
                        megabytes(directory.resolve("restic")) - before[2]);
            }
        }
        DurableFile.removeTree(directory.resolve("restic"));
    }

    private String saveLog(ChangeLog log, String from) throws Exception {
        ChangeLog.End end = new ChangeLog.End(from, false);
        while (!end.complete()) {
            try (OutputStream out =
                            Files.newOutputStream(Files.createTempFile(ours(), "piece", ".log"));
                    BlockOutputStream blocks =
                            LogCipher.encrypt(
                                    out, ArchiveKey.create(TestArchive.PASSPHRASE, 10), "piece")) {
                end = log.read(end.position(), blocks);
                blocks.finish();
            }
        }
        return end.position();
    }

    private void restoreDatabase(AdoptedPrimary primary, String config) throws Throwable {
        Path restored = primary.home().resolve("restored");
        double theirs =
                seconds(
                        () ->
                                primary.run(
                                        "pgbackrest",
                                        config,
                                        "--stanza=main",
                                        "--pg1-path=" + restored,
                                        "restore"));
        DurableFile.removeTree(restored);
        RestoreOptions options =
                new RestoreOptions(
                        ".restored",
                        Optional.empty(),
                        Optional.empty(),
                        directory,
                        Optional.empty());
        try (RestoredCopy copy =
                StorageEngines.of(primary.place().database())
                        .restoredCopy(primary.place(), options)) {
            add(
                    "database, restore: seconds",
                    "pgBackRest",
                    seconds(
                            () -> {
                                restore(copy::unpack);
                                copy.recover();
                                DurableFile.syncFileSystem(copy.directory());
                            }),
                    theirs);
            assertTrue(SetAsideCopies.size(copy.directory()) > MEGABYTES * 990_000L);
        }
    }

    /** Files of 5 MB. Each day overwrites a tenth of every tenth one. */
    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void besideRestic() throws Throwable {
        Path site = Files.createDirectories(directory.resolve("site/.understudy")).getParent();
        SplittableRandom random = new SplittableRandom(1);
        for (int day = 0; day <= DAYS; day++) {
            byte[] bytes = new byte[day == 0 ? 5_000_000 : 500_000];
            for (int number = day; number < MEGABYTES / 5; number += day == 0 ? 1 : 10) {
                random.nextBytes(bytes);
                try (RandomAccessFile file = new RandomAccessFile(site + "/" + number, "rw")) {
                    file.seek(day == 0 ? 0 : random.nextInt(4_500_000));
                    file.write(bytes);
                }
            }
            compare("directory, " + (day == 0 ? "first backup" : "next backup"), site);
        }
        Path into = directory.resolve("restored");
        double theirs =
                seconds(
                        () -> {
                            restic("restore", "latest", "--target=" + into);
                            DurableFile.syncFileSystem(into);
                        });
        DurableFile.removeTree(into);
        try (RestoredDirectory restored = new RestoredDirectory(into, Clock.systemUTC())) {
            add(
                    "directory, restore: seconds",
                    "restic",
                    seconds(
                            () -> {
                                restore(restored::unpack);
                                restored.install();
                            }),
                    theirs);
        }
        assertEquals(
                0,
                new ProcessBuilder("diff", "-rq", site.toString(), into.toString())
                        .inheritIO()
                        .start()
                        .waitFor());
    }

    /**
     * Files of 0.5 to 8 KB, of which every hundredth is rewritten; then ten equal ones of 20 MB.
     */
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void smallAndEqualFiles() throws Throwable {
        Path site = Files.createDirectories(directory.resolve("site/.understudy")).getParent();
        SplittableRandom random = new SplittableRandom(1);
        for (int step : new int[] {1, 100}) {
            for (int number = 0; number < 100_000; number += step) {
                byte[] bytes = new byte[random.nextInt(500, 8000)];
                random.nextBytes(bytes);
                Files.write(
                        Files.createDirectories(site.resolve("d" + number / 100))
                                .resolve("f" + (step == 1 ? number : number + random.nextInt(100))),
                        bytes);
            }
            compare(step == 1 ? "small files, first backup" : "small files, next backup", site);
        }
        byte[] bytes = new byte[20_000_000];
        random.nextBytes(bytes);
        for (int number = 0; number < 10; number++) {
            Files.write(site.resolve("equal" + number), bytes);
        }
        compare("ten equal files", site);
    }

    private void compare(String label, Path site) throws Throwable {
        DirectoryBackup source =
                new DirectoryBackup(
                        directory,
                        new DirectoryConfiguration("site", Duration.ZERO, List.of()),
                        Clock.systemUTC());
        DurableFile.syncFileSystem(site);
        double[] before = {megabytes(ours()), megabytes(directory.resolve("restic"))};
        double theirs = seconds(() -> restic("backup", site.toString()));
        double own = seconds(() -> backUp(source::write));
        add(label + ": seconds", "restic", own, theirs);
        add(
                label + ": MB",
                "restic",
                megabytes(ours()) - before[0],
                megabytes(directory.resolve("restic")) - before[1]);
    }

    @BeforeEach
    void createRepositories() throws Exception {
        Assumptions.assumeFalse(
                ProgramSearch.ofPath().all("restic").isEmpty(), "there is no restic");
        Files.createDirectory(ours());
        restic("init");
    }

    @AfterEach
    void print() {
        figures.values().forEach(System.out::println);
        System.out.println(
                "live heap at the end of a backup of "
                        + MEGABYTES
                        + " MB: "
                        + heapBytes / 1_000_000
                        + " MB");
    }

    private void restic(String... arguments) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(
                                "restic",
                                "--quiet",
                                "--repo=" + directory.resolve("restic"),
                                "--cache-dir=" + directory.resolve("cache"))
                        .redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().put("RESTIC_PASSWORD", "benchmark");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private void add(String figure, String peer, double own, double theirs) {
        figures.computeIfAbsent(figure + peer, any -> new BenchmarkComparison(figure, peer))
                .add(own, theirs);
    }

    private Path ours() {
        return directory.resolve("ours");
    }

    private static double megabytes(Path path) throws IOException {
        return SetAsideCopies.size(path) / 1e6;
    }

    /** As on a node, new packs are synced and read back. */
    private void backUp(EntryWriter.Content content) throws IOException {
        Repository repository = new DirectoryRepository(ours());
        PackStore store =
                new PackStore(
                        repository,
                        Inventory.EMPTY.refreshed(repository, PREFIX),
                        directory.resolve("work"),
                        Optional.empty(),
                        bytes -> {});
        newest = new ArchiveName(PREFIX, Instant.now(), "alpha", 0, true);
        try (FileOutputStream out = new FileOutputStream(ours() + "/" + newest)) {
            store.write(
                    out,
                    newest,
                    TestArchive.PASSPHRASE,
                    one -> ArchiveKey.create(one, 10),
                    new TestArchive().manifest(),
                    sink -> {
                        sink.add(TestArchive.NMS.entry(), content);
                        sink.add(TestArchive.LAB.entry(), entry -> {});
                        System.gc();
                        heapBytes =
                                Math.max(
                                        heapBytes,
                                        ManagementFactory.getMemoryMXBean()
                                                .getHeapMemoryUsage()
                                                .getUsed());
                    });
            out.getFD().sync();
        }
    }

    private void restore(ThrowingConsumer<InputStream> unpack) throws IOException {
        Repository repository = new DirectoryRepository(ours());
        try (ArchiveReader reader =
                new PackedArchives(repository, directory.resolve("work"))
                        .open(repository.open(newest.toString()), TestArchive.PASSPHRASE)) {
            reader.readOnly(
                    TestArchive.NMS,
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store store, InputStream content) {
                            assertDoesNotThrow(() -> unpack.accept(content));
                        }
                    });
        }
    }
}
