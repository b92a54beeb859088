package io.understudy.cluster.casting;

import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.member.NodeFileAddresses;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.casting.CastingRecord;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** One of two members on loopback, with real disks and sockets, and the arbiter "operator". */
final class PairMember implements SplitListener {

    final Path data;
    final List<SettledSplit> splits = new CopyOnWriteArrayList<>();
    Peering peering;
    LeaseVotes leases;
    CastingService casting;
    private final Path nodeFile;
    private NodeConfiguration node;

    PairMember(TestNodes nodes, NodeName name, Path root) {
        data = root.resolve(name.value());
        Map<String, String> file = new HashMap<>(NodeFile.toProperties(nodes.node(name, data)));
        file.compute("cluster.members", (key, three) -> three.substring(0, three.lastIndexOf(',')));
        file.put("cluster.casting-vote", "operator");
        file.remove("http.port");
        node = NodeFile.read(file).value().orElseThrow();
        nodeFile = root.resolve(name + ".properties");
    }

    /** Replaces an address in the node file. The next start uses all of that file. */
    void editNodeFile(String before, String after) throws IOException {
        Files.write(
                nodeFile,
                NodeFile.toProperties(node).entrySet().stream()
                        .map(line -> line.toString().replace(before, after))
                        .toList());
        node = SavedFile.node(nodeFile, Map.of()).orThrow();
    }

    void start() throws IOException {
        peering = new Peering(node, data, TestNodes.SECRET, "0.3.0", Timers.FAST, alarm -> {});
        leases = LeaseVotes.of(node, data, TestNodes.SECRET, peering);
        casting = new CastingService(data, peering, leases);
        casting.onSplit(this);
        casting.start(
                node,
                new CastingHost(
                        node.arbiter().orElseThrow(),
                        new NoArbiter(new Moment(System.nanoTime()), Optional.empty()),
                        () -> true,
                        () -> Timers.USUAL_PAIR_LEASE,
                        instance -> false,
                        event -> {}));
        peering.followAddresses(new NodeFileAddresses(nodeFile, Map.of()));
        peering.start();
        leases.start();
    }

    /** Ends the member without giving the vote. */
    void crash() throws IOException {
        if (peering != null) {
            casting.stop();
            leases.close();
            peering.close();
            peering = null;
        }
    }

    void shutDown() throws IOException {
        casting.close();
        crash();
    }

    CastingRecord record() {
        return casting.state().orElseThrow().record();
    }

    List<String> events() {
        return peering.events().after(0, 100).stream()
                .map(event -> event.number() + " " + event.code())
                .toList();
    }

    @Override
    public void won(SettledSplit split) {
        splits.add(split);
    }

    @Override
    public void lost(SettledSplit split) {
        splits.add(split);
    }
}
