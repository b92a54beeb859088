package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.BackupService;
import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.api.CopyRequest.Kind;
import io.understudy.backup.cluster.BackupTestNode;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.backup.testing.TestJobs;
import io.understudy.batch.backup.BackupManager;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.core.view.CopyRunView;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.process.EnclosureMaker;
import io.understudy.host.process.Spawner;
import io.understudy.host.process.StopMode;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.StandbyContents;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.postgresql.PostgresBinaries;
import io.understudy.storage.postgresql.PostgresReplica;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.testsupport.FreePorts;
import jakarta.batch.operations.JobOperator;
import jakarta.batch.runtime.BatchRuntime;
import jakarta.batch.runtime.BatchStatus;
import jakarta.batch.runtime.JobExecution;
import jakarta.batch.runtime.StepExecution;
import jakarta.inject.Inject;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each backup job in Payara's batch runtime, with a step that fails the first time. */
@ExtendWith(ArquillianExtension.class)
@Tag("full")
class BackupJobsIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final InstanceName NMS = InstanceName.of("nms");
    private static final String PASSPHRASE = "a passphrase of the test";

    private static final String GROUP =
            """
            group: campus
            nodes: [%s]
            instances:
              - name: nms
                databases:
                  - { name: flows, engine: h2, protection: cold, directory: h2 }
                copies: { schedule: "off" }
            """;

    @Inject private BackupManager manager;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Path directory;

    @Deployment
    static WebArchive war() {
        return ShrinkWrap.create(ZipImporter.class, "understudy.war")
                .importFrom(new File("target/understudy.war"))
                .as(WebArchive.class)
                .addClasses(
                        FailingSteps.class,
                        BackupTestNode.class,
                        LoopbackNode.class,
                        FreePorts.class,
                        TestJobs.class,
                        Configured.class)
                .addPackages(true, "org.awaitility", "org.hamcrest");
    }

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void transferRestoreDrillAndRollbackGoOnAfterAFailedStep() throws Exception {
        int port = LoopbackNode.freePort();
        BackupService alpha = start(LoopbackNode.ALPHA, port, "alpha, beta");
        BackupService beta = start(LoopbackNode.BETA, port, "alpha, beta");
        execute("alpha", "CREATE TABLE flow (id INT); INSERT INTO flow VALUES (1)");
        run(alpha, Kind.BACKUP);
        execute("alpha", "INSERT INTO flow VALUES (2)");

        FailingSteps.NEXT.addAll(List.of("transfer/send", "restore/swap"));
        run(alpha, Kind.BACKUP);
        assertExecutions("transfer", "send FAILED", "send");
        assertExecutions("restore", "load, check, swap FAILED", "swap");
        assertEquals(2, rows("beta"));

        FailingSteps.NEXT.add("verify/drill");
        run(beta, Kind.DRILL);
        assertExecutions("verify", "drill FAILED", "drill");

        FailingSteps.NEXT.add("rollback/exchange");
        run(beta, Kind.BACK);
        assertEquals(List.of(), List.copyOf(FailingSteps.NEXT));
        assertExecutions("rollback", "exchange");
        assertEquals(1, rows("beta"));
    }

    @Test
    void aRestartedBackupDoesNotDumpAgain() throws Exception {
        BackupService alpha = start(LoopbackNode.ALPHA, LoopbackNode.freePort(), "alpha");
        execute("alpha", "CREATE TABLE flow (id INT)");
        FailingSteps.NEXT.add("backup/drill");
        run(alpha, Kind.BACKUP);
        assertExecutions(
                "backup", "start-transfer, dump, drill FAILED", "start-transfer, drill, tidy");
        assertEquals(1, alpha.cold().sets(NMS).size());
    }

    @Test
    void aFailedClusterBackupLeavesNothingAndCanBeStartedAgain() throws Exception {
        BackupTestNode.Shared shared = new BackupTestNode.Shared();
        ClusterBackups backups = cluster(shared).backups;

        FailingSteps.NEXT.add("cluster-backup/check");
        end(backups, backups.create(PASSPHRASE, false, "ann"), BackupRunState.FAILED);
        assertExecutions("cluster-backup", "write, check FAILED");
        assertEquals(List.of(), backups.archives().archives());
        String archive =
                end(backups, backups.create(PASSPHRASE, false, "ann"), BackupRunState.DONE)
                        .archive();
        assertExecutions("cluster-backup", "write, check, prune, upload, expire");

        FailingSteps.NEXT.add("cluster-backup-verify/verify");
        end(backups, backups.verify(archive, PASSPHRASE, "ann"), BackupRunState.FAILED);
        assertExecutions("cluster-backup-verify", "verify FAILED");
        end(backups, backups.verify(archive, PASSPHRASE, "ann"), BackupRunState.DONE);
    }

    @Test
    void theSchedulerRepeatsAFailedUpload() throws Exception {
        BackupTestNode.Shared shared = new BackupTestNode.Shared();
        BackupTestNode alpha = cluster(shared);
        Path vault = Files.createDirectory(directory().resolve("vault"));
        alpha.backups.changeSchedule(
                new BackupScheduleChange(
                        "02:30",
                        null,
                        3,
                        PASSPHRASE,
                        "vault:" + vault,
                        "[vault]\ntype = local\n",
                        null,
                        null,
                        null,
                        "off",
                        null,
                        null),
                "ann");
        FailingSteps.NEXT.add("cluster-backup/upload");
        String archive =
                end(alpha.backups, alpha.backups.create(null, false, "ann"), BackupRunState.FAILED)
                        .archive();
        assertFalse(Files.exists(vault.resolve(archive)));

        shared.now = shared.now.plusSeconds(120);
        alpha.tasks.tick();
        await().atMost(LIMIT).until(() -> alpha.backups.status(Locale.ROOT).lastSuccess() != null);
        assertExecutions("cluster-backup-upload", "upload, expire");
        assertTrue(Files.exists(vault.resolve(archive)));
    }

    @Test
    void aDatabaseIsComparedDrilledRestoredAndPutInPlace() throws Exception {
        BackupTestNode.Shared shared = new BackupTestNode.Shared();
        shared.active = Optional.of(LoopbackNode.ALPHA);
        shared.groups =
                YamlDocument.groups(
                                "{ group: campus, nodes: [alpha, beta], instances: [{ name: nms, databases: [{ name: nms, engine: postgresql, port: %d }] }] }"
                                        .formatted(FreePorts.next()),
                                ValidationContext.unknown())
                        .orThrow();
        BackupTestNode alpha = cluster(shared);
        ClusterBackups backups = alpha.backups;
        DatabaseReplica live = postgres(alpha.access);
        live.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        shared.database = Optional.of(live.backups());
        shared.contents =
                Optional.of(
                        new StandbyContents(
                                directory().resolve("contents.json"),
                                store -> Optional.of(live.contents())));
        update(live, "CREATE TABLE flow AS SELECT 1");

        end(backups, backups.compare("nms", "ann"), BackupRunState.DONE);
        assertExecutions("content-check", "compare");
        end(backups, backups.create(PASSPHRASE, false, "ann"), BackupRunState.DONE);
        end(backups, backups.drill(PASSPHRASE, "ann"), BackupRunState.DONE);
        assertExecutions("cluster-backup-drill", "fetch, replay, check");

        assertEquals(1, update(live, "DELETE FROM flow"));
        FailingSteps.NEXT.add("database-restore/replay");
        end(backups, backups.restore("nms", null, null, PASSPHRASE, "ann"), BackupRunState.FAILED);
        String copy =
                end(
                                backups,
                                backups.restore("nms", null, null, PASSPHRASE, "ann"),
                                BackupRunState.DONE)
                        .id();
        assertExecutions("database-restore", "fetch, replay, open");

        live.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        end(backups, backups.replaceLive(copy, "ann"), BackupRunState.DONE);
        assertExecutions("database-replace", "swap, await");
        live.primary(new Epoch(2), ReplicationMode.ASYNCHRONOUS, false, LIMIT);
        assertEquals(1, update(live, "DELETE FROM flow"));
    }

    private DatabaseReplica postgres(NodeAccess node) throws Exception {
        Files.setPosixFilePermissions(directory(), PosixFilePermissions.fromString("rwxr-xr-x"));
        DatabasePlace place =
                new DatabasePlace(
                        NMS,
                        node.groups().get(0).instances().get(0).databases().get(0),
                        new NodeConfiguration.Member(LoopbackNode.ALPHA, "127.0.0.1"),
                        Optional::empty,
                        node.data(),
                        () -> List.of("127.0.0.1"),
                        List::of,
                        node::derive);
        Children children =
                new Children(
                        node.data().resolve("run"),
                        keep(new Spawner()),
                        GuardLink.none(),
                        EnclosureMaker.marks("test", node.data()));
        ExecutorService workers = Executors.newCachedThreadPool();
        opened.push(workers::shutdownNow);
        DatabaseReplica replica =
                keep(
                        new PostgresReplica(
                                place,
                                PostgresBinaries.unpacked(node.data().resolve("cache")),
                                children,
                                epoch -> InputStream.nullInputStream(),
                                workers,
                                System::nanoTime));
        opened.push(() -> replica.stop(new Epoch(2), StopMode.ORDERLY, LIMIT));
        return replica;
    }

    private static int update(DatabaseReplica database, String sql) throws Exception {
        Properties login = new Properties();
        login.setProperty("user", "nms");
        login.setProperty(
                "password",
                Files.readString(database.access().passwordFile().orElseThrow()).strip());
        try (Connection connection =
                        new org.postgresql.Driver()
                                .connect(
                                        "jdbc:postgresql://127.0.0.1:"
                                                + database.access().port()
                                                + "/nms",
                                        login);
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    /** Starts three members, and returns the one whose jobs run in the container. */
    private BackupTestNode cluster(BackupTestNode.Shared shared) throws Exception {
        BackupTestNode.Opener inBatch =
                (node, nodeFile, secret) -> keep(manager.open(node, nodeFile, secret)).cluster();
        BackupTestNode alpha =
                keep(new BackupTestNode(LoopbackNode.ALPHA, directory(), shared, inBatch));
        BackupTestNode beta = keep(new BackupTestNode(LoopbackNode.BETA, directory(), shared));
        BackupTestNode witness =
                keep(new BackupTestNode(NodeName.of("witness"), directory(), shared));
        await().atMost(LIMIT)
                .until(
                        () ->
                                Stream.of(alpha, beta, witness)
                                        .allMatch(node -> node.peering.hasVoted()));
        return alpha;
    }

    private static BackupRun end(ClusterBackups backups, BackupRun run, BackupRunState expected)
            throws Exception {
        BackupRun ended =
                backups.completion(run.id())
                        .toCompletableFuture()
                        .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertEquals(expected, ended.state(), ended.toString());
        return ended;
    }

    private BackupService start(NodeName name, int port, String nodes) throws Exception {
        Path data = Files.createDirectories(directory().resolve(name.value()));
        Files.createDirectories(data.resolve("h2"));
        LoopbackNode node = keep(new LoopbackNode(name, port, data));
        node.groups =
                YamlDocument.groups(GROUP.formatted(nodes), ValidationContext.unknown()).orThrow();
        node.active = Optional.of(LoopbackNode.ALPHA);
        BackupService service =
                keep(manager.open(node, data.resolve("node.properties"), data.resolve("secret")));
        service.cold().sets(NMS);
        return service;
    }

    private static void run(BackupService node, Kind kind) throws Exception {
        String id =
                node.cold()
                        .begin(
                                new CopyRequest(
                                        kind, NMS, List.of(), Optional.empty(), false, "ann"))
                        .id();
        CopyRunView run =
                await().atMost(LIMIT)
                        .pollInSameThread()
                        .until(() -> node.cold().run(NMS, id), view -> view.ended() != null);
        assertEquals("DONE", run.state(), run.toString());
    }

    /** Compares the steps of each execution of the job's newest instance. */
    private static void assertExecutions(String job, String... expected) {
        JobOperator batch = BatchRuntime.getJobOperator();
        await().atMost(Duration.ofSeconds(10))
                .pollInSameThread()
                .untilAsserted(
                        () ->
                                assertEquals(
                                        List.of(expected),
                                        batch
                                                .getJobExecutions(
                                                        batch.getJobInstances(job, 0, 1).get(0))
                                                .stream()
                                                .map(JobExecution::getExecutionId)
                                                .sorted()
                                                .map(
                                                        id ->
                                                                batch.getStepExecutions(id).stream()
                                                                        .sorted(
                                                                                Comparator
                                                                                        .comparing(
                                                                                                StepExecution
                                                                                                        ::getStepExecutionId))
                                                                        .map(
                                                                                step ->
                                                                                        step
                                                                                                        .getStepName()
                                                                                                + (step
                                                                                                                        .getBatchStatus()
                                                                                                                == BatchStatus
                                                                                                                        .COMPLETED
                                                                                                        ? ""
                                                                                                        : " "
                                                                                                                + step
                                                                                                                        .getBatchStatus()))
                                                                        .collect(
                                                                                Collectors.joining(
                                                                                        ", ")))
                                                .toList(),
                                        job));
    }

    private void execute(String node, String sql) throws SQLException {
        try (Connection connection = connect(node);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private int rows(String node) throws SQLException {
        try (Connection connection = connect(node);
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM flow")) {
            count.next();
            return count.getInt(1);
        }
    }

    private Connection connect(String node) throws SQLException {
        return new org.h2.Driver()
                .connect(
                        "jdbc:h2:file:" + directory.resolve(node + "/h2/flows") + ";USER=sa",
                        new Properties());
    }

    private Path directory() throws Exception {
        if (directory == null) {
            directory = Files.createTempDirectory("understudy-jobs");
            opened.push(() -> DurableFile.removeTree(directory));
        }
        return directory;
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.push(resource);
        return resource;
    }
}
