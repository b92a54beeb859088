package io.understudy.node.protect;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.host.process.OpenFiles;
import io.understudy.os.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The sockets and files that some processes have open.
 *
 * @param listeners the TCP ports, with the address of each; empty for all addresses
 * @param peers the other ends of connections: {@code ADDRESS:PORT}, or the path of a Unix socket
 * @param written the regular files that are open for writing
 * @param bound each {@code ADDRESS:PORT} at which they listen
 */
record OpenResources(
        SortedMap<Integer, String> listeners,
        Set<String> peers,
        Set<Path> written,
        Set<String> bound) {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    static OpenResources of(List<Long> processes) throws IOException {
        OpenFiles files = OpenFiles.of(processes);
        OpenResources found =
                new OpenResources(
                        new TreeMap<>(), new TreeSet<>(), files.written(), new HashSet<>());
        Set<String> inodes = files.sockets();
        for (String[] row : sockets("-tle", inodes)) {
            found.bound.add(row[3]);
            int colon = row[3].lastIndexOf(':');
            found.listeners.merge(
                    Integer.valueOf(row[3].substring(colon + 1)),
                    row[3].substring(0, colon)
                            .replaceFirst("%.*", "")
                            .replaceFirst("^(\\*|0\\.0\\.0\\.0|\\[::])$", ""),
                    (one, other) -> one.isEmpty() || isLoopback(one) ? one : other);
        }
        sockets("-te", inodes).forEach(row -> found.peers.add(row[4]));
        // The server's end of a connection has the path, and names the client's inode.
        sockets("-x", inodes).forEach(row -> found.peers.add(row[4]));
        return found;
    }

    static boolean isLoopback(String address) {
        return address.matches("(\\[::ffff:)?127\\..*|\\[::1].*");
    }

    private static List<String[]> sockets(String kind, Set<String> inodes) throws IOException {
        String patterns =
                inodes.stream()
                        .map(inode -> (kind.equals("-x") ? "" : "ino:") + inode + "\n")
                        .collect(Collectors.joining());
        return Command.of(
                        "sh",
                        "-c",
                        "exec 3<&0; PATH=$PATH:/usr/sbin; ss -Hn $0 | grep -wFf /dev/fd/3 | head -n 200",
                        kind)
                .input(patterns)
                .ignoreErrors()
                .run(LIMIT)
                .output()
                .lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(row -> row.length > 4)
                .toList();
    }

    /** Returns the service whose process listens at a Unix socket. */
    static Optional<String> unitAt(Path socket) throws IOException {
        Matcher pid =
                Pattern.compile("pid=(\\d+)")
                        .matcher(
                                Command.of(
                                                "sh",
                                                "-c",
                                                "PATH=$PATH:/usr/sbin; exec ss -Hlxp src \"$0\"",
                                                socket.toString())
                                        .ignoreErrors()
                                        .run(LIMIT)
                                        .output());
        while (pid.find()) {
            Path groups = Path.of("/proc", pid.group(1), "cgroup");
            Matcher unit =
                    Pattern.compile("(?m)^0::.*/([^/]+\\.service)")
                            .matcher(Files.exists(groups) ? Files.readString(groups) : "");
            if (unit.find()) {
                return Optional.of(unit.group(1));
            }
        }
        return Optional.empty();
    }

    boolean connectsTo(InstalledServer server, String ownAddress) {
        String socket =
                server.engine().equals("postgresql")
                        ? "/.*PGSQL\\." + server.port()
                        : "/.*/(mysql|mariadb)d?\\.sock";
        return peers.stream()
                .anyMatch(
                        peer ->
                                peer.matches(socket)
                                        || (peer.endsWith(":" + server.port())
                                                && (isLoopback(peer)
                                                        || peer.startsWith(
                                                                IpAddress.beforePort(ownAddress)
                                                                        + ":"))));
    }
}
