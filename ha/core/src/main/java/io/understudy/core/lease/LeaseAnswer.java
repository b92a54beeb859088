package io.understudy.core.lease;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A voter's answer to a list. Entries that it does not refuse have its vote.
 *
 * @param voter who answers
 * @param life the run of the voter's process that answers
 * @param list the list that it answers
 * @param verdict what it did with the list
 * @param newest the newest list that it knows of that node
 * @param lives the present life of each member, as far as the voter knows
 * @param refused entries that do not have its vote; of a list that it has not taken, none is named
 * @param told all that it knows, if it was asked and can say
 */
public record LeaseAnswer(
        NodeName voter,
        long life,
        ListNumber list,
        Verdict verdict,
        ListNumber newest,
        Map<NodeName, Long> lives,
        Map<InstanceName, Refused> refused,
        Optional<Told> told) {

    /** Refuses nulls; copies the maps. */
    public LeaseAnswer {
        Objects.requireNonNull(voter, "voter");
        Objects.requireNonNull(list, "list");
        Objects.requireNonNull(verdict, "verdict");
        Objects.requireNonNull(newest, "newest");
        lives = Map.copyOf(lives);
        refused = Map.copyOf(refused);
        Objects.requireNonNull(told, "told");
    }

    /** A voter's verdict on a list. */
    public enum Verdict {
        /** It gave its votes by it. */
        TAKEN,
        /** It has seen a newer one, and changed nothing. */
        OLD,
        /** It has just started, and gives no vote yet. */
        STARTING,
        /** Another node has proven that this life of the sender is over. */
        ENDED
    }

    /**
     * Why an entry has no vote.
     *
     * @param holder who has the vote; empty if nobody can be named
     * @param epoch of that tenure
     * @param free when the vote will be free, if it is not extended
     */
    public record Refused(Optional<NodeName> holder, Epoch epoch, Duration free) {

        /** Refuses nulls. */
        public Refused {
            Objects.requireNonNull(holder, "holder");
            Objects.requireNonNull(epoch, "epoch");
            Objects.requireNonNull(free, "free");
        }
    }

    /**
     * All that a voter knows.
     *
     * @param young whether it has been up for less than the longest lease that it gave before: then
     *     it may itself have forgotten what a voter that starts has to learn
     * @param votes its votes, also those that are free again
     * @param newest the newest list of each node
     * @param ended for nodes that were proven dead, the last life that is over
     */
    public record Told(
            boolean young,
            Map<InstanceName, Vote> votes,
            Map<NodeName, ListNumber> newest,
            Map<NodeName, Long> ended) {

        /** Copies the maps. */
        public Told {
            votes = Map.copyOf(votes);
            newest = Map.copyOf(newest);
            ended = Map.copyOf(ended);
        }
    }

    /**
     * A vote, as told to another member.
     *
     * @param holder who has it, or had it; empty if it was released, or if nobody can be named
     * @param life of the holder
     * @param epoch of the tenure
     * @param length of the lease
     * @param left how long it is still given; zero: it is free
     */
    public record Vote(
            Optional<NodeName> holder, long life, Epoch epoch, Duration length, Duration left) {

        /** Refuses nulls. */
        public Vote {
            Objects.requireNonNull(holder, "holder");
            Objects.requireNonNull(epoch, "epoch");
            Objects.requireNonNull(length, "length");
            Objects.requireNonNull(left, "left");
        }
    }
}
