package io.understudy.storage.mariadb;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a replica has applied since it logged a transaction itself. Its position cannot tell: strict
 * mode refuses the primary's transaction with the same number only at the commit, and parallel
 * workers still commit the ones after it.
 *
 * @param lastBefore the last transaction of each domain before the replica's own
 * @param loggedAfter the primary's transactions that the replica has logged since
 */
record Divergence(Map<Long, Gtid> lastBefore, Set<Gtid> loggedAfter) {

    /**
     * Returns empty if the replica has logged nothing itself.
     *
     * @param initialState the GTID list with which the replica's binary log begins
     * @param logged the transactions in that log, in order
     * @param isOwn whether a transaction was made on the replica
     */
    static Optional<Divergence> find(
            List<Gtid> initialState, List<Gtid> logged, Predicate<Gtid> isOwn) {
        Map<Long, Gtid> lastBefore = new TreeMap<>();
        Set<Gtid> loggedAfter = new HashSet<>();
        initialState.stream().filter(isOwn.negate()).forEach(gtid -> advance(lastBefore, gtid));
        boolean diverged = false;
        for (Gtid gtid : logged) {
            if (isOwn.test(gtid)) {
                diverged = true;
            } else if (diverged) {
                loggedAfter.add(gtid);
            } else {
                advance(lastBefore, gtid);
            }
        }
        return diverged ? Optional.of(new Divergence(lastBefore, loggedAfter)) : Optional.empty();
    }

    private static void advance(Map<Long, Gtid> last, Gtid gtid) {
        last.merge(gtid.domain(), gtid, (a, b) -> a.sequence() > b.sequence() ? a : b);
    }

    boolean isApplied(Gtid gtid) {
        Gtid last = lastBefore.get(gtid.domain());
        return (last != null && gtid.sequence() <= last.sequence()) || loggedAfter.contains(gtid);
    }

    /** Returns the position up to which no transaction is missing. */
    String position() {
        return lastBefore.values().stream().map(Gtid::toString).collect(Collectors.joining(","));
    }
}
