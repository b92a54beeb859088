package io.understudy.core.address;

import io.understudy.core.address.HostInterface.Own;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Whether a virtual address can come to a host, by the host's interfaces. */
public final class HostRules {

    private HostRules() {}

    /**
     * Returns why the address cannot come to a node's host, as a clause without subject.
     *
     * @param interfaces of the host
     * @param virtuals the virtual addresses that the cluster has now: where one of them is on the
     *     host, it is there for a while only and no own address
     */
    public static Optional<Lack> lack(
            NodeName node,
            ConfiguredAddress address,
            List<HostInterface> interfaces,
            Set<IpAddress> virtuals) {
        List<String> able = CardChoice.withSubnet(address, interfaces, virtuals);
        Optional<VirtualAddress> there = CardChoice.on(node, address, interfaces, virtuals);
        if (there.isEmpty()) {
            return nowhere(node, address, interfaces, able);
        }
        boolean chosen = !address.deviceOn(node).equals(Optional.of(there.get().device()));
        if (chosen && able.size() > 1) {
            return lack(
                    Kind.SEVERAL_INTERFACES,
                    Phrase.of("several-interfaces", String.join(", ", able)),
                    naming(node, address, able));
        }
        Optional<Lack> lack = lack(there.get(), interfaces, virtuals);
        boolean elsewhere = lack.filter(l -> l.kind() == Kind.OTHER_SUBNET).isPresent();
        return elsewhere && !able.isEmpty()
                ? lack(Kind.OTHER_SUBNET, lack.get().problem(), naming(node, address, able))
                : lack;
    }

    /** As {@link #lack}, for a routed address: no subnet of the host may contain it. */
    static Optional<Lack> lackOfRouted(
            ConfiguredAddress address, List<HostInterface> interfaces, Set<IpAddress> virtuals) {
        String device = address.device().orElseThrow();
        if (interfaces.stream().noneMatch(card -> card.name().equals(device))) {
            return lack(
                    Kind.NO_INTERFACE,
                    Phrase.of("publish.no-interface", device),
                    Phrase.of("publish.no-interface.next"));
        }
        if (!virtuals.contains(address.address())
                && HostInterface.place(address.address(), interfaces).isPresent()) {
            return lack(
                    Kind.OWN, Phrase.of("own-address-there"), Phrase.of("choose-moving-address"));
        }
        List<String> local = CardChoice.withSubnet(address, interfaces, virtuals);
        return local.isEmpty()
                ? Optional.empty()
                : lack(
                        Kind.LOCAL_SUBNET,
                        Phrase.of("publish.in-subnet", local.get(0)),
                        Phrase.of("publish.in-subnet.next"));
    }

    private static Optional<Lack> lack(Kind kind, Phrase problem, Phrase mend) {
        return Optional.of(new Lack(kind, problem, mend));
    }

    private static Optional<Lack> nowhere(
            NodeName node,
            ConfiguredAddress address,
            List<HostInterface> interfaces,
            List<String> able) {
        Phrase all =
                interfaces.stream()
                        .map(HostRules::show)
                        .reduce((one, next) -> Phrase.of("and-then", one, next))
                        .orElse(Phrase.of("no-address"));
        Optional<String> named = address.deviceOn(node);
        if (named.isEmpty()) {
            return lack(
                    Kind.OTHER_SUBNET,
                    Phrase.of("no-subnet-of-host", all),
                    Phrase.of("choose-in-subnet"));
        }
        return lack(
                Kind.NO_INTERFACE,
                Phrase.of("no-interface", named.get()),
                able.isEmpty()
                        ? Phrase.of("no-interface-with-subnet", all)
                        : naming(node, address, able));
    }

    /** The whole line to write. */
    private static Phrase naming(NodeName node, ConfiguredAddress address, List<String> able) {
        ConfiguredAddress named = address.naming(node, able.get(0));
        return able.size() == 1
                ? Phrase.of("write-interface", named, able.get(0))
                : Phrase.of("write-an-interface", named, String.join(", ", able));
    }

    private static Phrase show(HostInterface card) {
        return Phrase.of("pair", card.name(), list(card.own()));
    }

    private static Optional<Lack> lack(
            VirtualAddress address, List<HostInterface> interfaces, Set<IpAddress> virtuals) {
        HostInterface device =
                interfaces.stream()
                        .filter(i -> i.name().equals(address.device()))
                        .findFirst()
                        .orElseThrow();
        if (!virtuals.contains(address.address())
                && HostInterface.place(address.address(), interfaces).isPresent()) {
            return lack(
                    Kind.OWN, Phrase.of("own-address-there"), Phrase.of("choose-moving-address"));
        }
        return subnet(address, device, virtuals);
    }

    private static Optional<Lack> subnet(
            VirtualAddress address, HostInterface device, Set<IpAddress> virtuals) {
        List<Own> family =
                device.own().stream()
                        .filter(o -> o.address().isV6() == address.address().isV6())
                        .filter(o -> !virtuals.contains(o.address()))
                        .toList();
        List<Own> around =
                family.stream()
                        .filter(o -> o.address().sharesPrefix(address.address(), o.prefix()))
                        .toList();
        if (around.isEmpty()) {
            return lack(
                    Kind.OTHER_SUBNET,
                    Phrase.of("no-subnet-of-interface", device.name(), list(family)),
                    Phrase.of("choose-in-subnet"));
        }
        if (around.stream().allMatch(o -> isReserved(address.address(), o.prefix()))) {
            return lack(
                    Kind.RESERVED,
                    Phrase.of("address.reserved", list(around)),
                    Phrase.of("choose-free-address"));
        }
        return around.stream().allMatch(o -> o.prefix() > address.prefix())
                ? lack(
                        Kind.WIDER_PREFIX,
                        Phrase.of("wider-prefix", list(family)),
                        Phrase.of("write-prefix"))
                : Optional.empty();
    }

    private static boolean isReserved(IpAddress address, int prefix) {
        return new ConfiguredAddress(address, prefix, Optional.empty(), Map.of())
                .whyNoHost()
                .isPresent();
    }

    private static Phrase list(List<Own> addresses) {
        return addresses.isEmpty()
                ? Phrase.of("no-address")
                : Phrase.plain(
                        addresses.stream()
                                .map(o -> o.address() + "/" + o.prefix())
                                .collect(Collectors.joining(", ")));
    }

    /** What kind of thing is in the way. */
    public enum Kind {
        /** The host has no interface of that name. */
        NO_INTERFACE,
        /** More than one interface has the subnet, and none is named. */
        SEVERAL_INTERFACES,
        /** A host has the address for itself. */
        OWN,
        /** The interface has no address of the same subnet. */
        OTHER_SUBNET,
        /** A routed address is in a subnet of the host, whose neighbours would not follow it. */
        LOCAL_SUBNET,
        /** It is the network or broadcast address of the interface's subnet. */
        RESERVED,
        /** Hosts of the subnet would be taken for others' or the other way round. */
        WIDER_PREFIX
    }

    /**
     * Why an address cannot come.
     *
     * @param kind in one word
     * @param problem in words, without subject
     * @param mend what to do
     */
    public record Lack(Kind kind, Phrase problem, Phrase mend) {}
}
