package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.catalog.SetCatalog;
import io.understudy.backup.pack.ArchiveSize;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.Bandwidth;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.backup.restore.RestoredDatabase;
import io.understudy.backup.restore.SavedLog;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.SetContent;
import io.understudy.backup.set.SetId;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.node.face.RefusedException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The steps that restore databases beside the live ones: one to look at, or all for a drill. */
public final class RestoreTask extends ClusterTask {
    static final String RESTORED = ".restored";
    static final String DRILL = ".drill";

    private final Order order;
    private final Passphrase passphrase;
    private final RestoredDatabases kept;
    private final RecoveryRequests requests;
    private final Map<Store, RestoredDatabase> databases = new LinkedHashMap<>();
    private RestorePoint point;
    private Optional<Instant> timeOfSet = Optional.empty();

    /**
     * What to restore. It may travel to the active node.
     *
     * @param store null for a drill
     * @param until null for the newest data
     * @param archive an archive or a backup set; null for the one that suits
     * @param passphrase empty for a backup set
     */
    record Order(Store store, Instant until, String archive, String passphrase, String by) {
        @Override
        public String toString() {
            return "Order[" + store + "]";
        }
    }

    RestoreTask(
            Context context,
            Run run,
            Order order,
            RestoredDatabases kept,
            RecoveryRequests requests) {
        super(context, run);
        this.requests = requests;
        this.order = order;
        this.passphrase = Passphrase.of(order.passphrase());
        this.kept = kept;
    }

    private boolean isDrill() {
        return order.store() == null;
    }

    /** Unpacks the databases from the archive, and fetches their log. */
    public void fetch() throws IOException, RefusedException {
        enterSilent(RunPart.Step.PREPARING);
        if (!isDrill() && order.passphrase().isEmpty()) {
            fetchSet(order.store());
            return;
        }
        if (!isDrill()) {
            context.logs().flush(order.store());
        }
        Map<String, BackupArchive> onNodes = new HashMap<>();
        context.catalog()
                .list()
                .archives()
                .forEach(archive -> onNodes.put(archive.name(), archive));
        Optional<Repository> repository =
                context.repositories()
                        .open()
                        .map(one -> isDrill() ? one : one.limitedTo(Bandwidth.UNLIMITED));
        RepositoryIndex index;
        try {
            index = index(repository, onNodes);
        } catch (IOException targetAway) {
            index = localIndex(onNodes, targetAway);
            repository = Optional.of(context.repositories().localLog());
        }
        point = choose(index);
        point.requireNoGap(index, this::isWanted, Phrase.of("backup.gap-name-time"));
        String name = point.archive().toString();
        part().set(name);
        enter(
                RunPart.Step.LOADING,
                index.archives().get(point.archive())
                        + context.repositories()
                                .inventory()
                                .size(point.archive())
                                .filter(any -> isDrill() || !onNodes.containsKey(name))
                                .map(ArchiveSize::totalBytes)
                                .orElse(0L)
                        + point.logs().values().stream()
                                .flatMap(List::stream)
                                .mapToLong(LogPiece::bytes)
                                .sum());
        // A drill proves the copy that outlives the nodes.
        boolean near = onNodes.containsKey(name) && (!isDrill() || repository.isEmpty());
        Optional<SavedLog> logs = repository.map(one -> new SavedLog(one, point, passphrase));
        if (!near || !unpackFromNode(onNodes.get(name), logs)) {
            Repository source = repository.orElseThrow();
            try (ArchiveReader reader =
                    context.repositories()
                            .archives(source, this::advance)
                            .open(source.open(name), passphrase)) {
                unpack(reader, logs);
            }
        }
        for (RestoredDatabase database : databases.values()) {
            database.fetchLog(this::advance);
        }
    }

    /** Returns false if the node's copy is damaged, and the off-site target has another. */
    private boolean unpackFromNode(BackupArchive archive, Optional<SavedLog> logs)
            throws IOException, RefusedException {
        try (ArchiveReader reader = context.catalog().read(archive, passphrase, this::advance)) {
            unpack(reader, logs);
            return true;
        } catch (BackupException e) {
            if (e.isDamage()
                    && context.plans().plan().options().hasOffSite()
                    && context.repositories()
                            .list()
                            .restorable()
                            .archives()
                            .containsKey(point.archive())) {
                return false;
            }
            throw e;
        }
    }

    private void fetchSet(Store store) throws IOException, RefusedException {
        SetCatalog.StoredSet set = context.catalog().findSet(store, order.archive());
        SetId id = set.manifest().id();
        part().set(id.text());
        timeOfSet = Optional.of(set.manifest().origin().taken());
        enterSilent(RunPart.Step.LOADING);
        try (SetContent content =
                set.folder()
                        .content(store.instanceName(), store.name(), id, Duration.ofMinutes(1))) {
            requests.discard(store);
            load(store, content, Optional.empty());
            content.transferTo(OutputStream.nullOutputStream());
            content.finish();
        }
    }

