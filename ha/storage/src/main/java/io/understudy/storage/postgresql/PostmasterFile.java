package io.understudy.storage.postgresql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a server writes of itself into {@code postmaster.pid}, for pg_ctl and others (PostgreSQL's
 * {@code miscadmin.h} numbers the lines).
 */
record PostmasterFile(List<String> lines) {

    private static final int SOCKET_DIRECTORY = 4;
    private static final int SEGMENT = 6;
    private static final int STATUS = 7;

    static PostmasterFile read(Path data) throws IOException {
        Path file = place(data);
        return new PostmasterFile(Files.exists(file) ? Files.readAllLines(file) : List.of());
    }

    /** Removes it; to be done only when nobody works in the directory. */
    static void delete(Path data) throws IOException {
        Files.delete(place(data));
    }

    private static Path place(Path data) {
        return data.resolve("postmaster.pid");
    }

    /** Returns the process that wrote it; empty if there is no such file. */
    Optional<Long> pid() {
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(Long.parseLong(lines.get(0).trim()));
    }

    /** Returns whether process {@code pid} takes connections. */
    boolean ready(long pid) {
        return line(pid, STATUS).filter("ready"::equals).isPresent();
    }

    /** Returns the number of the System V segment of process {@code pid}. */
    Optional<String> segment(long pid) {
        return line(pid, SEGMENT)
                .map(line -> line.replaceFirst("^\\d+\\s+", ""))
                .filter(id -> id.matches("\\d+"));
    }

    /** Returns the directory of the server's first socket; empty if it has none. */
    Optional<String> socketDirectory() {
        return pid().flatMap(pid -> line(pid, SOCKET_DIRECTORY)).filter(line -> !line.isEmpty());
    }

    private Optional<String> line(long pid, int number) {
        boolean theirs = lines.size() > number && pid().filter(p -> p == pid).isPresent();
        return theirs ? Optional.of(lines.get(number).trim()) : Optional.empty();
    }
}
