package io.understudy.cli.freeradius;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.understudy.aaa.migration.MigrationTable;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.GZIPOutputStream;

/**
 * The compressed rows to upload. They hold passwords, so the file is unlinked before it is written.
 */
final class UploadFile implements Closeable {

    private final FileChannel channel;
    private final GZIPOutputStream compressed;
    private final JsonGenerator json;
    private int rows;

    UploadFile() throws IOException {
        Path path = Files.createTempFile("understudy-import", null);
        try {
            channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        } finally {
            Files.delete(path);
        }
        compressed = new GZIPOutputStream(Channels.newOutputStream(channel), 1 << 16);
        json = new JsonFactory().setRootValueSeparator("\n").createGenerator(compressed);
    }

    void add(String table, String... values) {
        try {
            json.writeStartArray();
            json.writeString(table);
            for (String value : values) {
                json.writeString(value);
            }
            json.writeEndArray();
            rows++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int rows() {
        return rows;
    }

    /** Ends the file, and returns it as a request body. */
    HttpRequest.BodyPublisher finish() throws IOException {
        add(MigrationTable.END);
        json.flush();
        compressed.finish();
        return HttpRequest.BodyPublishers.fromPublisher(
                HttpRequest.BodyPublishers.ofInputStream(this::rewind), channel.size());
    }

    /** Reads the finished file from its start. */
    InputStream rewind() {
        try {
            return new FilterInputStream(Channels.newInputStream(channel.position(0))) {
                @Override
                public void close() {
                    // The request may be repeated on the next node.
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
