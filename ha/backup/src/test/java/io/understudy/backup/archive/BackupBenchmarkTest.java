package io.understudy.backup.archive;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.contract.AdoptedPrimary;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.testsupport.BenchmarkComparison;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores an adopted PostgreSQL beside pgBackRest; both compress and encrypt. */
@Tag("servers")
@Tag("slow")
@Tag("campaign")
class BackupBenchmarkTest {
    /** Each is 15 MB. */
    private static final int SCALE = Integer.getInteger("understudy.scale", 340);

    @TempDir Path directory;

    private static double seconds(Executable work) throws Throwable {
        long began = System.nanoTime();
        work.execute();
        return (System.nanoTime() - began) / 1e9;
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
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
            primary.run("pgbench", "-iq", "-I", "dtgp", "-s", SCALE, "-h", home, "-p", port, "app");
            primary.run("psql", "-h", home, "-p", port, "-c", "CHECKPOINT", "app");
            primary.run("pgbackrest", config, "--stanza=main", "stanza-create");
            BenchmarkComparison backup = new BenchmarkComparison("backup: seconds", "pgBackRest");
            BenchmarkComparison restore = new BenchmarkComparison("restore: seconds", "pgBackRest");
            for (int run = 0; run < BenchmarkComparison.RUNS; run++) {
                measure(primary, config, backup, restore);
            }
            System.out.println(backup);
            System.out.println(restore);
        }
    }

    private void measure(
            AdoptedPrimary primary,
            String config,
            BenchmarkComparison backup,
            BenchmarkComparison restore)
            throws Throwable {
        Path archive = directory.resolve("archive");
        double theirs =
                seconds(
                        () ->
                                primary.run(
                                        "pgbackrest",
                                        config,
                                        "--stanza=main",
                                        "--type=full",
                                        "backup"));
        backup.add(seconds(() -> backUp(primary, archive)), theirs);
        Path restored = primary.home().resolve("restored");
        theirs =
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
            restore.add(seconds(() -> restore(archive, copy)), theirs);
            assertTrue(SetAsideCopies.size(copy.directory()) > SCALE * 14_000_000L);
        }
    }

    /** As on a node, the archive is synced and read back. */
    private static void backUp(AdoptedPrimary primary, Path archive) throws IOException {
        try (FileOutputStream out = new FileOutputStream(archive.toFile())) {
            ArchiveWriter.write(
                    out,
                    ArchiveKey.create(TestArchive.PASSPHRASE, 10),
                    new TestArchive().manifest(),
                    writer -> {
                        writer.add(
                                TestArchive.NMS.entry(),
                                entry ->
                                        assertDoesNotThrow(
                                                () -> primary.engine().backups().copy(entry)));
                        writer.add(TestArchive.LAB.entry(), entry -> {});
                    });
            out.getFD().sync();
        }
        try (ArchiveReader reader =
                new ArchiveReader(Files.newInputStream(archive), TestArchive.PASSPHRASE)) {
            reader.verify();
        }
    }

    private static void restore(Path archive, RestoredCopy copy) throws Exception {
        try (ArchiveReader reader =
                new ArchiveReader(Files.newInputStream(archive), TestArchive.PASSPHRASE)) {
            reader.readOnly(
                    TestArchive.NMS,
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store store, InputStream content) {
                            assertDoesNotThrow(() -> copy.unpack(content));
                        }
                    });
        }
        copy.recover();
        DurableFile.syncFileSystem(copy.directory());
    }
}
