package io.understudy.node.clients;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.DuringMove;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import io.understudy.host.connection.TcpConnection;
import io.understudy.host.connection.TcpConnection.Address;
import io.understudy.host.port.ConnectionHold.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The TCP clients at one instance's virtual IP addresses. No failure here stops a move.
 * Thread-safe.
 */
public final class InstanceClients implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(InstanceClients.class.getName());

    /**
     * A hold outlasts its last renewal by this much: a service without a probe may not listen yet.
     */
    private static final Duration HOLD = Duration.ofSeconds(5);

    private final ClientConnections node;
    private final Supplier<InstanceConfiguration> instance;
    private final Supplier<Timers> timers;
    private final Supplier<List<ServiceFacts>> services;
    private final ConnectionList received = new ConnectionList();
    private Set<TcpConnection> own = Set.of();

    /** Identifies the present stay of the addresses on this host; null while they are elsewhere. */
    private volatile Object stay;

    private volatile boolean changing;
    private volatile long holdUntil;
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    InstanceClients(
            ClientConnections node,
            Supplier<InstanceConfiguration> instance,
            Supplier<Timers> timers,
            Supplier<List<ServiceFacts>> services) {
        this.node = node;
        this.instance = instance;
        this.timers = timers;
        this.services = services;
        this.holdUntil = node.nanos();
    }

    InstanceConfiguration configuration() {
        return instance.get();
    }

    /** Returns the addresses that other hosts can reach. */
    List<IpAddress> addresses() {
        return instance.get().virtualAddresses().stream()
                .map(ConfiguredAddress::address)
                .filter(address -> address.isV6() || address.bytes()[0] != 127)
                .toList();
    }

    Set<Address> localAddresses() {
        return addresses().stream().map(Address::of).collect(Collectors.toSet());
    }

    boolean holds() {
        return instance.get().duringMove() == DuringMove.HOLD && !addresses().isEmpty();
    }

    boolean isServing() {
        return stay != null;
    }

    /** The addresses are about to come, and the services to start. */
    public void starting() {
        changing = false;
        holdUntil = node.nanos() + timers.get().startLimit().toNanos();
        hold(Scope.CLOSED_PORTS, HOLD);
        hold(Scope.ALL_PORTS, Duration.ZERO);
    }

    /**
     * The addresses have come: wakes the connections of the former host, or of killed processes.
     */
    public synchronized void arrived() {
        if (isServing()) {
            return;
        }
        Object current = new Object();
        stay = current;
        Set<Address> addresses = localAddresses();
        List<TcpConnection> earlier =
                Stream.concat(own.stream(), received.connections().stream())
                        .filter(one -> addresses.contains(one.local()))
                        .toList();
        received.clear();
        if (!earlier.isEmpty()) {
            new ConnectionWaker(node.table(), earlier, () -> current.equals(stay))
                    .start(node.threads());
        }
    }

    /** The services are about to stop. With {@code drain}, running requests get time to finish. */
    public void stopping(boolean drain) throws InterruptedException {
        if (!isServing()) {
            return;
        }
        holdDuringChange();
        if (drain && hold(Scope.ALL_PORTS, RequestDrain.LIMIT.plusSeconds(1))) {
            try {
                new RequestDrain(node.table(), localAddresses(), node::nanos).await();
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "running requests are not awaited: {0}",
                        e.getMessage());
            }
        }
    }

    /** Drains and holds connections for a restart that an operator has asked for. */
    public CompletionStage<Void> restart(Supplier<CompletionStage<Void>> stop) {
        try {
            stopping(true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return stop.get().whenComplete((stopped, error) -> node.threads().execute(this::starting));
    }

    private void holdDuringChange() {
        changing = true;
        holdUntil =
                node.nanos() + timers.get().stopLimit().plus(timers.get().startLimit()).toNanos();
        hold(Scope.CLOSED_PORTS, HOLD);
    }

    /** The addresses have gone, or are about to. */
    public synchronized void left() {
        stay = null;
    }

    /** Begins a hold when a service that worked goes down. Does not block. */
    public void serviceChanged(ServiceFacts service) {
        if (service.condition() == ServiceCondition.RUNNING) {
            running.add(service.name());
        } else if (running.remove(service.name())
                && service.condition() == ServiceCondition.DOWN
                && isServing()) {
            holdUntil = node.nanos() + timers.get().startLimit().toNanos();
            node.threads().execute(() -> hold(Scope.CLOSED_PORTS, HOLD));
        }
    }

    /** Extends the hold while a service is on its way, but not past the start limit. */
    void renewHold() {
        if (isServing()
                && node.nanos() - holdUntil < 0
                && (changing
                        || services.get().stream()
                                .map(ServiceFacts::condition)
                                .anyMatch(
                                        one ->
                                                one == ServiceCondition.STARTING
                                                        || one == ServiceCondition.DOWN))) {
            hold(Scope.CLOSED_PORTS, HOLD);
        }
    }

    private boolean hold(Scope scope, Duration time) {
        return holds() && node.hold(scope, addresses(), time);
    }

    /** Takes the connections that were found on this host, and returns whether they still count. */
    synchronized boolean found(Set<TcpConnection> connections) {
        if (isServing()) {
            own = connections;
        }
        return isServing();
    }

    synchronized boolean receive(ConnectionList.Update update) {
        if (isServing()) {
            return false;
        }
        own = Set.of();
        return received.apply(update);
    }

    @Override
    public void close() {
        left();
        node.remove(this);
    }
}
