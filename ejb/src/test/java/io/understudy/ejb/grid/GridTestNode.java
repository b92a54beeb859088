package io.understudy.ejb.grid;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.HazelcastView;
import io.understudy.node.task.ClusterJobs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A node with a real peer port and a real Hazelcast, configured by the distribution's file. */
final class GridTestNode implements AutoCloseable {

    static final int PORT = 23401;
    static final String SECRET = Secret.fresh();

    private static final Map<String, String> ADDRESSES =
            Map.of("alpha", "127.84.9.1", "beta", "127.84.9.2", "witness", "127.84.9.3");

    final ClusterJobs jobs = new ClusterJobs();
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<String> suspects = new CopyOnWriteArrayList<>();
    final GridNode node;
    final DataGrid grid;
    volatile boolean peerOnline;
    volatile Duration lease = Duration.ofSeconds(20);
    private volatile Function<NodeName, HazelcastView> membership;

    GridTestNode(String name, String peer) throws IOException {
        NodeConfiguration configuration = configuration(name);
        node =
                new GridNode(
                        configuration,
                        new PeerServer(configuration, secret(SECRET), ""),
                        client(name, SECRET),
                        () -> Map.of(NodeName.of(peer), peerOnline),
                        () -> List.of(lease),
                        Clock.systemUTC(),
                        (severity, code, details) ->
                                events.add(code + " " + new TreeMap<>(details)),
                        left -> suspects.add(left.value()));
        grid = new DataGrid(node, Path.of("../config/hazelcast.xml"), "campus");
    }

    static PeerClient client(String name, String secret) {
        return new PeerClient(configuration(name), secret(secret), "");
    }

    private static Secret secret(String text) {
        return Secret.of(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static NodeConfiguration configuration(String name) {
        return NodeFile.read(
                        Map.ofEntries(
                                Map.entry("node.name", name),
                                Map.entry(
                                        "node.role",
                                        name.equals("witness") ? "witness" : "primary"),
                                Map.entry("node.address", ADDRESSES.get(name)),
                                Map.entry("cluster.name", "campus"),
                                Map.entry("cluster.port", Integer.toString(PORT)),
                                Map.entry(
                                        "cluster.members",
                                        "alpha@127.84.9.1,beta@127.84.9.2,witness@127.84.9.3")))
                .orThrow();
    }

    void start() {
        node.server().start();
        grid.start(
                jobs,
                new GridStatus() {
                    @Override
                    public void connect(Function<NodeName, HazelcastView> connected) {
                        membership = connected;
                    }
                });
    }

    HazelcastView sees(String name) {
        return membership.apply(NodeName.of(name));
    }

    @Override
    public void close() {
        grid.close();
        node.client().close();
        node.server().close();
    }
}
