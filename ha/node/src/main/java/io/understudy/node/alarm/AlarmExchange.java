package io.understudy.node.alarm;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.alarm.AlarmHistory;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.ClearedAlarm;
import io.understudy.node.alarm.AlarmRegistry.Report;
import io.understudy.node.face.Alarms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Exchanges faults and the alarms' history with the other nodes. */
public final class AlarmExchange implements Alarms {

    private static final System.Logger LOG = System.getLogger(AlarmExchange.class.getName());
    private static final PeerEndpoint<Report, Report> EXCHANGE =
            PeerEndpoint.call("/alarms", Report.class, Report.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final AlarmRegistry registry;
    private final PeerClient client;
    private final Supplier<List<NodeName>> onlinePeers;

    /** Answers the other nodes from now on. */
    public AlarmExchange(
            AlarmRegistry registry,
            PeerServer server,
            PeerClient client,
            Supplier<List<NodeName>> onlinePeers) {
        this.registry = registry;
        this.client = client;
        this.onlinePeers = onlinePeers;
        server.handle(
                EXCHANGE,
                request -> {
                    registry.receive(request.from().value(), request.body());
                    return registry.report();
                });
    }

    /**
     * Exchanges reports with every node that is online, and waits for their answers.
     *
     * @throws CompletionException if one does not answer in time
     */
    public void exchange() {
        CompletableFuture.allOf(
                        onlinePeers.get().stream()
                                .map(this::exchangeWith)
                                .toArray(CompletableFuture[]::new))
                .join();
    }

    private CompletableFuture<Void> exchangeWith(NodeName peer) {
        return client.call(peer, EXCHANGE, registry.report(), TIMEOUT)
                .exceptionally(AlarmExchange::ofStartingNode)
                .thenAccept(report -> registry.receive(peer.value(), report))
                .toCompletableFuture();
    }

    /** A node that is still starting has no checks to report. */
    private static Report ofStartingNode(Throwable error) {
        if (PeerException.isUnknown(error, EXCHANGE)) {
            return new Report(List.of(), AlarmHistory.EMPTY);
        }
        throw new CompletionException(PeerException.unwrapped(error));
    }

    @Override
    public void setState(
            AlarmView alarm, AlarmState state, Instant until, String by, String comment) {
        registry.setState(alarm, state, until, by, comment);
        try {
            exchange();
        } catch (CompletionException e) {
            LOG.log(System.Logger.Level.INFO, "The next exchange delivers the alarm note", e);
        }
    }

    @Override
    public List<ClearedAlarm> cleared() {
        return registry.cleared();
    }
}
