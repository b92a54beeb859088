package io.understudy.host.port;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Who holds a port of this host, as far as /proc lets this user see. */
public final class PortOwner {

    private static final Path PROC = Path.of("/proc");
    private static final int LOCAL = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTEN = "0A";

    private PortOwner() {}

    /** Returns "NAME, process PID"; empty if it cannot be seen. */
    public static Optional<String> find(int port, boolean datagram) {
        Set<String> sockets = new HashSet<>();
        for (String table : datagram ? List.of("udp", "udp6") : List.of("tcp", "tcp6")) {
            sockets.addAll(inodes(PROC.resolve("net").resolve(table), port, datagram));
        }
        if (sockets.isEmpty()) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path process : processes) {
                if (!Collections.disjoint(
                        sockets, openFiles(Long.parseLong(process.getFileName().toString())))) {
                    String name = Files.readString(process.resolve("comm")).strip();
                    return Optional.of(name + ", " + process.getFileName());
                }
            }
        } catch (IOException | DirectoryIteratorException unseen) {
            return Optional.empty();
        }
        return Optional.empty();
    }

    /** Returns how many TCP and UDP sockets a process and its descendants have open. */
    public static int countSockets(long pid) {
        Set<String> open = new HashSet<>(openFiles(pid));
        ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::descendants)
                .forEach(child -> open.addAll(openFiles(child.pid())));
        return (int)
                Stream.of("tcp", "tcp6", "udp", "udp6")
                        .flatMap(
                                table ->
                                        inodes(PROC.resolve("net").resolve(table), fields -> true)
                                                .stream())
                        .filter(open::contains)
                        .count();
    }

    private static Set<String> openFiles(long pid) {
        Set<String> targets = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(PROC.resolve(pid + "/fd"))) {
            for (Path file : files) {
                targets.add(Files.readSymbolicLink(file).toString());
            }
            return targets;
        } catch (IOException | DirectoryIteratorException closedOrNotOurs) {
            return targets;
        }
    }

    private static Set<String> inodes(Path table, int port, boolean datagram) {
        String wanted = String.format(Locale.ROOT, ":%04X", port);
        return inodes(
                table,
                fields ->
                        fields[LOCAL].endsWith(wanted)
                                && (datagram || fields[STATE].equals(LISTEN)));
    }

    private static Set<String> inodes(Path table, Predicate<String[]> wanted) {
        Set<String> inodes = new HashSet<>();
        try {
            for (String line : Files.readAllLines(table)) {
                String[] fields = line.strip().split("\\s+");
                if (fields.length > INODE && wanted.test(fields)) {
                    inodes.add("socket:[" + fields[INODE] + "]");
                }
            }
        } catch (IOException absent) {
            return Set.of();
        }
        return inodes;
    }
}
