package io.understudy.core.simulation;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.LeaseMember;
import io.understudy.core.lease.LeaseMutant;
import io.understudy.core.lease.LeaseVoter;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A host with a member's process, its clock, its disk, and a guard that ends what it serves. */
final class VoteHost {

    /** A guard has killed everything by then. */
    private static final long KILL_NANOS = 90_000_000L;

    final NodeName name;
    private final VoteSimulation sim;
    private final World world;
    private final double rate;
    private final long origin;
    private final List<Runnable> late = new ArrayList<>();

    /** The instances served here, and until when the guard lets them, by this host's clock. */
    final Map<InstanceName, Long> serving = new HashMap<>();

    private final Set<InstanceName> stopping = new HashSet<>();
    private final Map<InstanceName, Long> renewals = new HashMap<>();
    private Duration disk = Duration.ZERO;
    private long life;
    private long wallError;
    LeaseMember member;
    long boot;
    boolean up;
    private boolean clearing;

    /** The process is stopped; what it started runs on. */
    boolean hung;

    /** The whole host stands still, but for its clock. */
    boolean frozen;

    private long wakeToken;

    VoteHost(VoteSimulation sim, String name, double drift) {
        this.sim = sim;
        this.world = sim.world;
        this.name = NodeName.of(name);
        this.rate = 1 + drift;
        this.origin = world.random.nextLong(1L << 40);
    }

    Moment now() {
        return new Moment(clock(world.now()));
    }

    private long clock(long time) {
        return origin + (long) (time * rate);
    }

    private long trueTimeOf(long clock) {
        return (long) Math.ceil((clock - origin) / rate);
    }

    /** Starts the process, after everything that an earlier one left has ended. */
    void start() {
        if (up) {
            return;
        }
        if (clearing) {
            world.after(Duration.ofMillis(1), this::start);
            return;
        }
        if (world.chance(0.1)) {
            wallError -= 30_000;
        }
        boot++;
        up = true;
        hung = false;
        // A clock that was set back must not make this life look older than the last one.
        life = Math.max(life + 1, 1_000_000 + wallError + world.now() / 1_000_000);
        if (sim.mutant == LeaseMutant.LONGEST_ON_DISK && !disk.isZero()) {
            disk = Duration.ofMillis(1);
        }
        world.tell(name + " starts as " + life);
        member = sim.mutant.member(name, sim.names, sim.voters, life, now(), disk);
        look();
    }

    /** The process is killed; the guard ends what it started. */
    void kill() {
        if (!up) {
            return;
        }
        world.tell(name + " is killed");
        up = false;
        boot++;
        late.clear();
        clearing = true;
        world.after(
                world.between(1, serving.isEmpty() ? 3 : 60),
                () -> {
                    serving.clear();
                    stopping.clear();
                    clearing = false;
                });
    }

    /** Returns whether the process has ended, and all that it had started. */
    boolean gone() {
        return !up && !clearing;
    }

    /** Does something in this process, as soon as it runs, unless it has ended by then. */
    void run(long born, Runnable action) {
        if (born != boot || !up) {
            return;
        }
        if (hung || frozen) {
            late.add(action);
            return;
        }
        action.run();
        look();
    }

    void goOn() {
        if (!hung && !frozen) {
            return;
        }
        world.tell(name + " goes on");
        hung = false;
        frozen = false;
        new ArrayList<>(serving.keySet()).forEach(this::enforce);
        List<Runnable> all = new ArrayList<>(late);
        late.clear();
        long born = boot;
        all.forEach(action -> run(born, action));
        run(born, () -> {});
    }

    /** Serves what the member holds, and wakes up when its next list is due. */
    private void look() {
        if (!up || hung || frozen) {
            return;
        }
        for (InstanceName instance : sim.instances) {
            Optional<Moment> until = member.heldUntil(instance, now());
            if (until.isPresent() && !stopping.contains(instance)) {
                serve(instance, until.get());
            }
        }
        Optional<Moment> due = member.due(now());
        long token = ++wakeToken;
        long born = boot;
        due.ifPresent(
                moment ->
                        world.at(
                                Math.max(trueTimeOf(moment.nanos()) + 1, world.now() + 100_000),
                                () -> {
                                    if (token == wakeToken) {
                                        run(born, this::list);
                                    }
                                }));
    }

