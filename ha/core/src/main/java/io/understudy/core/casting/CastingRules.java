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

    /** UNBROKEN. A stateless arbiter is asked only by a node that cannot have been left behind. */
    boolean mayAsk(boolean unbroken) {
        return unbroken;
    }

    /** PROVEN_SILENCE. With the gateway, only a silence that a connected node has seen counts. */
    boolean hasWaited(boolean proven) {
        return proven;
    }

    /** ONE_ATTEMPT. A node does not report itself ready while it may win the vote. */
    boolean isReady(boolean asking) {
        return !asking;
    }
}
