package io.understudy.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.RestoreRecord;
import io.understudy.cli.Terminal;
import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.join.JoinDoor;
import io.understudy.testsupport.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a cluster without databases on loopback, and lets its members join. */
class RestoreClusterCommandTest {

    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

    @TempDir private Path directory;
    private int port;

    @BeforeEach
    void start() throws IOException {
        port = FreePorts.block(5);
        writeArchive(List.of(host("alpha", 1), host("beta", 2)));
    }

    private void writeArchive(List<BackupManifest.Host> hosts) throws IOException {
        BackupManifest manifest =
                new BackupManifest(
                        "archive-1",
                        Instant.EPOCH,
                        ProductVersion.current(),
                        PostgresRelease.MAJOR,
                        Secret.fresh(),
                        hosts,
                        Map.of(),
                        Map.of(),
                        List.of(),
                        List.of());
        Files.writeString(directory.resolve("passphrase"), "correct horse battery\n");
        try (OutputStream out = Files.newOutputStream(directory.resolve("archive"))) {
            ArchiveKey key = ArchiveKey.create(Passphrase.of("correct horse battery"), 10);
            ArchiveWriter.write(out, key, manifest, writer -> {});
        }
        // As root, the databases' account has to pass.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }

    private BackupManifest.Host host(String name, int number) {
        Path home = directory.resolve(name);
        return new BackupManifest.Host(
                Map.of(
                        "node.name",
                        name,
                        "node.role",
                        number == 1 ? "primary" : "secondary",
                        "node.address",
                        "127.85.7." + number,
                        "cluster.name",
                        "campus",
                        "cluster.members",
                        "alpha@127.85.7.1,beta@127.85.7.2,witness@127.85.7.3",
                        "cluster.port",
                        Integer.toString(port),
                        "data.directory",
                        "data"),
                home.resolve("node.properties").toString(),
                home.resolve("secret").toString(),
                home.resolve("data").toString(),
                List.of(
                        HostFile.of(
                                home.resolve("radius.key").toString(),
                                "rw-------",
                                name.getBytes(StandardCharsets.UTF_8))),
                List.of(),
                List.of());
    }

    private int run(Terminal at, String command, String... options) {
        List<String> words = new ArrayList<>(List.of("backup", command));
        words.add(directory.resolve("archive").toString());
        words.addAll(List.of("--passphrase-file", directory.resolve("passphrase").toString()));
        words.addAll(List.of(options));
        return at.run(words.toArray(String[]::new));
    }

    private int join(String code, String name) {
        return terminal.run(
                "join",
                code,
                "--at",
                "127.85.7.1:" + JoinDoor.port(port),
                "--name",
                name,
                "--no-start",
                "--directory",
                directory.resolve(name).toString());
    }

    @Test
    void aRepeatedRestoreResumesAndAJoiningNodeGetsItsOwnFiles() throws Exception {
        assertEquals(
                0, run(terminal, "restore-cluster", "--no-start", "--no-wait"), terminal.err());
        String secret = Files.readString(directory.resolve("alpha/secret"));
        Terminal waiting = new Terminal(Map.of(), Locale.ROOT);
        CompletableFuture<Integer> resumed =
                CompletableFuture.supplyAsync(() -> run(waiting, "restore-cluster", "--no-start"));
        String code =
                Awaitility.await()
                        .atMost(Duration.ofSeconds(60))
                        .ignoreExceptions()
                        .until(
                                () -> waiting.out().split("understudy join ")[1].split("\\s")[0],
                                Objects::nonNull);

        Path old = Files.createDirectories(directory.resolve("beta/data/ledger"));
        assertEquals(1, join(code, "beta"));
        assertTrue(terminal.err().contains("data of a former member"), terminal.err());
        Files.delete(old);
        assertEquals(0, join(code, "beta"), terminal.err());
        assertEquals("beta", Files.readString(directory.resolve("beta/radius.key")));
        assertEquals(secret, Files.readString(directory.resolve("beta/secret")));

        assertEquals(0, join(code, "witness"), terminal.err());
        assertEquals(0, resumed.get(60, TimeUnit.SECONDS), waiting.err());
        assertEquals(1, run(terminal, "restore-cluster", "--no-start"));
        assertTrue(terminal.err().contains("already belongs to a cluster"), terminal.err());
    }

    @Test
    void aClusterWhoseNodeAnswersIsNotRestored() throws IOException {
        try (ServerSocket beta =
                new ServerSocket(port + 1, 1, InetAddress.getByName("127.85.7.2"))) {
            assertEquals(1, run(terminal, "restore-cluster", "--no-start"), beta.toString());
        }
        assertTrue(terminal.err().contains("its node beta responds"), terminal.err());
        assertFalse(Files.exists(directory.resolve("alpha")));
    }

    @Test
    void aNodeThatAwaitsDatabasesRefusesTheArchiveOfAnotherCluster() throws IOException {
        assertEquals(
                0, run(terminal, "restore-cluster", "--no-start", "--no-wait"), terminal.err());
        Files.write(
                directory.resolve("alpha/data/restore.json"),
                PeerJson.write(
                        new RestoreRecord(
                                "other",
                                RestoreRecord.Phase.AWAITING_DATABASES,
                                List.of(),
                                List.of())));
        assertEquals(1, run(terminal, "restore-cluster", "--no-start"));
        assertTrue(terminal.err().contains("from another cluster"), terminal.err());
    }

    @Test
    void verifyNeedsNoNodeAndNamesAWrongPassphrase() throws IOException {
        assertEquals(0, run(terminal, "verify"), terminal.err());
        assertTrue(terminal.out().contains("complete and intact"), terminal.out());
        Files.writeString(directory.resolve("passphrase"), "another passphrase");
        assertEquals(1, run(terminal, "verify"));
        assertTrue(terminal.err().contains("The passphrase is wrong."), terminal.err());
    }

    private void writePairWithShare(String cluster, String nodeFile) throws IOException {
        BackupManifest.Host alpha = host("alpha", 1);
        Map<String, String> properties = new HashMap<>(alpha.properties());
        properties.put("cluster.name", cluster);
        properties.put("cluster.members", "alpha@127.85.7.1,beta@127.85.7.2");
        properties.put("cluster.casting-vote", "share");
        properties.put("cluster.share", directory + "/alpha/share");
        String file = directory + "/alpha/" + nodeFile;
        writeArchive(
                List.of(
                        new BackupManifest.Host(
                                properties,
                                file,
                                alpha.secretFile(),
                                alpha.data(),
                                List.of(),
                                List.of(),
                                List.of())));
    }

    @Test
    void aMissingShareIsRefusedWithAdviceThatWorks() throws IOException {
        writePairWithShare("campus", "node.properties");
        assertEquals(1, run(terminal, "restore-cluster", "--no-start", "--no-wait"));
        assertTrue(terminal.err().contains("--set cluster.share=DIR"), terminal.err());
        assertFalse(Files.exists(directory.resolve("alpha")));

        String share = "cluster.share=" + Files.createDirectory(directory.resolve("other"));
        String home = directory + "/new (1)";
        assertEquals(
                0,
                run(
                        terminal,
                        "restore-cluster",
                        "--no-start",
                        "--no-wait",
                        "--set",
                        share,
                        "--directory",
                        home),
                terminal.err());
        assertTrue(
                terminal.out().contains("invite --config '" + home + "/node.properties'"),
                terminal.out());
    }

    @Test
    void aDemoIsRestoredWithoutItsShare() throws IOException {
        writePairWithShare("demo", "alpha.properties");
        assertEquals(0, run(terminal, "restore-cluster"), terminal.err());
    }

    @Test
    void aTruncatedArchiveLeavesNoDirectory() throws IOException {
        byte[] noise = new byte[3_000_000];
        new Random(1).nextBytes(noise);
        Passphrase passphrase = Passphrase.of("correct horse battery");
        Path archive = directory.resolve("archive");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ArchiveReader reader = new ArchiveReader(Files.newInputStream(archive), passphrase)) {
            ArchiveWriter.write(
                    out,
                    ArchiveKey.create(passphrase, 10),
                    reader.manifest(),
                    writer -> writer.add("events/1.jsonl", entry -> entry.write(noise)));
        }
        Files.write(archive, Arrays.copyOf(out.toByteArray(), 2_000_000));
        assertEquals(1, run(terminal, "restore-cluster", "--no-start", "--no-wait"));
        assertTrue(terminal.out().contains("Backup of the cluster"), terminal.out());
        assertFalse(Files.exists(directory.resolve("alpha")));
    }
}
