package io.understudy.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.sun.net.httpserver.HttpServer;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.os.process.ProgramSearch;
import io.understudy.os.threads.Threads;
import io.understudy.storage.restore.RestoredCopy;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With rclone, against an SFTP server on loopback. */
@Tag("servers")
@Tag("full")
class RcloneRepositoryTest {
    private static final String ARCHIVE =
            new ArchiveName("site-1a2b-", Instant.EPOCH, "alpha", 0, true).toString();
    private static final String PASSWORD = "the-right-password";
    @TempDir Path directory;
    private Path served;
    private Path source;
    private Process server;
    private int port;

    @BeforeEach
    void serve() throws Exception {
        assumeFalse(
                ProgramSearch.ofPath().all("rclone").isEmpty(),
                "there is no rclone; run bin/install-test-tools");
        served = Files.createDirectory(directory.resolve("served"));
        source = Files.writeString(directory.resolve("source"), "content");
        port = RestoredCopy.freePort(0);
        start("cache");
    }

    /** The server keeps its host keys in its cache. */
    private void start(String cache) throws IOException {
        server =
                new ProcessBuilder(
                                "rclone",
                                "serve",
                                "sftp",
                                served.toString(),
                                "--addr=127.0.0.1:" + port,
                                "--user=site",
                                "--pass=" + PASSWORD,
                                "--dir-cache-time=0",
                                "--config=/dev/null",
                                "--cache-dir=" + directory.resolve(cache))
                        .redirectErrorStream(true)
                        .start();
        assertTrue(server.inputReader().lines().anyMatch(line -> line.contains("listening")));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (server != null) {
            server.destroyForcibly().waitFor();
        }
    }

    private RcloneRepository target(String password) {
        String obscured =
                Command.of("rclone", "obscure", password)
                        .output(Duration.ofSeconds(30))
                        .orElseThrow();
        return new RcloneRepository(
                "vault:site",
                "[vault]\ntype = sftp\nhost = 127.0.0.1\nport = %d\nuser = site\npass = %s\n"
                        .formatted(port, obscured),
                directory.resolve("scratch"));
    }

    private String refusal(RcloneRepository target) {
        try (target) {
            return assertThrows(
                            BackupException.class, () -> target.put(ARCHIVE, source, bytes -> {}))
                    .getMessage();
        }
    }

    @Test
    void anArchiveIsConfirmedOnceItIsVerified() throws IOException {
        try (RcloneRepository target = target(PASSWORD)) {
            Files.writeString(
                    Files.createDirectory(served.resolve("site")).resolve(ARCHIVE), "cut");
            assertEquals(1, target.index().unconfirmed().size());
            target.put(ARCHIVE, source, bytes -> {});
            assertEquals(Set.of(), target.index().unconfirmed());
            assertEquals(ARCHIVE, target.index().newest().get(0).toString());
            try (InputStream in = target.open(ARCHIVE)) {
                assertArrayEquals(Files.readAllBytes(source), in.readAllBytes());
            }
            target.delete(List.of(ARCHIVE));
            assertEquals(List.of(), target.index().newest());
        }
        assertEquals(
                List.of(),
                DurableFile.list(directory.resolve("scratch")),
                "the keys stay on the disk");
    }

    @Test
    void eachFaultOfTheTargetIsNamed() throws Exception {
        String denied = refusal(target("another-password"));
        assertTrue(
                denied.contains("unable to authenticate") && !denied.contains("another-password"),
                denied);
        RcloneRepository known = target(PASSWORD);
        known.put(ARCHIVE, source, bytes -> {});
        stop();
        String unknown = refusal(target(PASSWORD));
        assertTrue(unknown.contains("host key of vault cannot be checked"), unknown);
        String away = refusal(known);
        assertTrue(away.contains("vault:site") && away.contains("connection refused"), away);
    }

