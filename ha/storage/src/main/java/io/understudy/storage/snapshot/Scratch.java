package io.understudy.storage.snapshot;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * A directory for one use of a client program, for what it must find in a file. It goes with the
 * use; what a killed process left behind goes with the next one.
 */
public final class Scratch implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Scratch.class.getName());
    private static final String PREFIX = "copying-";

    private final Path directory;

    private Scratch(Path directory) {
        this.directory = directory;
    }

    /**
     * Makes one.
     *
     * @param parent where; made if it is missing
     */
    public static Scratch in(Path parent) throws EngineException {
        try {
            Files.createDirectories(parent);
            removeAbandoned(parent);
            String own = PREFIX + ProcessHandle.current().pid() + "-";
            return new Scratch(Files.createTempDirectory(parent, own, PrivateFiles.NEW_DIRECTORY));
        } catch (IOException e) {
            throw unwritable(parent, e);
        }
    }

    /** Writes a file that only this node's account reads. */
    public Path secret(String name, String content) throws EngineException {
        Path file = directory.resolve(name);
        try {
            Files.createFile(file, PrivateFiles.NEW_FILE);
            return Files.writeString(
                    file, content, StandardCharsets.UTF_8, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            throw unwritable(directory, e);
        }
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    /** Removes it with all that is in it. */
    @Override
    public void close() {
        try {
            DurableFile.removeTree(directory);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot remove " + directory, e);
        }
    }

    /** One at a time: copies that begin at once find the same leftovers. */
    private static synchronized void removeAbandoned(Path parent) throws IOException {
        List<Path> found;
        found = DurableFile.list(parent).stream().filter(Scratch::abandoned).toList();
        for (Path one : found) {
            DurableFile.removeTree(one);
        }
    }

    private static boolean abandoned(Path path) {
        String[] parts = path.getFileName().toString().split("-");
        return parts.length == 3
                && parts[0].concat("-").equals(PREFIX)
                && parts[1].matches("[0-9]{1,18}")
                && ProcessHandle.of(Long.parseLong(parts[1])).isEmpty();
    }

    private static EngineException unwritable(Path where, IOException e) {
        return new EngineException(
                Phrase.of("heard.copy-file", where, e), Phrase.of("heard.do-room"), e);
    }
}
