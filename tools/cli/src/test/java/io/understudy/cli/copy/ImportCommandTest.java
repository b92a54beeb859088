package io.understudy.cli.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.CommandTexts;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCommandTest {

    private static final String FILE =
            """
            BackHoseIp = 192.168.1.212
            BackupTime = 16:00
            ServerCount = 1
            iMCIP1 = 192.168.1.211
            DBaseIP1 = 192.168.1.211
            DBType1 = 3
            PrimaryDbSaUserName1 = root
            PrimaryDbSaPassword1 = s3cret
            PrimaryDbPort1 = 3306
            DBCount1 = 2
            LogLevel = 4
            """;

    @TempDir private Path directory;
    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

    private String file(String content) throws IOException {
        return Files.writeString(directory.resolve("dbman.conf"), content).toString();
    }

    @Test
    void theResultIsAGroupFileThatCanBeApplied() throws IOException {
        String command =
                "config import dbman " + file(FILE) + " --nodes here,there --databases ead,vlan_db";
        assertEquals(ExitCode.DONE, terminal.run(command.split(" ")), terminal.err());
        List<GroupConfiguration> groups =
                YamlDocument.groups(terminal.out(), ValidationContext.unknown()).orThrow();
        assertEquals("imc", groups.get(0).name());
        assertEquals(
                List.of("ead", "vlan_db"),
                groups.get(0).instances().get(0).copies().orElseThrow().databases().stream()
                        .map(ColdDatabase::name)
                        .toList());
        assertTrue(terminal.out().contains("password-file"), terminal.out());
    }

    @Test
    void whatIsLeftIsSaidByLineAndNoPasswordAnywhere() throws IOException {
        String command = "config import dbman " + file(FILE) + " --databases ead,vlan_db";
        for (String language : List.of("en", "zh_CN", "zh_TW", "ko", "ja")) {
            Terminal user = new Terminal(Map.of(), CommandTexts.locale(language));
            assertEquals(ExitCode.DONE, user.run(command.split(" ")), user.err());
            assertTrue(user.err().contains("8: PrimaryDbSaPassword1 "), user.err());
            assertTrue(user.err().contains("11: LogLevel "), user.err());
            assertFalse((user.out() + user.err()).contains("s3cret"), "the password");
            user.out().lines().forEach(l -> assertTrue(Columns.width(l) <= 80, l));
            user.errors().stream()
                    .filter(line -> line.startsWith(" "))
                    .forEach(line -> assertTrue(Columns.width(line) <= 80, line));
        }
    }

    @Test
    void databasesThatAreOnlyCountedHaveToBeNamed() throws IOException {
        assertEquals(ExitCode.FAILED, terminal.run("config", "import", "dbman", file(FILE)));
        assertEquals("", terminal.out());
        assertTrue(terminal.err().contains("--databases"), terminal.err());
        assertTrue(terminal.err().contains("DBCount1"), terminal.err());
    }

    @Test
    void whatIsNoSuchFileIsRefused() throws IOException {
        assertEquals(
                ExitCode.FAILED, terminal.run("config", "import", "dbman", directory + "/missing"));
        assertEquals(
                ExitCode.FAILED,
                terminal.run("config", "import", "dbman", file("x".repeat(2_000_000))));
        assertEquals(ExitCode.USAGE, terminal.run("config", "import", "dbman"));
        assertTrue(terminal.err().contains("FILE is missing."), terminal.err());
    }
}
