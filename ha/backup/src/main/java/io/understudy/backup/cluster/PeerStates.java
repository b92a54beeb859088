package io.understudy.backup.cluster;

import io.understudy.backup.archive.Store;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.StandbyContents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the nodes know of each other's logs, restores and content checks. Each exchange goes both
 * ways.
 */
final class PeerStates {
    private static final PeerEndpoint<State, State> EXCHANGE =
            PeerEndpoint.nodeCall("/cluster-backup/state", State.class, State.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final NodeAccess node;
    private final Supplier<State> own;
    private final Map<String, State> others = new ConcurrentHashMap<>();

    /** On the wire. The maps are by store, and only of what that node serves. */
    record State(
            String node,
            Map<String, DatabaseLog.State> logs,
            Map<String, StandbyContents.Checked> checks,
            List<RunSummary> runs,
            List<RestoredDatabaseView> restored) {}

    /**
     * @param heard is called after another node has sent its state; it must not block
     */
    PeerStates(NodeAccess node, Supplier<State> own, Runnable heard) {
        this.node = node;
        this.own = own;
        node.server()
                .handle(
                        EXCHANGE,
                        request -> {
                            State before = others.put(request.body().node(), request.body());
                            if (before == null || !before.logs().equals(request.body().logs())) {
                                heard.run();
                            }
                            return own.get();
                        });
    }

    /** Blocks for some seconds at most. */
    void exchange() {
        new Peers(node)
                .all()
                .forEach(
                        (peer, reachable) -> {
                            if (reachable) {
                                node.client()
                                        .tryAsk(peer, EXCHANGE, own.get(), TIMEOUT)
                                        .ifPresent(state -> others.put(peer.value(), state));
                            }
                        });
    }

    /** Returns this node's state, and the last one of each reachable node. */
    List<State> all() {
        Map<NodeName, Boolean> peers = new Peers(node).all();
        return Stream.concat(
                        Stream.of(own.get()),
                        others.values().stream()
                                .filter(
                                        state ->
                                                peers.getOrDefault(
                                                        NodeName.of(state.node()), false)))
                .toList();
    }

    /** Returns the state of the node that serves a store. */
    Optional<State> ofActive(Store store) {
        return node.active(store.instanceName())
                .map(
                        active ->
                                active.equals(node.node().name())
                                        ? own.get()
                                        : others.get(active.value()));
    }

    Optional<DatabaseLog.State> log(Store store) {
        return ofActive(store).map(state -> state.logs().get(store.toString()));
    }

    /** Returns the runs that other nodes reported last, also those that are now unreachable. */
    Stream<RunSummary> runsOfOthers() {
        return others.values().stream().flatMap(state -> state.runs().stream());
    }
}
