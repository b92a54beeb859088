package io.understudy.backup.repository;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.understudy.backup.archive.BackupException;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.restore.RestoredCopy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
            new ArchiveName("site-1a2b-", Instant.EPOCH, "alpha", true).toString();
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
                                "--cache-dir=" + directory.resolve("cache"))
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
    void anArchiveCountsOnceItIsVerified() throws IOException {
        try (RcloneRepository target = target(PASSWORD)) {
            Files.writeString(
                    Files.createDirectory(served.resolve("site")).resolve(ARCHIVE), "cut");
            assertEquals(List.of(), target.index().newest());
            target.put(ARCHIVE, source, bytes -> {});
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
        stop();
        String away = refusal(target(PASSWORD));
        assertTrue(away.contains("vault:site") && away.contains("connection refused"), away);
    }
}
