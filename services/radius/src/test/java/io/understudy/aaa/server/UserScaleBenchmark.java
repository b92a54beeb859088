package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.aaa.store.SecretEncryption;
import io.understudy.aaa.store.TableMaintenance;
import io.understudy.part.store.SealedSecrets;
import io.understudy.testsupport.EmbeddedPostgres;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Measures start times, memory and the delay of changes with many users and default settings. Each
 * user has an encrypted password, an expiry date and a group. Argument: the number of users.
 */
public final class UserScaleBenchmark {

    private static final String SECRET = "between-us";
    private static final String PASSWORD = "twelve-chars";
    private static final int CHANGES = 20;

    private final Postgres postgres;
    private final Path directory;
    private final int users;
    private final int port = FreePorts.next();
    private final Random random = new Random(1);
    private final RadiusRequests requests = new RadiusRequests(random, SECRET);

    private UserScaleBenchmark(Postgres postgres, Path directory, int users) throws IOException {
        this.postgres = postgres;
        this.directory = directory;
        this.users = users;
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createTempDirectory("understudy-users-");
        try (Postgres postgres = new Postgres()) {
            new UserScaleBenchmark(postgres, directory, Integer.parseInt(arguments[0])).run();
        } finally {
            EmbeddedPostgres.delete(directory);
        }
    }

    private void run() throws Exception {
        Path settings = prepare();
        Path saved = directory.resolve("radius/last-policy");
        long start = System.nanoTime();
        // The options of bin/understudy.
        RadiusProcess server = new RadiusProcess(settings, "-Xmx1g", "-XX:+ExitOnOutOfMemoryError");
        try {
            report("first start, from the database", start, PASSWORD, server);
            await().atMost(Duration.ofMinutes(5)).until(() -> Files.exists(saved));
            System.out.printf("saved copy: %d MiB%n", Files.size(saved) >> 20);
            measureChanges("a change by SQL");

            server.kill();
            start = System.nanoTime();
            server.start();
            report("restart after kill -9", start, PASSWORD, server);
            measureChanges("a change while all users are verified");

            start = System.nanoTime();
            postgres.query(
                    "UPDATE understudy_policy SET version = version + 1;"
                            + setPassword(1, "reloaded"));
            report("reload of all users", start, "reloaded", server);
            // The server saves each change before it reads the next.
            change(2, "after the reload");

            server.kill();
            postgres.kill();
            start = System.nanoTime();
            server.start();
            report("restart without a database", start, "reloaded", server);
        } catch (RuntimeException e) {
            System.err.println(server.log());
            throw e;
        } finally {
            server.kill();
        }
    }

    /** Fills the tables, and returns the settings file. */
    private Path prepare() throws IOException, SQLException {
        Path key =
                Files.writeString(
                        directory.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        RadiusTables.writable(postgres::place).connect().close();
        postgres.query(
                """
                INSERT INTO nas (nasname, shortname, secret) VALUES ('127.0.0.1', 'switch', '%s');
                INSERT INTO radgroupreply VALUES (1, 'students', 'Filter-Id', '=', 'campus');
                CREATE TEMPORARY VIEW names AS
                    SELECT n, 'user' || lpad(n::text, 7, '0') AS name FROM generate_series(1, %d) n;
                INSERT INTO radcheck SELECT 2 * n + k, name,
                    (ARRAY['Cleartext-Password', 'Expiration'])[k], ':=',
                    (ARRAY['%s', '31 Dec 2099 23:59:59'])[k]
                    FROM (SELECT *, generate_series(1, 2) AS k FROM names) r;
                INSERT INTO radusergroup SELECT n, name, 'students', 1 FROM names
                """
                        .formatted(
                                SECRET,
                                users,
                                SealedSecrets.read(key, new SecureRandom()).seal(PASSWORD)));
        TableMaintenance indexes =
                new TableMaintenance(
                        RadiusTables.writable(postgres::place),
                        Optional.empty(),
                        SecretEncryption.OWN);
        indexes.run();
        indexes.close();
        postgres.query("VACUUM ANALYZE");
        return Files.write(
                directory.resolve("radius.properties"),
                List.of(
                        "radius.addresses=127.0.0.1",
                        "radius.auth-port=" + port,
                        "radius.acct-port=" + FreePorts.next(),
                        "radius.key-file=key",
                        "database.addresses=" + postgres.place().addresses()));
    }

    private void report(String what, long start, String password, RadiusProcess server)
            throws IOException {
        awaitAccept(1, password);
        double seconds = (System.nanoTime() - start) / 1e9;
        String status = Files.readString(Path.of("/proc/" + server.pid() + "/status"));
        long peakKib = Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
        Duration cpu =
                ProcessHandle.of(server.pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElseThrow();
        System.out.printf(
                "%s: %.1f s; process so far: %.1f s of CPU, peak %d MiB resident%n",
                what, seconds, cpu.toMillis() / 1e3, peakKib >> 10);
    }

    private void measureChanges(String what) throws SQLException {
        long[] millis = new long[CHANGES];
        for (int i = 0; i < CHANGES; i++) {
            millis[i] = change(2 + random.nextInt(users - 1), "new" + random.nextInt());
        }
        Arrays.sort(millis);
        System.out.printf(
                "%s: median %d ms, longest %d ms%n",
                what, millis[CHANGES / 2], millis[CHANGES - 1]);
    }

    /** Returns the milliseconds from the commit until the new password is accepted. */
    private long change(int user, String password) throws SQLException {
        postgres.query(setPassword(user, password));
        long start = System.nanoTime();
        awaitAccept(user, password);
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private static String setPassword(int user, String password) {
        return "UPDATE radcheck SET value = '%s' WHERE username = 'user%07d' AND attribute = 'Cleartext-Password'"
                .formatted(password, user);
    }

    private void awaitAccept(int user, String password) {
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(5))
                .until(() -> accepts("user%07d".formatted(user), password));
    }

    private boolean accepts(String user, String password) throws IOException {
        byte[] authenticator = requests.authenticator();
        byte[] request =
                requests.login(
                        true,
                        authenticator,
                        RadiusRequests.text(Attribute.USER_NAME, user),
                        requests.password(password, authenticator));
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket socket = new DatagramSocket(0, loopback)) {
            socket.setSoTimeout(100);
            socket.send(new DatagramPacket(request, request.length, loopback, port));
            byte[] response = new byte[Packet.LONGEST];
            socket.receive(new DatagramPacket(response, response.length));
            return response[0] == Packet.ACCESS_ACCEPT;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }
}
