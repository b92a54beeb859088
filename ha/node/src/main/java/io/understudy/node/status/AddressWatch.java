package io.understudy.node.status;

import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.cluster.neighbour.MemberLinks;
import io.understudy.cluster.neighbour.Neighbours;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.core.address.Arrival;
import io.understudy.core.address.Confirmation;
import io.understudy.core.address.Confirmation.Seen;
import io.understudy.core.address.Confirmation.Verdict;
import io.understudy.core.address.Rivalry;
import io.understudy.core.address.WireReport.Rival;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.time.Moment;
import io.understudy.host.child.GuardLink;
import io.understudy.host.thread.Coalesced;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.address.AddressFaults;
import io.understudy.node.address.ByHand;
import io.understudy.node.address.HostFitness;
import io.understudy.node.address.HostInterfaces;
import io.understudy.node.address.VirtualAddresses;
import io.understudy.node.history.Happenings;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.instance.InstanceParts;
import io.understudy.node.publish.RouteProbe;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Looks after the addresses of the instances here: whether they could come, and whether those that
 * have come are reached, by what other members find on the wire.
 */
public final class AddressWatch {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** Asked sooner, the members look for it while services start, which clients wait for. */
    private static final Duration FIRST = Duration.ofMillis(300);

    /** So many members are asked; one that can say is enough. */
    private static final int ASKED = 3;

    private final NodeName self;
    private final Heartbeat heartbeat;
    private final PeerClient client;
    private final HostCheckRunner hosts;
    private final MemberLinks neighbours;
    private final RouteProbe routes;
    private final GuardLink guard;
    private final Happenings happenings;
    private final ScheduledExecutorService timer;
    private final Executor workers;
    private final LongSupplier nanos;
    private final Coalesced look;
    private final AddressFaults faults;
    private final Map<InstanceName, Optional<Phrase>> told = new ConcurrentHashMap<>();
    private final Map<VirtualAddress, Due> due = new ConcurrentHashMap<>();
    private final Map<InstanceName, String> unguarded = new ConcurrentHashMap<>();
    private final Map<VirtualAddress, Rivalry> rivals = new ConcurrentHashMap<>();
    private volatile Recoveries recoveries;

    /** When an arrival is to be asked about; a question under way is never due. */
    private record Due(Moment since, Moment at) {}

    /**
     * @param timer must not be held up
     * @param workers do what may take a moment
     */
    public AddressWatch(
            NodeConfiguration node,
            Heartbeat heartbeat,
            PeerClient client,
            HostCheckRunner hosts,
            RouteProbe routes,
            GuardLink guard,
            Happenings happenings,
            ScheduledExecutorService timer,
            Executor workers,
            LongSupplier nanos) {
        this.self = node.name();
        this.faults = new AddressFaults(self);
        this.heartbeat = heartbeat;
        this.client = client;
        this.hosts = hosts;
        this.neighbours = new MemberLinks(node);
        this.routes = routes;
        this.guard = guard;
        this.happenings = happenings;
        this.timer = timer;
        this.workers = workers;
        this.nanos = nanos;
        this.look = new Coalesced(timer, workers, Duration.ZERO, nanos, this::look);
    }

    /** Begins to look at the instances of {@code all}, every second and when asked to. */
    public void start(Recoveries all) {
        recoveries = all;
        CommonBeat.every(timer, LOOK_EVERY, this::soon);
    }

    /** Looks now, on a worker; any thread. */
    public void soon() {
        if (recoveries != null) {
            look.ask();
        }
    }

    /** Returns the current faults of the addresses that are assigned here. Does not block. */
    public List<Fault> faults(VirtualAddresses addresses) {
        List<Rival> claims = guard.heard().rivals();
        return addresses.here().entrySet().stream()
                .flatMap(
                        one ->
                                faults
                                        .of(one.getKey(), one.getValue(), claims, nanos.getAsLong())
                                        .stream())
                .toList();
    }

    /** Returns why the addresses of an instance cannot be assigned here. Does not block. */
    public Optional<Phrase> obstacle(InstanceName instance) {
        return told.getOrDefault(instance, Optional.empty());
    }

