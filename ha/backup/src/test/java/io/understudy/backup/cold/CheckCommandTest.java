package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.storage.snapshot.Access;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckCommandTest {

    @TempDir Path directory;

    @Test
    void findsTheDatabaseThatWasLoaded() throws Exception {
        Path said = directory.resolve("said");
        check("echo $UNDERSTUDY_DATABASE_1_HOST $UNDERSTUDY_DATABASE_1_NAME > " + said);
        assertEquals("127.0.0.1 ead_drill\n", Files.readString(said));
    }

    @Test
    void hasTheLastWord() {
        BackupRefusedException refused =
                assertThrows(
                        BackupRefusedException.class, () -> check("echo 'no users' >&2; exit 3"));
        assertTrue(refused.getMessage().endsWith("ended with 3: no users."), refused.getMessage());
    }

    @Test
    void namesTheTablesThatDiffer() {
        assertEquals(
                "b has 1 of 2, c has nothing of 5, d has 4 of nothing",
                RestoreWork.differences(
                                Map.of("a", 1L, "b", 2L, "c", 5L),
                                Map.of("a", 1L, "b", 1L, "d", 4L))
                        .toString());
    }

    private void check(String script) throws Exception {
        ColdDatabase database =
                new ColdDatabase(
                        "ead",
                        ColdDatabase.Engine.POSTGRESQL,
                        "127.0.0.1",
                        5432,
                        "ead",
                        Optional.empty(),
                        true,
                        true,
                        true,
                        List.of("sh", "-c", script));
        Access access = new Access("ead", "127.0.0.1", 5432, "ead", "", directory);
        new CheckCommand().run(database, "ead_drill", access);
    }
}
