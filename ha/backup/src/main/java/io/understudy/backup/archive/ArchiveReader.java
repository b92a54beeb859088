package io.understudy.backup.archive;

import io.understudy.backup.set.BlockReader;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.io.UTFDataFormatException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads an archive once, from start to end, in constant memory. */
public final class ArchiveReader implements Closeable {

    private static final int MAX_MANIFEST_BYTES = 32 << 20;

    private final InputStream source;
    private BlockReader blocks;
    private final InputStream decrypted;
    private final InputStream plain;
    private final EntryReader entries;
    private final BackupManifest manifest;

    /** Receives the entries. What it does not read is checked and skipped. */
    public interface Visitor {

        /** Receives the content of a store. */
        default void store(Store store, InputStream content) throws IOException {}

        /** Receives a file of the event log or of an audit log. */
        default void log(String name, InputStream content) throws IOException {}
    }

    /**
     * Reads the header and the manifest, and takes over closing {@code source}.
     *
     * @throws BackupException if the passphrase is wrong, or the archive damaged or too new
     */
    public ArchiveReader(InputStream source, Passphrase passphrase) throws IOException {
        this.source = new BufferedInputStream(source);
        try {
            ArchiveKey key = ArchiveKey.read(this.source, passphrase);
            if (key.format() == ArchiveKey.GZIP_FORMAT) {
                decrypted =
                        new DecryptingInputStream(
                                this.source, new GzipChunks(this.source, key.key()));
                plain = new BufferedInputStream(new GZIPInputStream(decrypted, 64 * 1024));
            } else {
                blocks = new BlockReader(this.source, key.key());
                decrypted = new DecryptingInputStream(this.source, blocks::next);
                plain = decrypted;
            }
            entries = new EntryReader(plain);
            if (!entries.next().equals(Optional.of(BackupManifest.ENTRY))) {
                throw BackupException.damaged();
            }
            manifest = BackupManifest.parse(entries.content().readNBytes(MAX_MANIFEST_BYTES));
        } catch (IOException e) {
            release();
            throw classified(e);
        }
    }

    public BackupManifest manifest() {
        return manifest;
    }

    /** Reads and checks the rest of the archive without storing anything. */
    public void verify() throws IOException {
        read(
                new Visitor() {
                    @Override
                    public void store(Store store, InputStream content) throws IOException {
                        StorageEngines.checkBackup(content);
                    }
                });
    }

    /** Reads the rest. Nothing that the visitor received may be used unless this returns. */
    public void read(Visitor visitor) throws IOException {
        Map<String, Store> expected = new HashMap<>();
        manifest.databases().forEach(database -> expected.put(database.entry(), database));
        try {
            for (Optional<String> next = entries.next(); next.isPresent(); next = entries.next()) {
                String name = next.get();
                Store database = expected.remove(name);
                if (database != null) {
                    visitor.store(database, entries.content());
                } else if (name.matches("events/[^/]+|audit/[^/]+/.+")) {
                    visitor.log(name, entries.content());
                } else {
                    throw BackupException.damaged();
                }
            }
            if (!expected.isEmpty() || plain.read() >= 0 || decrypted.read() >= 0) {
                throw BackupException.damaged();
            }
        } catch (IOException e) {
            throw classified(e);
        }
    }

    /** Reads up to one store, and hands it to the visitor. What it receives is authenticated. */
    public void readOnly(Store store, Visitor visitor) throws IOException {
        try {
            while (!entries.next().orElseThrow(BackupException::damaged).equals(store.entry())) {
                // Skipping authenticates too.
            }
            visitor.store(store, entries.content());
        } catch (IOException e) {
            throw classified(e);
        }
    }

    static IOException classified(IOException e) {
        return e instanceof EOFException
                        || e instanceof ZipException
                        || e instanceof StreamCorruptedException
                        || e instanceof UTFDataFormatException
                ? BackupException.damaged()
                : e instanceof PhrasedIOException ? BackupException.of(e) : e;
    }

    @Override
    public void close() throws IOException {
        try (plain) {
            release();
        }
    }

    private void release() throws IOException {
        if (blocks != null) {
            blocks.close();
        }
        source.close();
    }
}
