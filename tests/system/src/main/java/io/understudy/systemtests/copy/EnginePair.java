package io.understudy.systemtests.copy;

import io.understudy.systemtests.ClusterFiles;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Two database servers of one kind, one for each node of a pair, at the same port of an address for
 * each node; users have the same passwords on both. Closing it ends both and deletes their files.
 */
public final class EnginePair implements AutoCloseable {

    private static final String PREFIX = "understudy-copy-";

    private final Kind kind;
    private final Path directory;
    private final Map<String, EngineServer> servers = new LinkedHashMap<>();

    /** Which engine, by its word in a group file. */
    public enum Kind {
        /** PostgreSQL 15. */
        POSTGRESQL,
        /** MariaDB. */
        MARIADB;

        /** Says what is missing on this host; empty: nothing. */
        public String obstacle() {
            return this == POSTGRESQL ? DebianPostgres.obstacle() : MariaServer.obstacle();
        }

        /** Returns its word in a group file. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private EnginePair(Kind kind, Map<String, String> settings) throws IOException {
        this.kind = kind;
        this.directory = makeDirectory();
        int port = freePort(Layout.NODES.stream().map(EngineHost::address).toList());
        for (String node : Layout.NODES) {
            Path files = Files.createDirectory(directory.resolve(node));
            String host = EngineHost.address(node);
            EngineServer server =
                    kind == Kind.POSTGRESQL
                            ? new DebianPostgres(files, host, port, newPassword(), settings)
                            : new MariaServer(files, host, port, newPassword());
            server.hand(files);
            servers.put(node, server);
        }
    }

    /** Starts two empty servers with their engine's own settings. */
    public static EnginePair started(Kind kind) throws IOException {
        return started(kind, Map.of());
    }

    /**
     * Starts two empty servers.
     *
     * @param settings of PostgreSQL, the same for both
     */
    static EnginePair started(Kind kind, Map<String, String> settings) throws IOException {
        sweep();
        EnginePair pair = new EnginePair(kind, settings);
        try {
            for (EngineServer server : pair.servers.values()) {
                server.make();
                server.start();
            }
            return pair;
        } catch (IOException | RuntimeException | AssertionError e) {
            try {
                pair.close();
            } catch (RuntimeException | AssertionError more) {
                e.addSuppressed(more);
            }
            throw e;
        }
    }

    /** The name tells whose it is, so that what a killed process leaves can be told apart. */
    private static Path makeDirectory() throws IOException {
        Path made =
                Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-")
                        .toRealPath();
        // The engines run as other users, who must be able to pass.
        return Files.setPosixFilePermissions(made, PosixFilePermissions.fromString("rwx--x--x"));
    }

    /** Ends and deletes what earlier processes left that were killed. */
    static void sweep() throws IOException {
        List<Path> left;
        try (Stream<Path> all = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            left = all.filter(EnginePair::isOrphan).toList();
        }
        for (Path orphan : left) {
            endAll(orphan);
            ClusterFiles.delete(orphan);
        }
    }

    private static boolean isOrphan(Path path) {
        String name = path.getFileName().toString();
        String[] parts = name.substring(Math.min(PREFIX.length(), name.length())).split("-");
        return name.startsWith(PREFIX)
                && parts.length == 2
                && parts[0].matches("[0-9]{1,10}")
                && !Host.isAlive(Long.parseLong(parts[0]));
    }

    private static void endAll(Path directory) {
        long[] left =
                Host.processesOf(directory).keySet().stream().mapToLong(Long::longValue).toArray();
        if (left.length > 0) {
            Host.signal("KILL", left);
        }
    }

    private static int freePort(List<String> hosts) throws IOException {
        for (int attempt = 0; attempt < 50; attempt++) {
            try (ServerSocket first = new ServerSocket()) {
                first.bind(new InetSocketAddress(hosts.get(0), 0));
                int port = first.getLocalPort();
                try (ServerSocket second = new ServerSocket()) {
                    second.bind(new InetSocketAddress(hosts.get(1), port));
                    return port;
                } catch (IOException taken) {
                    continue;
                }
            }
        }
        throw new IOException("no port is free on each of " + hosts);
    }

    private static String newPassword() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns which engine this is. */
    public Kind kind() {
        return kind;
    }

    /** Returns a node's server. */
    public EngineServer at(String node) {
        return servers.get(node);
    }

    /** Returns where everything of both lies. */
    Path directory() {
        return directory;
    }

    /** Returns the port of both. */
    public int port() {
        return at(Layout.ALPHA).port();
    }

    /** Returns the file with a user's password, which only this process's account reads. */
    public Path passwordFile(String user) {
        return directory.resolve(user + ".password");
    }

    /** Returns a user's password; makes one at the first call. */
    String password(String user) throws IOException {
        Path file = passwordFile(user);
        if (!Files.exists(file)) {
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, newPassword() + "\n");
        }
        return Files.readString(file).strip();
    }

    /** Opens a connection of a database's user to the server of one node. */
    public Connection open(String node, String database, String user)
            throws SQLException, IOException {
        return at(node).open(database, user, password(user));
    }

    /** Makes an empty database and its user, who may also make and drop databases beside it. */
    public void create(String node, String database, String user) throws SQLException, IOException {
        at(node).create(database, user, password(user));
    }

    /** Ends both and deletes their files, whatever fails of it. */
    @Override
    public void close() {
        List<Throwable> problems = new ArrayList<>();
        for (EngineServer server : servers.values()) {
            try {
                server.close();
            } catch (RuntimeException | AssertionError e) {
                problems.add(e);
            }
        }
        try {
            ClusterFiles.delete(directory);
        } catch (IOException e) {
            problems.add(new UncheckedIOException(e));
        }
        if (!problems.isEmpty()) {
            AssertionError all = new AssertionError(kind + " did not end cleanly: " + problems);
            problems.forEach(all::addSuppressed);
            throw all;
        }
    }
}
