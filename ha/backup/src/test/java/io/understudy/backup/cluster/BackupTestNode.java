package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.run.Job;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.backup.testing.TestJobs;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.StandbyContents;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.task.TaskScheduler;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A node with real peer connections and documents, whose jobs run on the caller's thread. */
public final class BackupTestNode implements AutoCloseable {

    final List<String> events = new CopyOnWriteArrayList<>();

    /** Whether each verification passed. */
    final List<Boolean> verifications = new CopyOnWriteArrayList<>();

    final Path data;
    public final Peering peering;
    public final NodeAccess access;
    public final TaskScheduler tasks;
    public final ClusterBackupService backups;

    /** Whether jobs are left unstarted, as if they took long. */
    volatile boolean paused;

    private final NodeConfiguration node;
    private final Shared shared;
    private final Secret secret;

    /** What all nodes of a test agree on. */
    public static final class Shared {
        final int port = LoopbackNode.freePort();
        volatile String secret = Secret.fresh();
        public volatile Instant now = Instant.parse("2026-03-01T01:00:00Z");
        public volatile List<GroupConfiguration> groups = List.of();
        public volatile Optional<NodeName> active = Optional.of(LoopbackNode.BETA);
        volatile boolean peerHeard = true;
        volatile Optional<String> damage = Optional.empty();

        /** The real database of each node. */
        volatile Function<NodeName, BaseBackups> replicas;

        /** How far the wall clock has been set back. */
        volatile Duration clockBack = Duration.ZERO;

        volatile Optional<ChangeLog> log = Optional.empty();
        public volatile Optional<StandbyContents> contents = Optional.empty();

        /** Replaces the database of two empty files. */
        public volatile Optional<BaseBackups> database = Optional.empty();
    }

    /** Creates the backups of a node from its node file and secret file. */
    public interface Opener {
        ClusterBackupService open(NodeAccess node, Path nodeFile, Path secretFile);
    }

    public BackupTestNode(NodeName name, Path directory, Shared shared) throws IOException {
        this(name, directory, shared, null);
    }

    /** Creates a node whose jobs run elsewhere, unless {@code opener} is null. */
    public BackupTestNode(NodeName name, Path directory, Shared shared, Opener opener)
            throws IOException {
        this.shared = shared;
        tasks =
                new TaskScheduler(
                        name.value(),
                        () -> shared.now.minus(shared.clockBack),
                        () -> shared.now.toEpochMilli() * 1_000_000);
        data = Files.createDirectories(directory.resolve(name.value()));
        Path secretFile = Files.writeString(directory.resolve("secret"), shared.secret);
        secret = Secret.of(Files.readAllBytes(secretFile));
        Map<String, String> file = new HashMap<>();
        boolean witness = name.value().equals("witness");
        file.put("node.name", name.value());
        file.put("node.role", witness ? "witness" : "primary");
        file.put("node.address", witness ? "127.84.3.3" : LoopbackNode.address(name));
        file.put("cluster.name", "campus");
        file.put("cluster.members", "alpha@127.84.3.1,beta@127.84.3.2,witness@127.84.3.3");
        file.put("cluster.port", Integer.toString(shared.port));
        node = NodeFile.read(file).orThrow();
        peering = new Peering(node, data, secret, "0.3.0", Timers.FAST, alarm -> {});
        access =
                (NodeAccess)
                        Proxy.newProxyInstance(
                                NodeAccess.class.getClassLoader(),
                                new Class<?>[] {NodeAccess.class},
                                (proxy, method, arguments) -> answer(method.getName(), arguments));
        Path nodeFile = directory.resolve("node.properties");
        backups =
                opener != null
                        ? opener.open(access, nodeFile, secretFile)
                        : new ClusterBackupService(
                                access,
                                nodeFile,
                                secretFile,
                                new TestJobs() {
                                    @Override
                                    public void launch(Job job, JobKey key, boolean resumed) {
                                        run(job, key);
                                    }
                                }.on(Runnable::run),
                                (instance, database) -> List.of(),
                                passphrase -> ArchiveKey.create(passphrase, 10));
        peering.start();
    }

