package io.understudy.core.config.group;

/**
 * What the active node does with an instance's addresses, databases and services when it loses the
 * quorum (docs/internals/decisions/0024).
 */
public enum QuorumLoss {
    /** It stops when its lease runs out. */
    STOP,
    /**
     * It continues if the ledger records that no other node may serve. That is recorded for as long
     * as a voter is missing.
     */
    CONTINUE
}
