package io.understudy.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.repository.Repository;
import io.understudy.cli.Main;
import io.understudy.cli.Terminal;
import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.node.NodeName;
import io.understudy.host.process.JavaRuntime;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.directory.DirectoryBackup;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Exports one file from a directory of two nightly archives. */
class ExportCommandTest {
    private static final String PASSPHRASE = "correct horse battery";
    private static final Map<String, String> NODE_FILE =
            Map.of(
                    "node.name", "alpha",
                    "node.role", "primary",
                    "node.address", "127.85.8.1",
                    "cluster.name", "campus",
                    "cluster.members", "alpha@127.85.8.1,beta@127.85.8.2,witness@127.85.8.3",
                    "data.directory", "data");

    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);
    @TempDir private Path directory;
    private Path site;
    private Path archives;
    private Path output;

    @BeforeEach
    void backUpTwice() throws IOException {
        site = Files.createDirectories(directory.resolve("site/.understudy")).getParent();
        archives = Files.createDirectory(directory.resolve("archives"));
        output = directory.resolve("restored.ini");
        Files.writeString(directory.resolve("passphrase"), PASSPHRASE);
        backUp("Monday", Instant.parse("2026-03-02T02:30:00Z"));
        backUp("Tuesday", Instant.parse("2026-03-03T02:30:00Z"));
    }

    private void backUp(String content, Instant time) throws IOException {
        Files.writeString(site.resolve("settings.ini"), content);
        Store store = new Store("shop", DirectoryConfiguration.STORE_PREFIX + site);
        String groups =
                "[{ group: campus, nodes: [alpha, beta], instances: [{ name: shop, files: [{ path: %s }] }] }]"
                        .formatted(site);
        BackupManifest manifest =
                new BackupManifest(
                        content,
                        time,
                        ProductVersion.current(),
                        PostgresRelease.MAJOR,
                        Secret.fresh(),
                        List.of(
                                new BackupManifest.Host(
                                        NODE_FILE,
                                        "/none/node.properties",
                                        "/none/secret",
                                        "/none/data",
                                        List.of(),
                                        List.of(),
                                        List.of())),
                        Map.of(
                                "configuration",
                                new Document(
                                        new ConfigurationVersion(1, 1),
                                        "id",
                                        groups,
                                        "ann",
                                        NodeName.of("alpha"),
                                        "2026-03-01")),
                        Map.of(),
                        List.of(store),
                        List.of());
        DirectoryBackup files =
                new DirectoryBackup(
                        directory,
                        new DirectoryConfiguration(site.toString(), Duration.ZERO, List.of()),
                        Clock.systemUTC());
        ArchiveName name = new ArchiveName("campus-1a2b-", time, "alpha", 0, true);
        try (OutputStream out = Files.newOutputStream(archives.resolve(name.toString()))) {
            ArchiveWriter.write(
                    out,
                    ArchiveKey.create(Passphrase.of(PASSPHRASE), 10),
                    manifest,
                    sink -> sink.add(store.entry(), files::write));
        }
    }

    private int export(String time) {
        return terminal.run(
                "backup",
                "export",
                archives.toString(),
                site.resolve("settings.ini").toString(),
                "--to-time",
                time,
                "--output",
                output.toString(),
                "--passphrase-file",
                directory.resolve("passphrase").toString());
    }

    @Test
    void aTimeChoosesTheLastArchiveBeforeIt() throws IOException {
        assertEquals(0, export("2026-03-03 09:41+08:00"), terminal.err());
        assertEquals("Monday", Files.readString(output));
        assertTrue(terminal.out().contains("archived at 2026-03-02"), terminal.out());
    }

    @Test
    void aTimeBeforeAllArchivesIsRefused() {
        assertEquals(1, export("2026-03-01 09:41+08:00"));
        assertTrue(terminal.err().contains("no archive from before"), terminal.err());
        assertFalse(Files.exists(output));
    }

    /** In a JVM with the heap that the launcher gives to the backup commands. */
    @Test
    @Tag("slow")
    @Tag("release")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aTargetWithTheLargestNumberOfFilesIsRestored() throws IOException {
        Instant time = Instant.parse("2026-03-03T02:30:00Z");
        String id = LogPiece.newId();
        for (int files = 2; files < Repository.MAX_FILES; files++) {
            LogPiece piece =
                    new LogPiece(
                            "campus-1a2b-",
                            new Store("shop", "shop"),
                            time.minusSeconds(60L * files),
                            1,
                            id,
                            LogPiece.newId(),
                            Optional.empty(),
                            0);
            Path file = archives.resolve(piece.name());
            Files.createDirectories(file.getParent());
            Files.createFile(file);
            id = piece.previous();
        }
        Path remotes =
                Files.writeString(directory.resolve("rclone.conf"), "[vault]\ntype = local\n");

        CommandResult result =
                Command.of(
                                JavaRuntime.executable().toString(),
                                "-Xmx512m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "backup",
                                "export",
                                "vault:" + archives,
                                site.resolve("settings.ini").toString(),
                                "--rclone-config=" + remotes,
                                "--output=" + output,
                                "--passphrase-file=" + directory.resolve("passphrase"))
                        .run(Duration.ofMinutes(10));

        assertTrue(result.succeeded(), result::output);
        assertEquals("Tuesday", Files.readString(output));
    }
}
