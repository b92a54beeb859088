package io.understudy.node.database.postgresql;

import io.understudy.host.process.ProcessId;
import io.understudy.host.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The processes that work on a copy, whoever started them: every process of a PostgreSQL server has
 * the data directory as its working directory.
 */
record CopyProcesses(CopyDirectory directory) {

    /** Returns all that live, hang or have been killed and not yet ended. */
    List<ProcessId> all() throws IOException {
        List<ProcessId> found = new ArrayList<>();
        for (long pid : directory.exists() ? ProcessTable.numbers() : List.<Long>of()) {
            if (has(pid)) {
                ProcessId.of(pid).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Returns whether that process works on the copy. */
    boolean has(long pid) throws IOException {
        Path data = directory.data().toRealPath();
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(pid), "cwd")).equals(data);
        } catch (IOException notOurs) {
            // Gone, a zombie, or another user's: none of them is a server on this directory.
            return false;
        }
    }
}
