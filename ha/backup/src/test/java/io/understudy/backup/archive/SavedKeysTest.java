package io.understudy.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.cluster.document.SavedFile;
import io.understudy.core.config.parse.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

class SavedKeysTest {

    private static final HexFormat HEX = HexFormat.of();

    @TempDir Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "saved-keys.csv", quoteCharacter = '\'')
    void aSavedFileGivesTheKeysThatItGaveInEarlierReleases(
            String form, String content, String secret, String passphrase) throws IOException {
        byte[] saved = HEX.parseHex(content);
        assertEquals(secret, HEX.formatHex(SavedText.secret(saved)), form);

        Path file = Files.write(directory.resolve("passphrase"), saved);
        if (passphrase.equals("refused")) {
            assertThrows(IOException.class, () -> SavedFile.password(file), form);
        } else {
            String read = Passphrase.of(SavedFile.password(file)).reveal();
            assertEquals(passphrase, HEX.formatHex(read.getBytes(UTF_8)), form);
        }
    }
}
