package io.understudy.node.address;

import io.understudy.core.address.AddressReview;
import io.understudy.core.address.HostInterface;
import io.understudy.core.address.HostInterface.Own;
import io.understudy.core.config.address.AddressArithmetic;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.DurationText;
import io.understudy.node.hostcheck.Findings;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Compares the addresses of a group file with the interfaces of the nodes that are to have them.
 *
 * @param ungated whether this host's kernel ends addresses by whole seconds only
 */
public record AddressChecks(BooleanSupplier ungated) {

    /** Asks for the interfaces alone. */
    public static final HostCheck<Void, Facts> INTERFACES =
            new HostCheck<>("interfaces", Void.class, Facts.class);

    /**
     * On the wire: whether the node may change addresses, whether it lacks the gate, and its
     * interfaces.
     */
    public record Facts(boolean permitted, boolean ungated, List<Card> cards) {

        List<HostInterface> interfaces() {
            return cards.stream()
                    .map(c -> new HostInterface(c.name(), owns(c.addresses())))
                    .toList();
        }
    }

    /** On the wire: an interface; addresses as {@code ADDRESS/PREFIX}. */
    public record Card(String name, List<String> addresses) {}

    public Facts collect() {
        return new Facts(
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
     * @param groups as they are to be
     * @param before the groups in force, whose addresses may be on a host now
     * @param strict whether a node that may not change addresses prevents the change
     */
    public static void evaluate(
            List<GroupConfiguration> groups,
            List<GroupConfiguration> before,
            Map<NodeName, Facts> hosts,
            boolean strict,
            Findings findings) {
        AddressReview review =
                new AddressReview(
                        before.stream()
                                .flatMap(g -> g.instances().stream())
                                .flatMap(i -> i.virtualAddresses().stream())
                                .map(ConfiguredAddress::address)
                                .collect(Collectors.toSet()));
        for (GroupConfiguration group : groups) {
            for (InstanceConfiguration instance : group.instances()) {
                Map<NodeName, List<HostInterface>> answered = new LinkedHashMap<>();
                for (NodeName node : List.of(instance.home(), instance.backup())) {
                    if (hosts.containsKey(node) && !instance.addresses().isEmpty()) {
                        answered.put(node, hosts.get(node).interfaces());
                    }
                }
                answered.keySet()
                        .forEach(node -> evaluate(group, node, hosts.get(node), strict, findings));
                review.look(instance, answered);
            }
        }
        review.lacks()
                .forEach(
                        lack ->
                                findings.problems()
                                        .add(
                                                new Problem(
                                                        lack.field(),
                                                        lack.sentence(),
                                                        lack.mend())));
        for (AddressReview.Elsewhere one : review.elsewhere()) {
            findings.note(
                    "ADDRESS_ELSEWHERE",
                    Map.of(
                            "node", one.node().value(),
                            "named", one.named(),
                            "address", one.address().address().toString(),
                            "device", one.address().device(),
                            "better", one.better()));
        }
    }

    private static void evaluate(
            GroupConfiguration group,
            NodeName node,
            Facts host,
            boolean strict,
            Findings findings) {
        if (!host.permitted() && strict) {
            findings.refuse("addresses", node, Phrase.of("host-check.not-root"));
        } else if (!host.permitted()) {
            findings.note("ADDRESSES_NOT_PERMITTED", Map.of("node", node.value()));
        } else if (host.ungated()) {
            AddressArithmetic.longerLease(group.timers())
                    .ifPresent(
                            lease ->
                                    findings.note(
                                            "ADDRESSES_WHOLE_SECONDS",
                                            Map.of(
                                                    "node", node.value(),
                                                    "group", group.name(),
                                                    "lease", DurationText.format(lease))));
        }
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
