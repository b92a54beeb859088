package io.understudy.core.casting;

import io.understudy.core.node.NodeName;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The rules of the casting vote, each broken once. Those without an override bind the code around
 * the core, so the simulated node breaks them.
 */
public enum CastingMutant {
    NONE,
    BOTH_DISKS,
    ONE_WINNER(
            new CastingRules() {
                @Override
                boolean winsWithoutArbiter(boolean keeper) {
                    return true;
                }
            }),
    OWN_VOTE,
    OUT_FIRST,
    HOLDER_KEEPS(
            new CastingRules() {
                @Override
                boolean mayGive(CastingRole role) {
                    return role != CastingRole.OUT;
                }
            }),
    OF_THIS_TERM(
            new CastingRules() {
                @Override
                boolean isOfThisTerm(long gift, long term) {
                    return true;
                }
            }),
    CROSSED_GIFTS(
            new CastingRules() {
                @Override
                boolean acceptsWhileOut(boolean keeper) {
                    return true;
                }
            }),
    KEEPER_ACCEPTS(
            new CastingRules() {
                @Override
                boolean acceptsWhileOut(boolean keeper) {
                    return false;
                }
            }),
    COPY_LAST,
    WAIT_AFTER_WELCOME(
            new CastingRules() {
                @Override
                boolean mayRejoin(CastingStatus keeper) {
                    return true;
                }
            }),
    UNBROKEN(
            new CastingRules() {
                @Override
                boolean mayAsk(boolean unbroken) {
                    return true;
                }
            }),
    ONE_ATTEMPT(
            new CastingRules() {
                @Override
                boolean isReady(boolean asking) {
                    return true;
                }
            }),
    SEE_TAKEN(
            new CastingRules() {
                @Override
                boolean seesTaken() {
                    return false;
                }
            }),
    OWN_LAST(
            new CastingRules() {
                @Override
                boolean checksOwnLast() {
                    return false;
                }
            }),
    ARM_AGAIN(
            new CastingRules() {
                @Override
                boolean disarmsOnWrite() {
                    return false;
                }
            }),
    SEE_BEFORE_ASKING(
            new CastingRules() {
                @Override
                boolean seesBeforeAsking() {
                    return false;
                }
            }),
    PEER_PINGS,
    SAME_TERM(
            new CastingRules() {
                @Override
                boolean isInSameTerm(long theirs, long ours) {
                    return true;
                }
            }),
    FRESH(
            new CastingRules() {
                @Override
                boolean isFresh(long carried, long expected) {
                    return true;
                }
            }),
    OWN_MAC(
            new CastingRules() {
                @Override
                boolean isForThisHost(TokenReply reply) {
                    return true;
                }
            }),
    LOSER_STOPS;

    private final CastingRules rules;

    CastingMutant() {
        this(CastingRules.STANDARD);
    }

    CastingMutant(CastingRules rules) {
        this.rules = rules;
    }

    CastingRules rules() {
        return rules;
    }

    public CastingMember member(
            NodeName self,
            List<NodeName> nodes,
            Arbiter arbiter,
            CastingRecord record,
            CastingFacts facts,
            LongSupplier random) {
        return new CastingMember(self, nodes, arbiter, record, facts, random, rules);
    }
}
