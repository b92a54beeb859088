package io.understudy.cluster.casting;

import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.recovery.Event;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The parts of the node that the casting vote depends on. The suppliers must not block.
 *
 * @param arbitration closed when the casting vote stops
 * @param couldServe whether this node would start an instance if it had a majority
 * @param lease the shortest lease of its instances
 * @param failingOver whether an instance has failed here and waits for the ledger to record its
 *     move
 * @param instances takes an event for every instance, before what it announces takes effect; must
 *     not block
 */
public record CastingHost(
        ArbiterSettings settings,
        Arbitration arbitration,
        BooleanSupplier couldServe,
        Supplier<Duration> lease,
        Predicate<InstanceName> failingOver,
        Consumer<Event> instances) {}
