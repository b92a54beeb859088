package io.understudy.cluster.member;

import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The members whose address has changed since this one started. Not thread-safe.
 *
 * <p>An edit of the node file alone changes nothing: a mistyped address could belong to a host
 * whose closed ports would prove a living member dead. The member must also call from that address,
 * and no longer be heard at the old one.
 */
final class AddressChanges {

    private final Heartbeat heartbeat;
    private final Map<NodeName, Member> moved = new HashMap<>();

    AddressChanges(Heartbeat heartbeat) {
        this.heartbeat = heartbeat;
    }

    /** Records a caller's new address and returns true, unless it is heard at the old one. */
    boolean accept(Member caller) {
        boolean absent =
                heartbeat
                        .observed(caller.name())
                        .filter(facts -> facts.contact() != Contact.HEARD)
                        .isPresent();
        if (absent) {
            moved.put(caller.name(), caller);
        }
        return absent;
    }

    /** Returns the configuration with the new addresses, and forgets members that have left. */
    NodeConfiguration applyTo(NodeConfiguration node) {
        moved.keySet().retainAll(node.members().stream().map(Member::name).toList());
        List<Member> all =
                node.members().stream().map(one -> moved.getOrDefault(one.name(), one)).toList();
        List<Member> voting =
                node.voters().stream()
                        .flatMap(name -> all.stream().filter(one -> one.name().equals(name)))
                        .toList();
        return node.withMembers(all, voting, node.arbiter());
    }
}
