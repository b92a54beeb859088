package io.understudy.node.access;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.compare.ContentComparison;
import io.understudy.storage.replica.Contents;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The stores of an instance on this node, and what the content check last found for each. A store
 * is named like its database, or by {@code files:} and its path. The results are kept on disk until
 * this node becomes the standby.
 */
public final class StandbyContents {
    private static final System.Logger LOG = System.getLogger(StandbyContents.class.getName());

    private final Path file;
    private final Function<String, Optional<Contents>> stores;
    private volatile Map<String, Checked> results = Map.of();

    /**
     * @param message for people; null if the contents were equal
     */
    public record Checked(Instant time, ContentComparison.Result result, Phrase message) {
        public boolean differs() {
            return result.verdict() == ContentComparison.Verdict.DIFFERENT;
        }
    }

    /** On disk. */
    record Stored(Map<String, Checked> results) {}

    public StandbyContents(Path file, Function<String, Optional<Contents>> stores) {
        this.file = file;
        this.stores = stores;
        try {
            if (Files.exists(file)) {
                results = PeerJson.read(file, Stored.class).results();
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the results of the content check cannot be read",
                    e);
        }
    }

    /** Opens a store; the caller closes it. */
    public Optional<Contents> open(String store) {
        return stores.apply(store);
    }

    public Map<String, Checked> results() {
        return results;
    }

    /** Returns why the standby's content of a store cannot be relied on. */
    public Optional<Phrase> difference(String store) {
        return Optional.ofNullable(results.get(store))
                .filter(Checked::differs)
                .map(Checked::message);
    }

    public synchronized void record(String store, Checked checked) throws IOException {
        Map<String, Checked> next = new TreeMap<>(results);
        next.put(store, checked);
        results = next;
        DurableFile.makeDirectories(file.getParent());
        DurableFile.replace(file, PeerJson.write(new Stored(next)));
    }

    /** Forgets the results, which were about the other node's copies. */
    public synchronized void clear() throws IOException {
        results = Map.of();
        Files.deleteIfExists(file);
    }
}
