package io.understudy.node;

import io.understudy.core.node.NodeName;
import io.understudy.host.child.GuardLink;
import io.understudy.node.face.Splits;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.split.LocalSplitNode;
import io.understudy.node.split.LoserData;
import io.understudy.node.split.RemoteSplitNode;
import io.understudy.node.split.SplitEvents;
import io.understudy.node.split.SplitNode;
import io.understudy.node.split.SplitRecorder;
import io.understudy.node.split.SplitRepository;
import io.understudy.node.split.SplitService;
import io.understudy.storage.data.SplitCopies;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Records splits, including those caused by a reverted host, and manages their data. */
record SplitSubsystem(Splits service, LoserData data) {

    /** Repeated, because the loser may answer for an address until it has stopped. */
    private static final List<Integer> ANNOUNCE_AFTER_SECONDS = List.of(0, 1, 3);

    static SplitSubsystem create(
            NodeContext context,
            NodeExecutors executors,
            ClusterSubsystem cluster,
            HistorySubsystem history,
            HostSubsystem host,
            Recoveries recoveries) {
        SplitRepository repository = history.splits();
        LoserData data =
                new LoserData(
                        new SplitCopies(recoveries.databaseDirectory()),
                        host.served(),
                        recoveries::replica);
        SplitEvents events =
                (code, severity, details) ->
                        history.events().append(Optional.empty(), code, severity, details);
        Runnable announce = () -> announce(executors, host.guard(), recoveries);
        SplitRecorder recorder =
                new SplitRecorder(repository, data, events, announce, context.wall());
        cluster.casting().onSplit(recorder);
        cluster.casting().onSplit(recoveries.historyCheck());
        recoveries.historyCheck().serve(cluster.server(), recorder);
        SplitNode local = new LocalSplitNode(context.node().name().value(), repository, data);
        RemoteSplitNode.serve(cluster.server(), local);
        return new SplitSubsystem(
                new SplitService(local, () -> peers(cluster, repository), events), data);
    }

    private static void announce(NodeExecutors executors, GuardLink guard, Recoveries recoveries) {
        Runnable all =
                () ->
                        recoveries
                                .loops()
                                .forEach(
                                        (name, loop) -> {
                                            if (loop.active()) {
                                                guard.announce(name);
                                            }
                                        });
        for (int seconds : ANNOUNCE_AFTER_SECONDS) {
            executors
                    .timer()
                    .schedule(() -> executors.workers().execute(all), seconds, TimeUnit.SECONDS);
        }
    }

    /** The other of two servers; once there are more members, those that a record names. */
    private static List<SplitNode> peers(ClusterSubsystem cluster, SplitRepository repository) {
        List<NodeName> others = cluster.client().others();
        List<NodeName> named =
                repository.open().stream()
                        .flatMap(split -> Stream.of(split.winner(), split.loser()))
                        .toList();
        return others.stream()
                .filter(peer -> others.size() == 1 || named.contains(peer))
                .filter(peer -> cluster.peering().removals().of(peer).isEmpty())
                .<SplitNode>map(peer -> new RemoteSplitNode(peer, cluster.client()))
                .toList();
    }
}
