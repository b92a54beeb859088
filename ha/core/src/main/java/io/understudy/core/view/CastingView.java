package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.stream.Stream;

/**
 * The casting vote of a pair without a witness, as one node sees it.
 *
 * @param role this node's: TOGETHER, ALONE or OUT
 * @param term rises each time the nodes rejoin
 * @param keeper the node that goes first when the two lose contact
 * @param arbiter the one in force: GATEWAY, SHARE, OPERATOR or FENCE; OPERATOR also while the
 *     gateway does not work
 * @param peer the other node
 * @param paired whether the two have ever joined
 * @param sinceMillis how long this node has had its role
 * @param lastTogether when both last had all writes, ISO 8601; null if unknown
 * @param mayAsk whether this node could take the vote without an operator
 * @param problem what is wrong with the arbiter or with rejoining; else null
 * @param peerProblem the same as the peer reports it
 * @param configured the arbiter in this node's file
 * @param peerConfigured the arbiter in the peer's file; null while the peer does not answer
 * @param startAloneAfter how long a starting node waits for its peer; null: without limit
 */
public record CastingView(
        String role,
        long term,
        String keeper,
        String arbiter,
        String peer,
        boolean paired,
        long sinceMillis,
        String lastTogether,
        boolean mayAsk,
        @EnglishInJson Phrase problem,
        @EnglishInJson Phrase peerProblem,
        String configured,
        String peerConfigured,
        String startAloneAfter) {

    /** Returns whether this node holds the casting vote. */
    public boolean alone() {
        return "ALONE".equals(role);
    }

    /** Returns whether a quorum needs both nodes. */
    public boolean together() {
        return "TOGETHER".equals(role);
    }

    /** Returns whether the two node files name different arbiters. */
    public boolean arbitersDiffer() {
        return peerConfigured != null && !peerConfigured.equals(configured);
    }

    /** Returns whether the pair depends on an arbiter that does not work. */
    public boolean arbiterLost() {
        return together()
                && Stream.of(problem, peerProblem).anyMatch(one -> blocks(one) && !isOfDisk(one))
                && !"OPERATOR".equals(configured)
                && !arbitersDiffer();
    }

    /** Returns whether a node cannot save its part of the vote; this node's problem comes first. */
    public boolean diskFails() {
        return isOfDisk(problem != null ? problem : peerProblem);
    }

    private static boolean isOfDisk(Phrase problem) {
        return problem != null && problem.key().equals("heard.casting-disk");
    }

    /** Returns whether {@code node} has a quorum without an operator if the other host is lost. */
    public boolean continuesAlone(String node) {
        if (!together()) {
            return alone() != node.equals(peer);
        }
        return "OPERATOR".equals(arbiter)
                ? node.equals(keeper)
                : node.equals(peer) ? !blocks(peerProblem) : mayAsk && !blocks(problem);
    }

    /**
     * Returns whether a problem makes the arbiter unusable; a fence agent works without a drill.
     */
    public static boolean blocks(Phrase problem) {
        return problem != null && !problem.key().equals("heard.arbiter.drill-missing");
    }
}
