package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.LogPiece;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.threads.Threads;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.DatabaseException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Saves the logs of this node's databases while point-in-time recovery is on. */
final class LogShipper implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LogShipper.class.getName());
    private static final Duration FLUSH_LIMIT = Duration.ofMinutes(5);

    private final NodeAccess node;
    private final BackupPlanRepository plans;
    private final Repositories repositories;
    private final Function<Passphrase, ArchiveKey> keys;
    private final Map<Store, DatabaseLog> logs = new ConcurrentHashMap<>();

    /** A repository that hangs blocks this thread only. */
    private final ExecutorService uploads = Threads.shrinking("understudy-backup-logs", 1, 8);

    private final AtomicBoolean queued = new AtomicBoolean();
    private volatile Runnable shipped = () -> {};
    private DatabaseLog.Target target;
    private String targetPlace;

    LogShipper(
            NodeAccess node,
            BackupPlanRepository plans,
            Repositories repositories,
            Function<Passphrase, ArchiveKey> keys) {
        this.node = node;
        this.plans = plans;
        this.repositories = repositories;
        this.keys = keys;
    }

    /** Names what tells the other nodes after uploads. */
    void whenShipped(Runnable listener) {
        shipped = listener;
    }

    /** Returns this node's replicated databases, and for each whether its log is to be saved. */
    private Map<Store, Boolean> databases() {
        BackupPlan plan = plans.plan();
        Map<Store, Boolean> databases = new LinkedHashMap<>();
        for (InstanceConfiguration instance : new Stores(node).here()) {
            for (DatabaseConfiguration database : instance.databases()) {
                Store store = new Store(instance.name().value(), database.name());
                databases.put(
                        store,
                        plan.options().pointInTime()
                                && plan.exclusion(store).isEmpty()
                                && node.baseBackups(instance.name(), database.name())
                                        .flatMap(BaseBackups::changeLog)
                                        .isPresent());
            }
        }
        return databases;
    }

    private List<Store> served() {
        return databases().entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .filter(store -> node.serves(store.instanceName()))
                .toList();
    }

    private DatabaseLog log(Store store) {
        return logs.computeIfAbsent(store, any -> new DatabaseLog(node, store));
    }

    /** Returns the states of the databases that this node serves, by store. */
    Map<String, DatabaseLog.State> states() {
        return served().stream()
                .collect(Collectors.toMap(Store::toString, store -> log(store).state()));
    }

    List<Fault> faults() {
        return served().stream().flatMap(store -> log(store).fault().stream()).toList();
    }

    /** Has each database keep the log that is not saved yet. Blocks for the databases only. */
    void hold(Function<Store, Optional<DatabaseLog.State>> ofPrimary) {
        databases()
                .forEach(
                        (store, wanted) -> {
                            try {
                                if (!wanted) {
                                    log(store).release();
                                } else {
                                    log(store)
                                            .hold(
                                                    node.serves(store.instanceName())
                                                            ? Optional.empty()
                                                            : ofPrimary
                                                                    .apply(store)
                                                                    .map(
                                                                            DatabaseLog.State
                                                                                    ::marker));
                                }
                            } catch (DatabaseException | IOException e) {
                                LOG.log(
                                        System.Logger.Level.DEBUG,
                                        "{0} does not run, or is being rebuilt ({1})",
                                        store,
                                        e.getMessage());
                            }
                        });
    }

    /** Starts the uploads that are due; does not block. */
    void ship() {
        if (queued.compareAndSet(false, true)) {
            uploads.execute(
                    () -> {
                        queued.set(false);
                        shipNow();
                    });
        }
    }

    /** Uploads a database's log up to now, if this node serves it; waits some minutes at most. */
    void flush(Store store) throws InterruptedIOException {
        log(store).hurry();
        try {
            uploads.submit(this::shipNow).get(FLUSH_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.WARNING, "the newest log of " + store + " is not saved", e);
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
    }

    private void shipNow() {
        List<Store> served = served();
        repositories.refresh(
                served.stream()
                        .map(store -> store + " " + node.epoch(store.instanceName()))
                        .toList());
        Optional<Passphrase> passphrase = served.isEmpty() ? Optional.empty() : plans.passphrase();
        if (passphrase.isEmpty()) {
            return;
        }
        try {
            if (target == null || !target.id().equals(targetId())) {
                if (target != null && plans.plan().target().equals(targetPlace)) {
                    for (Store store : served) {
                        log(store).finish(target);
                    }
                }
                targetPlace = plans.plan().target();
                target =
                        new DatabaseLog.Target(
                                targetId(), repositories, keys.apply(passphrase.get()));
            }
            for (Store store : served) {
                log(store).ship(target);
            }
            shipped.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A chain is readable only in one place and with one passphrase. */
    private String targetId() {
        return node.derive(
                        String.join(
                                "\n",
                                "cluster-backup/log",
                                plans.plan().target(),
                                repositories.prefix(),
                                plans.passphrase().map(Passphrase::reveal).orElse("")))
                .substring(0, 16);
    }

    /** Writes a backup of a database for an archive, which its log then continues. */
    void asBase(Store store, ArchiveName archive, OutputStream out, EntryWriter.Content backup)
            throws IOException {
        if (!served().contains(store)) {
            backup.writeTo(out);
            return;
        }
        Optional<String> since = Optional.empty();
        try {
            since = Optional.of(log(store).begin(targetId()));
        } catch (DatabaseException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "no log will continue this backup: {0}",
                    e.getMessage());
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
        backup.writeTo(out);
        since.ifPresent(piece -> log(store).backedUp(new LogPiece.Base(archive.created(), piece)));
        ship();
    }

    @Override
    public void close() {
        uploads.shutdownNow();
    }
}
