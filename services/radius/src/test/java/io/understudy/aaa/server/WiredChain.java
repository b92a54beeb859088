package io.understudy.aaa.server;

import io.understudy.aaa.change.ChangeAnswer;
import io.understudy.aaa.change.SessionOrders;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.store.WritableCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A switch's port as it is in a building: wpa_supplicant at one end of a cable, hostapd at the
 * other, and this server with its database beside hostapd. Runs in a network of its own. Arguments:
 * a directory with certificates, the method, the port's interface, the network of the laptop, its
 * interface.
 */
public final class WiredChain {

    private static final long LIMIT = TimeUnit.SECONDS.toNanos(40);

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    private WiredChain(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] arguments) throws Exception {
        WiredChain chain = new WiredChain(Path.of(arguments[0]));
        try {
            chain.run(arguments[1], arguments[2], arguments[3], arguments[4]);
        } finally {
            for (Process process : chain.processes) {
                process.destroy();
                process.waitFor();
            }
        }
        System.exit(0);
    }

    private void run(String method, String port, String network, String cable) throws Exception {
        try (Postgres postgres = new Postgres()) {
            Path settings = directory.resolve("radius.properties");
            Files.writeString(
                    settings,
                    """
                    radius.addresses=127.0.0.1
                    radius.certificate-file=server.pem
                    radius.certificate-key-file=server.key
                    radius.user-authority-file=authority.pem
                    database.addresses=%s
                    """
                            .formatted(postgres.place().addresses()));
            RadiusServer server =
                    new RadiusServer(
                            RadiusSettings.read(settings, Map.of(), "alpha"), Clock.systemUTC());
            try {
                until(postgres, "1", "SELECT count(*) FROM understudy_schema WHERE version = 3");
                postgres.query(
                        "INSERT INTO nas (nasname, shortname, secret) VALUES"
                                + " ('127.0.0.1', 'switch-1', 'between-us');"
                                + " INSERT INTO radcheck (username, attribute, op, value) VALUES"
                                + " ('alice', 'Cleartext-Password', ':=', 'right'),"
                                + " ('alice', 'Simultaneous-Use', ':=', '1')");
                TimeUnit.SECONDS.sleep(2);
                device(port);
                laptop(method, network, cable);
                until(
                        postgres,
                        "alice switch-1",
                        "SELECT username || ' ' || nasname FROM radpostauth WHERE reply ="
                                + " 'Access-Accept' LIMIT 1");
                until(postgres, "alice", "SELECT username FROM radacct WHERE acctstoptime IS NULL");
                String answer = end(postgres);
                if (!answer.equals("switch-1 has ended the session")) {
                    throw new IllegalStateException(answer);
                }
                until(postgres, "1", "SELECT count(*) FROM radacct WHERE acctstoptime IS NOT NULL");
                System.out.println(answer);
            } finally {
                server.close();
            }
        }
    }

    private void device(String port) throws IOException {
        Path file = directory.resolve("hostapd.conf");
        String server =
                """
                %1$s_server_addr=127.0.0.1
                %1$s_server_port=%2$d
                %1$s_server_shared_secret=between-us
                """;
        Files.writeString(
                file,
                """
                interface=%s
                driver=wired
                ieee8021x=1
                eapol_version=2
                use_pae_group_addr=1
                eap_reauth_period=0
                own_ip_addr=127.0.0.1
                radius_das_port=3799
                radius_das_client=127.0.0.1 between-us
                radius_das_require_event_timestamp=1
                radius_das_require_message_authenticator=1
                """
                                .formatted(port)
                        + server.formatted("auth", 1812)
                        + server.formatted("acct", 1813));
        start("hostapd", file.toString());
    }

    private void laptop(String method, String network, String cable) throws IOException {
        Path file = directory.resolve("supplicant.conf");
        Files.writeString(
                file,
                """
                ap_scan=0
                network={
                    key_mgmt=IEEE8021X
                    eapol_flags=0
                    eap=%s
                    anonymous_identity="anonymous"
                    identity="alice"
                    password="right"
                    ca_cert="%s"
                    phase2="auth=MSCHAPV2"
                }
                """
                        .formatted(method, directory.resolve("authority.pem")));
        start(
                "ip",
                "netns",
                "exec",
                network,
                "wpa_supplicant",
                "-D",
                "wired",
                "-i",
                cable,
                "-c",
                file.toString());
    }

    private void start(String... command) throws IOException {
        processes.add(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                directory.resolve("chain-" + processes.size() + ".log").toFile())
                        .start());
    }

    private static String end(Postgres postgres) throws Exception {
        WritableCopy copy = RadiusTables.writable(postgres::place);
        try {
            Connection connection = copy.connect();
            long order = SessionOrders.end(connection, 1, "root");
            connection.commit();
            long end = System.nanoTime() + LIMIT;
            while (System.nanoTime() < end) {
                Optional<ChangeAnswer> answer = SessionOrders.answer(connection, order);
                connection.commit();
                if (answer.isPresent()) {
                    return answer.get().words();
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
            return "no answer";
        } finally {
            copy.close();
        }
    }

    private static void until(Postgres postgres, String wanted, String query) throws Exception {
        long end = System.nanoTime() + LIMIT;
        String found = null;
        while (System.nanoTime() < end) {
            try {
                found = postgres.query(query);
            } catch (SQLException e) {
                found = e.getMessage();
            }
            if (wanted.equals(found)) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw new IllegalStateException(query + ": " + found);
    }
}
