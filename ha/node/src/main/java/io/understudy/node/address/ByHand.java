package io.understudy.node.address;

import io.understudy.cluster.neighbour.MemberLinks;
import io.understudy.core.address.HostInterface;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.node.NodeName;
import io.understudy.node.hostcheck.HostCheckRunner;
import java.util.List;
import java.util.Optional;

/**
 * A virtual address that a person has configured on a member's host: Understudy's own is gone with
 * its lease.
 *
 * @param member whose host
 * @param place as {@code ip address delete} takes it
 */
public record ByHand(NodeName member, IpAddress address, String place) {

    /**
     * Finds out which member has an address. Blocks while it asks that member.
     *
     * @param mac where the address was found
     * @return empty: no member is there, or it does not have the address or does not say so
     */
    public static Optional<ByHand> find(
            MemberLinks members, HostCheckRunner hosts, IpAddress address, String mac) {
        return members.memberAt(mac).flatMap(member -> on(member, hosts, address));
    }

    static Optional<ByHand> on(NodeName member, HostCheckRunner hosts, IpAddress address) {
        return hosts.ask(AddressChecks.INTERFACES, List.of(member), null)
                .of(member)
                .flatMap(facts -> HostInterface.place(address, facts.interfaces()))
                .map(place -> new ByHand(member, address, place));
    }
}
