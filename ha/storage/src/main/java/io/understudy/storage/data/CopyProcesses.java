package io.understudy.storage.data;

import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The processes that work on a copy, whoever started them: every process of a database server has
 * the data directory as its working directory.
 */
public record CopyProcesses(CopyDirectory directory) {

    private static final Set<String> SERVERS =
            Set.of("postgres", "postmaster", "mariadbd", "mysqld");

    /** Returns the processes of database servers that work in a directory. */
    public static List<ProcessId> serversIn(Path data) throws IOException {
        List<ProcessId> found = new ArrayList<>();
        if (Files.isDirectory(data)) {
            Path real = data.toRealPath();
            for (long pid : ProcessTable.numbers()) {
                if (worksIn(pid, real) && isServer(pid)) {
                    ProcessId.of(pid).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    /** Returns all that live, hang or have been killed and not yet ended. */
    public List<ProcessId> all() throws IOException {
        List<ProcessId> found = new ArrayList<>();
        for (long pid : directory.exists() ? ProcessTable.numbers() : List.<Long>of()) {
            if (has(pid)) {
                ProcessId.of(pid).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Returns whether that process works on the copy. */
    public boolean has(long pid) throws IOException {
        // An administrator's shell may be in the directory of an adopted server.
        return worksIn(pid, directory.data().toRealPath())
                && (!directory.isAdopted() || isServer(pid));
    }

    private static boolean isServer(long pid) {
        try {
            return SERVERS.contains(
                    Files.readString(Path.of("/proc", Long.toString(pid), "comm")).strip());
        } catch (IOException gone) {
            return false;
        }
    }

    private static boolean worksIn(long pid, Path data) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(pid), "cwd")).equals(data);
        } catch (IOException notOurs) {
            // Gone, a zombie, or another user's: none of them is a server on this directory.
            return false;
        }
    }
}
