package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Engine;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.Wait;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.child.MarkedChildren;
import io.understudy.host.process.Spawner;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProcessId;
import io.understudy.storage.ReplicatingEngine;
import io.understudy.storage.data.CopyProcesses;
import io.understudy.storage.postgresql.PostgresReplica;
import io.understudy.storage.postgresql.SharedBinaries;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.SeedSource;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.Upstream;
import io.understudy.testsupport.FreePorts;
import io.understudy.text.Phrase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The engines of two nodes on two loopback addresses, with real servers. */
final class EnginePair implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(60);

    final ExecutorService workers = Executors.newCachedThreadPool();
    final Node alpha;
    final Node beta;

    /** After so many bytes a seed breaks. */
    volatile long cutAfter = Long.MAX_VALUE;

    private final AtomicLong skipped = new AtomicLong();
    private final Spawner spawner = new Spawner();
    private final int port;

    /** Creates a site's server; empty for the bundled PostgreSQL. */
    interface Installer {
        Optional<Installation> at(Path home, int port) throws IOException;
    }

    EnginePair(Path directory, Installer installer) throws Exception {
        port = FreePorts.next();
        Member first = new Member(NodeName.of("alpha"), "127.84.0.1");
        Member second = new Member(NodeName.of("beta"), "127.84.0.2");
        alpha = new Node(directory.resolve("alpha"), installer, first, second);
        beta = new Node(directory.resolve("beta"), installer, second, first);
    }

    /** Moves the engines' clock forward, so that a test need not wait for their intervals. */
    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    private long nanos() {
        return System.nanoTime() + skipped.get();
    }

    /** One node's side. */
    final class Node {
        final Optional<Installation> installation;
        final DatabasePlace place;
        final Children children;
        final List<DatabaseEvent> events = new CopyOnWriteArrayList<>();
        DatabaseReplica engine;

        private Node(Path home, Installer installer, Member self, Member peer) throws IOException {
            installation = installer.at(home.resolve("site"), port);
            DatabaseConfiguration database =
                    new DatabaseConfiguration(
                            "app",
                            installation.map(Installation::engine).orElse(Engine.POSTGRESQL),
                            DatabaseConfiguration.Protection.SYNCHRONOUS,
                            DatabaseConfiguration.WithoutStandby.CONTINUE,
                            port,
                            Map.of(),
                            installation.map(Installation::adoption));
            place =
                    new DatabasePlace(
                            InstanceName.of("shop"),
                            database,
                            self,
                            () -> Optional.of(peer),
                            home.resolve("node"),
                            () -> List.of(self.address()),
                            () -> List.of(peer.address()),
                            purpose -> "test-" + purpose);
            children = MarkedChildren.of(home.resolve("node/run"), spawner, GuardLink.none());
        }

        Installation site() {
            return installation.orElseThrow();
        }

        /** Makes the engine anew, as a start of the node does. */
        void restartNode() throws Exception {
            if (engine != null) {
                engine.close();
            }
            SeedSource seeds =
                    new SeedSource() {
                        @Override
                        public InputStream open(Epoch epoch) throws IOException {
                            return seed(Node.this == alpha ? beta : alpha, epoch);
                        }

                        @Override
                        public Optional<String> rootCertificate() throws IOException {
                            return Optional.of(
                                    (Node.this == alpha ? beta : alpha).engine.rootCertificate());
                        }
                    };
            if (installation.isEmpty()) {
                engine =
                        new PostgresReplica(
                                place,
                                SharedBinaries.get(),
                                children,
                                seeds,
                                workers,
                                EnginePair.this::nanos);
            } else if (site().engine() != Engine.POSTGRESQL) {
                engine =
                        StorageEngines.of(place.database())
                                .replica(
                                        place,
                                        new ReplicatingEngine.Context(
                                                null,
                                                children,
                                                seeds,
                                                workers,
                                                EnginePair.this::nanos));
            } else {
                engine =
                        PostgresReplica.adopted(
                                place, children, seeds, workers, EnginePair.this::nanos);
            }
            engine.events().listen(events::add);
        }

        /** Observes the server, as the node does, until it has reported so many such events. */
        void awaitEvents(DatabaseEvent.Code code, int count) throws Exception {
            Wait.until(
                    code.name(),
                    LIMIT,
                    () -> {
                        TimeUnit.MILLISECONDS.sleep(50);
                        skip(Duration.ofMillis(500));
                        DatabaseFacts facts = engine.observe();
                        assertNotEquals(DatabaseRole.FAILED, facts.role(), facts::toString);
                        return reported(code).size() >= count;
                    });
        }

        /** Waits until the reason for refused writes matches; it is empty if there is none. */
        void awaitWriteProblem(String pattern) throws Exception {
            Wait.until(
                    pattern,
                    LIMIT,
                    () -> {
                        skip(Duration.ofMillis(200));
                        return engine.observe()
                                .notice()
                                .map(Phrase::toString)
                                .filter(text -> text.contains("writes"))
                                .orElse("")
                                .matches(pattern);
                    });
        }

        List<String> reported(DatabaseEvent.Code code) {
            return events.stream()
                    .filter(event -> event.code() == code)
                    .map(event -> event.why().toString())
                    .toList();
        }

        Path data() {
            return installation.map(Installation::data).orElse(place.root().resolve("data"));
        }

        void promote(long epoch) throws Exception {
            engine.primary(new Epoch(epoch), ReplicationMode.ASYNCHRONOUS, false, LIMIT);
            engine.settle();
        }

        StandbyResult follow(long epoch, long lossEpoch) throws Exception {
            Member peer = place.peer().orElseThrow();
            Upstream upstream =
                    new Upstream(
                            peer.name(),
                            List.of(peer.address()),
                            port,
                            Optional.of(new Epoch(lossEpoch)));
            return engine.standby(new Epoch(epoch), upstream, LIMIT, Progress.ignored());
        }

        void makeSynchronous(long epoch) throws Exception {
            Wait.until("the standby", LIMIT, () -> engine.observe().standbyCaughtUp());
            for (int attempt = 1; ; attempt++) {
                try {
                    engine.replicate(new Epoch(epoch), ReplicationMode.SYNCHRONOUS, LIMIT);
                    break;
                } catch (DatabaseException e) {
                    // MariaDB may pass a commit that began before the switch. The recovery tries
                    // again too.
                    if (attempt == 5 || !e.getMessage().contains("did not wait")) {
                        throw e;
                    }
                }
            }
            assertEquals(ReplicationMode.SYNCHRONOUS, engine.observe().replication());
        }

        List<ProcessId> processes() throws IOException {
            return CopyProcesses.serversIn(data());
        }

        /** As the guard does: at once, and without a word to the engine. */
        void kill() throws Exception {
            Wait.until(
                    "the server's end",
                    LIMIT,
                    () -> {
                        List<ProcessId> left = processes();
                        left.forEach(ProcessId::kill);
                        return left.isEmpty();
                    });
        }

        /** Cuts the power, and saves the data as a snapshot of the host does. */
        void snapshot() throws Exception {
            kill();
            restartNode();
            Installation.run(
                    new ProcessBuilder("cp", "-a", data().toString(), data() + "-snapshot"));
        }

        void revert() throws Exception {
            kill();
            restartNode();
            DurableFile.removeTree(data());
            Files.move(Path.of(data() + "-snapshot"), data());
            Files.deleteIfExists(place.root().resolve("confirmed"));
        }

        /** Returns whether this node's history shows that it was set back. */
        boolean isBehind(Node other) throws IOException {
            Optional<String> position = other.engine.history().sharedPosition();
            return position.isPresent() && engine.history().lacks(position.get());
        }

        void signal(String signal) throws Exception {
            for (ProcessId process : processes()) {
                process.signal(signal);
            }
        }

        /** Connects as the application. */
        Connection connect() throws SQLException, IOException {
            Optional<Path> file = engine.access().passwordFile();
            String password = file.isPresent() ? Files.readString(file.get()).strip() : "secret";
            String url =
                    place.database().engine() == Engine.POSTGRESQL
                            ? "jdbc:postgresql://%s:%d/app"
                            : "jdbc:mariadb://%s:%d/app?allowPublicKeyRetrieval=true";
            Connection connection =
                    DriverManager.getConnection(url.formatted(place.host(), port), "app", password);
            connection.setNetworkTimeout(Runnable::run, 30_000);
            return connection;
        }

        /** Runs a statement as the application, and returns the first column of its result. */
        List<String> sql(String sql) throws SQLException, IOException {
            List<String> values = new ArrayList<>();
            try (Connection connection = connect();
                    Statement statement = connection.createStatement()) {
                if (statement.execute(sql)) {
                    ResultSet rows = statement.getResultSet();
                    while (rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
            return values;
        }
    }

    /** Creates both sites' servers, each with a database of its own, and the engines. */
    void install() throws Exception {
        List<Future<Object>> both = new ArrayList<>();
        for (Node node : List.of(alpha, beta)) {
            both.add(
                    workers.submit(
                            () -> {
                                if (node.installation.isPresent()) {
                                    node.site().create();
                                }
                                node.restartNode();
                                return null;
                            }));
        }
        for (Future<Object> done : both) {
            done.get();
        }
    }

    /** Makes alpha the synchronous primary of epoch 1, with a table "items". */
    StandbyResult pair() throws Exception {
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        alpha.sql("CREATE TABLE items (id bigint PRIMARY KEY)");
        StandbyResult seeded = beta.follow(1, 0);
        alpha.makeSynchronous(1);
        return seeded;
    }

    private InputStream seed(Node from, Epoch epoch) throws IOException {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        try {
            from.engine.seed(epoch, copy);
        } catch (DatabaseException | InterruptedException e) {
            throw new IOException(e.getMessage(), e);
        }
        return new ByteArrayInputStream(
                copy.toByteArray(), 0, (int) Math.min(cutAfter, copy.size()));
    }

    @Override
    public void close() throws IOException {
        for (Node node : List.of(alpha, beta)) {
            Optional.ofNullable(node.engine).ifPresent(DatabaseReplica::close);
            node.processes().forEach(ProcessId::kill);
        }
        workers.shutdownNow();
        spawner.close();
    }
}
