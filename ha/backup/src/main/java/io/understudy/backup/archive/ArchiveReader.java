package io.understudy.backup.archive;

import io.understudy.backup.set.BlockReader;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.io.UTFDataFormatException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads an archive once, from start to end, in constant memory. */
public final class ArchiveReader implements ArchiveContent {

    private static final int MAX_MANIFEST_BYTES = 32 << 20;

    private final InputStream source;
    private BlockReader blocks;
    private final InputStream decrypted;
    private final InputStream plain;
    private final EntryReader entries;
    private final BackupManifest manifest;
    private final Resolver resolver;
    private final Set<String> passed = new HashSet<>();

    /** Gives the content of the entries that follow the manifest. */
    public interface Resolver extends Closeable {
        /** Returns the content that an entry stands for; it is valid until the next call. */
        InputStream resolve(InputStream entry) throws IOException;

        @Override
        default void close() throws IOException {}
    }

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
        this(source, readKey(source, passphrase));
    }

    private ArchiveReader(InputStream source, ArchiveKey key) throws IOException {
        this(source, key.key(), key.format() == ArchiveKey.GZIP_FORMAT, entry -> entry);
    }

    /** Reads the blocks after a header that the caller has read. Closing it closes the resolver. */
    public ArchiveReader(InputStream source, byte[] key, Resolver resolver) throws IOException {
        this(source, key, false, resolver);
    }

    private ArchiveReader(InputStream source, byte[] key, boolean gzip, Resolver resolver)
            throws IOException {
        this.source = new BufferedInputStream(source);
        this.resolver = resolver;
        try {
            if (gzip) {
                decrypted =
                        new DecryptingInputStream(this.source, new GzipChunks(this.source, key));
                plain = new BufferedInputStream(new GZIPInputStream(decrypted, 64 * 1024));
            } else {
                blocks = new BlockReader(this.source, key);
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

    private static ArchiveKey readKey(InputStream source, Passphrase passphrase)
            throws IOException {
        try {
            return ArchiveKey.read(source, passphrase);
        } catch (IOException e) {
            source.close();
            throw classified(e);
        }
    }

    /** Reads the rest into another archive. */
    public void copyTo(EntrySink sink) throws IOException {
        read(
                new Visitor() {
                    @Override
                    public void store(Store store, InputStream content) throws IOException {
                        sink.add(store.entry(), content::transferTo);
                    }

                    @Override
                    public void log(String name, InputStream content) throws IOException {
                        sink.add(name, content::transferTo);
                    }
                });
    }

    @Override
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
    @Override
    public void read(Visitor visitor) throws IOException {
        Map<String, Store> expected = new HashMap<>();
        manifest.databases().stream()
                .filter(store -> !passed.contains(store.entry()))
                .forEach(store -> expected.put(store.entry(), store));
        try {
            for (Optional<String> next = entries.next(); next.isPresent(); next = entries.next()) {
                String name = next.get();
                Store database = expected.remove(name);
                InputStream content = resolver.resolve(entries.content());
                if (database != null) {
                    visitor.store(database, content);
                } else if (name.matches("events/[^/]+|audit/[^/]+/.+")) {
                    visitor.log(name, content);
                } else {
                    throw BackupException.damaged();
                }
                content.transferTo(OutputStream.nullOutputStream());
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
            visitor.store(store, open(store));
        } catch (IOException e) {
            throw classified(e);
        }
    }

    /** Skips to a store, and returns its content, which is valid until the next call. */
    public InputStream open(Store store) throws IOException {
        try {
            while (!passed.contains(store.entry())) {
                // Skipping authenticates too.
                passed.add(entries.next().orElseThrow(BackupException::damaged));
            }
            return resolver.resolve(entries.content());
        } catch (IOException e) {
            throw classified(e);
        }
    }

    /** Authenticates the rest of the archive's own file, without its packs. */
    public void skipAll() throws IOException {
        try {
            while (entries.next().isPresent()) {
                // Skipping authenticates.
            }
        } catch (IOException e) {
            throw classified(e);
        }
    }

    /** Skips the remaining stores, and hands the logs to a visitor. */
    public void readLogs(Visitor visitor) throws IOException {
        for (Store store : manifest.databases()) {
            if (isAhead(store)) {
                open(store);
            }
        }
        read(visitor);
    }

    /** Returns whether {@link #open} can still reach a store. */
    public boolean isAhead(Store store) {
        return !passed.contains(store.entry());
    }

    /** Returns a failure of reading as damage, if it is that. */
    public static IOException classified(IOException e) {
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
        try (resolver) {
            source.close();
        }
    }
}
