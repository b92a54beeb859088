package io.understudy.core.recovery;

import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** What keeps this node from taking the instance over at this moment. */
public enum Obstacle {
    /** The node or the instance is stopping here. */
    STOPPING,
    /** No majority of the voters answers. */
    NO_MAJORITY,
    /** The lease has not been read since the start. */
    WATCHING,
    /** The ledger has not been read since the lease changed hands. */
    LEDGER_UNKNOWN,
    /** Another step runs on this node's copy. */
    COPY_BUSY,
    /** The last start here failed. */
    FAILED_HERE,
    /** A volume that must work here before this node may serve does not. */
    VOLUME_FAILED,
    /** The addresses lack something here: an interface, a guard, a permission. */
    ADDRESS_FAILED,
    /** This node cannot start processes. */
    PROCESS_FAILED,
    /** This node lacks something that a container needs, such as its image. */
    CONTAINER_FAILED,
    /** A unit, program or account is missing. */
    APPLICATION_FAILED,
    /** Stopped on purpose; an operator may say failover. */
    PARKED,
    /** Held for maintenance, and it is not this node's turn. */
    HELD,
    /** The copy here does not hold everything acknowledged; an operator may accept the loss. */
    NOT_IN_SYNC,
    /** Recorded is that only the other node may serve; an operator may override it. */
    PINNED,
    /** The instance never ran; its home node creates it. */
    NEVER_RAN,
    /** It is the peer's turn, and it has some time left to take it. */
    PEERS_TURN,
    /** The holder renews its lease, or its lease may not be over. */
    HOLDER_LIVES,
    /** Failover is manual; an operator decides. */
    MANUAL;

    /** Returns what the failed critical services of a standby keep it from: nothing if none has. */
    public static Set<Obstacle> ofFailed(Collection<ServiceFacts> services) {
        return services.stream()
                .filter(f -> f.critical() && f.condition() == ServiceCondition.FAILED)
                .map(f -> ofFailed(f.name()))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the obstacle that a failed service of a standby is. Nothing else is meant to run on a
     * standby than the checks of its host, so nothing else can have failed there.
     */
    public static Obstacle ofFailed(String service) {
        return switch (service) {
            case ServiceFacts.ADDRESSES -> ADDRESS_FAILED;
            case ServiceFacts.PROCESSES -> PROCESS_FAILED;
            case ServiceFacts.CONTAINERS -> CONTAINER_FAILED;
            case ServiceFacts.APPLICATION -> APPLICATION_FAILED;
            default -> VOLUME_FAILED;
        };
    }
}
