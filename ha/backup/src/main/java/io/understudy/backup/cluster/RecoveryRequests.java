package io.understudy.backup.cluster;

import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.run.Job;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Starts restores and content checks on the node that has to run them, whichever node was asked.
 */
final class RecoveryRequests {
    private static final PeerEndpoint<RestoreTask.Order, Answer> RESTORE =
            PeerEndpoint.nodeCall("/cluster-backup/restore", RestoreTask.Order.class, Answer.class);
    private static final PeerEndpoint<Named, Answer> REPLACE =
            PeerEndpoint.nodeCall("/cluster-backup/replace", Named.class, Answer.class);
    private static final PeerEndpoint<Named, Answer> DISCARD =
            PeerEndpoint.nodeCall("/cluster-backup/discard", Named.class, Answer.class);
    private static final PeerEndpoint<Named, Answer> COMPARE =
            PeerEndpoint.nodeCall("/content-check/start", Named.class, Answer.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final NodeAccess node;
    private final ArchiveJobs jobs;
    private final RestoredDatabases restored;
    private final ContentChecks checks;
    private final Supplier<List<RestoredDatabaseView>> onAllNodes;

    /** On the wire: a restored database or an instance. */
    record Named(String name, String by) {}

    /** On the wire: a run if one was started, or a refusal if {@code code} is not null. */
    record Answer(RunSummary run, ErrorCode code, Phrase message, Phrase next) {}

    private interface Action<T> {
        RunSummary on(T request) throws RefusedException;
    }

    RecoveryRequests(
            NodeAccess node,
            ArchiveJobs jobs,
            RestoredDatabases restored,
            ContentChecks checks,
            Supplier<List<RestoredDatabaseView>> onAllNodes) {
        this.onAllNodes = onAllNodes;
        this.node = node;
        this.jobs = jobs;
        this.restored = restored;
        this.checks = checks;
        serve(RESTORE, this::restoreHere);
        serve(REPLACE, this::replaceHere);
        serve(DISCARD, this::discardHere);
        serve(COMPARE, this::compareHere);
    }

    private <T> void serve(PeerEndpoint<T, Answer> endpoint, Action<T> action) {
        node.server()
                .handle(
                        endpoint,
                        request -> {
                            try {
                                return new Answer(action.on(request.body()), null, null, null);
                            } catch (RefusedException e) {
                                return new Answer(null, e.code(), e.message(), e.next());
                            }
                        });
    }

    private <T> RunSummary on(
            NodeName where, PeerEndpoint<T, Answer> endpoint, T request, Action<T> here)
            throws RefusedException {
        if (where.equals(node.node().name())) {
            return here.on(request);
        }
        try {
            Answer answer = node.client().ask(where, endpoint, request, TIMEOUT);
            if (answer.code() != null) {
                throw new RefusedException(answer.code(), answer.message(), answer.next());
            }
            return answer.run();
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    Phrase.of("node-did-not-answer", where, Trouble.describe(e)));
        }
    }

