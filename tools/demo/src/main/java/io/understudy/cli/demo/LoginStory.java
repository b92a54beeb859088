package io.understudy.cli.demo;

import io.understudy.aaa.device.AccessSwitch;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The story of {@code demo --aaa}: ten users, and a switch that logs them in and accounts them
 * without end, whatever is killed meanwhile.
 */
final class LoginStory {

    private static final List<String> USERS =
            List.of(
                    "alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan",
                    "judy");

    /** Somebody whose visit is over, so that the console's page has a refusal to explain. */
    private static final String GUEST = "victor";

    private static final String GROUP = "staff";

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int ROUNDS_OF_GUEST = 20;
    private static final int ROUNDS_OF_COUNT = 3;
    private static final long NOTABLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DemoLayout layout;
    private final Console console;
    private final Consumer<String> tell;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, String> passwords = new LinkedHashMap<>();
    private final String secret;
    private volatile String last = "";
    private long logins;
    private long refused;

    /**
     * @param tell hears what is worth a line
     */
    LoginStory(DemoLayout layout, Console console, Consumer<String> tell) throws IOException {
        this.layout = layout;
        this.console = console;
        this.tell = tell;
        this.secret = kept(layout.radius("secret"));
        for (String user : USERS) {
            passwords.put(user, kept(layout.radius(user + ".password")));
        }
        passwords.put(GUEST, kept(layout.radius(GUEST + ".password")));
    }

    /** A demo that is started again has what it had. */
    private String kept(Path file) throws IOException {
        if (!Files.exists(file)) {
            DemoLayout.writePrivately(file, new BigInteger(60, random).toString(36));
        }
        return Files.readString(file).strip();
    }

