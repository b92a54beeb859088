package io.understudy.node.instance;

import io.understudy.storage.directory.ReplicatedFiles;
import io.understudy.storage.replica.CopyHistory;
import io.understudy.storage.replica.Replica;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The {@link CopyHistory} of each database and directory of an instance on this node. Thread-safe.
 */
public final class InstanceHistory {

    private static final System.Logger LOG = System.getLogger(InstanceHistory.class.getName());

    private final Map<String, Replica> engines;
    private final Supplier<ReplicatedFiles> files;
    private volatile boolean started;
    private volatile boolean verified;

    InstanceHistory(Map<String, Replica> engines, Supplier<ReplicatedFiles> files) {
        this.engines = engines;
        this.files = files;
    }

    private Map<String, CopyHistory> histories() {
        Map<String, CopyHistory> all = new TreeMap<>(files.get().histories());
        engines.forEach((name, engine) -> all.put(name, engine.history()));
        return all;
    }

    /** Returns whether the databases have neither led nor followed since this node's start. */
    public boolean isFirstStart() {
        return !started && !verified;
    }

    void started() {
        started = true;
    }

    /** Notes that the other node has no newer data. A disk is not set back under a running node. */
    public void verified() {
        verified = true;
    }

    /** Returns the positions by database and directory. */
    public Map<String, String> sharedPositions() {
        Map<String, String> positions = new TreeMap<>();
        histories()
                .forEach(
                        (name, history) -> {
                            try {
                                history.sharedPosition()
                                        .ifPresent(position -> positions.put(name, position));
                            } catch (IOException e) {
                                warn(name, e);
                            }
                        });
        return positions;
    }

    /** Returns a database that has lost what the other node's positions prove it once had. */
    public Optional<String> findSetBack(Map<String, String> positions) {
        Map<String, CopyHistory> all = histories();
        return all.keySet().stream()
                .filter(
                        name ->
                                !verified
                                        && positions.containsKey(name)
                                        && lacks(name, all.get(name), positions.get(name)))
                .findFirst();
    }

    private boolean lacks(String name, CopyHistory history, String position) {
        try {
            return history.lacks(position);
        } catch (IOException e) {
            warn(name, e);
            return false;
        }
    }

    /** A damaged copy must not keep the other from serving, or itself from being rebuilt. */
    private static void warn(String name, IOException e) {
        LOG.log(
                System.Logger.Level.WARNING,
                "the history of {0} cannot be compared with the other copy: {1}",
                name,
                e.toString());
    }
}
