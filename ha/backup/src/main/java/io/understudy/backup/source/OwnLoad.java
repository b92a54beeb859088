package io.understudy.backup.source;

import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Keeps a dump as it comes and unpacks it at its end. Files are made by the names of {@link
 * CopyPart} only, never by one in the dump, and together they are no larger than the dump.
 */
final class OwnLoad implements LoadingDump {

    /** The dump as it came, in the directory of the copy until that is whole. */
    private static final String DUMP = "dump.zip";

    private static final int PIECE = 64 * 1024;

    private final Path directory;
    private final Path dump;
    private final OutputStream content;

    /**
     * @param directory where the copy is made; empty
     */
    OwnLoad(Path directory) throws IOException {
        this.directory = directory;
        this.dump = directory.resolve(DUMP);
        this.content = new BufferedOutputStream(Files.newOutputStream(dump), PIECE);
    }

    /** Returns whether a directory has a copy in it that was loaded to its end. */
    static boolean whole(Path directory) {
        return Files.exists(directory.resolve(CopyPart.ORIGIN.file()))
                && !Files.exists(directory.resolve(DUMP));
    }

    @Override
    public OutputStream content() {
        return content;
    }

    @Override
    public void finish() throws EngineException {
        try {
            content.close();
            long left = Files.size(dump);
            try (ZipInputStream zip =
                    new ZipInputStream(Files.newInputStream(dump), StandardCharsets.UTF_8)) {
                for (CopyPart part : CopyPart.values()) {
                    ZipEntry entry = zip.getNextEntry();
                    if (entry == null || !entry.getName().equals(part.file())) {
                        throw new PhrasedIOException("backup.dump-lacks", part.file());
                    }
                    long most = Math.min(left, part.most());
                    left -= unpack(zip, directory.resolve(part.file()), most);
                }
                if (zip.getNextEntry() != null) {
                    throw new PhrasedIOException("backup.dump-too-long");
                }
            }
            Files.delete(dump);
            DurableFile.syncDirectory(directory);
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-own-load", e), Phrase.of("heard.do-own-disk"), e);
        }
    }

    /** Writes an entry to the disk; returns its size. */
    private static long unpack(InputStream in, Path file, long most) throws IOException {
        long size = 0;
        byte[] piece = new byte[PIECE];
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            int count = in.read(piece);
            while (count >= 0) {
                size += count;
                if (size > most) {
                    throw new PhrasedIOException("backup.dump-part-too-large", file.getFileName());
                }
                out.write(piece, 0, count);
                count = in.read(piece);
            }
            out.getFD().sync();
        }
        return size;
    }

    @Override
    public void close() {
        ResourceStack.closeQuietly(content);
    }
}
