package io.understudy.node.configuration;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.neighbour.RoundTrip;
import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.timing.LinkClass;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.node.hostcheck.Findings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells at {@code apply} what a slow link to the other node means for a group of this node. */
public record LinkNotices(Peering peering) {

    List<Sentence> of(List<GroupConfiguration> groups) {
        NodeConfiguration node = peering.node();
        List<Sentence> notices = new ArrayList<>();
        for (NodeConfiguration.Member peer : node.members()) {
            List<GroupConfiguration> shared =
                    groups.stream()
                            .filter(g -> g.nodes().containsAll(List.of(node.name(), peer.name())))
                            .toList();
            if (!peer.name().equals(node.name()) && !shared.isEmpty()) {
                slowRoundTrip(peer)
                        .ifPresent(time -> shared.forEach(g -> describe(g, peer, time, notices)));
            }
        }
        return notices;
    }

    /** Heartbeats are also slow on a busy host, so they only say whether to measure. */
    private Optional<Duration> slowRoundTrip(NodeConfiguration.Member peer) {
        return peering.heartbeat()
                .observed(peer.name())
                .filter(facts -> facts.contact() == Contact.HEARD)
                .flatMap(PeerFacts::meanResponse)
                .filter(time -> LinkClass.of(time) != LinkClass.LAN)
                .flatMap(time -> RoundTrip.to(peer.address(), peering.node().peerPort()))
                .filter(time -> LinkClass.of(time) != LinkClass.LAN);
    }

    private static void describe(
            GroupConfiguration group,
            NodeConfiguration.Member peer,
            Duration roundTrip,
            List<Sentence> notices) {
        Map<String, String> values =
                Map.of(
                        "group", group.name(),
                        "node", peer.name().value(),
                        "millis", Long.toString(roundTrip.toMillis()));
        if (!LinkClass.of(roundTrip).suits(group.timers())) {
            notices.add(Findings.notice("LINK_NEEDS_WAN_TIMERS", values));
        }
        if (group.instances().stream()
                .flatMap(instance -> instance.databases().stream())
                .anyMatch(database -> database.protection() == Protection.SYNCHRONOUS)) {
            notices.add(Findings.notice("LINK_DELAYS_COMMITS", values));
        }
    }
}
