package io.understudy.node.address;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.address.AddressReview;
import io.understudy.core.address.AddressReview.Elsewhere;
import io.understudy.core.address.AddressReview.Lack;
import io.understudy.core.address.HostInterface;
import io.understudy.core.address.HostInterface.Own;
import io.understudy.core.config.address.AddressArithmetic;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Holds the addresses of a group file against the interfaces of the nodes that are to have them:
 * each node is asked for its own, over the peer protocol.
 *
 * @param ungated whether this host's kernel ends addresses by whole seconds only
 */
public record AddressChecks(
        NodeName self, PeerServer server, PeerClient client, BooleanSupplier ungated) {

    private static final PeerEndpoint<Void, Told> INTERFACES =
            PeerEndpoint.call("/address/interfaces", Void.class, Told.class);
    private static final Duration LIMIT = Duration.ofSeconds(1);

    /**
     * On the wire: a host's interfaces, whether its node may change addresses, and lacks the gate.
     */
    record Told(boolean permitted, boolean ungated, List<Card> interfaces) {}

    /** On the wire: an interface; addresses as {@code ADDRESS/PREFIX}. */
    record Card(String name, List<String> addresses) {}

    /**
     * A node without the gate, on which addresses of a group may outlive their lease.
     *
     * @param lease under which they would not
     */
    public record WholeSeconds(NodeName node, GroupConfiguration group, Duration lease) {}

    /**
     * What was found.
     *
     * @param lacks what cannot be
     * @param elsewhere addresses that come to another interface of a node than the group file
     *     names, which that node does not have
     * @param notPermitted nodes that may not change addresses
     * @param notAsked nodes that did not answer
     * @param wholeSeconds where a lease is too short for a kernel
     */
    public record Findings(
            List<Lack> lacks,
            List<Elsewhere> elsewhere,
            Set<NodeName> notPermitted,
            Set<NodeName> notAsked,
            List<WholeSeconds> wholeSeconds) {}

    /** Answers for this host from now on. */
    public AddressChecks {
        server.handle(INTERFACES, request -> told(ungated));
    }

    /**
     * Asks a member where its host has an address; see {@link HostInterface#place}.
     *
     * @return fails if the member does not answer
     */
    public static CompletionStage<Optional<String>> place(
            PeerClient client, NodeName member, IpAddress address) {
        return client.call(member, INTERFACES, null, LIMIT)
                .thenApply(told -> HostInterface.place(address, interfaces(told)));
    }

    private static Told told(BooleanSupplier ungated) {
        return new Told(
                VirtualAddresses.permitted(),
                ungated.getAsBoolean(),
                HostInterfaces.read().stream()
                        .map(
                                i ->
                                        new Card(
                                                i.name(),
                                                i.own().stream()
                                                        .map(o -> o.address() + "/" + o.prefix())
                                                        .toList()))
                        .toList());
    }

    /**
     * Asks every node that is to have an address; blocks a second at most.
     *
     * @param groups as they are to be
     * @param cluster has the current groups, whose addresses may be on a host now
     */
    public Findings check(List<GroupConfiguration> groups, ValidationContext cluster) {
        Set<IpAddress> virtuals =
                cluster.existing().stream()
                        .flatMap(g -> g.instances().stream())
                        .flatMap(i -> i.virtualAddresses().stream())
                        .map(ConfiguredAddress::address)
                        .collect(Collectors.toSet());
        Map<NodeName, Optional<Told>> hosts = ask(groups);
        AddressReview review = new AddressReview(virtuals);
        for (GroupConfiguration group : groups) {
            for (InstanceConfiguration instance : group.instances()) {
                Map<NodeName, List<HostInterface>> answered = new LinkedHashMap<>();
                for (NodeName node : nodes(instance)) {
                    Optional<Told> host = hosts.getOrDefault(node, Optional.empty());
                    host.ifPresent(told -> answered.put(node, interfaces(told)));
                }
                review.look(instance, answered);
            }
        }
        Set<NodeName> notPermitted = new HashSet<>();
        Set<NodeName> notAsked = new HashSet<>();
        hosts.forEach(
                (node, told) -> {
                    if (told.isEmpty()) {
                        notAsked.add(node);
                    } else if (!told.get().permitted()) {
                        notPermitted.add(node);
                    }
                });
        return new Findings(
                review.lacks(),
                review.elsewhere(),
                notPermitted,
                notAsked,
                wholeSeconds(groups, hosts));
    }

    private static List<WholeSeconds> wholeSeconds(
            List<GroupConfiguration> groups, Map<NodeName, Optional<Told>> hosts) {
        List<WholeSeconds> found = new ArrayList<>();
        for (GroupConfiguration group : groups) {
            Optional<Duration> lease = AddressArithmetic.longerLease(group.timers());
            for (NodeName node : withAddresses(List.of(group))) {
                if (lease.isPresent() && hosts.get(node).filter(Told::ungated).isPresent()) {
                    found.add(new WholeSeconds(node, group, lease.get()));
                }
            }
        }
        return found;
    }

    private static Set<NodeName> withAddresses(List<GroupConfiguration> groups) {
        return groups.stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> !i.addresses().isEmpty())
                .flatMap(i -> nodes(i).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<NodeName> nodes(InstanceConfiguration instance) {
        return instance.alone()
                ? Set.of(instance.home())
                : new LinkedHashSet<>(List.of(instance.home(), instance.backup()));
    }

    private Map<NodeName, Optional<Told>> ask(List<GroupConfiguration> groups) {
        Set<NodeName> nodes = withAddresses(groups);
        Map<NodeName, CompletionStage<Told>> asked = new HashMap<>();
        for (NodeName node : nodes) {
            if (!node.equals(self)) {
                asked.put(node, client.call(node, INTERFACES, null, LIMIT));
            }
        }
        Map<NodeName, Optional<Told>> told = new HashMap<>();
        if (nodes.contains(self)) {
            told.put(self, Optional.of(told(ungated)));
        }
        asked.forEach(
                (node, answer) ->
                        told.put(node, PeerClient.answered(node, answer, LIMIT.multipliedBy(2))));
        return told;
    }

    private static List<HostInterface> interfaces(Told told) {
        return told.interfaces().stream()
                .map(c -> new HostInterface(c.name(), owns(c.addresses())))
                .toList();
    }

    private static List<Own> owns(List<String> texts) {
        List<Own> owns = new ArrayList<>();
        for (String text : texts) {
            int slash = text.lastIndexOf('/');
            IpAddress.parse(text.substring(0, slash))
                    .ifPresent(
                            a -> owns.add(new Own(a, Integer.parseInt(text.substring(slash + 1)))));
        }
        return owns;
    }
}
