package io.understudy.core.simulation;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.LeaseMutant;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Leases by three votes under one schedule of faults: lists and answers that are lost, doubled and
 * late, clocks that run apart, processes that restart or hang, hosts that stand still. The members
 * are the product's own. After every event at most one host serves an instance; when the faults end
 * one does, and keeps it.
 */
final class VoteSimulation {

    /** The lengths of lease that nodes claim. */
    private static final Duration SHORT = Duration.ofMillis(1_000);

    private static final Duration LONG = Duration.ofMillis(2_500);

    /** From the end of the faults until each instance is served. */
    private static final Duration SETTLED = Duration.ofSeconds(7);

    /** So long it is kept then, at least. */
    private static final Duration HEALTHY = Duration.ofMillis(1_500);

    private static final long FAULTS_MILLIS = 6_000;

    /** The same where all happens at once. */
    private static final long CROWDED_MILLIS = 1_000;

    /** So many kinds of faults there are; each schedule has a few of them. */
    private static final int KINDS = 9;

    final long seed;
    final LeaseMutant mutant;
    final World world;
    final List<InstanceName> instances = List.of(InstanceName.of("one"), InstanceName.of("two"));
    final List<NodeName> names;
    final Set<NodeName> voters;
    final List<VoteHost> hosts;

    /** Those that serve: the witness does not. */
    private final List<VoteHost> nodes;

    /** The longest lease that any node asks for. */
    final Duration longest;

    /** Messages and processes are disturbed. */
    boolean rough = true;

    /** The kinds of schedules. */
    private enum Shape {
        /** Every message takes the same time, as between idle hosts; nothing fails. */
        EVEN,
        /** Claims, late lists and restarts of voters in the time that one claim takes. */
        CROWDED,
        /** The same with a node that does not vote, and one voter that restarts. */
        RESTARTING,
        /** All kinds of faults in the time of several leases. */
        WIDE,
        /** The same, but holders are cut off from all others, and little else happens. */
        ISOLATING;

        /** Returns in what schedules a broken rule is found soon; empty: in any. */
        static Optional<Shape> of(LeaseMutant mutant) {
            return switch (mutant) {
                case UNEQUAL_RESTS -> Optional.of(EVEN);
                case LIVES, COPY_NUMBERS, ASK_BOTH -> Optional.of(RESTARTING);
                case FROM_BEFORE, MARGIN, NEVER_SHORTER, PROOF_NOT_SILENCE ->
                        Optional.of(ISOLATING);
                default -> Optional.empty();
            };
        }
    }

    private final Shape shape;
    private final boolean witnessLost;
    private final double lost;
    private final double late;
    private long steps;

    VoteSimulation(long seed, LeaseMutant mutant, boolean tells) {
        this(seed, mutant, mutant, tells);
    }

    /**
     * @param like the schedule is one in which this broken rule would be found soon
     */
    VoteSimulation(long seed, LeaseMutant mutant, LeaseMutant like, boolean tells) {
        this.seed = seed;
        this.mutant = mutant;
        this.world = new World(seed, tells);
        Optional<Shape> likely = Shape.of(like);
        Shape usual =
                world.chance(0.1)
                        ? Shape.EVEN
                        : world.chance(0.6)
                                ? Shape.CROWDED
                                : world.chance(0.2) ? Shape.RESTARTING : Shape.WIDE;
        this.shape = likely.orElse(usual);
        this.witnessLost = world.chance(0.3);
        this.longest = world.chance(0.3) ? LONG : SHORT;
        this.lost = world.random.nextDouble(0.2);
        this.late = world.random.nextDouble(0.6);
        double apart = shape == Shape.EVEN ? 0 : 1 / 12.5;
        List<String> members = List.of("alpha", "beta", "witness", "gamma");
        boolean third = shape == Shape.RESTARTING || shape != Shape.EVEN && world.chance(0.2);
        this.names = members.subList(0, third ? 4 : 3).stream().map(NodeName::of).toList();
        this.voters = Set.copyOf(names.subList(0, 3));
        this.hosts = names.stream().map(n -> new VoteHost(this, n.value(), drift(apart))).toList();
        this.nodes = hosts.stream().filter(host -> host != hosts.get(2)).toList();
    }

