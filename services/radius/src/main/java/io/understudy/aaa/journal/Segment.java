package io.understudy.aaa.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file of the journal. Its name says where it begins.
 *
 * @param start the position of its first byte in the whole journal
 */
record Segment(Path file, long start) {

    private static final String NAME = "%016x.journal";

    static Segment at(Path directory, long start) {
        return new Segment(directory.resolve(String.format(NAME, start)), start);
    }

    /** Returns all of a directory, the oldest first. */
    static List<Segment> in(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(f -> f.getFileName().toString().matches("[0-9a-f]{16}\\.journal"))
                    .sorted()
                    .map(f -> new Segment(f, start(f)))
                    .toList();
        }
    }

    private static long start(Path file) {
        return Long.parseUnsignedLong(file.getFileName().toString().substring(0, 16), 16);
    }

    /** Returns the position behind its last byte. */
    long end() throws IOException {
        return start + Files.size(file);
    }
}
