package io.understudy.backup.pack;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.repository.FileSource;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.repository.Repository;
import io.understudy.storage.snapshot.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Fetches the files that a working repository can deliver, and leaves out the others, such as those
 * in an archival storage class. If nothing can be read, the repository is at fault, and it throws.
 *
 * @param work for temporary files
 */
record ReadableFiles(Repository repository, String prefix, Path work) implements FileSource {
    @Override
    public Path fetch(List<String> names, Path into, LongConsumer progress) throws IOException {
        try {
            return repository.fetchOnce(names, into, progress);
        } catch (BackupException e) {
            System.getLogger(ReadableFiles.class.getName())
                    .log(System.Logger.Level.WARNING, "{0}", e.getMessage());
        }
        // The second round keeps a short outage from counting against the files.
        List<String> missing = names;
        for (int round = 0; round < 2 && !missing.isEmpty(); round++) {
            requireWorking(progress);
            missing = fetchInParts(missing, into, progress);
        }
        return into;
    }

    /** Returns the files that cannot be fetched. rclone may fetch none if one is denied. */
    private List<String> fetchInParts(List<String> names, Path into, LongConsumer progress)
            throws IOException {
        progress.accept(0);
        try {
            repository.fetchOnce(names, into, progress);
            return List.of();
        } catch (BackupException e) {
            if (names.size() == 1) {
                return names;
            }
        }
        int half = names.size() / 2;
        List<String> missing =
                new ArrayList<>(fetchInParts(names.subList(0, half), into, progress));
        missing.addAll(fetchInParts(names.subList(half, names.size()), into, progress));
        return missing;
    }

    /** Writes a file and reads it back. The next pruning deletes it as a stale marker. */
    void requireWorking(LongConsumer progress) throws IOException {
        putMarker("test-" + LogPiece.newId(), progress);
    }

    void putMarker(String name, LongConsumer progress) throws IOException {
        try (Scratch scratch = PackStore.scratch(work)) {
            repository.put(
                    Inventory.marker(prefix, name),
                    Files.writeString(scratch.file("marker"), name + "\n"),
                    progress);
        }
    }
}
