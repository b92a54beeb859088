package io.understudy.backup.archive;

import io.understudy.backup.set.BlockOutputStream;
import io.understudy.cluster.peer.PeerJson;
import java.io.IOException;
import java.io.OutputStream;

/** Writes an archive in constant memory: entries in the blocks of a backup set. */
public final class ArchiveWriter {

    /** Adds the entries that follow the manifest. */
    @FunctionalInterface
    public interface Entries {
        void addTo(EntrySink writer) throws IOException;
    }

    private ArchiveWriter() {}

    /** Writes and flushes a whole archive. If this throws, the output does not pass as one. */
    public static void write(
            OutputStream out, ArchiveKey key, BackupManifest manifest, Entries entries)
            throws IOException {
        out.write(key.header());
        writeBlocks(out, key.key(), manifest, entries);
    }

    /** Writes the encrypted part of an archive, after a header that the caller has written. */
    public static void writeBlocks(
            OutputStream out, byte[] key, BackupManifest manifest, Entries entries)
            throws IOException {
        try (BlockOutputStream blocks = new BlockOutputStream(out, key)) {
            EntryWriter writer = new EntryWriter(blocks);
            writer.add(BackupManifest.ENTRY, entry -> entry.write(PeerJson.write(manifest)));
            entries.addTo(writer);
            writer.finish();
            blocks.finish();
        }
    }
}
