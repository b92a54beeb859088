package io.understudy.node.protect;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.os.process.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The sockets and files that some processes have open.
 *
 * @param listeners the TCP ports, with the address of each; empty for all addresses
 * @param peers the other ends of connections: {@code ADDRESS:PORT}, or the path of a Unix socket
 * @param written the regular files that are open for writing
 */
record OpenResources(SortedMap<Integer, String> listeners, Set<String> peers, Set<Path> written) {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MAX_PROCESSES = 100;

    static OpenResources of(List<Long> processes) throws IOException {
        OpenResources found = new OpenResources(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        Set<String> inodes = new HashSet<>();
        processes.stream().limit(MAX_PROCESSES).forEach(pid -> found.addFiles(pid, inodes));
        for (String[] row : sockets("-tle", inodes)) {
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

    private void addFiles(long pid, Set<String> inodes) {
        File directory = new File("/proc/" + pid + "/fd");
        for (File descriptor : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
            try {
                Path target = Files.readSymbolicLink(descriptor.toPath());
                if (target.toString().startsWith("socket:")) {
                    inodes.add(target.toString().replaceAll("\\D", ""));
                } else if (Files.isRegularFile(target)
                        && Files.getPosixFilePermissions(
                                        descriptor.toPath(), LinkOption.NOFOLLOW_LINKS)
                                .contains(PosixFilePermission.OWNER_WRITE)) {
                    written.add(target);
                }
            } catch (IOException closed) {
                // The process goes on working meanwhile.
            }
        }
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
