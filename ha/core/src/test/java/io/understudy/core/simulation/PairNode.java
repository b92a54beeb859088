package io.understudy.core.simulation;

import io.understudy.core.casting.CastingFacts;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.LeaseMember;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.Leases;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Event;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A host of a {@link PairSimulation}: its process, network, heartbeat and lease votes. */
final class PairNode extends SimHost {

    private static final Duration SILENCE = Duration.ofMillis(800);

    final PairSimulation sim;
    final NodeName id;
    final PairCasting casting = new PairCasting(this);
    final PairGateway gateway = new PairGateway(this);
    final List<PairInstance> instances = new ArrayList<>();
    private final List<Runnable> delayed = new ArrayList<>();

    LeaseMember member;
    Leases leases;
    Duration longestLease = Timers.FAST.lease();
    boolean unplugged;
    boolean gatewayLost;

    /** Its own firewall drops all IP traffic, but not the frames of packet sockets. */
    boolean firewalled;

    boolean listsLost;
    private long wakeAt;
    private long peerBoot;
    private Contact contact;
    private boolean mainLost;
    private Moment beatAt;
    private Moment mainBeatAt;

    PairNode(PairSimulation sim, NodeName id) {
        super(sim.world, id.value());
        this.sim = sim;
        this.id = id;
        this.running = false;
    }

    PairNode peer() {
        return this == sim.alpha ? sim.beta : sim.alpha;
    }

    Moment now() {
        return new Moment(clock());
    }

    void start() {
        if (running) {
            return;
        }
        world.tell("start " + name);
        running = true;
        powered = true;
        boot++;
        wakeAt = Long.MAX_VALUE;
        contact = Contact.SILENT;
        mainLost = false;
        mainBeatAt = now().minus(SILENCE);
        gateway.start();
        member =
                new LeaseMember(
                        id,
                        PairSimulation.NODES,
                        Set.copyOf(PairSimulation.NODES),
                        1 + world.now() / 1_000_000,
                        now(),
                        longestLease);
        leases = new Leases(member);
        instances.forEach(PairInstance::start);
        casting.start();
        every(Duration.ofMillis(100), this::beat);
    }

    /** Ends the server and its children; without power, the launcher too. */
    void kill(boolean losesPower) {
        world.tell((losesPower ? "power off " : "kill ") + name);
        running = false;
        hung = false;
        powered &= !losesPower;
        boot++;
        delayed.clear();
        instances.forEach(PairInstance::endProcesses);
        instances.forEach(instance -> instance.guard.reset());
    }

    void resume() {
        hung = false;
        delayed.forEach(action -> after(world.between(0, 2), action));
        delayed.clear();
    }

    /** Returns an action that runs only in the present process, and only once it is awake. */
    Runnable inProcess(Runnable action) {
        long born = boot;
        return () -> {
            if (born == boot && awake()) {
                action.run();
            } else if (born == boot && running) {
                delayed.add(action);
            }
        };
    }

    void after(Duration delay, Runnable action) {
        world.after(delay, inProcess(action));
    }

    void every(Duration period, Runnable action) {
        after(
                period,
                () -> {
                    every(period, action);
                    action.run();
                });
    }

    boolean reachesByMain() {
        return !unplugged
                && !peer().unplugged
                && !firewalled
                && !peer().firewalled
                && world.open(name, peer().name);
    }

    boolean reaches() {
        return sim.directLink || reachesByMain();
    }

    /** Runs a handler on the peer, and the consumer of its answer here, unless either is lost. */
    <T> void call(Predicate<PairNode> path, Supplier<T> handler, Consumer<T> answered) {
        long born = boot;
        if (path.test(this)) {
            peer().after(
                            world.travel(),
                            () -> {
                                T answer = handler.get();
                                if (answer != null && born == boot && path.test(peer())) {
                                    after(world.travel(), () -> answered.accept(answer));
                                }
                            });
        }
    }

