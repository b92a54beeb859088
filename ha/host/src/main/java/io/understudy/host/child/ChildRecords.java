package io.understudy.host.child;

import io.understudy.core.instance.InstanceName;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** This node's children on disk, for its next life: a file for each. Safe for several threads. */
record ChildRecords(Path directory) {

    private static final System.Logger LOG = System.getLogger(ChildRecords.class.getName());

    /**
     * Returns what was started last under {@code key}; it may have ended. Synchronized because a
     * restart reads the record just when the previous process's record is being removed.
     */
    synchronized Optional<ProcessId> read(InstanceName instance, String key) throws IOException {
        return read(file(instance, key));
    }

    synchronized void write(InstanceName instance, String key, ProcessId process)
            throws IOException {
        Files.createDirectories(directory);
        DurableFile.publish(
                file(instance, key),
                process.pid() + " " + process.startTicks() + "\n",
                DurableFile.READABLE);
    }

    /** Removes the record of a process that has ended, unless it names another one by now. */
    synchronized void remove(InstanceName instance, String key, ProcessId process) {
        try {
            Path file = file(instance, key);
            if (read(file).filter(process::equals).isPresent()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // A record of a dead process does no harm: its start time no longer matches anything.
            LOG.log(System.Logger.Level.DEBUG, "forgetting process " + process.pid(), e);
        }
    }

    private Path file(InstanceName instance, String key) {
        return directory.resolve(instance + "~" + key.replaceAll("[^A-Za-z0-9._-]", "_"));
    }

    private static Optional<ProcessId> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String[] words = Files.readString(file).trim().split(" ");
        try {
            return Optional.of(new ProcessId(Long.parseLong(words[0]), Long.parseLong(words[1])));
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            // Written by rename, so never half; a damaged record names no process.
            return Optional.empty();
        }
    }
}