    /** Does what the timers of the application do. */
    public void tick() {
        backups.tick();
        tasks.tick();
    }

    private Object answer(String method, Object[] arguments) throws Exception {
        return switch (method) {
            case "node" -> node;
            case "tasks" -> tasks;
            case "data" -> data;
            case "derive" -> secret.ofNodes().deriveHex((String) arguments[0]);
            case "deriveOfMembers" -> secret.deriveHex((String) arguments[0]);
            case "groups" -> shared.groups;
            case "backupState" -> peering.backupState();
            case "server" -> peering.server();
            case "client" -> peering.client();
            case "others" -> Map.of(other(), shared.peerHeard);
            case "isRemoved" -> false;
            case "whenConfigured", "useForRehearsals" -> null;
            case "active" -> shared.active;
            case "restart" ->
                    CompletableFuture.completedFuture(((Callable<?>) arguments[1]).call());
            case "epoch" -> 3L;
            case "serves" -> isActive();
            case "contents" -> shared.contents;
            case "checks" -> (AlarmChecks) (name, interval, check) -> {};
            case "baseBackups" ->
                    shared.replicas != null
                            ? Optional.of(shared.replicas.apply(node.name()))
                            : shared.database
                                    .or(() -> Optional.of(new Keeper(shared.log, shared.damage)))
                                    .filter(any -> isActive());
            case "wall" -> Clock.fixed(shared.now.minus(shared.clockBack), ZoneOffset.UTC);
            case "nanos" -> (LongSupplier) () -> shared.now.toEpochMilli() * 1_000_000;
            case "backupVerified" -> verifications.add(((Optional<?>) arguments[2]).isEmpty());
            case "tell" -> events.add(arguments[1] + " " + arguments[2]);
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private boolean isActive() {
        return shared.active.equals(Optional.of(node.name()));
    }

    private NodeName other() {
        return node.name().equals(LoopbackNode.ALPHA) ? LoopbackNode.BETA : LoopbackNode.ALPHA;
    }

    /** As the job XML does; BackupJobsIT runs the real jobs. */
    private void run(Job job, JobKey key) {
        if (paused) {
            return;
        }
        List<ArchiveJobs.Step<ArchiveTask>> steps =
                switch (job) {
                    case CLUSTER_BACKUP ->
                            List.of(
                                    ArchiveTask::write,
                                    ArchiveTask::check,
                                    ArchiveTask::prune,
                                    ArchiveTask::upload,
                                    ArchiveTask::expire);
                    case CLUSTER_BACKUP_UPLOAD -> List.of(ArchiveTask::upload, ArchiveTask::expire);
                    default -> List.of(ArchiveTask::verify);
                };
        try {
            for (ArchiveJobs.Step<ArchiveTask> step : steps) {
                backups.jobs().execute(key, ArchiveTask.class, step);
            }
            backups.jobs().complete(key);
        } catch (BackupException failed) {
            backups.jobs().abort(key);
        }
    }

    /** Writes a base backup of two empty files. */
    private record Keeper(Optional<ChangeLog> changeLog, Optional<String> damage)
            implements BaseBackups {

        @Override
        public List<String> uncopiedTables() {
            return List.of("nms.public.cache");
        }

        @Override
        public void copy(OutputStream stream) throws DatabaseException {
            DataOutputStream out = new DataOutputStream(stream);
            try {
                out.writeUTF("understudy-postgresql-copy-1");
                out.writeLong(0);
                for (String name : List.of("global/pg_control", "backup_label")) {
                    out.writeByte(2);
                    out.writeUTF(name);
                    out.writeInt(0);
                }
                out.writeByte(3);
                out.writeLong(2);
            } catch (IOException e) {
                throw new DatabaseException(Phrase.plain("not copied"), e);
            }
        }
    }

    @Override
    public void close() {
        backups.close();
        peering.close();
    }
}
