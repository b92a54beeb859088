package io.understudy.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.NodeRestore;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunRepository;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetSeal;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.instance.InstanceName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a cluster backup, a cold-standby set and a run record that a demo of f481223b wrote. */
class ReleasedBackupsTest {

    private static final Path FILES = Path.of("src/test/resources/f481223b");
    private static final InstanceName DEMO = InstanceName.of("demo");

    @TempDir private Path directory;

    private static byte[] archive() throws IOException {
        return Files.readAllBytes(FILES.resolve("site.backup"));
    }

    private static ArchiveReader open(byte[] archive) throws IOException {
        return new ArchiveReader(
                new ByteArrayInputStream(archive), Passphrase.of("fixture passphrase"));
    }

    @Test
    void theArchiveRestoresANode() throws IOException {
        Path data = Files.createDirectory(directory.resolve("alpha"));
        NodeRestore.Target target =
                new NodeRestore.Target(
                        directory.resolve("node.properties"), directory.resolve("secret"), data);
        try (ArchiveReader reader = open(archive())) {
            RestorePlan plan = new RestorePlan(reader.manifest(), List.of(), Map.of());
            new NodeRestore(target, (store, content, staging) -> () -> {})
                    .restore(reader, plan, plan.hosts().get(0), Clock.systemUTC());
        }
        assertTrue(Files.readString(directory.resolve("node.properties")).contains("alpha"));
        assertTrue(
                Files.readString(data.resolve("configuration/current.json")).contains("tickets"));
    }

    @Test
    void aTruncatedOrChangedArchiveIsRefused() throws IOException {
        byte[] changed = archive();
        changed[changed.length - 100] ^= 1;
        for (byte[] damaged : List.of(changed, Arrays.copyOf(archive(), changed.length - 1))) {
            assertThrows(
                    BackupException.class,
                    () -> {
                        try (ArchiveReader reader = open(damaged)) {
                            reader.verify();
                        }
                    });
        }
    }

    @Test
    void theSetIsReadWithTheSecretOfTheArchive() throws IOException {
        Secret secret;
        try (ArchiveReader reader = open(archive())) {
            secret = Secret.of(reader.manifest().secret().getBytes(StandardCharsets.ISO_8859_1));
        }
        SetSeal seal = SetSeal.of(secret.ofNodes().deriveHex(SetSeal.PURPOSE));
        SetFolder sets =
                new SetFolder(FILES.resolve("sets"), seal, Optional.empty(), System::nanoTime);
        Manifest set = sets.sets(DEMO, "tickets").get(0);
        assertEquals(Map.of("PUBLIC.TICKETS", 3L), set.rows());
        assertTrue(sets.drill(DEMO, "tickets", set.id()).orElseThrow().passed());
        try (InputStream dump = sets.content(DEMO, "tickets", set.id(), Duration.ofSeconds(10))) {
            assertTrue(new String(dump.readAllBytes(), StandardCharsets.UTF_8).contains("TICKETS"));
        }
    }

    @Test
    void theRunIsRemembered() {
        Run run = new RunRepository(FILES.resolve("runs"), System::nanoTime).of(DEMO).get(0);
        assertEquals("DONE", run.view().state());
        assertEquals(7, run.view().parts().get(0).passed().size());
    }
}
