package io.understudy.core.https;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.node.NodeName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The names by which people and programs may call a node. They are the same for all nodes: who
 * opens a virtual address, or a name that leads there, may come out at either one, and a client
 * that calls a number does not say which it means.
 *
 * @param hosts names of hosts, in small letters
 * @param addresses addresses
 */
public record ConsoleNames(Set<String> hosts, Set<IpAddress> addresses) {

    private static final Pattern HOST =
            Pattern.compile("(?=.{1,253}$)[a-z0-9_]([a-z0-9_-]{0,62})(\\.[a-z0-9_-]{1,63})*");

    public ConsoleNames {
        hosts = java.util.Collections.unmodifiableSet(new LinkedHashSet<>(hosts));
        addresses = java.util.Collections.unmodifiableSet(new LinkedHashSet<>(addresses));
    }

    /**
     * Returns the names of a cluster's nodes.
     *
     * @param node any of them
     * @param groups in force
     * @param hosts what each node's host is called, as the nodes said
     */
    public static ConsoleNames of(
            NodeConfiguration node,
            List<GroupConfiguration> groups,
            Map<NodeName, List<String>> hosts) {
        Set<NodeName> nodes = new HashSet<>(hosts.keySet());
        nodes.add(node.name());
        Set<IpAddress> virtual = new LinkedHashSet<>();
        List<String> published = new ArrayList<>();
        for (GroupConfiguration group : groups) {
            group.instances()
                    .forEach(
                            instance -> {
                                nodes.add(instance.home());
                                nodes.add(instance.backup());
                                instance.virtualAddresses().stream()
                                        .map(ConfiguredAddress::address)
                                        .forEach(virtual::add);
                                instance.publish()
                                        .dns()
                                        .ifPresent(dns -> published.add(dns.name()));
                            });
        }
        Set<String> names = new LinkedHashSet<>();
        Set<IpAddress> addresses = new LinkedHashSet<>();
        for (Member member : node.members()) {
            if (nodes.contains(member.name())) {
                names.addAll(valid(hosts.getOrDefault(member.name(), List.of())));
                IpAddress.parse(member.address()).ifPresent(addresses::add);
            }
        }
        names.addAll(valid(published));
        names.add("localhost");
        addresses.addAll(virtual);
        IpAddress.parse("127.0.0.1").ifPresent(addresses::add);
        IpAddress.parse("::1").ifPresent(addresses::add);
        return new ConsoleNames(names, addresses);
    }

    /** Returns those that a certificate can hold, in small letters and without a dot at the end. */
    public static List<String> valid(Collection<String> hosts) {
        return hosts.stream()
                .map(host -> host.toLowerCase(Locale.ROOT).replaceAll("\\.$", ""))
                .filter(host -> HOST.matcher(host).matches() && IpAddress.parse(host).isEmpty())
                .distinct()
                .toList();
    }

    /** Returns whether none of the other's names is missing here. */
    public boolean cover(ConsoleNames other) {
        return hosts.containsAll(other.hosts) && addresses.containsAll(other.addresses);
    }

    /** Returns them for people: hosts, then addresses. */
    @Override
    public String toString() {
        Set<String> all = new LinkedHashSet<>(hosts);
        addresses.forEach(address -> all.add(address.toString()));
        return String.join(", ", all);
    }
}
