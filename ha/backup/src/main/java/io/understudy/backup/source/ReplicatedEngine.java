package io.understudy.backup.source;

import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.copy.HostFacts;
import io.understudy.node.access.NodeAccess;
import io.understudy.storage.replica.BundledBackups;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.text.Phrase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The databases that Understudy runs and replicates. Replication brings a mistake to both nodes at
 * once; these copies are of another day.
 *
 * <p><b>Restoring a copy never changes the live database.</b> What is restored lies in {@code
 * copies/replicated/INSTANCE/NAME} of the data directory, has been brought to its end and read
 * through, and is started by its {@code start-by-hand.sh} at a port of its own: an operator takes
 * from there what was lost.
 *
 * <p>A dump is the server's files and not its rows, so none are counted; each page that a table has
 * is compared with its checksum instead.
 */
public final class ReplicatedEngine extends ShelvedEngine {

    private final NodeAccess node;

    public ReplicatedEngine(NodeAccess node) {
        super(Phrase.of("heard.copy-run-database"));
        this.node = node;
    }

    private InstanceConfiguration instance(Access of) throws EngineException {
        Predicate<DatabaseConfiguration> meant =
                d -> d.port() == of.port() && d.name().equals(of.database());
        return node.groups().stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> i.concerns(node.node().name()))
                .filter(i -> i.databases().stream().anyMatch(meant))
                .findFirst()
                .orElseThrow(() -> missing(of));
    }

    private BundledBackups keeper(Access of) throws EngineException {
        return node.baseBackups(instance(of).name(), of.database())
                .map(BundledBackups.class::cast)
                .orElseThrow(() -> missing(of));
    }

    private static EngineException missing(Access of) {
        return new EngineException(
                Phrase.of("heard.copy-not-run", of.database(), of.port()),
                Phrase.of("heard.do-status"));
    }

    @Override
    Shelf shelf(Access of) throws EngineException {
        return new Shelf(
                node.data()
                        .resolve(Engine.REPLICATED.shelf().orElseThrow())
                        .resolve(instance(of).name().value()));
    }

    /** The script is the last that comes. */
    @Override
    boolean isWhole(Path copy) {
        return Files.exists(copy.resolve("start-by-hand.sh"));
    }

    @Override
    public HostFacts.Engine facts(Access of) throws EngineException {
        BundledBackups keeper = keeper(of);
        long bytes = done(keeper::bytes);
        return new HostFacts.Engine(
                "PostgreSQL", keeper.version(), bytes, bytes > 0, true, Map.of(), List.of());
    }

    @Override
    public Dump dump(Access of) throws EngineException {
        BundledBackups keeper = keeper(of);
        return new PipedDump(
                of.database(),
                out -> {
                    keeper.copy(out);
                    return Map.of();
                });
    }

    @Override
    public synchronized LoadingDump load(Access of, Beside into) throws EngineException {
        BundledBackups keeper = keeper(of);
        Shelf shelf = shelf(of);
        Path copy = done(() -> shelf.make(into.of(of.database())));
        return new ReplicatedLoad(keeper, copy, of.database());
    }

    @Override
    public Map<String, Long> rows(Access of, Beside which) throws EngineException {
        whole(of, which.of(of.database()));
        return Map.of();
    }
}
