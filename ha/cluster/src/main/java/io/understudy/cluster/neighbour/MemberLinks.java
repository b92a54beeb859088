package io.understudy.cluster.neighbour;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Which member is at a hardware address, by its own report or this host's neighbour table. */
public final class MemberLinks {

    private static final System.Logger LOG = System.getLogger(MemberLinks.class.getName());

    /** Asks a node for the MAC addresses of all its interfaces. */
    public static final PeerEndpoint<Void, Macs> MACS =
            PeerEndpoint.call("/arbiter/macs", Void.class, Macs.class);

    private static final Duration REFRESH = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final NodeConfiguration node;
    private final Map<NodeName, Set<String>> reported = new ConcurrentHashMap<>();
    private final Map<NodeName, Moment> refreshAt = new ConcurrentHashMap<>();

    /** On the wire: MAC addresses, lower case with colons. */
    public record Macs(Set<String> macs) {}

    /** Looks at nothing yet. */
    public MemberLinks(NodeConfiguration node) {
        this.node = node;
    }

    /**
     * Asks a node for its MAC addresses if that is due, so that it is recognised on all its
     * networks even after it has failed. Does not block.
     */
    public void refresh(PeerClient client, NodeName member, Moment now) {
        if (now.isBefore(refreshAt.getOrDefault(member, now))) {
            return;
        }
        refreshAt.put(member, now.plus(RETRY));
        client.call(member, MACS, null, Neighbours.LIMIT)
                .thenAccept(
                        answer -> {
                            reported.put(member, Set.copyOf(answer.macs()));
                            refreshAt.put(member, now.plus(REFRESH));
                        });
    }

    /**
     * Returns the member that has {@code mac}; blocks some hundred milliseconds per member at most.
     *
     * @param mac lower case with colons
     */
    public Optional<NodeName> memberAt(String mac) {
        return node.members().stream()
                .filter(m -> !m.name().equals(node.name()))
                .filter(
                        m ->
                                reported.getOrDefault(m.name(), Set.of()).contains(mac)
                                        || mac.equals(macOf(m)))
                .map(Member::name)
                .findFirst();
    }

    private static String macOf(Member member) {
        Optional<IpAddress> address = IpAddress.parse(member.address());
        try {
            return address.isPresent() ? Neighbours.look(address.get()).mac() : null;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "looking for " + member.name(), e);
            return null;
        }
    }
}
