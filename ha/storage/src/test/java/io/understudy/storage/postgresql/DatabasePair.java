package io.understudy.storage.postgresql;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.child.MarkedChildren;
import io.understudy.host.process.Spawner;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.SeedSource;
import io.understudy.storage.replica.Upstream;
import io.understudy.storage.snapshot.Sql;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Two nodes' copies of one database on two loopback addresses, joined without a network. */
public final class DatabasePair implements AutoCloseable {

    static final String NAME = "nms";

    final Spawner spawner = new Spawner();
    final ExecutorService workers = Executors.newCachedThreadPool();

    /** After so many bytes the copying stream breaks. */
    final AtomicLong cutAfter = new AtomicLong(Long.MAX_VALUE);

    /** Whether clients encrypt where the server can, as most drivers do. */
    volatile boolean encrypting;

    /** Whether a copy announces a size that fits on no disk. */
    public volatile boolean tooLarge;

    public final Side alpha;
    public final Side beta;

    public DatabasePair(Path directory, PostgresBinaries binaries, int port)
            throws DatabaseException {
        this(directory, binaries, binaries, port);
    }

    /** A pair whose passwords are made from a secret of its own. */
    public DatabasePair(Path directory, PostgresBinaries binaries, int port, String secret)
            throws DatabaseException {
        this(directory, binaries, binaries, port, secret);
    }

    /** A pair whose second node has other programs. */
    public DatabasePair(
            Path directory, PostgresBinaries binaries, PostgresBinaries others, int port)
            throws DatabaseException {
        this(directory, binaries, others, port, "test-");
    }

    private DatabasePair(
            Path directory,
            PostgresBinaries binaries,
            PostgresBinaries others,
            int port,
            String secret)
            throws DatabaseException {
        Member a = new Member(NodeName.of("alpha"), "127.82.0.1");
        Member b = new Member(NodeName.of("beta"), "127.82.0.2");
        alpha = new Side(directory.resolve("alpha"), binaries, port, secret, a, b);
        beta = new Side(directory.resolve("beta"), others, port, secret, b, a);
    }

    /** A node's address on the second network. */
    static String direct(Member member) {
        return member.address().replace("127.82.0.", "127.83.0.");
    }

    /** One node's side. */
    public final class Side {
        public final Path data;
        public final Member member;
        final int port;
        public final DatabasePlace place;
        Optional<Member> partner;
        volatile List<String> listens;

        /** From which its passwords are made. */
        volatile String secret;

        public final PostgresReplica engine;

        Side(
                Path data,
                PostgresBinaries binaries,
                int port,
                String secret,
                Member member,
                Member peer)
                throws DatabaseException {
            this.secret = secret;
            this.data = data;
            this.member = member;
            this.port = port;
            this.partner = Optional.of(peer);
            this.listens = List.of(member.address(), direct(member));
            place =
                    new DatabasePlace(
                            InstanceName.of("nms"),
                            new DatabaseConfiguration(
                                    NAME,
                                    DatabaseConfiguration.Engine.POSTGRESQL,
                                    DatabaseConfiguration.Protection.SYNCHRONOUS,
                                    DatabaseConfiguration.WithoutStandby.CONTINUE,
                                    port,
                                    Map.of()),
                            member,
                            () -> partner,
                            data,
                            () -> listens,
                            () ->
                                    partner.stream()
                                            .flatMap(p -> Stream.of(direct(p), p.address()))
                                            .toList(),
                            purpose -> this.secret + purpose);
            Children children = MarkedChildren.of(data.resolve("run"), spawner, GuardLink.none());
            SeedSource source = epoch -> copy(this, epoch);
            engine =
                    new PostgresReplica(
                            place, binaries, children, source, workers, System::nanoTime);
        }

        public Upstream asUpstream() {
            return new Upstream(member.name(), List.of(member.address()), port);
        }

        Path root() {
            return data.resolve("databases").resolve("nms").resolve(NAME);
        }

        long postmaster() throws IOException {
            return Long.parseLong(
                    Files.readAllLines(root().resolve("data/postmaster.pid")).get(0).trim());
        }

        /** Connects as the application does, with the password file. */
        public Connection connect() throws SQLException, IOException {
            return connect(1);
        }

        private Connection connect(int seconds) throws SQLException, IOException {
            Properties properties = new Properties();
            properties.setProperty("user", NAME);
            properties.setProperty(
                    "password",
                    Files.readString(engine.access().passwordFile().orElseThrow()).trim());
            properties.setProperty("connectTimeout", Integer.toString(seconds));
            properties.setProperty("loginTimeout", Integer.toString(seconds));
            properties.setProperty("socketTimeout", "10");
            properties.setProperty("sslmode", encrypting ? "prefer" : "disable");
            return new org.postgresql.Driver()
                    .connect(
                            "jdbc:postgresql://" + member.address() + ":" + port + "/" + NAME,
                            properties);
        }

        public String ask(String sql) throws SQLException, IOException {
            try (Connection connection = connect(10)) {
                return Queries.text(connection, sql).orElse("");
            }
        }

        public void execute(String sql) throws SQLException, IOException {
            try (Connection connection = connect(10)) {
                Sql.execute(connection, sql);
            }
        }
    }

    private InputStream copy(Side to, io.understudy.core.lease.Epoch epoch) throws IOException {
        if (tooLarge) {
            ByteArrayOutputStream head = new ByteArrayOutputStream();
            DataOutputStream data = new DataOutputStream(head);
            data.writeUTF(SeedWriter.MARK);
            data.writeLong(1L << 60);
            return new ByteArrayInputStream(head.toByteArray());
        }
        Side from = to == alpha ? beta : alpha;
        PipedInputStream in = new PipedInputStream(256 * 1024);
        PipedOutputStream out = new PipedOutputStream(in);
        workers.execute(
                () -> {
                    try (out) {
                        from.engine.seed(epoch, out);
                    } catch (IOException | DatabaseException e) {
                        System.out.println("copying ended: " + e.getMessage());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
        return new FilterInputStream(in) {
            private long left = cutAfter.get();

            @Override
            public int read() throws IOException {
                count(1);
                return super.read();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = super.read(bytes, offset, length);
                count(read);
                return read;
            }

            private void count(int read) throws IOException {
                left -= read;
                if (left < 0) {
                    throw new IOException("the stream was cut");
                }
            }
        };
    }

    @Override
    public void close() {
        alpha.engine.close();
        beta.engine.close();
        workers.shutdownNow();
        spawner.close();
    }
}
