package io.understudy.core.address;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds the addresses of instances against the interfaces of their nodes, one instance after the
 * other, and collects what is to be said. For one thread.
 */
public final class AddressReview {

    private final Set<IpAddress> virtuals;
    private final List<Lack> lacks = new ArrayList<>();
    private final List<Elsewhere> elsewhere = new ArrayList<>();

    /**
     * @param virtuals the virtual addresses that the cluster has now: they may be on a host
     */
    public AddressReview(Set<IpAddress> virtuals) {
        this.virtuals = Set.copyOf(virtuals);
    }

    /**
     * An address that cannot come to a node.
     *
     * @param field where in the group file
     * @param sentence cause and object
     * @param mend next step
     */
    public record Lack(String field, Phrase sentence, Phrase mend) {}

    /**
     * An address that comes to another interface than the group file names for all nodes.
     *
     * @param node which does not have that interface
     * @param named the interface that it does not have
     * @param address on the interface that carries it there
     * @param better what says so in the group file
     */
    public record Elsewhere(NodeName node, String named, VirtualAddress address, String better) {}

    /**
     * Looks at the addresses of an instance.
     *
     * @param hosts the interfaces of its nodes, as far as they have answered
     */
    public void look(InstanceConfiguration instance, Map<NodeName, List<HostInterface>> hosts) {
        List<ConfiguredAddress> addresses = instance.virtualAddresses();
        for (int i = 0; i < addresses.size(); i++) {
            String field = instance.name() + "." + instance.addressKey(i);
            ConfiguredAddress address = addresses.get(i);
            if (instance.publish().routes(address.address())) {
                hosts.forEach((node, cards) -> lookAtRouted(field, address, node, cards));
                continue;
            }
            List<Elsewhere> moved = new ArrayList<>();
            hosts.forEach((node, cards) -> look(field, address, node, cards, moved));
            // An interface that no node has is a slip of the pen.
            if (moved.size() == (instance.alone() ? 1 : 2)) {
                moved.forEach(m -> lacks.add(unknown(field, address, m)));
            } else {
                elsewhere.addAll(moved);
            }
        }
    }

    private void look(
            String field,
            ConfiguredAddress address,
            NodeName node,
            List<HostInterface> cards,
            List<Elsewhere> moved) {
        Optional<HostRules.Lack> lack = HostRules.lack(node, address, cards, virtuals);
        if (lack.isPresent()) {
            lacks.add(lack(field, address, node, lack.get().problem(), lack.get().mend()));
            return;
        }
        VirtualAddress there = CardChoice.on(node, address, cards, virtuals).orElseThrow();
        String named = address.device().orElse(there.device());
        if (!named.equals(there.device())) {
            String better = address.naming(node, there.device()).toString();
            moved.add(new Elsewhere(node, named, there, better));
        }
    }

    private void lookAtRouted(
            String field, ConfiguredAddress address, NodeName node, List<HostInterface> cards) {
        HostRules.lackOfRouted(address, cards, virtuals)
                .ifPresent(one -> lacks.add(lack(field, address, node, one.problem(), one.mend())));
    }

    private static Lack unknown(String field, ConfiguredAddress address, Elsewhere moved) {
        return lack(
                field,
                address,
                moved.node(),
                Phrase.of("no-interface", moved.named()),
                Phrase.of(
                        "write-without-interface",
                        address.address() + "/" + address.prefix(),
                        moved.address().device()));
    }

    private static Lack lack(
            String field, ConfiguredAddress address, NodeName node, Phrase problem, Phrase mend) {
        return new Lack(field, Phrase.of("cannot-come", address, node, problem), mend);
    }

    /** Returns what cannot be. */
    public List<Lack> lacks() {
        return List.copyOf(lacks);
    }

    /** Returns what comes to another interface than is named. */
    public List<Elsewhere> elsewhere() {
        return List.copyOf(elsewhere);
    }
}
