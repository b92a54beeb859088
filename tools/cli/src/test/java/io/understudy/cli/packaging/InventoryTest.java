package io.understudy.cli.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.json.Json;
import io.understudy.os.io.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InventoryTest {

    @TempDir private Path home;

    private Path jar(String path, String licence) throws IOException {
        Path file =
                Files.createDirectories(home.resolve(path).getParent())
                        .resolve(Path.of(path).getFileName());
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("META-INF/NOTICE.txt"));
            zip.write(licence.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private void run(Path known) throws IOException {
        Path maven =
                Files.writeString(
                        home.resolve("maven.json"),
                        """
                {"components": [
                  {"group": "org.example", "name": "shipped", "version": "2", "hashes": [{"content": "%s"}],
                   "licenses": [{"license": {"id": "MIT", "text": {"content": "VGhlIE1JVCB0ZXh0"}}}]},
                  {"group": "org.example", "name": "absent", "version": "3", "hashes": [{"content": "00"}]}]}
                """
                                .formatted(
                                        HexFormat.of()
                                                .formatHex(
                                                        Digests.sha256()
                                                                .digest(
                                                                        Files.readAllBytes(
                                                                                known)))));
        Path table =
                Files.writeString(
                        home.resolve("table"),
                        "Server\t7\tCDDL-1.1\tits site\tpkg:generic/server@7\t"
                                + jar("lib/server-7/server.jar", "The server's text")
                                + "\n");
        Inventory.main(
                new String[] {
                    home.toString(), "understudy", "1.0.0", maven.toString(), table.toString()
                });
    }

    @Test
    void whatThePackageHoldsIsListedOnceWithItsTexts() throws IOException {
        Path shipped = jar("lib/cli/shipped.jar", "Copyright Example");
        Files.copy(
                shipped,
                Files.createDirectories(home.resolve("lib/node")).resolve("shipped-2.jar"));
        jar("lib/cli/understudy-core.jar", "ours");

        run(shipped);

        List<String> names = new ArrayList<>();
        Json.STRICT
                .readTree(home.resolve(Inventory.SBOM).toFile())
                .path("components")
                .forEach(one -> names.add(one.path("name").asText()));
        assertEquals(List.of("shipped", "Server"), names);
        String notices = Files.readString(home.resolve(Inventory.NOTICES));
        for (String text :
                List.of(
                        "org.example:shipped 2",
                        "Copyright Example",
                        "The MIT text",
                        "The server's text")) {
            assertTrue(notices.contains(text), notices);
        }
    }

    @Test
    void anUnknownJarFailsThePackage() throws IOException {
        jar("lib/node/stranger.jar", "unknown");
        Path shipped = jar("lib/cli/shipped.jar", "known");
        assertTrue(
                assertThrows(IOException.class, () -> run(shipped))
                        .getMessage()
                        .contains("stranger.jar"));
    }
}
