package io.understudy.core.casting;

/** The safety rules of the casting vote, one method each, so that the simulator can break them. */
class CastingRules {

    static final CastingRules STANDARD = new CastingRules();

    /** ONE_WINNER. Without an external arbiter, only the keeper wins. */
    boolean winsWithoutArbiter(boolean keeper) {
        return keeper;
    }

    /** HOLDER_KEEPS. A node that is alone never gives: the other one lacks its writes. */
    boolean mayGive(CastingRole role) {
        return role == CastingRole.TOGETHER;
    }

    /** OF_THIS_TERM. A gift counts only in the term that it names. */
    boolean isOfThisTerm(long gift, long term) {
        return gift == term;
    }

    /** CROSSED_GIFTS and KEEPER_ACCEPTS. If both nodes have given, exactly the keeper accepts. */
    boolean acceptsWhileOut(boolean keeper) {
        return keeper;
    }

    /** WAIT_AFTER_WELCOME. A node joins only when its voter knows all of the keeper's leases. */
    boolean mayRejoin(CastingStatus keeper) {
        return keeper.backed();
    }

    /**
     * UNBROKEN. A node does not fence after a pause in which it may have been left behind, and does
     * not vote on a device that has been silent, and so may be another one.
     */
    boolean mayAsk(boolean unbroken) {
        return unbroken;
    }

    /** ONE_ATTEMPT. A node does not report itself ready while it may win the vote. */
    boolean isReady(boolean asking) {
        return !asking;
    }

    /** SEE_TAKEN. The other node's token counts as taken only when a read confirms it. */
    boolean seesTaken() {
        return true;
    }

    /** OWN_LAST. The own token is read after the other one has been taken. */
    boolean checksOwnLast() {
        return true;
    }

    /** ARM_AGAIN. A write of the own token disarms: it may have undone the other node's taking. */
    boolean disarmsOnWrite() {
        return true;
    }

    /** SEE_BEFORE_ASKING. The other node is asked only after the last write has been read back. */
    boolean seesBeforeAsking() {
        return true;
    }

    /** SAME_TERM. A node does not arm one that is in another term. */
    boolean isInSameTerm(long theirs, long ours) {
        return theirs == ours;
    }

    /** FRESH. A reply counts only for the step whose random number it carries. */
    boolean isFresh(long carried, long expected) {
        return carried == expected;
    }

    /** OWN_MAC. Switches flood, so a reply that arrives may be addressed to the other node. */
    boolean isForThisHost(TokenReply reply) {
        return reply.toThisHost();
    }
}