    private void serve(InstanceName instance, Moment until) {
        Long before = serving.put(instance, until.nanos());
        if (before == null) {
            world.tell(name + " serves " + instance);
        }
        if (before == null || before != until.nanos()) {
            long end = trueTimeOf(until.nanos());
            world.at(end + world.random.nextLong(KILL_NANOS), () -> enforce(instance));
        }
    }

    /** The guard ends what is served for longer than it may be. */
    private void enforce(InstanceName instance) {
        Long until = serving.get(instance);
        if (frozen || until == null || now().nanos() < until) {
            return;
        }
        world.tell(name + "'s guard ends " + instance);
        stopped(instance);
    }

    private void stopped(InstanceName instance) {
        serving.remove(instance);
        run(
                boot,
                () -> {
                    stopping.remove(instance);
                    member.release(instance);
                });
    }

    /** Sends the list that is due; between taking the time and making it much may happen. */
    private void list() {
        if (member.due(now()).filter(due -> !due.isAfter(now())).isEmpty()) {
            return;
        }
        Moment before = now();
        long born = boot;
        if (sim.rough && world.chance(0.03)) {
            world.after(world.between(0, 400), () -> run(born, () -> send(before)));
        } else {
            send(before);
        }
    }

    private void send(Moment before) {
        allow(sim.longest);
        LeaseList list = member.list(before, now());
        world.tell(name + " lists " + list.number() + " " + list.entries().keySet());
        long born = boot;
        for (VoteHost other : sim.hosts) {
            if (other != this && sim.voters.contains(other.name)) {
                sim.carry(this, other, () -> other.take(this, born, list));
            }
        }
    }

    private void take(VoteHost from, long born, LeaseList list) {
        run(
                boot,
                () -> {
                    allow(list.longest());
                    LeaseAnswer answer = member.take(list, now());
                    world.tell(name + " answers " + from.name + " " + answer);
                    sim.carry(
                            this,
                            from,
                            () -> from.run(born, () -> from.member.answered(answer, from.now())));
                });
    }

    /** Longer leases are on the disk before they are given. */
    private void allow(Duration wanted) {
        Optional<LeaseVoter> voter = member.voter();
        if (voter.filter(own -> wanted.compareTo(own.longest()) > 0).isPresent()) {
            disk = wanted.compareTo(disk) > 0 ? wanted : disk;
            voter.get().allow(wanted);
        }
    }

    /** Claims an instance if its own voter shows it free, or at times in any case. */
    void claim(InstanceName instance, Duration length, boolean blindly) {
        run(
                boot,
                () -> {
                    // A node without a vote does not see what is free.
                    boolean free =
                            member.voter()
                                    .flatMap(own -> own.vote(instance))
                                    .filter(vote -> vote.until().isAfter(now()))
                                    .isEmpty();
                    boolean has = member.lists(instance);
                    if (!stopping.contains(instance) && !has && (free || blindly)) {
                        Epoch epoch = new Epoch(2 + world.now() / 1_000_000);
                        hold(instance, epoch, length);
                    }
                });
    }

    /** Claims or renews, and does so five times per lease for as long as the claim stands. */
    private void hold(InstanceName instance, Epoch epoch, Duration length) {
        member.claim(instance, epoch, length, now());
        long token = renewals.merge(instance, 1L, Long::sum);
        long born = boot;

        world.after(
                length.dividedBy(5),
                () ->
                        run(
                                born,
                                () -> {
                                    boolean stands = member.heldUntil(instance, now()).isPresent();
                                    boolean asks =
                                            member.restsUntil(instance, now()).isEmpty()
                                                    && member.lists(instance)
                                                    && !serving.containsKey(instance);
                                    if (token == renewals.get(instance) && (stands || asks)) {
                                        hold(instance, epoch, length);
                                    }
                                }));
    }

    /** Holds an instance for another length from now on. */
    void lengthen(InstanceName instance, Duration length) {
        run(
                boot,
                () -> {
                    if (member.heldUntil(instance, now()).isPresent()) {
                        Epoch epoch = new Epoch(2);
                        hold(instance, epoch, length);
                    }
                });
    }

    /** Stops an instance in good order, and then gives it back. */
    void giveBack(InstanceName instance) {
        if (!up || hung || frozen || !serving.containsKey(instance) || !stopping.add(instance)) {
            return;
        }
        world.tell(name + " stops " + instance);
        if (sim.mutant == LeaseMutant.STOP_FIRST) {
            run(boot, () -> member.release(instance));
        }
        long born = boot;
        world.after(
                world.between(1, 300),
                () -> {
                    if (born == boot && !frozen) {
                        stopped(instance);
                    }
                });
    }
}