    /** Carries a renewal from this node's guard, which does not hang with the app server. */
    void renew(LeaseRenewal renewal, Consumer<LeaseRenewal.Answer> answered) {
        if (listsLost || !reachesByMain() || peer().oldRelease || !peer().running) {
            return;
        }
        peer().after(
                        world.travel(),
                        () -> {
                            LeaseRenewal.Answer answer =
                                    peer().member
                                            .voter()
                                            .orElseThrow()
                                            .renew(id, renewal, peer().now());
                            if (peer().reachesByMain()) {
                                world.after(world.travel(), () -> answered.accept(answer));
                            }
                        });
    }

    private void beat() {
        if (reaches() && peer().reaches()) {
            boolean main = reachesByMain() && peer().reachesByMain();
            long born = boot;
            peer().after(world.travel(), () -> peer().heard(main, born));
        }
        if (contact != Contact.GONE && reachesLauncher()) {
            member.proven(peer().id, now());
            setContact(Contact.GONE, false);
        } else if (contact == Contact.HEARD && now().isAfter(beatAt.plus(SILENCE))) {
            setContact(Contact.SILENT, false);
        }
    }

    boolean reachesLauncher() {
        return !peer().running && peer().powered && reachesByMain() && peer().reachesByMain();
    }

    private void heard(boolean main, long born) {
        if (main && (contact != Contact.HEARD || mainLost || born != peerBoot)) {
            member.lives(peer().id);
            lookAtLeases();
        }
        peerBoot = born;
        beatAt = now();
        mainBeatAt = main ? now() : mainBeatAt;
        setContact(Contact.HEARD, now().isAfter(mainBeatAt.plus(SILENCE)));
        instances.forEach(PairInstance::hearPeer);
    }

    private void setContact(Contact next, boolean lost) {
        if (next != contact || lost != mainLost) {
            contact = next;
            mainLost = lost;
            instances.forEach(instance -> instance.post(new Event.PeerContact(next, lost, false)));
            lookAtLeases();
        }
    }

    CastingFacts facts() {
        boolean heard = contact == Contact.HEARD;
        return new CastingFacts(
                now(),
                gateway.facts(),
                heard ? Optional.of(beatAt) : Optional.empty(),
                mainLost,
                member.summary(peer().id, now()),
                sim.timers.lease(),
                (!heard || now().isAfter(beatAt.plus(Duration.ofMillis(150))))
                        && instances.stream().anyMatch(PairInstance::couldServe),
                sim.fenceTime,
                Optional.empty());
    }

    void allow(Duration lease) {
        longestLease = lease.compareTo(longestLease) > 0 ? lease : longestLease;
        member.voter().orElseThrow().allow(lease);
    }

    void lookAtLeases() {
        leases.look(now());
        member.due(now()).ifPresent(this::wake);
        leases.due(now()).ifPresent(this::wake);
    }

    private void wake(Moment due) {
        long at = Math.max(trueTimeOf(due.nanos()) + 1_000, world.now() + 100_000);
        if (at < wakeAt) {
            wakeAt = at;
            world.at(
                    at,
                    inProcess(
                            () -> {
                                if (wakeAt == at) {
                                    sendList();
                                }
                            }));
        }
    }

    private void sendList() {
        wakeAt = Long.MAX_VALUE;
        leases.look(now());
        if (member.due(now()).filter(due -> !due.isAfter(now())).isPresent()) {
            LeaseList list = member.list(now(), now());
            call(
                    node -> !node.listsLost && node.reachesByMain(),
                    () -> {
                        peer().allow(list.longest());
                        return peer().member.take(list, peer().now());
                    },
                    answer -> {
                        member.answered(answer, now());
                        lookAtLeases();
                    });
        }
        lookAtLeases();
    }

    @Override
    public String toString() {
        return name + " " + casting.record + " " + instances;
    }
}