    /** Returns the replicated database that a user names; null stands for the only one. */
    Store database(String typed) throws RefusedException {
        List<Store> all =
                new Stores(node)
                        .instances().stream()
                                .flatMap(
                                        instance ->
                                                Store.of(instance).stream()
                                                        .filter(
                                                                store ->
                                                                        store.asReplicated(instance)
                                                                                .isPresent()))
                                .toList();
        List<Store> meant =
                all.stream().filter(store -> typed == null || store.isNamed(typed)).toList();
        if (meant.size() != 1) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND,
                    Phrase.of(
                            "backup.which-database",
                            all.isEmpty()
                                    ? "-"
                                    : all.stream()
                                            .map(Store::toString)
                                            .collect(Collectors.joining(", "))),
                    Phrase.of("backup.name-database"));
        }
        return meant.get(0);
    }

    RunSummary restore(RestoreTask.Order order) throws RefusedException {
        InstanceConfiguration instance =
                Catalog.attempt(() -> new Stores(node).instanceOf(order.store()));
        NodeName where =
                node.active(instance.name())
                        .orElse(
                                instance.concerns(node.node().name())
                                        ? node.node().name()
                                        : instance.home());
        return on(where, RESTORE, order, this::restoreHere);
    }

    private RunSummary restoreHere(RestoreTask.Order order) throws RefusedException {
        return jobs.start(
                Job.DATABASE_RESTORE,
                BackupRunKind.RESTORE,
                "restore " + order.store(),
                order.by(),
                (context, run) -> {
                    run.stores(List.of(order.store().toString()));
                    return new RestoreTask(context, run, order, restored, this);
                });
    }

    RunSummary drill(Passphrase passphrase, String by) throws RefusedException {
        RestoreTask.Order order = new RestoreTask.Order(null, null, null, passphrase.reveal(), by);
        return jobs.start(
                Job.CLUSTER_BACKUP_DRILL,
                BackupRunKind.DRILL,
                "drill",
                by,
                (context, run) -> new RestoreTask(context, run, order, restored, this));
    }

    RunSummary replace(RestoredDatabaseView database, String by) throws RefusedException {
        return on(
                NodeName.of(database.node()),
                REPLACE,
                new Named(database.id(), by),
                this::replaceHere);
    }

    private RunSummary replaceHere(Named request) throws RefusedException {
        RestoredDatabases.Kept kept = take(request.name());
        try {
            Catalog.attempt(
                    () -> {
                        ReplaceTask.requireNotElsewhere(node, kept.store().instanceName());
                        return null;
                    });
            return jobs.start(
                    Job.DATABASE_REPLACE,
                    BackupRunKind.REPLACE,
                    "restore " + kept.store(),
                    request.by(),
                    (context, run) -> new ReplaceTask(context, run, kept));
        } catch (RefusedException e) {
            restored.putBack(kept);
            throw e;
        }
    }

    private RestoredDatabases.Kept take(String id) throws RefusedException {
        return restored.take(id).orElseThrow(() -> unknown(id));
    }

    static RefusedException unknown(String id) {
        return new RefusedException(
                ErrorCode.NOT_FOUND,
                Phrase.of("backup.no-restored", id),
                Phrase.of("compare.see-coverage"));
    }

    /** Deletes the restored copies of a database on all nodes. */
    void discard(Store store) throws RefusedException {
        for (RestoredDatabaseView earlier : onAllNodes.get()) {
            if (store.equals(new Store(earlier.instance(), earlier.name()))) {
                discard(earlier);
            }
        }
    }

    void discard(RestoredDatabaseView database) throws RefusedException {
        on(NodeName.of(database.node()), DISCARD, new Named(database.id(), ""), this::discardHere);
    }

    private RunSummary discardHere(Named request) throws RefusedException {
        RestoredDatabases.Kept kept = take(request.name());
        return Catalog.attempt(
                () -> {
                    kept.database().close();
                    return null;
                });
    }

    RunSummary compare(String instance, String by) throws RefusedException {
        Store first = replicated(instance).get(0);
        NodeName where =
                Catalog.attempt(
                        () ->
                                node.active(first.instanceName())
                                        .orElseThrow(() -> Stores.notServed(first)));
        return on(where, COMPARE, new Named(instance, by), this::compareHere);
    }

    private List<Store> replicated(String instance) throws RefusedException {
        return new Stores(node)
                .instances().stream()
                        .filter(
                                one ->
                                        one.name().value().equals(instance)
                                                && one.hasReplicatedData()
                                                && !one.alone())
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.UNKNOWN_INSTANCE,
                                                Phrase.of(
                                                        "compare.nothing", SingleLine.of(instance)),
                                                Phrase.of("backup.see-status")))
                        .replicatedStores()
                        .stream()
                        .map(name -> new Store(instance, name))
                        .toList();
    }

    private RunSummary compareHere(Named request) throws RefusedException {
        return compare(replicated(request.name()), request.by());
    }

    /** Compares stores that this node serves; one check runs on a node at a time. */
    RunSummary compare(List<Store> stores, String by) throws RefusedException {
        return jobs.start(
                Job.CONTENT_CHECK,
                BackupRunKind.COMPARE,
                "compare " + node.node().name(),
                by,
                (context, run) -> new CompareTask(context, run, checks, stores));
    }
}
