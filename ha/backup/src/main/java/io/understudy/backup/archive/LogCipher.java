package io.understudy.backup.archive;

import io.understudy.backup.set.BlockOutputStream;
import io.understudy.backup.set.BlockReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Encrypts pieces of a database's log like an archive. Deriving a key from the passphrase is slow,
 * so many pieces share a header, and each has a key made from its name. A renamed piece is damaged.
 */
public final class LogCipher {
    private final Passphrase passphrase;
    private ArchiveKey last;
    private byte[] refusedHeader;
    private BackupException refusal;

    /** Reads the content of a piece. */
    public interface Reader {
        void read(InputStream content) throws IOException;
    }

    /** Creates one for reading, on one thread. */
    public LogCipher(Passphrase passphrase) {
        this.passphrase = passphrase;
    }

    /** Writes the header, and returns the stream for the content; the caller finishes it. */
    public static BlockOutputStream encrypt(OutputStream out, ArchiveKey key, String name)
            throws IOException {
        out.write(key.header());
        return new BlockOutputStream(out, keyOf(key, name));
    }

    private static byte[] keyOf(ArchiveKey key, String name) {
        return key.derive("log " + name);
    }

    public void decrypt(InputStream piece, String name, Reader reader) throws IOException {
        InputStream in = new BufferedInputStream(piece);
        byte[] header = in.readNBytes(ArchiveKey.HEADER_BYTES);
        if (Arrays.equals(refusedHeader, header)) {
            throw refusal;
        }
        if (last == null || !Arrays.equals(last.header(), header)) {
            try {
                last = ArchiveKey.of(header, passphrase);
            } catch (BackupException e) {
                refusedHeader = header;
                refusal = e;
                throw e;
            }
        }
        try (BlockReader blocks = new BlockReader(in, keyOf(last, name))) {
            EntryReader entries = new EntryReader(new DecryptingInputStream(in, blocks::next));
            entries.next();
            reader.read(entries.content());
            if (entries.next().isPresent()) {
                throw BackupException.damaged();
            }
        } catch (IOException e) {
            throw ArchiveReader.classified(e);
        }
    }
}
