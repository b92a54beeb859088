package io.understudy.node.capacity;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.capacity.ConnectionUsage.Level;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.node.availability.HostHistory;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** Records the connections of this node's databases, and reports those near or at their limit. */
public final class ConnectionCheck implements Callable<List<Fault>> {

    /** Gives the latest count of a database; empty if it does not run. */
    public interface Counts {
        Optional<ConnectionUsage> of(InstanceName instance, String database) throws SQLException;
    }

    private final String node;
    private final Supplier<List<InstanceConfiguration>> instances;
    private final Counts counts;
    private final HostHistory history;
    private Map<String, Level> levels = Map.of();

    public ConnectionCheck(
            String node,
            Supplier<List<InstanceConfiguration>> instances,
            Counts counts,
            HostHistory history) {
        this.node = node;
        this.instances = instances;
        this.counts = counts;
        this.history = history;
    }

    @Override
    public List<Fault> call() throws SQLException {
        List<Fault> faults = new ArrayList<>();
        Map<String, Level> found = new HashMap<>();
        SQLException failure = null;
        for (InstanceConfiguration instance : instances.get()) {
            for (DatabaseConfiguration database : instance.databases()) {
                try {
                    Optional<ConnectionUsage> usage = counts.of(instance.name(), database.name());
                    if (usage.isEmpty()) {
                        continue;
                    }
                    history.recordConnections(instance.name(), database.name(), usage.get());
                    String key = instance.name() + "/" + database.name();
                    Level level = usage.get().level(levels.getOrDefault(key, Level.NORMAL));
                    if (level != Level.NORMAL) {
                        found.put(key, level);
                        faults.add(fault(instance, database, usage.get(), level));
                    }
                } catch (SQLException e) {
                    failure = e;
                }
            }
        }
        // A database that cannot be asked must not hide a new fault of another one.
        if (failure != null && levels.entrySet().containsAll(found.entrySet())) {
            throw failure;
        }
        levels = found;
        return faults;
    }

    private Fault fault(
            InstanceConfiguration instance,
            DatabaseConfiguration database,
            ConnectionUsage usage,
            Level level) {
        Object clients =
                usage.byClient().isEmpty()
                        ? Phrase.of("capacity.clients-unknown")
                        : usage.largestClients();
        Object[] values = {
            database.name(),
            node,
            usage.used(),
            usage.limit(),
            usage.maxConnections(),
            clients,
            raiseLimit(
                    instance,
                    database,
                    usage.maxConnections() + Math.max(100, usage.maxConnections() / 2))
        };
        Fault fault =
                level == Level.EXHAUSTED
                        ? Fault.of("DATABASE_CONNECTIONS_EXHAUSTED", Severity.ALARM, values)
                        : Fault.of("DATABASE_CONNECTIONS_LOW", Severity.WARNING, values);
        return fault.inInstance(instance.name().value()).onNode(node).about(database.name());
    }

    private static Phrase raiseLimit(
            InstanceConfiguration instance, DatabaseConfiguration database, int limit) {
        if (database.engine() != DatabaseConfiguration.Engine.POSTGRESQL) {
            return Phrase.of("capacity.raise-global", limit);
        }
        // The group file overrides the server's own files.
        Phrase edit =
                database.adoption().isPresent()
                                && !database.settings().containsKey("max_connections")
                        ? Phrase.of("capacity.raise-adopted", limit)
                        : Phrase.of("capacity.raise-bundled", limit, database.name());
        Phrase restart =
                instance.alone()
                        ? Phrase.of("capacity.needs-restart")
                        : Phrase.of("capacity.needs-switchover", instance.name());
        return Phrase.join(List.of(edit, restart)).orElseThrow();
    }
}
