package io.understudy.devices.reach;

import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.inventory.DeviceTargets.Target;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.DeviceKey;
import io.understudy.os.threads.Threads;
import io.understudy.part.store.Connections;
import io.understudy.part.store.ManyRows;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Looks whether this node reaches each device: by SNMP with a question, elsewhere by a connection
 * that is closed again, as each login would be a line in the device's log.
 */
public final class ReachRound implements Closeable {

    private static final System.Logger LOG = System.getLogger(ReachRound.class.getName());
    private static final int AT_ONCE = 16;
    private static final int MOST_NEW = 200;
    private static final int CONNECT_MILLIS = 3_000;

    private final Connections connections;
    private final DeviceTargets targets;
    private final DeviceFinder finder;
    private final Clock clock;
    private final String node;
    private final ExecutorService threads = Threads.blocking("device-reach", AT_ONCE);

    public ReachRound(
            Connections connections,
            DeviceTargets targets,
            DeviceFinder finder,
            Clock clock,
            String node) {
        this.connections = connections;
        this.targets = targets;
        this.finder = finder;
        this.clock = clock;
        this.node = node;
    }

    /**
     * Records this node's own addresses, which show whether the right node answered a test login.
     *
     * @param virtual addresses to leave out, because they may move at any time
     */
    public void introduce(List<String> virtual) {
        try {
            List<String> addresses =
                    addresses().stream().filter(one -> !virtual.contains(one)).toList();
            connections.change(
                    connection -> {
                        try (PreparedStatement insert =
                                connection.prepareStatement(
                                        "INSERT INTO understudy_device_node VALUES (?, ?, now()) ON"
                                                + " CONFLICT (node) DO UPDATE SET addresses ="
                                                + " excluded.addresses, seen = excluded.seen")) {
                            insert.setString(1, node);
                            insert.setArray(
                                    2, connection.createArrayOf("text", addresses.toArray()));
                            return insert.executeUpdate();
                        }
                    });
        } catch (SQLException | SocketException e) {
            LOG.log(System.Logger.Level.DEBUG, "this node's addresses are told later", e);
        }
    }

    private static List<String> addresses() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress)
                .sorted()
                .toList();
    }

    /** Looks at all devices. */
    public void lookAtAll() {
        look(targets::all);
    }

    /** Looks at devices that this node has never looked at. */
    public void lookAtNew() {
        look(
                connection -> {
                    List<Long> found = fresh(connection);
                    return found.isEmpty() ? List.of() : targets.of(connection, found);
                });
    }

    private List<Long> fresh(Connection connection) throws SQLException {
        List<Long> found = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT id FROM understudy_device d WHERE NOT EXISTS (SELECT FROM"
                                + " understudy_device_reach r WHERE r.device = d.id AND r.node = ?)"
                                + " ORDER BY id DESC LIMIT "
                                + MOST_NEW)) {
            select.setString(1, node);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    found.add(rows.getLong(1));
                }
            }
        }
        return found;
    }

    private void look(Connections.Work<List<Target>> which) {
        try {
            Map<Long, CompletableFuture<String>> answers = new TreeMap<>();
            for (Target target : connections.read(which)) {
                target.access().ifPresent(access -> answers.put(target.id(), ask(access)));
            }
            List<String[]> rows = new ArrayList<>();
            answers.forEach(
                    (device, answer) ->
                            rows.add(
                                    new String[] {
                                        Long.toString(device),
                                        answer.exceptionally(this::why).join()
                                    }));
            if (!rows.isEmpty()) {
                connections.change(connection -> write(connection, rows));
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "who reaches which device is looked at later", e);
        }
    }

    private String why(Throwable failure) {
        return String.valueOf(failure.getMessage());
    }

    /** Completes with the reason why a device is not reached; empty if it is. */
    private CompletableFuture<String> ask(DeviceAccess access) {
        if (access.key() instanceof DeviceKey.ShellUser) {
            return CompletableFuture.supplyAsync(() -> connect(access), threads);
        }
        return finder.find(access)
                .thenApply(found -> found.trouble().map(trouble -> trouble.words()).orElse(""));
    }

    private static String connect(DeviceAccess access) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(access.address(), access.port()), CONNECT_MILLIS);
            return "";
        } catch (IOException | IllegalArgumentException e) {
            return access.address() + " port " + access.port() + ": " + e.getMessage();
        }
    }

    /** Only what has changed is written: a standby has to keep up with each row. */
    private int write(Connection connection, List<String[]> rows) throws SQLException {
        String now = clock.instant().toString();
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_device_reach AS r (device, node, since, reached, why)"
                        + " SELECT d.id, n, t::timestamptz, why = '', why FROM unnest(?, ?, ?, ?) a"
                        + " (device, why, n, t) JOIN understudy_device d ON d.id = a.device::bigint ON"
                        + " CONFLICT (device, node) DO UPDATE SET why = excluded.why, reached ="
                        + " excluded.reached, since = CASE WHEN r.reached = excluded.reached THEN"
                        + " r.since ELSE excluded.since END WHERE r.why <> excluded.why",
                rows.stream().map(row -> new String[] {row[0], row[1], node, now}).toList());
        return rows.size();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