    private void load(Store store, InputStream content, Optional<SavedLog> logs)
            throws IOException {
        Optional<DatabasePlace> found = kept.place(store);
        if (found.isPresent()) {
            kept.sweep(store);
            databases.put(
                    store,
                    new RestoredDatabase(
                                    found.get(), kept.options(isDrill() ? DRILL : RESTORED), logs)
                            .unpack(content));
        }
    }

    private boolean isWanted(Store store) {
        return isDrill() || store.equals(order.store());
    }

    private RestorePoint choose(RepositoryIndex index) throws BackupException {
        Set<ArchiveName> damaged = context.repositories().inventory().damaged().keySet();
        if (order.until() != null && order.archive() == null && !damaged.isEmpty()) {
            try {
                return RestorePoint.choose(
                        index,
                        archive -> !damaged.contains(archive),
                        this::isWanted,
                        Optional.of(order.until()));
            } catch (BackupException noIntactArchive) {
                // The damage may be in another database, or only in the off-site copy.
            }
        }
        return RestorePoint.choose(
                index,
                archive -> order.archive() == null || archive.toString().equals(order.archive()),
                this::isWanted,
                Optional.ofNullable(order.until()));
    }

    /** Only for a given time: without the target, nobody knows where the newest data ends. */
    private RepositoryIndex localIndex(Map<String, BackupArchive> onNodes, IOException targetAway)
            throws IOException {
        if (order.until() != null) {
            try {
                RepositoryIndex local =
                        withArchives(context.repositories().localLog().index(), onNodes);
                choose(local);
                return local;
            } catch (IOException notOnThisNode) {
                targetAway.addSuppressed(notOnThisNode);
            }
        }
        throw targetAway;
    }

    /** An archive on a node can be restored as it is, even while the repository is away. */
    private RepositoryIndex index(
            Optional<Repository> repository, Map<String, BackupArchive> onNodes)
            throws IOException {
        boolean named = order.until() == null && onNodes.containsKey(order.archive());
        RepositoryIndex stored =
                repository.isEmpty() || named
                        ? RepositoryIndex.EMPTY
                        : context.repositories().list().index();
        if (stored.cut() && order.until() != null) {
            stored =
                    repository
                            .orElseThrow()
                            .index(order.until())
                            .only(context.repositories().prefix());
        }
        RepositoryIndex listed = stored;
        stored = listed.filter(archive -> !listed.unconfirmed().contains(archive), piece -> true);
        return isDrill() && repository.isPresent() ? stored : withArchives(stored, onNodes);
    }

    private RepositoryIndex withArchives(
            RepositoryIndex stored, Map<String, BackupArchive> onNodes) {
        Map<ArchiveName, Long> archives = new HashMap<>(stored.archives());
        onNodes.forEach(
                (name, archive) ->
                        archives.put(ArchiveName.parse(name).orElseThrow(), archive.bytes()));
        // A named archive is restored as it is, unless a time is named too.
        return RepositoryIndex.of(
                archives,
                order.archive() != null && order.until() == null ? List.of() : stored.pieces());
    }

    private void unpack(ArchiveReader reader, Optional<SavedLog> logs)
            throws IOException, RefusedException {
        ArchiveReader.Visitor visitor =
                new ArchiveReader.Visitor() {
                    @Override
                    public void store(Store store, InputStream content) throws IOException {
                        load(store, content, logs);
                    }
                };
        if (isDrill()) {
            reader.read(visitor);
        } else if (reader.manifest().databases().contains(order.store())) {
            // Only now, so that a refused request leaves the previous copy.
            requests.discard(order.store());
            reader.readOnly(order.store(), visitor);
        } else {
            throw new BackupException(
                    Phrase.of("backup.not-in-archive", order.store(), point.archive()),
                    Phrase.of("backup.see-list"));
        }
        run().stores(databases.keySet().stream().map(Store::toString).toList());
    }

    /** Has each engine replay its log. */
    public void replay() throws IOException {
        enterSilent(RunPart.Step.CHECKING);
        for (RestoredDatabase database : databases.values()) {
            database.replay();
        }
    }

    /** Starts a server on the restored database, and leaves it to the operator. */
    public void open() throws IOException {
        RestoredDatabase database = databases.get(order.store());
        Store store = order.store();
        RestoredDatabaseView view =
                new RestoredDatabaseView(
                        run().id(),
                        store.instance(),
                        store.name(),
                        node.node().name().value(),
                        timeOfSet.orElseGet(() -> point.timeOf(store)).toString(),
                        database.directory().toString(),
                        database.open(0).command());
        kept.add(store, database, view);
        databases.clear();
        node.tell(
                Optional.of(store.instanceName()),
                "INFO",
                "DATABASE_RESTORED_BESIDE",
                Map.of("database", store.name(), "node", view.node(), "time", view.time()));
    }

    /** Reads every table of the restored databases, and deletes them. */
    public void check() throws IOException {
        enterSilent(RunPart.Step.DRILLING);
        for (RestoredDatabase database : databases.values()) {
            database.check();
        }
        discard();
    }

    @Override
    void discard() throws IOException {
        for (RestoredDatabase database : databases.values()) {
            database.close();
        }
    }
}
