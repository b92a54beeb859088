package io.understudy.backup.archive;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.zip.CRC32;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The plain header of an archive and the key that it yields with the passphrase. Deriving the key
 * takes up to a few seconds. The layout is described in docs/reference/archive-format.md.
 */
public final class ArchiveKey {

    private static final byte[] MAGIC = "UNDERSTUDYBACKUP".getBytes(StandardCharsets.US_ASCII);
    static final int GZIP_FORMAT = 1;
    private static final int FORMAT = 2;
    private static final int INCREMENTAL_FORMAT = 3;
    private static final int ITERATIONS = 600_000;
    private static final int MAX_ITERATIONS = 10_000_000;
    private static final int SALT_BYTES = 16;
    private static final int CHECK_BYTES = 32;
    private static final int PARAMETER_BYTES = MAGIC.length + 4 + 4 + SALT_BYTES;
    public static final int HEADER_BYTES = PARAMETER_BYTES + CHECK_BYTES + 4;

    private final byte[] header;
    private final byte[] key;
    private final byte[] master;

    private ArchiveKey(int format, Passphrase passphrase, int iterations, byte[] salt) {
        this(
                ByteBuffer.allocate(PARAMETER_BYTES)
                        .put(MAGIC)
                        .putInt(format)
                        .putInt(iterations)
                        .put(salt)
                        .array(),
                pbkdf2(passphrase, iterations, salt));
    }

    private ArchiveKey(byte[] parameters, byte[] master) {
        this.master = master;
        ByteBuffer all =
                ByteBuffer.allocate(HEADER_BYTES)
                        .put(parameters)
                        .put(NativeCrypto.hmac(master, parameters));
        header = all.putInt(checksum(all.array())).array();
        key = NativeCrypto.hmac(master, "key".getBytes(StandardCharsets.US_ASCII));
    }

    /** Creates the key of a new archive. It must encrypt one archive only. */
    public static ArchiveKey create(Passphrase passphrase) {
        return create(passphrase, ITERATIONS);
    }

    /** As {@link #create(Passphrase)}, with a chosen cost. Tests use few iterations. */
    public static ArchiveKey create(Passphrase passphrase, int iterations) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return new ArchiveKey(FORMAT, passphrase, iterations, salt);
    }

    /** Reads the header at the start of {@code in} and checks the passphrase against it. */
    static ArchiveKey read(InputStream in, Passphrase passphrase) throws IOException {
        return of(in.readNBytes(HEADER_BYTES), passphrase);
    }

    /**
     * Checks a header without the passphrase, and returns whether the archive's data is in packs.
     */
    public static boolean isIncremental(byte[] header) throws BackupException {
        int compared = Math.min(header.length, MAGIC.length);
        if (!Arrays.equals(header, 0, compared, MAGIC, 0, compared)) {
            throw new BackupException(
                    Phrase.of("backup.not-an-archive"), Phrase.of("backup.use-another"));
        }
        if (header.length < HEADER_BYTES) {
            throw BackupException.truncated();
        }
        ByteBuffer fields = ByteBuffer.wrap(header).position(MAGIC.length);
        int format = fields.getInt();
        if (format > INCREMENTAL_FORMAT) {
            throw BackupException.newer(Phrase.of("backup.format", format));
        }
        int iterations = fields.getInt();
        // The checksum tells a damaged header from a wrong passphrase.
        if (fields.getInt(HEADER_BYTES - 4) != checksum(header)
                || iterations < 1
                || iterations > MAX_ITERATIONS) {
            throw BackupException.damaged();
        }
        return format == INCREMENTAL_FORMAT;
    }

    /** Derives the key of a header, and checks the passphrase against it. */
    public static ArchiveKey of(byte[] header, Passphrase passphrase) throws BackupException {
        isIncremental(header);
        ByteBuffer fields = ByteBuffer.wrap(header).position(MAGIC.length);
        int format = fields.getInt();
        int iterations = fields.getInt();
        byte[] salt = new byte[SALT_BYTES];
        fields.get(salt);
        ArchiveKey derived = new ArchiveKey(format, passphrase, iterations, salt);
        if (!MessageDigest.isEqual(derived.header, header)) {
            throw new BackupException(
                    Phrase.of("backup.wrong-passphrase"), Phrase.of("backup.use-passphrase"));
        }
        return derived;
    }

    private static int checksum(byte[] header) {
        CRC32 crc = new CRC32();
        crc.update(header, 0, HEADER_BYTES - 4);
        return (int) crc.getValue();
    }

    private static byte[] pbkdf2(Passphrase passphrase, int iterations, byte[] salt) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(
                            new PBEKeySpec(
                                    passphrase.reveal().toCharArray(), salt, iterations, 256))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has PBKDF2 with HMAC-SHA-256", e);
        }
    }

    /** Returns this key with the header of incremental archives, which may share it. */
    public ArchiveKey incremental() {
        return new ArchiveKey(
                ByteBuffer.wrap(Arrays.copyOf(header, PARAMETER_BYTES))
                        .putInt(MAGIC.length, INCREMENTAL_FORMAT)
                        .array(),
                master);
    }

    /** Returns the encryption key of one of the files that share this header. */
    public byte[] derive(String purpose) {
        return NativeCrypto.hmac(key, purpose.getBytes(StandardCharsets.UTF_8));
    }

    public byte[] header() {
        return header.clone();
    }

    byte[] key() {
        return key.clone();
    }

    int format() {
        return ByteBuffer.wrap(header).getInt(MAGIC.length);
    }
}
