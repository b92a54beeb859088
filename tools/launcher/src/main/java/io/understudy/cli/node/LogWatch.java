package io.understudy.cli.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Looks for words that a log file gets from now on. */
final class LogWatch {

    private final Path log;
    private final String words;
    private long seen;

    /**
     * @param log need not exist yet
     * @param words in ASCII, within one line
     */
    LogWatch(Path log, String words) throws IOException {
        this.log = log;
        this.words = words;
        this.seen = Files.exists(log) ? Files.size(log) : 0;
    }

    /** Returns whether they came since this was asked last; false while there is no log. */
    boolean found() throws IOException {
        if (!Files.exists(log)) {
            return false;
        }
        try (SeekableByteChannel channel = Files.newByteChannel(log)) {
            // Shorter than before: it is a new file, and the old one has another name.
            channel.position(channel.size() < seen ? 0 : seen);
            ByteBuffer more = ByteBuffer.allocate((int) (channel.size() - channel.position()));
            while (more.hasRemaining() && channel.read(more) >= 0) {
                continue;
            }
            String text = new String(more.array(), 0, more.position(), StandardCharsets.ISO_8859_1);
            // What is not a whole line yet is read again.
            int whole = text.lastIndexOf('\n') + 1;
            seen = channel.position() - more.position() + whole;
            return text.substring(0, whole).contains(words);
        }
    }
}