    /** Mostly the worst: then two hosts are as far apart as is promised. */
    private double drift(double most) {
        return world.chance(0.6)
                ? world.chance(0.5) ? most : -most
                : world.random.nextDouble(-1, 1) * most;
    }

    /** Carries a message: at once, late, twice or never. */
    void carry(VoteHost from, VoteHost to, Runnable arrival) {
        if (!world.open(from.name.value(), to.name.value()) || rough && world.chance(lost)) {
            return;
        }
        world.after(travel(), arrival);
        if (rough && world.chance(0.1)) {
            world.after(travel(), arrival);
        }
    }

    private boolean crowded() {
        return shape == Shape.CROWDED || shape == Shape.RESTARTING;
    }

    private Duration travel() {
        if (shape == Shape.EVEN) {
            return Duration.ofMillis(1);
        }
        if (rough && world.chance(late)) {
            return world.between(1, crowded() || world.chance(0.5) ? 300 : 3_000);
        }
        return Duration.ofNanos(100_000 + world.random.nextLong(2_000_000));
    }

    private void prove(VoteHost prover, VoteHost accused) {
        if (!accused.gone() && mutant != LeaseMutant.PROOF_NOT_SILENCE) {
            return;
        }
        world.tell(prover.name + " has proof against " + accused.name);
        Moment asked = prover.now();
        long life = prover.boot;
        world.after(
                world.between(1, 200),
                () -> prover.run(life, () -> prover.member.proven(accused.name, asked)));
    }

    /** Runs the faults of the schedule; throws what was violated. */
    void disturb() {
        for (VoteHost host : hosts) {
            if (shape != Shape.EVEN || !witnessLost || host != hosts.get(2)) {
                world.after(world.between(0, firstStart()), host::start);
            }
        }
        nodes.forEach(this::claims);
        switch (shape) {
            case EVEN -> pass(Duration.ofMillis(CROWDED_MILLIS));
            case CROWDED, RESTARTING -> {
                crowd();
                pass(Duration.ofMillis(CROWDED_MILLIS));
            }
            case WIDE, ISOLATING -> {
                faults();
                pass(Duration.ofMillis(FAULTS_MILLIS));
            }
        }
    }

    private long firstStart() {
        return switch (shape) {
            case EVEN -> 0;
            case CROWDED, RESTARTING -> 5;
            case WIDE, ISOLATING -> 1_000;
        };
    }

    /** Ends the faults: soon one node serves each instance, and goes on. */
    void settle() {
        calm();
        // Voters that have just restarted may cost a holder its lease, and nobody a second one.
        pass(LONG);
        long limit = world.now() + SETTLED.toNanos();
        while (!instances.stream().allMatch(this::isServed)) {
            if (world.now() > limit) {
                throw new Checks.Violation("nobody serves one of the instances after " + SETTLED);
            }
            pass(Duration.ofMillis(100));
        }
        pass(HEALTHY);
        if (!instances.stream().allMatch(this::isServed)) {
            throw new Checks.Violation("a healthy holder lost its lease");
        }
    }

    private boolean isServed(InstanceName instance) {
        return hosts.stream().anyMatch(host -> host.serving.containsKey(instance));
    }

    private void pass(Duration time) {
        long end = world.now() + time.toNanos();
        boolean[] reached = new boolean[1];
        world.at(end, () -> reached[0] = true);
        while (!reached[0]) {
            world.step();
            steps++;
            check();
        }
    }

    long steps() {
        return steps;
    }

    private void check() {
        for (InstanceName instance : instances) {
            VoteHost first = null;
            for (VoteHost host : hosts) {
                if (host.frozen || !host.serving.containsKey(instance)) {
                    continue;
                }
                if (first != null) {
                    throw new Checks.Violation(
                            first.name + " and " + host.name + " both serve " + instance);
                }
                first = host;
            }
        }
    }

