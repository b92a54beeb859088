package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.repository.Repository;
import io.understudy.cluster.tls.NativeCrypto;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.io.UTFDataFormatException;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The packs that an archive needs. The list is not encrypted, because retention must also work for
 * archives with an earlier passphrase. The archive's key is derived from its checksum.
 *
 * @param usedBytes how much of each pack the archive needs
 */
record PackList(ArchiveSize size, List<Pack> packs, int[] usedBytes, String checksum) {

    /** Writes a list with a random ID, and returns the key for the rest of the archive. */
    static byte[] write(
            OutputStream stream, ArchiveKey key, ArchiveSize size, Map<Pack, Integer> usedBytes)
            throws IOException {
        MessageDigest digest = NativeCrypto.sha256();
        DataOutputStream out = new DataOutputStream(new DigestOutputStream(stream, digest));
        out.writeLong(size.totalBytes());
        out.writeLong(size.addedBytes());
        out.writeUTF(UUID.randomUUID().toString());
        out.writeInt(usedBytes.size());
        for (Map.Entry<Pack, Integer> used : usedBytes.entrySet()) {
            out.writeUTF(used.getKey().name());
            out.writeInt(used.getValue());
        }
        byte[] checksum = digest.digest();
        stream.write(checksum);
        return key(key, HexFormat.of().formatHex(checksum));
    }

    static byte[] key(ArchiveKey key, String checksum) {
        return key.derive("archive " + checksum);
    }

    /** Reads the list after an archive's header; empty if it is damaged. */
    static Optional<PackList> read(InputStream stream, UnaryOperator<Pack> intern)
            throws IOException {
        MessageDigest digest = NativeCrypto.sha256();
        DataInputStream in = new DataInputStream(new DigestInputStream(stream, digest));
        try {
            ArchiveSize size = new ArchiveSize(in.readLong(), in.readLong());
            in.readUTF();
            int count = in.readInt();
            if (count < 0 || count > Repository.MAX_FILES) {
                return Optional.empty();
            }
            List<Pack> packs = new ArrayList<>(count);
            int[] used = new int[count];
            for (int i = 0; i < count; i++) {
                packs.add(
                        intern.apply(
                                Pack.parse(in.readUTF())
                                        .orElseThrow(StreamCorruptedException::new)));
                used[i] = in.readInt();
            }
            byte[] checksum = digest.digest();
            return Arrays.equals(checksum, stream.readNBytes(checksum.length))
                    ? Optional.of(
                            new PackList(size, packs, used, HexFormat.of().formatHex(checksum)))
                    : Optional.empty();
        } catch (EOFException | UTFDataFormatException | StreamCorruptedException damaged) {
            return Optional.empty();
        }
    }
}
