package io.understudy.cli.support;

import io.understudy.os.files.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A new archive that its maker alone can read, of texts without secrets, up to a size. */
final class SupportArchive implements Closeable {

    /** Of one text, before it is packed; of a longer one the end is kept. */
    static final int MOST_OF_ONE = 4 << 20;

    /** Of all texts together. */
    static final long MOST = 40L << 20;

    private final Redaction redaction;
    private final ZipOutputStream zip;
    private final Set<String> names = new HashSet<>();
    private final List<String> shortened = new ArrayList<>();
    private long left = MOST;

    /**
     * @throws java.nio.file.FileAlreadyExistsException if there is such a file
     */
    SupportArchive(Path file, Redaction redaction) throws IOException {
        this.redaction = redaction;
        Files.createFile(file, PrivateFiles.NEW_FILE);
        this.zip = new ZipOutputStream(Files.newOutputStream(file), StandardCharsets.UTF_8);
    }

    /** Adds a text; the first of a name stays, as one node may be known by two addresses. */
    void add(String name, String text) throws IOException {
        if (!names.add(name)) {
            return;
        }
        byte[] bytes = redaction.of(text).getBytes(StandardCharsets.UTF_8);
        int wanted = Math.min(bytes.length, MOST_OF_ONE);
        int length = (int) Math.min(wanted, left);
        if (length < wanted) {
            shortened.add(name);
        }
        left -= length;
        put(name, bytes, length);
    }

    /** Adds a short text for which there is always room. */
    void addLast(String name, String text) throws IOException {
        byte[] bytes = redaction.of(text).getBytes(StandardCharsets.UTF_8);
        put(name, bytes, bytes.length);
    }

    /** Returns the names of the texts for which there was no room, or not for all of them. */
    List<String> shortened() {
        return List.copyOf(shortened);
    }

    private void put(String name, byte[] bytes, int length) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(bytes, bytes.length - length, length);
        zip.closeEntry();
    }

    /** Adds a file, or the end of a long one from its first whole line on. */
    void add(String name, Path file) throws IOException {
        try (SeekableByteChannel in = Files.newByteChannel(file, Set.of(StandardOpenOption.READ))) {
            long from = Math.max(0, in.size() - MOST_OF_ONE);
            ByteBuffer bytes = ByteBuffer.allocate((int) (in.size() - from));
            in.position(from);
            while (bytes.hasRemaining() && in.read(bytes) >= 0) {
                // A log may be cut meanwhile.
            }
            String text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
            // A secret that the cut went through would not be known again.
            add(name, from == 0 ? text : text.substring(text.indexOf('\n') + 1));
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
