package io.understudy.cluster.votes;

import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The voters as one member sees them.
 *
 * @param voting those that are heard and answer its lists
 * @param missing the others
 * @param castingVote whether this member is a majority by itself
 */
public record VoterState(List<NodeName> voting, List<NodeName> missing, boolean castingVote) {

    /** Copies the lists. */
    public VoterState {
        voting = List.copyOf(voting);
        missing = List.copyOf(missing);
    }

    /** Returns whether a lease can be had. */
    public boolean majority() {
        return castingVote || voting.size() > missing.size();
    }

    /** Returns whether the loss of any one voter leaves a majority. */
    public boolean redundant() {
        return missing.isEmpty();
    }

    /** Returns one sentence and the next step; empty exactly when redundant. */
    public Optional<Phrase> problem() {
        String names = missing.stream().map(NodeName::value).collect(Collectors.joining(" and "));
        String key = majority() ? "heard.voter-absent" : "heard.majority-lacks-some";
        return redundant() ? Optional.empty() : Optional.of(Phrase.of(key, names));
    }
}
