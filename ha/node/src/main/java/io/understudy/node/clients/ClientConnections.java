package io.understudy.node.clients;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import io.understudy.host.connection.ConnectionTable;
import io.understudy.host.connection.TcpConnection.Address;
import io.understudy.host.connection.Tickler;
import io.understudy.host.port.ConnectionHold;
import io.understudy.host.port.UdpReplies;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.service.BuiltInServices;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The kernel access and the threads that the {@link InstanceClients} of a node share. */
public final class ClientConnections implements AutoCloseable {
    private static final Duration SCAN_INTERVAL = Duration.ofMillis(200);
    private static final Duration LONGEST_SCAN_INTERVAL = Duration.ofSeconds(5);

    /** The pause after a scan, in multiples of its CPU time: less than 2 % of a core. */
    private static final int PAUSE_FACTOR = 75;

    private final String node;
    private final LongSupplier nanos;
    private final ConnectionTable table = new ConnectionTable();
    private final ConnectionHold hold;
    private final UdpReplies udp;
    private final ConnectionReplicator replicator;
    private final Map<String, InstanceClients> instances = new ConcurrentHashMap<>();

    /** One each for scans, tickles and holds. */
    private final ScheduledThreadPoolExecutor threads =
            Threads.scheduler(3, Threads.named("understudy-clients"));

    private volatile Optional<Phrase> holdProblem = Optional.empty();
    private volatile boolean holdWorks;
    private volatile boolean rawSocketWorks;
    private volatile long lastScanNanos;

    /** Starts scanning, and answers the other node from now on. */
    public ClientConnections(PeerServer server, PeerClient client, LongSupplier nanos) {
        this.node = client.node().name().value();
        this.nanos = nanos;
        hold = new ConnectionHold(node);
        udp = new UdpReplies(node);
        replicator = new ConnectionReplicator(table, client, nanos);
        server.handle(
                ConnectionReplicator.UPDATE,
                request -> {
                    InstanceClients instance = instances.get(request.body().instance());
                    return new ConnectionReplicator.Receipt(
                            instance != null && instance.receive(request.body()));
                });
        // Services still report changes while the node stops.
        threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        CommonBeat.every(
                threads,
                Duration.ofSeconds(1),
                () -> instances.values().forEach(InstanceClients::renewHold));
        threads.execute(this::scan);
    }

    /** Adds an instance until the result is closed. */
    public InstanceClients add(
            Supplier<InstanceConfiguration> instance,
            Supplier<Timers> timers,
            Supplier<List<ServiceFacts>> services) {
        InstanceClients clients = new InstanceClients(this, instance, timers, services);
        instances.put(instance.get().name().value(), clients);
        threads.execute(() -> correctUdpReplies(false));
        return clients;
    }

    void remove(InstanceClients clients) {
        instances.values().remove(clients);
    }

    private void scan() {
        ThreadMXBean cpu = ManagementFactory.getThreadMXBean();
        long before = cpu.getCurrentThreadCpuTime();
        try {
            replicator.replicate(
                    instances.values().stream().filter(InstanceClients::isServing).toList());
        } finally {
            long used = cpu.getCurrentThreadCpuTime() - before;
            // One expensive scan, such as the first, does not delay the next.
            long pause =
                    Math.min(
                            PAUSE_FACTOR * Math.min(used, lastScanNanos),
                            LONGEST_SCAN_INTERVAL.toNanos());
            lastScanNanos = used;
            var unused =
                    threads.schedule(
                            this::scan,
                            Math.max(pause, SCAN_INTERVAL.toNanos()),
                            TimeUnit.NANOSECONDS);
        }
    }

    /** Returns whether the kernel has taken the hold. */
    boolean hold(ConnectionHold.Scope scope, List<IpAddress> addresses, Duration time) {
        try {
            hold.set(scope, addresses, time);
            holdProblem = Optional.empty();
        } catch (IOException e) {
            holdProblem = Optional.of(Phrase.cause(e));
        }
        holdWorks = holdProblem.isEmpty();
        return holdWorks;
    }

    /** Returns what this node lacks. Trying it out also loads the code that a takeover needs. */
    public List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        if (!holdWorks && instances.values().stream().anyMatch(InstanceClients::holds)) {
            hold(ConnectionHold.Scope.CLOSED_PORTS, List.of(), Duration.ofSeconds(1));
            holdProblem.ifPresent(why -> faults.add(fault("CONNECTIONS_NOT_HELD", why)));
        }
        correctUdpReplies(true)
                .ifPresent(why -> faults.add(fault("UDP_REPLIES_NOT_CORRECTED", why)));
        rawSocketProblem()
                .or(replicator::problem)
                .ifPresent(why -> faults.add(fault("CONNECTIONS_NOT_RESET", why)));
        return faults;
    }

    /**
     * Corrects the UDP replies of the site's own services, and returns why that fails. The rules
     * are on the standby too, so that a takeover need not wait for them.
     */
    Optional<Phrase> correctUdpReplies(boolean repair) {
        try {
            udp.set(
                    instances.values().stream()
                            .filter(
                                    one ->
                                            one.configuration().services().stream()
                                                    .anyMatch(BuiltInServices::isSitesOwn))
                            .flatMap(one -> one.addresses().stream())
                            .collect(Collectors.toSet()),
                    repair);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Phrase.cause(e));
        }
    }

    private Optional<Phrase> rawSocketProblem() {
        Optional<Address> address =
                instances.values().stream()
                        .flatMap(one -> one.localAddresses().stream())
                        .findFirst();
        try {
            if (!rawSocketWorks && address.isPresent()) {
                new Tickler(address.get()).close();
                rawSocketWorks = true;
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Phrase.cause(e));
        }
    }

    private Fault fault(String code, Phrase why) {
        return Fault.of(code, Severity.WARNING, node, why.asClause()).onNode(node);
    }

    ConnectionTable table() {
        return table;
    }

    ScheduledExecutorService threads() {
        return threads;
    }

    long nanos() {
        return nanos.getAsLong();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        Threads.awaitTermination(threads, 1_000);
        hold.close();
        instances.clear();
        correctUdpReplies(false);
        table.close();
    }
}
