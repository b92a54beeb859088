package io.understudy.backup.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import io.understudy.backup.set.BlockEntry;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.join.HostFile;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveTest {

    private static int blockLength(byte[] archive, int at) {
        return BlockEntry.BYTES + ByteBuffer.wrap(archive).getInt(at + 8);
    }

    private final TestArchive archive = new TestArchive();

    private static String refusal(byte[] bytes) {
        return refusal(
                () -> {
                    try (ArchiveReader reader = TestArchive.open(bytes)) {
                        reader.verify();
                    }
                });
    }

    private static String refusal(Executable action) {
        return assertThrows(BackupException.class, action).phrase().key();
    }

    private byte[] addLargeLog() {
        byte[] log = new byte[4_000_000];
        new Random(1).nextBytes(log);
        archive.logs.put("audit/alpha/1.jsonl", log);
        return log;
    }

    @Test
    void entriesOfSeveralChunksAreReadBackUnchanged() throws IOException {
        byte[] log = addLargeLog();
        Map<String, byte[]> read = new HashMap<>();
        try (ArchiveReader reader = TestArchive.open(archive.write())) {
            assertEquals(archive.manifest(), reader.manifest());
            reader.read(
                    new ArchiveReader.Visitor() {
                        @Override
                        public void log(String name, InputStream content) throws IOException {
                            read.put(name, content.readAllBytes());
                        }
                    });
        }
        assertArrayEquals(log, read.get("audit/alpha/1.jsonl"));
    }

    /**
     * Follows docs/reference/archive-format.md with the JDK and zstd alone, so the format cannot
     * drift from it.
     */
    @Test
    void theDocumentedFormatDecryptsAnArchive() throws Exception {
        ByteBuffer in = ByteBuffer.wrap(archive.write());
        assertEquals("UNDERSTUDYBACKUP", new String(in.array(), 0, 16, StandardCharsets.US_ASCII));
        assertEquals(2, in.getInt(16));
        PBEKeySpec spec =
                new PBEKeySpec(
                        "correct horse battery".toCharArray(),
                        Arrays.copyOfRange(in.array(), 24, 40),
                        in.getInt(20),
                        256);
        byte[] master =
                SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                        .generateSecret(spec)
                        .getEncoded();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(master, "HmacSHA256"));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(mac.doFinal(TestArchive.bytes("key")), "AES"),
                new GCMParameterSpec(128, in.array(), 120, 12));
        cipher.updateAAD(TestArchive.bytes("archive"));
        cipher.updateAAD(new byte[4]);
        byte[] zstd = cipher.doFinal(in.array(), 132, in.getInt(84) - 12);
        DataInputStream entries =
                new DataInputStream(new ByteArrayInputStream(Zstd.decompress(zstd, in.getInt(80))));
        assertEquals("manifest.json", entries.readUTF());
    }

    @Test
    void aWrongPassphraseIsToldFromDamage() throws IOException {
        InputStream in = new ByteArrayInputStream(archive.write());
        assertEquals(
                "backup.wrong-passphrase",
                refusal(() -> new ArchiveReader(in, Passphrase.of("another passphrase")).close()));
    }

    @Test
    void everyTruncationIsRefusedAsSuch() throws IOException {
        byte[] whole = archive.write();
        for (int length = 0; length < whole.length; length++) {
            assertEquals("heard.backup-truncated", refusal(Arrays.copyOf(whole, length)));
        }
    }

    @Test
    void everyChangedByteIsRefusedAndNeverBlamedOnThePassphrase() throws IOException {
        byte[] whole = archive.write();
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 4;
            assertNotEquals("backup.wrong-passphrase", refusal(changed), "byte " + at);
        }
    }

    @Test
    void droppedSwappedAndAppendedChunksAreRefused() throws IOException {
        addLargeLog();
        byte[] whole = archive.write();
        int second = ArchiveKey.HEADER_BYTES + blockLength(whole, ArchiveKey.HEADER_BYTES);
        int third = second + blockLength(whole, second);
        int length = blockLength(whole, third);
        assertEquals(third - second, length);
        assertEquals("heard.backup-truncated", refusal(Arrays.copyOf(whole, third)));

        byte[] endedEarly = Arrays.copyOf(Arrays.copyOf(whole, third), third + BlockEntry.BYTES);
        assertEquals("heard.backup-damaged", refusal(endedEarly));

        byte[] swapped = whole.clone();
        System.arraycopy(whole, second, swapped, third, length);
        System.arraycopy(whole, third, swapped, second, length);
        assertEquals("heard.backup-damaged", refusal(swapped));
        assertEquals("heard.backup-damaged", refusal(Arrays.copyOf(whole, whole.length + 1)));
    }

    @Test
    void aNewerReleaseOrFormatIsRefused() throws IOException {
        byte[] format = archive.write();
        format[19] = 4;
        assertEquals("backup.newer", refusal(format));
        archive.version = "99.0.0";
        assertEquals("backup.newer", refusal(archive.write()));
    }

    @Test
    void anotherKindOfFileIsRefused() {
        assertEquals("backup.not-an-archive", refusal(TestArchive.bytes("PK\3\4 and more")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../up", "audit/alpha/../../../up", "/absolute", "events//x"})
    void anEntryOutsideTheTreeIsRefused(String name) throws IOException {
        archive.logs.put(name, new byte[1]);
        assertEquals("backup.unsafe-path", refusal(archive.write()));
        archive.logs.clear();
        archive.databaseFiles = List.of("global/pg_control", "backup_label", name);
        assertEquals("heard.backup-damaged", refusal(archive.write()));
    }

    @Test
    void aHostFileOutsideItsDirectoryIsRefused() throws IOException {
        archive.files = List.of(HostFile.of("../up", "rw-------", new byte[1]));
        assertEquals("backup.unsafe-path", refusal(archive.write()));
    }

    @Test
    void aDatabaseWithoutItsControlFileIsRefused() throws IOException {
        archive.databaseFiles = List.of("backup_label");
        assertEquals("heard.backup-damaged", refusal(archive.write()));
    }

    @Test
    void aFullDiskIsNamed() throws IOException {
        try (OutputStream full = Files.newOutputStream(Path.of("/dev/full"))) {
            IOException failure = assertThrows(IOException.class, () -> archive.writeTo(full));
            assertEquals("heard.backup-disk-full", BackupException.of(failure).phrase().key());
        }
    }

    @Test
    void aPassphraseIsTheSameHoweverItWasSaved(@TempDir Path directory) throws IOException {
        String typed = "서버실 화재 passphrase";
        List<byte[]> saved =
                List.of(
                        TestArchive.bytes(typed),
                        TestArchive.bytes(typed + "\n"),
                        TestArchive.bytes("\uFEFF" + typed + "\r\n"),
                        ("\uFEFF" + typed + "\r\n").getBytes(StandardCharsets.UTF_16LE),
                        TestArchive.bytes(Normalizer.normalize(typed, Normalizer.Form.NFD)));
        for (byte[] content : saved) {
            Path file = Files.write(directory.resolve("passphrase"), content);
            assertEquals(typed, Passphrase.of(SavedFile.password(file)).reveal());
        }
    }

    @Test
    void aPassphraseNeedsTwelveCharacters() {
        assertTrue(Passphrase.of("12345678901  \n").problem().isPresent());
        assertTrue(Passphrase.of("123456789012").problem().isEmpty());
    }
}
