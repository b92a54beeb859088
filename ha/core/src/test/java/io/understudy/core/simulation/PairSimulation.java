package io.understudy.core.simulation;

import io.understudy.core.casting.Arbiter;
import io.understudy.core.casting.CastingMutant;
import io.understudy.core.casting.CastingRole;
import io.understudy.core.casting.TokenTable;
import io.understudy.core.casting.Transition;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Mutant;
import io.understudy.core.recovery.Settings;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * One run of two nodes without a witness: the product's casting vote, leases and recovery for two
 * instances, under faults chosen by seed.
 */
final class PairSimulation {

    /** The arbiter. {@code SPLIT} is the gateway with wrong orders of an operator. */
    enum Scenario {
        GATEWAY,
        SHARE,
        OPERATOR,
        FENCE,
        SPLIT;

        Arbiter arbiter() {
            return this == SPLIT ? Arbiter.GATEWAY : Arbiter.valueOf(name());
        }
    }

    static final List<NodeName> NODES = List.of(NodeName.of("alpha"), NodeName.of("beta"));

    /** A failed start is retried after a minute, and may follow a lease of half a minute. */
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(150);

    final World world;
    final Scenario scenario;
    final CastingMutant mutant;
    final Mutant recoveryMutant;
    final Duration fenceTime;
    final Timers timers;
    final boolean directLink;
    final PairNode alpha;
    final PairNode beta;
    final PairFaults faults = new PairFaults(this);
    final Map<Long, PairNode> share = new HashMap<>();
    final TokenTable table = new TokenTable();
    final Set<Transition.Cause> causes = EnumSet.noneOf(Transition.Cause.class);

    /** The history of one instance, as its clients know it. */
    static final class History {
        final BitSet acknowledged = new BitSet();
        final BitSet setAside = new BitSet();
        Epoch epoch = Epoch.NONE;
        PairNode holder;
        int writes;
    }

    PairSimulation(long seed, Scenario scenario, CastingMutant mutant, boolean tells) {
        this(seed, scenario, mutant, Mutant.NONE, tells);
    }

    PairSimulation(
            long seed,
            Scenario scenario,
            CastingMutant mutant,
            Mutant recoveryMutant,
            boolean tells) {
        this.world = new World(seed, tells);
        this.recoveryMutant = recoveryMutant;
        this.scenario = scenario;
        this.mutant = mutant;
        Duration lease = Duration.ofSeconds(world.chance(0.25) ? 9 : seed % 3 == 0 ? 2 : 1);
        this.fenceTime = Arbiter.DEFAULT_FENCE_TIME.plusSeconds(seed % 4 == 0 ? 8 : 0);
        this.timers =
                Timers.FAST
                        .with(Map.of(Timer.LEASE, lease))
                        .withLeastLease(scenario.arbiter().leastLease(fenceTime));
        this.directLink = world.chance(0.2);
        this.alpha = new PairNode(this, NODES.get(0));
        this.beta = new PairNode(this, NODES.get(1));
        // A lease of 2 s needs this release on both nodes.
        alpha.oldRelease = seed % 3 != 0 && seed % 14 == 1;
        beta.oldRelease = seed % 3 != 0 && seed % 14 == 8;
        addInstance("one", alpha, Settings.Data.CONTINUE);
        addInstance(
                "two",
                world.chance(0.4) ? beta : alpha,
                world.chance(0.5) ? Settings.Data.NONE : Settings.Data.CONTINUE);
    }

    private void addInstance(String name, PairNode home, Settings.Data data) {
        History history = new History();
        for (PairNode node : List.of(alpha, beta)) {
            Settings settings =
                    new Settings(
                            node.id,
                            InstanceName.of(name),
                            home.id,
                            home.peer().id,
                            timers,
                            true,
                            false,
                            data,
                            false,
                            false,
                            data.present());
            node.instances.add(
                    new PairInstance(
                            node, node.oldRelease ? settings : settings.guarded(true), history));
        }
    }

    /** Runs the faults and the recovery; throws {@link Checks.Violation}. */
    void run() {
        start();
        pass(faults.plan());
        faults.end();
        settle();
        if (world.chance(0.4)) {
            loseANodeForGood();
        }
    }

    /** Progress must not depend on a repair. */
    private void loseANodeForGood() {
        pass(world.between(2_000, 3_000));
        settle();
        PairNode keeper = alpha.casting.record.keeper().equals(alpha.id) ? alpha : beta;
        if (keeper.instances.stream().noneMatch(instance -> instance.serving)) {
            // It is about to give the vote away, and a gift to a dead node needs an operator.
            return;
        }
        PairNode survivor = faults.loseForGood().peer();
        BooleanSupplier serves =
                () -> survivor.instances.stream().allMatch(PairInstance::acknowledgesWrites);
        pass(faults.interrupt(survivor));
        passUntil(serves, SETTLE_LIMIT);
        if (!serves.getAsBoolean()) {
            throw new Checks.Violation("the survivor does not serve: " + survivor);
        }
        survivor.instances.forEach(PairInstance::checkComplete);
    }

    void start() {
        alpha.start();
        beta.start();
        settle();
    }

    void pass(Duration time) {
        passUntil(() -> false, time);
    }

    void passUntil(BooleanSupplier condition, Duration time) {
        long end = world.now() + time.toNanos();
        world.at(end, () -> {});
        while (world.now() < end && !condition.getAsBoolean()) {
            world.step();
        }
    }

    /** Runs until both instances are redundant, and checks that no write is missing. */
    void settle() {
        for (int second = 1; !isSettled(); second++) {
            if (second > SETTLE_LIMIT.toSeconds()) {
                throw new Checks.Violation("not settled: " + alpha + "; " + beta);
            }
            if (second % 10 == 0) {
                faults.acceptLostDisk();
            }
            pass(Duration.ofSeconds(1));
        }
        alpha.instances.forEach(
                instance -> (instance.serving ? instance : instance.peer()).checkComplete());
    }

    private boolean isSettled() {
        return isTogether()
                && alpha.instances.stream()
                        .allMatch(
                                instance ->
                                        instance.isRedundant() || instance.peer().isRedundant());
    }

    boolean isTogether() {
        return alpha.casting.record.role() == CastingRole.TOGETHER
                && alpha.casting.record.equals(beta.casting.record);
    }

    /** Returns whether the guarantees are suspended, because a split may be unsettled. */
    boolean maySplit() {
        return scenario == Scenario.SPLIT && !isTogether();
    }

    void checkOneHolder() {
        if (maySplit()) {
            return;
        }
        if (alpha.casting.record.role() == CastingRole.ALONE
                && beta.casting.record.role() == CastingRole.ALONE) {
            throw new Checks.Violation("both have the casting vote");
        }
        for (PairInstance instance : alpha.instances) {
            if (instance.hasLease() && instance.peer().hasLease()) {
                throw new Checks.Violation("both may serve " + instance.name);
            }
        }
    }
}
