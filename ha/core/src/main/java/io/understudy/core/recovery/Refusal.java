package io.understudy.core.recovery;

/** Why an operator's request is refused or failed; the message bundle has the sentences. */
public enum Refusal {
    /** It is where it was asked to be. */
    ALREADY_THERE,
    /** The instance stands alone: there is no other node. */
    STAND_ALONE,
    /** Another move of this instance is under way. */
    BUSY,
    /** It is held for maintenance; release it first. */
    HELD,
    /** The peer's heartbeat is not heard. */
    PEER_NOT_HEARD,
    /** The peer could not serve, by its own word. */
    PEER_NOT_ABLE,
    /** The peer's copy does not hold everything acknowledged. */
    PEER_NOT_IN_SYNC,
    /** This node's copy does not hold everything acknowledged; --accept-loss overrides. */
    NOT_IN_SYNC,
    /** Only the other node may serve, by the record; --accept-loss overrides. */
    PINNED,
    /** The holder of the lease lives: ask it. */
    HOLDER_LIVES,
    /** No majority of the voters answers. */
    NO_MAJORITY,
    /** The node is stopping. */
    STOPPING,
    /** It was begun and did not succeed; the instance is where it was or where it could be. */
    DID_NOT_SUCCEED,
    /** No node serves it: there is nothing that a copy could be made of. */
    NOBODY_SERVES,
    /** It has no database that is replicated: there is no copy to make anew. */
    NO_COPY,
    /** There is nothing to recover. */
    NOTHING_TO_RECOVER,
    /** It took longer than the limit. */
    TIMED_OUT,
    /** The cold databases could not be copied to the peer; the instance has not moved. */
    LAST_COPY_FAILED,
    /** No node serves, so no last copy can be made; --accept-loss overrides. */
    NO_LAST_COPY,
    /** The standby could not take over in time; the instance has not moved. */
    STANDBY_BEHIND,
    /** A service had to be killed; the instance has not moved. */
    SERVICE_KILLED
}
