package io.understudy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.NodeRestore;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunRepository;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetSeal;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.instance.InstanceName;
import io.understudy.storage.directory.RestoredDirectory;
import io.understudy.testsupport.ReleasedData;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.h2.tools.RunScript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores the cold-standby sets and the cluster backups that the releases wrote. */
class ReleasedBackupsTest {

    private static final InstanceName DESK = InstanceName.of("desk");
    private static final Passphrase PASSPHRASE = Passphrase.of(ReleasedData.PASSPHRASE);
    private static final String TICKETS = "printer,打印机,door";
    private static final String LOCAL = "alpha/data/cluster-backups";

    @TempDir private Path files;
    @TempDir private Path restored;

    @ParameterizedTest
    @EnumSource
    void aSetHasItsRowsAndItsRunsAreRemembered(ReleasedData release) throws Exception {
        release.unpack(files);
        Path copies = files.resolve("alpha/data/copies");
        Secret secret = Secret.load(files.resolve("alpha/secret"));
        SetSeal seal = SetSeal.of(secret.ofNodes().deriveHex(SetSeal.PURPOSE));
        SetFolder sets =
                new SetFolder(copies.resolve("backup"), seal, Optional.empty(), System::nanoTime);

        Manifest set = sets.sets(DESK, "tickets").get(0);

        assertEquals(Map.of("PUBLIC.TICKETS", 3L), set.rows());
        assertTrue(sets.drill(DESK, "tickets", set.id()).orElseThrow().passed());
        try (InputStream dump = sets.content(DESK, "tickets", set.id(), Duration.ofMinutes(1))) {
            assertEquals(TICKETS, tickets(dump.readAllBytes()));
        }
        List<Run> runs = new RunRepository(copies.resolve("runs"), System::nanoTime).of(DESK);
        assertEquals(
                List.of("BACKUP DONE", "DRILL DONE"),
                runs.stream()
                        .map(run -> run.view().kind() + " " + run.view().state())
                        .sorted()
                        .toList());
    }

    /** The archives of 1.1 are incremental. */
    @ParameterizedTest
    @CsvSource({"V1_0," + LOCAL, "V1_0,vault", "V1_1," + LOCAL, "V1_1,vault"})
    void theNewestArchiveRestoresANodeWithItsRowsAndFiles(ReleasedData release, String directory)
            throws Exception {
        release.unpack(files);

        assertRowsAndFiles(restore(newest(files.resolve(directory))));

        assertEquals(
                release.since(ReleasedData.V1_1),
                Files.exists(restored.resolve("pages/news.html")));
    }

    @Test
    void aDownloadedArchiveNeedsNoPacks() throws Exception {
        ReleasedData.V1_1.unpack(files);

        assertRowsAndFiles(restore(files.resolve("site.backup")));
    }

    /** That release saved neither cold databases nor directories. */
    @Test
    void anArchiveOfTheFirstFormatRestoresANode() throws IOException {
        ReleasedData.V0_3.unpack(files);

        assertEquals(Map.of(), restore(newest(files.resolve(LOCAL))));
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_3", "V1_0"})
    void aTruncatedOrChangedArchiveIsRefused(ReleasedData release) throws IOException {
        release.unpack(files);
        byte[] whole = Files.readAllBytes(newest(files.resolve(LOCAL)));
        byte[] changed = whole.clone();
        changed[changed.length - 100] ^= 1;
        for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, whole.length - 1))) {
            assertThrows(
                    BackupException.class,
                    () -> {
                        try (ArchiveReader reader =
                                new ArchiveReader(new ByteArrayInputStream(damaged), PASSPHRASE)) {
                            reader.verify();
                        }
                    });
        }
    }

    private static Path newest(Path directory) throws IOException {
        ArchiveName name = new DirectoryRepository(directory).index().newest().get(0);
        return directory.resolve(name.toString());
    }

    /** Restores alpha, checks its files, and returns the content of the stores by name. */
    private Map<String, byte[]> restore(Path archive) throws IOException {
        Path data = Files.createDirectory(restored.resolve("data"));
        Path nodeFile = restored.resolve("node.properties");
        Map<String, byte[]> stores = new HashMap<>();
        NodeRestore restore =
                new NodeRestore(
                        new NodeRestore.Target(nodeFile, restored.resolve("secret"), data),
                        (store, content, staging) -> {
                            stores.put(store.name(), content.readAllBytes());
                            return () -> {};
                        });
        PackedArchives archives =
                new PackedArchives(
                        new DirectoryRepository(archive.getParent()),
                        Files.createDirectory(restored.resolve("work")));
        try (ArchiveReader reader = archives.open(Files.newInputStream(archive), PASSPHRASE)) {
            RestorePlan plan = new RestorePlan(reader.manifest(), List.of(), Map.of());
            BackupManifest.Host alpha = plan.hosts().get(0);
            // An absolute path would be written outside the test's directory.
            alpha.files().forEach(file -> assertFalse(Path.of(file.path()).isAbsolute()));
            restore.restore(reader, plan, alpha, Clock.systemUTC());
        }

        assertTrue(Files.readString(nodeFile).contains("node.name=alpha"));
        assertEquals(
                Files.readString(files.resolve("alpha/data/token")),
                Files.readString(data.resolve("token")));
        assertTrue(Files.readString(data.resolve("configuration/current.json")).contains("desk"));
        assertTrue(Files.readString(data.resolve("people/current.json")).contains("li.wei"));
        return stores;
    }

    private void assertRowsAndFiles(Map<String, byte[]> stores) throws Exception {
        assertEquals(TICKETS, tickets(stores.get("tickets")));
        Path pages = Files.createDirectory(restored.resolve("pages"));
        try (RestoredDirectory directory = new RestoredDirectory(pages, Clock.systemUTC())) {
            directory.unpack(new ByteArrayInputStream(stores.get("files:pages")));
            directory.install();
        }
        assertEquals("welcome\n", Files.readString(pages.resolve("index.html")));
    }

    /** Loads a dump into an empty H2 database, and returns the texts of its rows. */
    private static String tickets(byte[] dump) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
                Statement query = connection.createStatement()) {
            RunScript.execute(connection, new StringReader(new String(dump, UTF_8)));
            try (ResultSet row =
                    query.executeQuery(
                            "SELECT LISTAGG(text, ',') WITHIN GROUP (ORDER BY id) FROM tickets")) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
