package io.understudy.access;

import io.understudy.access.account.AccountRegistryRepository;
import io.understudy.access.account.AccountServices;
import io.understudy.access.account.BootstrapRegistry;
import io.understudy.access.account.PasswordHasher;
import io.understudy.access.account.TokenFaults;
import io.understudy.access.api.AccessServices;
import io.understudy.access.audit.AuditTrail;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.ClusterJobs;
import io.understudy.os.threads.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;

/** Starts accounts, sessions and the audit log on a running node, and runs their periodic tasks. */
public final class AccessRuntime implements AutoCloseable {

    /** One thread per periodic task, because each can block on a disk, a quorum or a directory. */
    private static final int THREADS = 3;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final ScheduledExecutorService scheduler =
            Threads.scheduler(THREADS, Threads.named("understudy-access"));
    private final AuditTrail audit;
    private final AccessServices services;

    /**
     * Starts the services.
     *
     * @param lock keeps two nodes from warning about the same expiring token
     */
    public AccessRuntime(NodeAccess node, ClusterJobs lock) {
        AccountRegistryRepository registry =
                new AccountRegistryRepository(
                        node.accounts()::current,
                        node.accounts()::propose,
                        new BootstrapRegistry(node.data().resolve("people").resolve("first.json")));
        AccountServices identity =
                AccountServices.of(
                        node.node(),
                        registry,
                        lock,
                        PasswordHasher.ROUNDS,
                        purpose -> HexFormat.of().parseHex(node.derive(purpose)),
                        node.wall(),
                        node.nanos(),
                        eventWriter(node, "WARNING"),
                        eventWriter(node, "INFO"));
        audit =
                new AuditTrail(
                        node.node().name(),
                        node.data().resolve("audit"),
                        node.server(),
                        node.client(),
                        () -> List.copyOf(node.others().keySet()),
                        node.wall(),
                        eventWriter(node, "ALARM"));
        services =
                new AccessServices(
                        identity.accounts(),
                        identity.sessions(),
                        identity.secondFactors(),
                        identity.signInSettings(),
                        audit);
        CommonBeat.every(
                scheduler,
                AccountRegistryRepository.REPLICATION_INTERVAL,
                registry::replicateBootstrap);
        CommonBeat.every(scheduler, AccountServices.TASK_INTERVAL, identity::runTasks);
        CommonBeat.every(scheduler, AuditTrail.FLUSH_INTERVAL, audit::flush);
        node.checks()
                .register(
                        "api-tokens",
                        CHECK_INTERVAL,
                        () -> TokenFaults.find(registry, node.wall().instant()));
        node.checks().register("audit-log", CHECK_INTERVAL, () -> audit.faults(node.node().name()));
    }

    private static BiConsumer<String, Map<String, String>> eventWriter(
            NodeAccess node, String severity) {
        return (code, details) -> {
            Map<String, String> withNode = new HashMap<>(details);
            withNode.put("node", node.node().name().value());
            node.tell(Optional.empty(), severity, code, withNode);
        };
    }

    /** Returns the services for the web layer. */
    public AccessServices services() {
        return services;
    }

    /** Writes the pending audit records and stops the periodic tasks. */
    @Override
    public void close() {
        audit.close();
        scheduler.shutdownNow();
    }
}