    /** Makes users and device, waits until both nodes know them, and says how to use them. */
    void begin() throws IOException {
        long end = System.nanoTime() + LIMIT.toNanos();
        DatabaseClient database =
                new DatabaseClient(
                        layout.jdbcUrl(),
                        DemoLayout.INSTANCE,
                        layout.databasePassword(DemoLayout.NODES.get(0)));
        Exception problem = seed(database);
        while (problem != null && System.nanoTime() < end) {
            LockSupport.parkNanos(PAUSE_NANOS);
            problem = seed(database);
        }
        for (String address : addresses()) {
            while (problem == null && !knows(address)) {
                if (System.nanoTime() > end) {
                    problem = new IOException("no login at " + address);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        if (problem != null) {
            throw console.failure(ExitCode.FAILED, "demo.aaa.failed", problem);
        }
        console.out()
                .println(
                        String.join(
                                " ",
                                "RADIUS",
                                layout.serviceAddress(),
                                Integer.toString(layout.loginPort()),
                                Integer.toString(layout.accountingPort()),
                                layout.radius("secret").toString()));
        String user = USERS.get(0);
        console.out().println("USER " + user + " " + layout.radius(user + ".password"));
        String page = layout.url(DemoLayout.NODES.get(0)) + "/aaa/logins.html";
        console.out().println(console.messages().text("demo.aaa.page", page, GUEST));
        console.out().flush();
    }

    /** The address that moves, then those of the nodes: so a device should know them. */
    private List<String> addresses() {
        List<String> all = new ArrayList<>();
        all.add(layout.serviceAddress());
        DemoLayout.NODES.forEach(node -> all.add(layout.address(node)));
        return all;
    }

    /** Returns what went wrong: the tables come with the first start of a server. */
    private Exception seed(DatabaseClient database) {
        try (Connection connection = database.open()) {
            connection.setAutoCommit(false);
            run(connection, "DELETE FROM nas WHERE shortname = ?", "switch-1");
            // A simple client, which signs nothing, should be answered too.
            run(
                    connection,
                    "INSERT INTO nas (nasname, shortname, secret, messageauthenticator)"
                            + " VALUES ('127.0.0.0/8', ?, ?, 'no')",
                    "switch-1",
                    secret);
            for (String user : passwords.keySet()) {
                run(connection, "DELETE FROM radcheck WHERE username = ?", user);
                run(connection, "DELETE FROM radusergroup WHERE username = ?", user);
                run(
                        connection,
                        "INSERT INTO radusergroup (username, groupname) VALUES (?, ?)",
                        user,
                        user.equals(GUEST) ? "guests" : GROUP);
                run(
                        connection,
                        "INSERT INTO radcheck (username, attribute, op, value)"
                                + " VALUES (?, 'Cleartext-Password', ':=', ?)",
                        user,
                        passwords.get(user));
            }
            run(
                    connection,
                    "INSERT INTO radcheck (username, attribute, op, value) VALUES"
                            + " (?, 'Expiration', ':=', to_char(now() - interval '1 day',"
                            + " 'DD Mon YYYY HH24:MI:SS'))",
                    GUEST);
            run(
                    connection,
                    "INSERT INTO understudy_user (username, note, host) VALUES (?, ?, ?)"
                            + " ON CONFLICT (username) DO NOTHING",
                    GUEST,
                    "visited for a day",
                    USERS.get(0));
            run(connection, "DELETE FROM radgroupreply WHERE groupname = ?", GROUP);
            run(
                    connection,
                    "INSERT INTO radgroupreply (groupname, attribute, op, value) SELECT ?, a, ':=',"
                            + " b FROM (VALUES ('Tunnel-Type', 'VLAN'), ('Tunnel-Medium-Type',"
                            + " 'IEEE-802'), ('Tunnel-Private-Group-Id', '40')) t (a, b)",
                    GROUP);
            connection.commit();
            return null;
        } catch (SQLException e) {
            return e;
        }
    }

    private static void run(Connection connection, String sql, String... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }

    private AccessSwitch device(List<String> servers) throws IOException {
        List<InetAddress> known = new ArrayList<>();
        for (String address : servers) {
            known.add(InetAddress.getByName(address));
        }
        return new AccessSwitch(known, layout.loginPort(), layout.accountingPort(), secret, random);
    }

    private boolean knows(String address) {
        String user = USERS.get(0);
        try (AccessSwitch device = device(List.of(address))) {
            return device.logIn(user, passwords.get(user));
        } catch (IOException e) {
            return false;
        }
    }

    /** Has the switch work from now on, until the process ends. */
    void goOn() {
        Threads.start("demo-switch", this::work);
    }

    private void work() {
        try (AccessSwitch device = device(addresses())) {
            Map<String, Long> online = new LinkedHashMap<>();
            int round = 0;
            while (true) {
                for (String user : USERS) {
                    visit(device, user, online);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
                if (round++ % ROUNDS_OF_GUEST == 0) {
                    device.logIn(GUEST, passwords.get(GUEST));
                }
                // A failover between two requests holds up none, and so would not be told.
                if (round % ROUNDS_OF_COUNT == 0) {
                    tell.accept(count());
                }
            }
        } catch (IOException e) {
            say("demo.aaa.silent", e.getMessage());
        }
    }

    /**
     * Ends the user's last session, if there is one, and begins another. A failover holds up
     * whichever of the three requests meets it.
     */
    private void visit(AccessSwitch device, String user, Map<String, Long> online)
            throws IOException {
        long began = System.nanoTime();
        Long since = online.remove(user);
        if (since != null) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(began - since);
            device.account("Stop", user + since, user, seconds);
        }
        boolean accepted = device.logIn(user, passwords.get(user));
        logins++;
        if (accepted) {
            device.account("Start", user + began, user, 0);
            online.put(user, began);
        } else {
            refused++;
        }
        long took = System.nanoTime() - began;
        if (!accepted || took > NOTABLE_NANOS) {
            say("demo.aaa.waited", user, String.format(Locale.ROOT, "%.1f", took / 1e9));
        }
    }

    private void say(String key, Object... arguments) {
        last = console.messages().text(key, arguments);
        tell.accept(last + " " + count());
    }

    private String count() {
        return console.messages().text("demo.aaa.count", logins, refused);
    }

    /** Returns how it goes, as a line. */
    String line() {
        return (last + " " + count()).strip();
    }
}
