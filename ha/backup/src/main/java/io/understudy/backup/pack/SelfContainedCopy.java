package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.ArchiveWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;

/**
 * Reads as a self-contained archive with the content of another, which a thread converts meanwhile.
 */
public final class SelfContainedCopy extends InputStream {
    private final Background writer = new Background("understudy-backup-copy");
    private final ArchiveReader source;
    private final InputStream in;

    /** Takes over closing {@code source}. */
    public SelfContainedCopy(ArchiveReader source, ArchiveKey key) throws IOException {
        this.source = source;
        Pipe pipe = Pipe.open();
        in = Channels.newInputStream(pipe.source());
        writer.start(
                () -> {
                    try (OutputStream out = Channels.newOutputStream(pipe.sink())) {
                        ArchiveWriter.write(out, key, source.manifest(), source::copyTo);
                    }
                });
    }

    @Override
    public int read() throws IOException {
        return checked(in.read());
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return checked(in.read(bytes, offset, length));
    }

    private int checked(int result) throws IOException {
        if (result < 0) {
            writer.await();
        }
        return result;
    }

    @Override
    public void close() throws IOException {
        try (source;
                writer) {
            in.close();
        }
    }
}
