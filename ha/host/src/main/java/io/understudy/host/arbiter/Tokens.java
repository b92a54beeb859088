package io.understudy.host.arbiter;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.node.NodeName;
import io.understudy.host.address.TokenFrames;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** The two addresses whose entries in the device's neighbour table hold the casting vote. */
record Tokens(IpAddress own, IpAddress other) {

    /** Returns the configured IPv4 addresses, or else IPv6 link-local ones. */
    static Tokens of(NodeConfiguration node) {
        return new Tokens(of(node, node.name()), of(node, node.otherVoter().name()));
    }

    /** A name such as {@code campus} is common, so the member's address makes the token unique. */
    private static IpAddress of(NodeConfiguration node, NodeName name) {
        List<String> configured = node.arbiter().orElseThrow().gatewayTokens();
        List<Member> nodes =
                node.members().stream()
                        .limit(2)
                        .sorted(Comparator.comparing(Member::name))
                        .toList();
        int index = nodes.get(0).name().equals(name) ? 0 : 1;
        if (!configured.isEmpty()) {
            return IpAddress.parse(configured.get(index)).orElseThrow();
        }
        String identity = node.clusterName() + " " + name + "@" + nodes.get(index).address();
        return TokenFrames.linkLocal(
                UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
                        .getMostSignificantBits());
    }

    /** Returns a text that is the same on both nodes if they agree on whose token is which. */
    String describe(boolean ownFirst) {
        return ownFirst ? own + ", " + other : other + ", " + own;
    }
}
