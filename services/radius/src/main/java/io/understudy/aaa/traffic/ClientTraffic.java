package io.understudy.aaa.traffic;

import io.understudy.aaa.policy.Device;
import io.understudy.part.health.ServiceFault;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Finds the configured clients that keep going unserved. Other senders leave no trace, and each
 * client has a limit, so memory depends only on the number of clients. Thread-safe.
 */
public final class ClientTraffic {

    private static final int MAX_FAULTS = 100;

    private final Function<InetAddress, Optional<Device>> devices;
    private final Clock clock;
    private final LongSupplier nanos;
    private final Map<String, ClientState> clients = new ConcurrentHashMap<>();
    private volatile List<ServiceFault> faults = List.of();
    private boolean wasActive;

    public ClientTraffic(
            Function<InetAddress, Optional<Device>> devices, Clock clock, LongSupplier nanos) {
        this.devices = devices;
        this.clock = clock;
        this.nanos = nanos;
    }

    void served(Protocol protocol, InetAddress from) {
        update(from, client -> client.served(protocol, from, clock.instant()));
    }

    void verified(Protocol protocol, InetAddress from) {
        update(from, client -> client.verified(protocol, from));
    }

    void failed(Protocol protocol, InetAddress from, FailureCause cause) {
        update(
                from,
                client -> client.failed(protocol, from, cause, clock.instant(), nanos.getAsLong()));
    }

    private void update(InetAddress from, Consumer<ClientState> change) {
        Device device = devices.apply(from).orElse(null);
        if (device != null) {
            clients.compute(
                    device.address(),
                    (address, known) -> {
                        ClientState client = known == null ? new ClientState(device) : known;
                        client.configure(device);
                        change.accept(client);
                        return client;
                    });
        }
    }

    /**
     * Brings {@link #faults} up to date. Call it every second, from one thread.
     *
     * @param active whether this node has the virtual addresses. Once they have left, it would
     *     never see their clients succeed.
     */
    public void review(boolean active) {
        boolean moved = wasActive && !active;
        wasActive = active;
        long now = nanos.getAsLong();
        List<ServiceFault> found = new ArrayList<>();
        for (String address : clients.keySet()) {
            clients.computeIfPresent(
                    address,
                    (key, client) -> {
                        if (moved) {
                            client.expireSoon(now);
                        }
                        boolean configured = client.review(devices, now);
                        client.fault().ifPresent(found::add);
                        return configured ? client : null;
                    });
        }
        faults =
                found.stream()
                        .sorted(Comparator.comparing(ServiceFault::object))
                        .limit(MAX_FAULTS)
                        .toList();
    }

    /** Returns at most one fault for each client. */
    public List<ServiceFault> faults() {
        return faults;
    }

    /** Returns each client's activity, by its configured address. */
    Map<String, ClientActivity> activity() {
        Map<String, ClientActivity> all = new HashMap<>();
        clients.forEach((address, client) -> all.put(address, client.activity()));
        return all;
    }

    /** Notes the latest success on any node. A corrected device may never ask this one again. */
    void servedAnywhere(String address, Instant time) {
        clients.computeIfPresent(
                address,
                (key, client) -> {
                    client.servedAnywhere(time, nanos.getAsLong());
                    return client;
                });
    }
}
