package io.understudy.cluster.casting;

import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.instance.InstanceName;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The parts of the node that the casting vote depends on. The suppliers must not block.
 *
 * @param arbitration closed when the casting vote stops
 * @param couldServe whether this node would start an instance if it had a majority
 * @param failingOver whether an instance has failed here and waits for the ledger to record its
 *     move
 * @param startAloneAfter how long a node that has started waits for the other; empty: for ever
 */
public record CastingHost(
        ArbiterSettings settings,
        Arbitration arbitration,
        BooleanSupplier couldServe,
        Predicate<InstanceName> failingOver,
        Supplier<Optional<Duration>> startAloneAfter) {}