    private synchronized void look() {
        Map<InstanceName, InstanceLoop> loops = recoveries.loops();
        told.keySet().retainAll(loops.keySet());
        if (loops.values().stream().anyMatch(AddressWatch::isReached)) {
            guard.look();
        }
        loops.forEach(
                (name, loop) -> {
                    VirtualAddresses of = loop.parts().addresses();
                    fitness(name, loop.parts());
                    ports(name, loop.parts());
                    refreshPeerMacs(loop);
                    rivals(name, of);
                    of.here().forEach((address, arrival) -> reach(name, of, address, arrival));
                });
    }

    private void refreshPeerMacs(InstanceLoop loop) {
        if (!loop.settings().alone() && !loop.parts().instance().addresses().isEmpty()) {
            heartbeat
                    .observed(loop.settings().peer())
                    .filter(peer -> peer.contact() == Contact.HEARD)
                    .ifPresent(peer -> neighbours.refresh(client, peer.name(), now()));
        }
    }

    private static boolean isReached(InstanceLoop loop) {
        InstanceConfiguration instance = loop.parts().instance();
        return !instance.addresses().isEmpty() || !instance.ports().isEmpty();
    }

    /** Whether the addresses could come here: said when this node starts, and when it changes. */
    private void fitness(InstanceName name, InstanceParts parts) {
        Optional<Phrase> problem = HostFitness.problem(parts.instance(), guard, self);
        if (!problem.equals(obstacle(name))) {
            told.put(name, problem);
            happenings.addressesPossible(name, problem);
        }
    }

    /** Whether the kernel guards the ports: said when it does not, once per reason. */
    private void ports(InstanceName name, InstanceParts parts) {
        String problem = parts.instance().ports().isEmpty() ? "" : guard.heard().ports();
        String before = unguarded.put(name, problem);
        if (!problem.isEmpty() && !problem.equals(before)) {
            happenings.portsNotGuarded(name, parts.instance().ports(), Phrase.plain(problem));
        }
    }

    /** Who else claims an address that is here, by the guard's last word. */
    private void rivals(InstanceName instance, VirtualAddresses of) {
        Set<VirtualAddress> here = of.here().keySet();
        for (Rival rival : guard.heard().rivals()) {
            boolean news =
                    here.contains(rival.address())
                            && Rivalry.isNews(
                                    Optional.ofNullable(rivals.get(rival.address())), rival);
            if (news) {
                rivals.put(rival.address(), new Rivalry(rival.mac(), rival.nanos()));
                workers.execute(
                        () ->
                                claimed(
                                        instance,
                                        rival,
                                        ByHand.find(
                                                neighbours,
                                                hosts,
                                                rival.address().address(),
                                                rival.mac())));
                recoveries.changed();
            }
        }
    }

    private void claimed(InstanceName instance, Rival rival, Optional<ByHand> where) {
        if (recoveries.loop(instance).filter(loop -> loop.situation().held()).isEmpty()) {
            // A node that resumes from a pause hears its successor before it notices the failover.
            rivals.remove(rival.address());
            return;
        }
        happenings.addressRival(instance, rival, where);
        faults.claimed(
                rival.address(),
                where,
                where.isPresent() || neighbours.memberAt(rival.mac()).isPresent());
    }

    private void reach(
            InstanceName instance, VirtualAddresses of, VirtualAddress address, Arrival arrival) {
        Due last = due.get(address);
        if (last == null || !last.since().equals(arrival.since())) {
            last = new Due(arrival.since(), arrival.since().plus(FIRST));
            due.put(address, last);
            timer.schedule(this::soon, FIRST.toNanos(), TimeUnit.NANOSECONDS);
        }
        if (now().isBefore(last.at())) {
            return;
        }
        if (isRouted(instance, address)) {
            due.put(
                    address,
                    new Due(arrival.since(), now().plus(RouteProbe.LIMIT.multipliedBy(2))));
            probeRoute(instance, address)
                    .thenAccept(finding -> found(instance, of, address, arrival, finding));
            return;
        }
        due.put(address, new Due(arrival.since(), now().plus(Neighbours.LIMIT.multipliedBy(2))));
        Optional<String> mac = VirtualAddresses.hardwareAddress(address);
        if (mac.isEmpty()) {
            Confirmation unknown =
                    Confirmation.unknown(address.device() + " leads to no other host");
            found(instance, of, address, arrival, unknown);
            return;
        }
        // Where two networks share a switch, Linux answers ARP on either interface.
        Predicate<String> own = seen -> seen.equals(mac.get()) || HostInterfaces.hasMac(seen);
        List<CompletableFuture<Seen>> asked = new ArrayList<>();
        for (NodeName member : members(instance)) {
            asked.add(Neighbours.ask(client, member, address.address()).toCompletableFuture());
        }
        CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenRunAsync(
                        () -> {
                            List<Seen> seen = asked.stream().map(CompletableFuture::join).toList();
                            found(instance, of, address, arrival, Confirmation.of(own, seen));
                        },
                        workers);
    }

