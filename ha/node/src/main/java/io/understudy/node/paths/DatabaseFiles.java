package io.understudy.node.paths;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds databases among files, which a copy of single files can leave corrupt. */
final class DatabaseFiles {

    private static final int MAX_ENTRIES = 2_000;
    private static final Pattern NAME =
            Pattern.compile(".*\\.(mdb|ldb|aof|jnl|tdb|mv\\.db)|.*leases[\\d.]*(csv)?");

    private DatabaseFiles() {}

    /** Returns one in a directory, among its first entries. */
    static Optional<Path> find(Path directory) throws IOException {
        try (Stream<Path> all =
                Files.isDirectory(directory) ? Files.walk(directory) : Stream.empty()) {
            return all.limit(MAX_ENTRIES)
                    .filter(
                            file ->
                                    !PathRules.isLocal(file.toString())
                                            && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                                            && isDatabase(file))
                    .findFirst();
        } catch (UncheckedIOException changing) {
            return Optional.empty();
        }
    }

    private static boolean isDatabase(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return NAME.matcher(file.getFileName().toString()).matches()
                    || new String(in.readNBytes(15), ISO_8859_1).equals("SQLite format 3");
        } catch (IOException gone) {
            return false;
        }
    }
}
