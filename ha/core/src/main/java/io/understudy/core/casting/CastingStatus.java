package io.understudy.core.casting;

/**
 * The status that one node reports to the other.
 *
 * @param record as it is on the node's disk
 * @param configured the arbiter that it can use: that of its node file, or {@code OPERATOR} while
 *     the token vote does not work
 * @param ready it is not asking the arbiter, and is not about to
 * @param serving it has a lease, or has not finished stopping after one
 * @param backed the other node's voter has voted for the whole of each lease that it has
 * @param gateway its gateway answers
 * @param withdrawn it is stopping or its disk fails; it will not ask the arbiter in this term
 * @param needsNewTerm it may have used up the arbiter's one answer of this term
 * @param tokens null unless its node file names the gateway and its release has the token vote
 */
public record CastingStatus(
        CastingRecord record,
        Arbiter configured,
        boolean ready,
        boolean serving,
        boolean backed,
        boolean gateway,
        boolean withdrawn,
        boolean needsNewTerm,
        TokenStatus tokens) {

    /** Returns the arbiter in its node file. */
    public Arbiter inNodeFile() {
        return tokens == null ? configured : Arbiter.GATEWAY;
    }

    /** Returns the status of a node whose server is not running, as its launcher reports it. */
    public static CastingStatus stopped(CastingRecord record) {
        return new CastingStatus(
                record, record.arbiter(), false, false, false, false, true, false, null);
    }
}
