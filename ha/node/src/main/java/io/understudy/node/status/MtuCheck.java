package io.understudy.node.status;

import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.BlackHole;
import io.understudy.core.peer.MtuSearch;
import io.understudy.core.peer.Path;
import io.understudy.host.connection.RouteMtu;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the heartbeat the MTU of each path to another node, and reports its black holes. */
public final class MtuCheck {

    /** Much shorter than a search, so that an MTU which the kernel learns raises no alarm. */
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Comparator<BlackHole> WORST_FIRST =
            Comparator.<BlackHole, Boolean>comparing(hole -> !hole.stallsTcp())
                    .thenComparing(BlackHole::limit)
                    .thenComparing(hole -> hole.from().value());

    private final Heartbeat heartbeat;
    private final RouteMtu routes = new RouteMtu();

    public MtuCheck(Heartbeat heartbeat) {
        this.heartbeat = heartbeat;
    }

    /** Returns the faults of the paths to these peers. */
    public List<Fault> check(NodeConfiguration node, List<NodeName> peers) {
        List<Fault> faults = new ArrayList<>();
        for (NodeConfiguration.Member peer : node.members()) {
            if (peers.contains(peer.name())) {
                check(peer.name(), Path.MAIN, node.address(), peer.address())
                        .ifPresent(faults::add);
                checkDirect(node, peer.name()).ifPresent(faults::add);
            }
        }
        return faults;
    }

    private Optional<Fault> checkDirect(NodeConfiguration node, NodeName peer) {
        return heartbeat
                .facts(peer)
                .path(Path.DIRECT)
                .flatMap(
                        link ->
                                check(
                                        peer,
                                        Path.DIRECT,
                                        node.directAddress().orElseThrow(),
                                        link.address()));
    }

    private Optional<Fault> check(NodeName peer, Path path, String ownText, String peerText) {
        IpAddress own = IpAddress.parse(ownText).orElseThrow();
        IpAddress theirs = IpAddress.parse(peerText).orElseThrow();
        routes.between(own, theirs).ifPresent(mtu -> heartbeat.probeMtu(peer, path, mtu));
        List<BlackHole> holes = heartbeat.blackHoles(peer, path);
        return holes.stream()
                .min(WORST_FIRST)
                .map(
                        worst ->
                                fault(
                                        worst,
                                        holes.stream().filter(BlackHole::stallsTcp).count() > 1,
                                        path,
                                        worst.to().equals(peer) ? theirs : own));
    }

    /** Both ends return equal faults, so each path is one alarm. */
    private static Fault fault(BlackHole hole, boolean bothWays, Path path, IpAddress target) {
        String ends =
                Stream.of(hole.from().value(), hole.to().value())
                        .sorted()
                        .collect(Collectors.joining("/"));
        int payload = hole.senderMtu() - MtuSearch.headerBytes(target.isV6());
        return Fault.of(
                        hole.stallsTcp() ? "MTU_BLACK_HOLE" : "MTU_MISMATCH",
                        hole.stallsTcp() ? Severity.ALARM : Severity.WARNING,
                        hole.from(),
                        hole.to(),
                        bothWays
                                ? Phrase.of("mtu.both-ways")
                                : Phrase.of("mtu.one-way", hole.from(), hole.to()),
                        hole.limit(),
                        hole.senderMtu(),
                        hole.receiverMtu(),
                        "ping -M do -s " + payload + " " + target)
                .about(path == Path.MAIN ? ends : ends + "/direct");
    }
}
