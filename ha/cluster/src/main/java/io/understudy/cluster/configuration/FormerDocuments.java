package io.understudy.cluster.configuration;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The last configurations that a member learned before the present one, a file for each, so that an
 * operator can go back to one after a restart too. Losing them costs nothing else, so that trouble
 * with them is told and keeps nothing from being put in force.
 *
 * @param directory their own; made with the first
 * @param most how many are kept; 0: none
 * @param alarm gets a sentence for the operator; must not block
 */
record FormerDocuments(Path directory, int most, Consumer<String> alarm) {

    private static final String SUFFIX = ".json";

    /** Keeps one more, and lets the oldest go. */
    synchronized void keep(Document document) {
        if (most == 0) {
            return;
        }
        try {
            DurableFile.makeDirectories(directory);
            DurableFile.replace(
                    directory.resolve(document.version() + SUFFIX), PeerJson.write(document));
            List<Document> all = all();
            for (Document old : all.subList(0, Math.max(0, all.size() - most))) {
                Files.deleteIfExists(directory.resolve(old.version() + SUFFIX));
            }
        } catch (IOException e) {
            alarm.accept(
                    "The former configuration "
                            + document.version()
                            + " cannot be kept in "
                            + directory
                            + " ("
                            + e.getMessage()
                            + "). Free disk space if you may need to roll back to it.");
        }
    }

    /** Returns those that can be read, oldest first. */
    synchronized List<Document> all() {
        List<Document> all = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return all;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(f -> f.toString().endsWith(SUFFIX)).toList()) {
                all.add(PeerJson.read(file, Document.class));
            }
        } catch (IOException e) {
            alarm.accept(
                    "Former configurations in "
                            + directory
                            + " cannot all be read ("
                            + e.getMessage()
                            + "). Delete the damaged file; the current configuration is not"
                            + " affected.");
        }
        all.sort(Comparator.comparing(Document::version));
        return all;
    }
}
