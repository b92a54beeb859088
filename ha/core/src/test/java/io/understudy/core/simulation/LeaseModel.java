package io.understudy.core.simulation;

import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.LeaseMember;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.LeaseVote;
import io.understudy.core.lease.Leases;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Event;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Leases by votes under the recovery core: the product's members, and the messages between them.
 */
final class LeaseModel {

    private final World world;
    private final List<SimHost> hosts;
    final List<SimHost> voting;
    private final List<NodeName> names;
    private final Set<NodeName> voters;
    private final Map<SimHost, Process> processes = new HashMap<>();
    private final Map<SimHost, Duration> disks = new HashMap<>();

    /** A member in one life of its process. */
    private record Process(long boot, LeaseMember member, Leases leases, long[] token) {}

    /**
     * @param hosts all members
     * @param voting those that vote
     */
    LeaseModel(World world, List<SimHost> hosts, List<SimHost> voting) {
        this.world = world;
        this.hosts = hosts;
        this.voting = voting;
        this.names = hosts.stream().map(host -> NodeName.of(host.name)).toList();
        this.voters =
                voting.stream().map(host -> NodeName.of(host.name)).collect(Collectors.toSet());
    }

    private static Moment now(SimHost host) {
        return new Moment(host.clock());
    }

    /** A member's process begins. */
    void start(SimHost host) {
        long life = 1 + world.now() / 1_000_000;
        LeaseMember member =
                new LeaseMember(
                        NodeName.of(host.name),
                        names,
                        voters,
                        life,
                        now(host),
                        disks.getOrDefault(host, Timers.FAST.lease()));
        processes.put(host, new Process(host.boot, member, new Leases(member), new long[1]));
        look(host);
    }

    /** Returns whether, as {@code from} sees it, the loss of one more voter leaves no majority. */
    boolean missing(SimHost from) {
        return voting.stream().anyMatch(v -> !v.awake() || !world.both(from.name, v.name));
    }

    /** Does something in a process as soon as it is awake, unless it has ended by then. */
    private void run(SimHost host, long born, Runnable action) {
        Process process = processes.get(host);
        if (process == null || process.boot != born || host.boot != born || !host.running) {
            return;
        }
        if (!host.awake()) {
            world.after(Duration.ofMillis(10), () -> run(host, born, action));
            return;
        }
        action.run();
        look(host);
    }

    private void look(SimHost host) {
        Process process = processes.get(host);
        process.leases.look(now(host));
        Optional<Moment> due = process.member.due(now(host));
        Optional<Moment> first =
                process.leases
                        .due(now(host))
                        .map(moment -> due.map(m -> Moment.earlier(m, moment)).orElse(moment))
                        .or(() -> due);
        long token = ++process.token[0];
        first.ifPresent(
                moment ->
                        world.at(
                                Math.max(
                                        host.trueTimeOf(moment.nanos()) + 1_000,
                                        world.now() + 100_000),
                                () -> {
                                    if (token == process.token[0]) {
                                        run(host, process.boot, () -> list(host, process));
                                    }
                                }));
    }

    private void list(SimHost host, Process process) {
        Moment now = now(host);
        process.leases.look(now);
        if (process.member.due(now).filter(due -> !due.isAfter(now)).isEmpty()) {
            return;
        }

        LeaseList list = process.member.list(now, now);
        for (SimHost other : hosts) {
            if (other != host && voters.contains(NodeName.of(other.name))) {
                carry(host, other, () -> take(other, host, process.boot, list));
            }
        }
    }

    private void allow(SimHost host, Process process, Duration length) {
        process.member
                .voter()
                .filter(voter -> voter.longest().compareTo(length) < 0)
                .ifPresent(
                        voter -> {
                            disks.put(host, length);
                            voter.allow(length);
                        });
    }

    private void carry(SimHost from, SimHost to, Runnable arrival) {
        if (world.open(from.name, to.name)) {
            world.after(world.travel(), arrival);
        }
    }

    private void take(SimHost host, SimHost from, long born, LeaseList list) {
        run(
                host,
                host.boot,
                () -> {
                    Process process = processes.get(host);
                    allow(host, process, list.longest());
                    Optional<NodeName> before = holder(process);
                    LeaseAnswer answer = process.member.take(list, now(host));
                    if (before.isPresent() && holder(process).isEmpty()) {
                        // A lease that was let go may be taken at once.
                        freed(host);
                    }
                    carry(
                            host,
                            from,
                            () ->
                                    run(
                                            from,
                                            born,
                                            () ->
                                                    processes
                                                            .get(from)
                                                            .member
                                                            .answered(answer, now(from))));
                });
    }

    private static Optional<NodeName> holder(Process process) {
        return process.member
                .voter()
                .flatMap(voter -> voter.vote(SimHost.INSTANCE))
                .flatMap(LeaseVote::holder);
    }

    private void freed(SimHost host) {
        if (host instanceof SimNode node) {
            long born = node.boot;
            world.after(Duration.ofNanos(1_000), () -> node.answer(born, new Event.Wake(true)));
        }
    }

    /** Carries a guard's renewal to the other voters; a release that is too old ignores it. */
    void renew(SimNode from, LeaseRenewal renewal, Consumer<LeaseRenewal.Answer> answered) {
        for (SimHost other : voting) {
            if (other != from && !other.oldRelease) {
                Runnable take =
                        () -> {
                            LeaseRenewal.Answer answer =
                                    member(other)
                                            .voter()
                                            .orElseThrow()
                                            .renew(NodeName.of(from.name), renewal, now(other));
                            carry(other, from, () -> answered.accept(answer));
                        };
                carry(from, other, () -> run(other, other.boot, take));
            }
        }
    }

    LeaseMember member(SimHost host) {
        return processes.get(host).member;
    }

    // The recovery core asks for these.

    void read(SimNode node) {
        answer(
                node,
                processes.get(node).leases.read(SimHost.INSTANCE, now(node)),
                Event.LeaseRead::new);
    }

    void hold(SimNode node, Epoch epoch, Duration length) {
        Process process = processes.get(node);
        allow(node, process, length);
        answer(
                node,
                process.leases.hold(SimHost.INSTANCE, epoch, length, now(node)),
                Event.LeaseAnswered::new);
    }

    private <T> void answer(SimNode node, CompletionStage<T> stage, Function<T, Event> event) {
        long born = node.boot;
        stage.thenAccept(
                value ->
                        world.after(
                                Duration.ofNanos(1_000),
                                () -> node.answer(born, event.apply(value))));
        look(node);
    }

    void release(SimNode node) {
        processes.get(node).leases.release(SimHost.INSTANCE);
        look(node);
    }

    /** A node has proof that the other's process is gone. */
    void proven(SimNode node, SimNode dead, Moment asked) {
        processes.get(node).member.proven(NodeName.of(dead.name), asked);
        look(node);
    }

    void heard(SimNode node, SimNode peer) {
        processes.get(node).member.lives(NodeName.of(peer.name));
        look(node);
    }
}