    @Test
    void aServerWithAnotherHostKeyIsRefused() throws Exception {
        RcloneRepository target = target(PASSWORD);
        target.put(ARCHIVE, source, bytes -> {});
        String printed =
                Command.of("ssh-keygen", "-lf", directory + "/cache/serve-sftp/id_ed25519.pub")
                        .output(Duration.ofSeconds(30))
                        .orElseThrow();
        assertTrue(
                SftpHostKeys.fingerprints(target.configuration()).stream()
                        .anyMatch(printed::contains),
                printed);

        stop();
        start("another-cache");
        String refused = refusal(target);
        assertTrue(refused.contains("key mismatch"), refused);
    }

    /** Google Cloud Storage is an OAuth backend whose addresses can be set. */
    @Test
    void aRenewedTokenIsKept() throws Exception {
        HttpServer provider =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        AtomicInteger renewals = new AtomicInteger();
        provider.createContext(
                "/",
                exchange -> {
                    String json =
                            !exchange.getRequestURI().getPath().equals("/token")
                                    ? "{}"
                                    : "{\"access_token\":\"b\",\"expires_in\":3600,\"refresh_token\":\"renewed-"
                                            + renewals.incrementAndGet()
                                            + "\"}";
                    exchange.getResponseHeaders().set("Content-Type", "application/json");
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(json.getBytes(UTF_8));
                    exchange.close();
                });
        provider.start();
        String configuration =
                """
    [vault]
    type = google cloud storage
    endpoint = http://127.0.0.1:%1$d/
    token_url = http://127.0.0.1:%1$d/token
    token = {"access_token":"a","refresh_token":"first","expiry":"2020-01-01T00:00:00Z"}
    """
                        .formatted(provider.getAddress().getPort());
        List<String> stored = new ArrayList<>();
        try (RcloneRepository target =
                new RcloneRepository("vault:site", configuration, directory.resolve("scratch"))) {
            target.whenUpdated((before, after) -> stored.add(after));
            target.index();
            target.index();
        } finally {
            provider.stop(0);
        }
        assertEquals(1, renewals.get());
        assertTrue(stored.get(0).contains("renewed-1"));
    }

    @Test
    void aDownloadContinuesWhenTheServerIsBack() throws Exception {
        byte[] content = new byte[2 << 20];
        new Random(1).nextBytes(content);
        Files.write(source, content);
        try (RcloneRepository target = target(PASSWORD)) {
            target.putAll(List.of("source"), directory, bytes -> {});
            Path into = Files.createDirectory(directory.resolve("into"));
            Repository slow = target.limitedTo(Bandwidth.parse("4").orElseThrow());
            FutureTask<Path> download =
                    new FutureTask<>(
                            () -> slow.fetch(List.of("source", "absent"), into, bytes -> {}));
            Threads.start("download", download);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !DurableFile.list(into).isEmpty());
            assertFalse(download.isDone(), "the limit applies");
            stop();
            FutureTask<Path> later =
                    new FutureTask<>(
                            () ->
                                    target.fetch(
                                            List.of("source"),
                                            directory.resolve("later"),
                                            bytes -> {}));
            Thread waiting = Threads.start("later", later);
            Awaitility.await("the pause after a failed attempt")
                    .atMost(Duration.ofMinutes(1))
                    .until(
                            () ->
                                    Stream.of(waiting.getStackTrace())
                                            .anyMatch(
                                                    call -> call.getMethodName().equals("pause")));
            start("cache");
            assertArrayEquals(content, Files.readAllBytes(download.get().resolve("source")));
            assertArrayEquals(content, Files.readAllBytes(later.get().resolve("source")));
        }
    }

    @Test
    void aWrappedSftpRemoteWithoutAHostKeyIsRefused() {
        String configuration =
                "[vault]\ntype = alias\nremote = nas:site\n[nas]\ntype = sftp\nhost = 127.0.0.1\nport = %d\n";
        assertThrows(
                BackupException.class,
                () -> SftpHostKeys.pin(configuration.formatted(LoopbackNode.freePort()), "vault"));
        assertFalse(
                SftpHostKeys.fingerprints(
                                assertDoesNotThrow(
                                        () ->
                                                SftpHostKeys.pin(
                                                        configuration.formatted(port), "vault")))
                        .isEmpty());
    }
}
