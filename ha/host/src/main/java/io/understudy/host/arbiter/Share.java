package io.understudy.host.arbiter;

import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.text.PhrasedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A directory on a file server that gives each term to at most one node. Methods block, each access
 * within {@link #ACCESS_LIMIT}; after an exception a write may still take effect. Thread safe.
 *
 * <p>The files of old terms stay, because a node that was off may still ask for such a term.
 */
public interface Share {
    Duration ACCESS_LIMIT = Duration.ofSeconds(5);

    /**
     * Returns the configured share: a mounted directory or an rclone remote.
     *
     * @param generation keeps the files apart from those of terms before a witness was removed
     */
    static Optional<Share> of(NodeConfiguration node, long generation) {
        return node.arbiter()
                .filter(settings -> settings.share().isPresent())
                .map(settings -> of(settings, node.clusterName(), node.name().value(), generation));
    }

    private static Share of(
            ArbiterSettings settings, String cluster, String node, long generation) {
        String location = settings.share().orElseThrow();
        if (location.startsWith("/")) {
            return new DirectoryShare(Path.of(location), cluster, node, generation, ACCESS_LIMIT);
        }
        Path configuration = Path.of(settings.rcloneConfigInForce());
        return new RemoteShare(
                new RcloneFiles(location, configuration, ACCESS_LIMIT), cluster, node, generation);
    }

    /** Writes the marker file that names the cluster, unless it exists. */
    void prepare() throws PhrasedIOException;

    /** Like {@link #prepare}, but refuses a directory in which an earlier cluster has voted. */
    void prepareNew() throws PhrasedIOException;

    /** Checks that the share is reachable, belongs to this cluster and is writable. */
    void check() throws PhrasedIOException;

    /**
     * Claims a term. Returns this node's name if it has won, and the other's if it cannot win any
     * more; throws while that is undecided. May be repeated after any outcome.
     */
    String claimTerm(String term) throws PhrasedIOException;

    /** Records that this node runs alone in a term; false if the other node has it too. */
    boolean holdTerm(String term) throws PhrasedIOException;

    /** Enters a test race, and returns the node that came first. The nodes enter in turn. */
    String race(String id) throws PhrasedIOException;

    /** Returns whether the node that entered a race first now sees the other's entry too. */
    boolean showsBoth(String id) throws PhrasedIOException;

    /** Removes the files of a race. */
    void endRace(String id) throws PhrasedIOException;

    /** Returns the name, or the start of the names, of the files of a term or a race. */
    static String fileName(String prefix, String id, long generation) {
        if (!id.matches("[a-z0-9-]{1,64}")) {
            throw new IllegalArgumentException("not usable in a file name: " + id);
        }
        return prefix + id + (generation == 0 ? "" : "." + generation);
    }
}
