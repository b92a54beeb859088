package io.understudy.core.config.publish;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The methods that direct clients to an instance's active node. None decides who serves. */
public record Publication(Optional<Routed> routed, Optional<Dns> dns, Optional<Command> hook) {

    public static final Publication NONE =
            new Publication(Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * Addresses that the active node holds, and that its routing daemon announces.
     *
     * @param device the interface that carries them on both nodes
     * @param checkBgp whether BIRD or FRR is asked for its sessions and exported routes
     */
    public record Routed(List<IpAddress> addresses, String device, boolean checkBgp) {
        public Routed {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * A name that is changed by dynamic updates (RFC 2136).
     *
     * @param name in lower case and without the final dot, like {@code zone}
     * @param servers each of them is updated
     * @param targets the addresses of a node, if clients do not use its {@code node.address}
     */
    public record Dns(
            String name,
            String zone,
            List<IpAddress> servers,
            int port,
            String keyFile,
            Duration ttl,
            Map<NodeName, List<IpAddress>> targets) {
        public Dns {
            servers = List.copyOf(servers);
            targets = Map.copyOf(targets);
        }

        private Dns on(Set<NodeName> nodes) {
            Map<NodeName, List<IpAddress>> kept = new TreeMap<>(targets);
            kept.keySet().retainAll(nodes);
            return new Dns(name, zone, servers, port, keyFile, ttl, kept);
        }
    }

    /** The site's program, which gets {@code publish}, {@code check} or {@code withdraw}. */
    public record Command(List<String> run, Duration limit) {
        public Command {
            run = List.copyOf(run);
        }
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Returns whether clients are sent to the active node's own address. */
    public boolean usesNodeAddress() {
        return dns.isPresent() || hook.isPresent();
    }

    /** Returns the routed addresses in the form in which the guard keeps any virtual address. */
    public List<ConfiguredAddress> routedAddresses() {
        return routed.stream()
                .flatMap(
                        route ->
                                route.addresses().stream()
                                        .map(
                                                address ->
                                                        new ConfiguredAddress(
                                                                address,
                                                                address.bits(),
                                                                Optional.of(route.device()),
                                                                Map.of())))
                .toList();
    }

    public boolean routes(IpAddress address) {
        return routed.filter(route -> route.addresses().contains(address)).isPresent();
    }

    /** Returns a copy without the DNS targets of other nodes. */
    public Publication on(Set<NodeName> nodes) {
        return new Publication(routed, dns.map(record -> record.on(nodes)), hook);
    }
}
