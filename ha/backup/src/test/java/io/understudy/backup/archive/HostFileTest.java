package io.understudy.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.cluster.join.HostFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class HostFileTest {

    @Test
    void aKeyIsRestoredForItsOwner(@TempDir Path data) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"));
        TestArchive archive = new TestArchive();
        archive.files =
                List.of(HostFile.of("tls/db.key", "rw-------", new byte[1]).ownedBy("nobody:root"));
        try (ArchiveReader reader = TestArchive.open(archive.write())) {
            new RestorePlan(reader.manifest(), List.of(), Map.of())
                    .hosts()
                    .get(0)
                    .files()
                    .get(0)
                    .install(data);
        }
        assertEquals("nobody", Files.getOwner(data.resolve("tls/db.key")).getName());
    }
}