    /** Each node wants everything that is free, now and then also what is not. */
    private void claims(VoteHost host) {
        for (InstanceName instance : instances) {
            Duration length = rough && world.chance(0.3) ? longest : SHORT;
            host.claim(instance, length, rough && world.chance(0.05));
        }
        Duration pause =
                shape == Shape.EVEN
                        ? Duration.ofMillis(10)
                        : shape == Shape.RESTARTING
                                ? world.between(20, 300)
                                : world.between(5, crowded() ? 50 : 150);
        world.after(pause, () -> claims(host));
    }

    private void crowd() {
        if (shape == Shape.RESTARTING) {
            VoteHost host = hosts.get(world.random.nextInt(3));
            long time = world.between(20, 300).toNanos();
            world.at(time, host::kill);
            world.at(time + world.between(1, 10).toNanos(), host::start);
            VoteHost holder = nodes.get(world.random.nextInt(nodes.size()));
            long end = world.between(20, 300).toNanos();
            instances.forEach(instance -> world.at(end, () -> holder.giveBack(instance)));
            return;
        }
        for (long at = 10; at < CROWDED_MILLIS / 2; at += world.millis(5, 80)) {
            VoteHost host = hosts.get(world.random.nextInt(3));
            InstanceName instance = instances.get(world.random.nextInt(2));
            long time = Duration.ofMillis(at).toNanos();
            if (world.chance(0.5)) {
                world.at(time, host::kill);
                world.at(time + world.between(1, 30).toNanos(), host::start);
            } else {
                world.at(time, () -> host.giveBack(instance));
            }
        }
    }

    private void faults() {
        int[] kinds =
                shape == Shape.ISOLATING
                        ? new int[] {3, 7}
                        : world.random.ints(3, 0, KINDS).toArray();
        for (long at = 300; at < FAULTS_MILLIS; at += world.millis(50, 800)) {
            fault(kinds[world.random.nextInt(kinds.length)], Duration.ofMillis(at).toNanos());
        }
    }

    private void fault(int kind, long time) {
        VoteHost host = hosts.get(world.random.nextInt(3));
        VoteHost other = hosts.get((hosts.indexOf(host) + 1 + world.random.nextInt(2)) % 3);
        InstanceName instance = instances.get(world.random.nextInt(2));
        Duration lasts = world.between(20, world.chance(0.5) ? 300 : 2_500);
        switch (kind) {
            case 0, 1 -> {
                world.at(time, host::kill);
                world.at(time + Duration.ofMillis(61).plus(lasts).toNanos(), host::start);
            }
            case 2 -> {
                world.at(time, () -> cut(host, other));
                world.at(time + lasts.toNanos(), () -> heal(host, other));
            }
            case 3 -> {
                List<VoteHost> others = hosts.stream().filter(h -> h != host).toList();
                world.at(time, () -> others.forEach(o -> cut(host, o)));
                world.at(time + lasts.toNanos() / 3, () -> prove(others.get(0), host));
                world.at(time + lasts.toNanos(), () -> others.forEach(o -> heal(host, o)));
            }
            case 4 -> {
                world.at(time, () -> host.hung = host.up);
                world.at(time + lasts.toNanos(), host::goOn);
            }
            case 5 -> {
                world.at(time, () -> host.frozen = true);
                world.at(time + lasts.toNanos(), host::goOn);
            }
            case 6 -> world.at(time, () -> host.giveBack(instance));
            case 7 -> world.at(time, () -> host.lengthen(instance, SHORT));
            default -> {
                world.at(time, other::kill);
                long proven = time + world.between(10, 100).toNanos();
                world.at(proven, () -> prove(host, other));
                world.at(proven + lasts.dividedBy(10).toNanos(), other::start);
            }
        }
    }

    private void cut(VoteHost a, VoteHost b) {
        world.tell("cut " + a.name + " " + b.name);
        world.cut(a.name.value(), b.name.value());
        world.cut(b.name.value(), a.name.value());
    }

    private void heal(VoteHost a, VoteHost b) {
        world.heal(a.name.value(), b.name.value());
        world.heal(b.name.value(), a.name.value());
    }

    /** All runs again; of three voters one may stay away. */
    private void calm() {
        world.tell("faults end");
        rough = false;
        hosts.forEach(VoteHost::goOn);
        hosts.forEach(VoteHost::start);
        if (witnessLost) {
            hosts.get(2).kill();
        }
    }
}
