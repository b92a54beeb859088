package io.understudy.core.config.groupfile;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster against which a group file is validated.
 *
 * @param members the members; if empty, checks that need them are skipped
 * @param witnesses the members known to be witnesses, which cannot host instances
 * @param reservedPorts the ports that the nodes use, each with its purpose
 * @param existing the current groups; the file replaces those that it names
 */
public record ValidationContext(
        List<Member> members,
        Set<NodeName> witnesses,
        Map<Integer, Phrase> reservedPorts,
        List<GroupConfiguration> existing) {

    public ValidationContext {
        members = List.copyOf(members);
        witnesses = Set.copyOf(witnesses);
        reservedPorts = Map.copyOf(reservedPorts);
        existing = List.copyOf(existing);
    }

    /** Returns an empty context, with which only the document itself is checked. */
    public static ValidationContext unknown() {
        return new ValidationContext(List.of(), Set.of(), Map.of(), List.of());
    }

    /** Returns the context from a node file and the current groups. */
    public static ValidationContext of(NodeConfiguration node, List<GroupConfiguration> existing) {
        Map<Integer, Phrase> ports = new LinkedHashMap<>();
        ports.put(node.clusterPort(), Phrase.plain("cluster.port"));
        ports.put(node.peerPort(), Phrase.of("peer-port"));
        ports.put(node.guardPort(), Phrase.of("guard-port"));
        ports.put(node.httpPort(), Phrase.plain("http.port"));
        if (node.httpsPort() > 0) {
            ports.put(node.httpsPort(), Phrase.plain("https.port"));
        }
        Set<NodeName> witnesses = node.role() == Role.WITNESS ? Set.of(node.name()) : Set.of();
        return new ValidationContext(node.members(), witnesses, ports, existing);
    }

    /** Returns a copy with additional known witnesses. */
    public ValidationContext withWitnesses(Set<NodeName> names) {
        Set<NodeName> all = new HashSet<>(witnesses);
        all.addAll(names);
        return new ValidationContext(members, all, reservedPorts, existing);
    }

    /** Returns whether a node's own address is of the same family, but in another subnet. */
    public boolean isOutsideSubnet(NodeName node, ConfiguredAddress virtual) {
        return addressOf(node)
                .filter(own -> own.isV6() == virtual.address().isV6())
                .filter(own -> !own.sharesPrefix(virtual.address(), virtual.prefix()))
                .isPresent();
    }

    Optional<IpAddress> addressOf(NodeName node) {
        return members.stream()
                .filter(m -> m.name().equals(node))
                .findFirst()
                .flatMap(m -> IpAddress.parse(m.address()));
    }
}
