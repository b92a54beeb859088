package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.understudy.presence.bench.ChatSite;
import io.understudy.systemtests.Layout;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jivesoftware.smack.ConnectionListener;
import org.jivesoftware.smack.tcp.XMPPTCPConnection;
import org.jivesoftware.smack.tcp.XMPPTCPConnectionConfiguration;

/** Other people's clients with their default settings, and the servers that they need. */
record RealClients(Lab lab) {
    static final String URL = "http://" + Lab.VIRTUAL_4 + ":8000/";
    private static final String NGINX =
            """
            daemon off; master_process off; error_log stderr;
            events { worker_connections 1024; }
            http {
              access_log off;
              server {
                listen 8000; client_header_timeout 1h;
                location / { proxy_pass http://127.0.0.1:24088; }
                location /slow { proxy_pass http://10.77.0.4:8002; }
              }
            }
            """;

    Path directory() {
        return lab.cluster().layout().directory();
    }

    /** Returns a group with an application that starts in 2 s, and nginx in front of it. */
    String webGroup() throws IOException {
        Path nginx = Files.writeString(directory().resolve("nginx.conf"), NGINX);
        String group =
                lab.group("delay: 5s, restarts: 3")
                        .replace("start: [", "start: [sh, -c, 'sleep 2; exec \"$@\"', sh, ");
        return withService(
                group,
                "nginx",
                "exec nginx -c %s -g \"pid %<s.$UNDERSTUDY_NODE;\"".formatted(nginx),
                8000);
    }

    /** Adds a MariaDB without data. */
    String withMariaDb(String group) {
        return withService(
                group,
                "maria",
                "d="
                        + directory()
                        + "/maria-$UNDERSTUDY_NODE; mkdir -p $d; exec mariadbd --no-defaults --user=root --datadir=$d --tmpdir=$d --socket=s --skip-grant-tables --skip-name-resolve --skip-innodb --default-storage-engine=memory",
                3306);
    }

    private static String withService(String group, String name, String command, int port) {
        return group.replace(
                "    databases:\n",
                "      - { name: %s, kind: process, start: [sh, -c, '%s'], probe: { tcp: '127.0.0.1:%d' } }\n    databases:\n"
                        .formatted(name, command, port));
    }

    String password() throws IOException {
        return Files.readString(lab.cluster().layout().databasePassword(Layout.ALPHA)).strip();
    }

    static ClientLoop.Session curl(String url) {
        return ClientLoop.program(
                "curl",
                "-fsS",
                "-w",
                "%{stderr}connected at %{time_connect} s, sent at %{time_pretransfer}, ended at %{time_total}",
                "--noproxy",
                "*",
                url);
    }

    ClientLoop.Session psql(String host, int port, String database, String... statements)
            throws IOException {
        // Debian's wrapper takes much longer to start than the client.
        String psql = Tool.run("pg_config --bindir").strip() + "/psql";
        return ClientLoop.program(
                Stream.concat(
                                Stream.of(
                                        "env",
                                        "PGPASSWORD=" + password(),
                                        psql,
                                        "-XAt",
                                        "-h",
                                        host,
                                        "-p",
                                        Integer.toString(port),
                                        database,
                                        Layout.INSTANCE),
                                Stream.of(statements).map(sql -> "--command=" + sql))
                        .toArray(String[]::new));
    }

    /** Sessions that wait for the answer to a long query. */
    ClientLoop libpq(String address, int users) throws IOException {
        return ClientLoop.sessions(
                "libpq at " + address,
                users,
                psql(address, 24032, Layout.INSTANCE, "SELECT 1", "SELECT pg_sleep(3600)"));
    }

    HikariDataSource pool() throws IOException {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://" + Lab.VIRTUAL_4 + ":24032/" + Layout.INSTANCE);
        pool.setUsername(Layout.INSTANCE);
        pool.setPassword(password());
        return pool;
    }

    static ClientLoop jdbc(HikariDataSource pool) {
        return ClientLoop.sessions(
                "JDBC with HikariCP",
                5,
                served -> {
                    try (Connection connection = pool.getConnection();
                            Statement statement = connection.createStatement()) {
                        statement.execute("SELECT 1");
                        served.run();
                        statement.execute("SELECT pg_sleep(3600)");
                    }
                });
    }

    static ClientLoop mariaDb() {
        return ClientLoop.sessions(
                "MariaDB client",
                2,
                ClientLoop.program(
                        "mariadb",
                        "--no-defaults",
                        "-BNn",
                        "-h",
                        Lab.VIRTUAL_4,
                        "-e",
                        "SELECT 1; DO sleep(3600); DO sleep(3600)"));
    }

    static ClientLoop idle(int port) {
        return ClientLoop.sessions(
                "idle TCP at port " + port,
                1,
                served -> {
                    try (SocketChannel socket =
                            SocketChannel.open(new InetSocketAddress(Lab.VIRTUAL_4, port))) {
                        served.run();
                        socket.read(ByteBuffer.allocate(1));
                        throw new EOFException();
                    }
                });
    }

    static ClientLoop xmpp(ChatSite site, String user) {
        // One of them fails on an extension for which Smack has no provider.
        RealClients.class.getClassLoader().setPackageAssertionStatus("org.jivesoftware", false);
        return ClientLoop.sessions(
                "XMPP with Smack",
                1,
                served -> {
                    XMPPTCPConnection connection =
                            new XMPPTCPConnection(
                                    XMPPTCPConnectionConfiguration.builder()
                                            .setXmppDomain(ChatSite.DOMAIN)
                                            .setHost(Lab.VIRTUAL_4)
                                            .setCustomX509TrustManager(site.trust())
                                            .setUsernameAndPassword(user, ChatSite.PASSWORD)
                                            .build());
                    CompletableFuture<Exception> closed = new CompletableFuture<>();
                    connection.addConnectionListener(
                            new ConnectionListener() {
                                @Override
                                public void connectionClosedOnError(Exception e) {
                                    closed.complete(e);
                                }

                                @Override
                                public void connectionClosed() {
                                    closed.complete(new EOFException());
                                }
                            });
                    try {
                        connection.connect().login();
                        served.run();
                        throw closed.get();
                    } finally {
                        connection.instantShutdown();
                    }
                });
    }

    /** Waits until a node's host has the address, and returns that time. */
    long awaitAddress(String node) throws IOException {
        InetAddress address = InetAddress.getByName(Lab.VIRTUAL_4);
        long end = System.nanoTime() + LabPair.LIMIT.toNanos();
        lab.place(node)
                .run(
                        () -> {
                            try {
                                while (NetworkInterface.getByInetAddress(address) == null) {
                                    assertTrue(
                                            System.nanoTime() < end,
                                            node + " does not get the address");
                                    LockSupport.parkNanos(2_000_000);
                                }
                            } catch (SocketException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
        return System.nanoTime();
    }

    String shell(String host, String script) {
        return Tool.run("", lab.place(host).command(List.of("sh", "-ec", script)));
    }
}
