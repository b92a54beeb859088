package io.understudy.storage.adoption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationFilesTest {

    @TempDir Path directory;

    private ConfigurationFiles files() throws IOException {
        Path etc = Files.createDirectories(directory.resolve("etc"));
        return new ConfigurationFiles(
                new ServerLayout(
                        directory.resolve("data"),
                        etc.resolve("my.cnf"),
                        directory,
                        Optional.empty(),
                        Optional.empty()));
    }

    private static List<ConfigurationFiles.Sent> sent(String name) {
        return List.of(new ConfigurationFiles.Sent(name, "rw-r--r--", "new"));
    }

    @Test
    void aReplacedFileIsSavedFirst() throws IOException {
        ConfigurationFiles files = files();
        Files.writeString(directory.resolve("etc/my.cnf"), "old");

        files.install(sent("my.cnf"), directory.resolve("saved"));

        assertEquals("new", Files.readString(directory.resolve("etc/my.cnf")));
        assertEquals("old", Files.readString(directory.resolve("saved/my.cnf")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside/x.cnf", "link/x.cnf"})
    void nothingIsWrittenOutsideTheConfigurationDirectory(String name) throws IOException {
        ConfigurationFiles files = files();
        Path outside = Files.createDirectory(directory.resolve("outside"));
        Files.createSymbolicLink(directory.resolve("etc/link"), outside);

        assertThrows(
                IOException.class, () -> files.install(sent(name), directory.resolve("saved")));

        assertFalse(Files.exists(outside.resolve("x.cnf")));
    }

    @Test
    void theOtherNodesAddressIsNotListenedOn() {
        assertEquals(
                List.of("localhost", "127.0.0.2"),
                AdoptedServer.listenAddresses("localhost, 192.0.2.77", List.of("127.0.0.2")));
        assertEquals(List.of("*"), AdoptedServer.listenAddresses("0.0.0.0", List.of("127.0.0.2")));
    }
}