    private boolean isRouted(InstanceName instance, VirtualAddress address) {
        return recoveries
                .loop(instance)
                .filter(loop -> loop.parts().instance().publish().routes(address.address()))
                .isPresent();
    }

    private CompletableFuture<Confirmation> probeRoute(
            InstanceName instance, VirtualAddress address) {
        return members(instance).stream()
                .findFirst()
                .map(member -> routes.confirm(address.address(), member))
                .orElse(
                        CompletableFuture.completedFuture(
                                Confirmation.unknown("no other member is online")));
    }

    /** The other node of the pair first, then whoever is heard. */
    private List<NodeName> members(InstanceName instance) {
        Optional<NodeName> partner =
                recoveries
                        .loop(instance)
                        .filter(l -> !l.settings().alone())
                        .map(l -> l.settings().peer());
        return heartbeat.facts().stream()
                .filter(f -> f.contact() == Contact.HEARD)
                .map(PeerFacts::name)
                .sorted(Comparator.comparing(name -> !partner.equals(Optional.of(name))))
                .limit(ASKED)
                .toList();
    }

    private void found(
            InstanceName instance,
            VirtualAddresses of,
            VirtualAddress address,
            Arrival arrival,
            Confirmation finding) {
        Moment now = now();
        Arrival.Outcome outcome = arrival.found(finding, now);
        if (!of.found(address, arrival, outcome.arrival())) {
            // It has gone, or come anew, while it was asked about.
            return;
        }
        due.put(address, new Due(arrival.since(), now.plus(outcome.next())));
        timer.schedule(this::soon, outcome.next().toNanos(), TimeUnit.NANOSECONDS);
        for (Arrival.Act act : outcome.acts()) {
            act(act, instance, address, outcome.arrival(), finding);
        }
        recoveries.changed();
    }

    private void act(
            Arrival.Act act,
            InstanceName instance,
            VirtualAddress address,
            Arrival arrival,
            Confirmation finding) {
        switch (act) {
            case ANNOUNCE -> guard.announce(instance);
            case TELL_CONFIRMED ->
                    tell(
                            instance,
                            isRouted(instance, address) ? "ROUTED" : "CONFIRMED",
                            address,
                            arrival,
                            finding);
            case TELL_MENDED -> tell(instance, "MENDED", address, arrival, finding);
            case ALARM -> alarm(instance, address, arrival, finding);
        }
    }

    private void alarm(
            InstanceName instance, VirtualAddress address, Arrival arrival, Confirmation finding) {
        if (isRouted(instance, address)) {
            faults.notRouted(address, finding, client.node().peerPort());
            return;
        }
        Runnable general =
                () -> tell(instance, finding.verdict().name(), address, arrival, finding);
        if (finding.verdict() != Verdict.ELSEWHERE) {
            faults.unreached(address, finding, Optional.empty());
            general.run();
            return;
        }
        workers.execute(
                () -> {
                    Optional<ByHand> where =
                            ByHand.find(
                                    neighbours,
                                    hosts,
                                    address.address(),
                                    finding.mac().orElse("-"));
                    faults.unreached(address, finding, where);
                    where.ifPresentOrElse(
                            w -> happenings.addressElsewhere(instance, finding, w), general);
                });
    }

    private void tell(
            InstanceName instance,
            String what,
            VirtualAddress address,
            Arrival arrival,
            Confirmation finding) {
        long after = arrival.confirmed().orElse(now()).since(arrival.since()).toMillis();
        happenings.addressReached(instance, what, address.address().toString(), finding, after);
    }

    private Moment now() {
        return new Moment(nanos.getAsLong());
    }
}
