package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A node's word to every voter, several times per lease: all that it claims or holds. An instance
 * that is new in it is a claim, one that is still in it a renewal, one that is missing was
 * released.
 *
 * @param node who sends it
 * @param number orders it among all lists of that node
 * @param entries by instance
 * @param proof that the process of another node has ended
 * @param asks whether the voter is to tell all that it knows
 */
public record LeaseList(
        NodeName node,
        ListNumber number,
        Map<InstanceName, Entry> entries,
        Optional<Proof> proof,
        boolean asks) {

    /** So many instances a node can hold. */
    public static final int MOST = 4096;

    /** A little more than the longest lease that a group may have. */
    public static final Duration LONGEST = Duration.ofMinutes(15);

    /** Refuses what is too much or too long; copies the map. */
    public LeaseList {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(number, "number");
        Objects.requireNonNull(proof, "proof");
        entries = Map.copyOf(entries);
        if (entries.size() > MOST) {
            throw new IllegalArgumentException(
                    "%s lists %d instances; %d are the most".formatted(node, entries.size(), MOST));
        }
    }

    /** Returns the longest lease that it asks for; zero if it asks for none. */
    public Duration longest() {
        Duration longest = Duration.ZERO;
        for (Entry entry : entries.values()) {
            longest = entry.length().compareTo(longest) > 0 ? entry.length() : longest;
        }
        return longest;
    }

    /**
     * An instance that the node claims or holds.
     *
     * @param epoch of its tenure, or the one that it proposes
     * @param length for how long it wants the vote; zero: it counts on the vote no more, but not
     *     all has stopped yet, so that the vote must run out by itself
     */
    public record Entry(Epoch epoch, Duration length) {

        /** Refuses lengths that no lease has. */
        public Entry {
            Objects.requireNonNull(epoch, "epoch");
            if (length.isNegative() || length.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(
                        "a lease of %s; it may last up to %s".formatted(length, LONGEST));
            }
        }
    }

    /**
     * Word that a node's process is gone and that its guard has stopped everything.
     *
     * @param node the dead one
     * @param life the run of it that has ended, with all before it
     * @param age how long ago the proof was begun
     */
    public record Proof(NodeName node, long life, Duration age) {

        /** Refuses nulls. */
        public Proof {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(age, "age");
        }
    }
}
