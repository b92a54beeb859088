package io.understudy.node.availability;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.availability.HistoryReplicator.Cursor;
import io.understudy.node.availability.HistoryReplicator.Page;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * Samples, replicates and saves the history. It has a thread of its own, so a disk or peer that
 * hangs delays nothing else.
 */
public final class HistoryTask implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(HistoryTask.class.getName());
    private static final PeerEndpoint<Cursor, Page> HISTORY =
            PeerEndpoint.call("/availability/history", Cursor.class, Page.class);
    private static final PeerEndpoint<Cursor, Page> SERVICES =
            PeerEndpoint.call("/availability/services", Cursor.class, Page.class);
    private static final PeerEndpoint<Cursor, Page> HOSTS =
            PeerEndpoint.call("/availability/hosts", Cursor.class, Page.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /** The view of many instances is expensive, so it is taken in every third round. */
    private static final int ROUNDS_PER_VIEW = 3;

    private final AvailabilityHistory history;
    private final SharedStore instances;
    private final SharedStore services;
    private final SharedStore hosts;
    private final LoadSampler load = new LoadSampler(Path.of("/proc"));
    private final PeerClient client;
    private final Supplier<ClusterView> view;
    private final Supplier<Map<NodeName, Boolean>> peers;
    private final ScheduledExecutorService thread = Threads.scheduler("understudy-history");
    private long rounds;

    /**
     * @param peers the other nodes, and whether each is online
     */
    public HistoryTask(
            AvailabilityHistory history,
            Path data,
            PeerServer server,
            PeerClient client,
            Supplier<ClusterView> view,
            Supplier<Map<NodeName, Boolean>> peers) {
        this.history = history;

        this.client = client;
        this.view = view;
        this.peers = peers;
        instances =
                new SharedStore(
                        history.store(), data.resolve("availability.jsonl"), HISTORY, server);
        services =
                new SharedStore(
                        history.serviceStore(),
                        data.resolve("availability-services.jsonl"),
                        SERVICES,
                        server);
        hosts =
                new SharedStore(
                        history.hosts().store(), data.resolve("host-history.jsonl"), HOSTS, server);
    }

    /** Loads the file in the background, and starts the rounds. */
    public void start() {
        thread.execute(this::save);
        CommonBeat.every(thread, INTERVAL, this::round);
    }

    private void round() {
        try {
            replicate();
            if (rounds++ % ROUNDS_PER_VIEW == 0) {
                history.sampleLag(view.get());
                history.hosts().dropExpired();
            }
            load.sample(history.hosts());
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The availability history was not updated", e);
        }
        save();
    }

    private void replicate() {
        List<String> missing = new ArrayList<>();
        peers.get()
                .forEach(
                        (peer, online) -> {
                            if (online && instances.pull(peer)) {
                                services.pull(peer);
                                hosts.pull(peer);
                            } else {
                                missing.add(peer.value());
                            }
                        });
        history.setMissingNodes(missing);
    }

    private void save() {
        history.collect();
        List.of(instances, services, hosts).forEach(SharedStore::save);
    }

    /** Saves once more; waits a second at most. */
    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        thread.execute(this::save);
        thread.shutdown();
        Threads.awaitTermination(thread, CLOSE_TIMEOUT.toMillis());
        thread.shutdownNow();
    }

    /**
     * A store with its own file and endpoint, so that no release is given entries that it would
     * misread.
     */
    private final class SharedStore {
        private final Path path;
        private final HistoryFile file;
        private final HistoryReplicator replicator;
        private final PeerEndpoint<Cursor, Page> endpoint;
        private boolean failing;

        SharedStore(
                HistoryStore store,
                Path path,
                PeerEndpoint<Cursor, Page> endpoint,
                PeerServer server) {
            this.path = path;
            this.endpoint = endpoint;
            file = new HistoryFile(path, store);
            replicator = new HistoryReplicator(store);
            server.handle(endpoint, request -> replicator.pageAfter(request.body()));
        }

        boolean pull(NodeName peer) {
            return replicator.pull(
                    peer.value(), cursor -> client.tryAsk(peer, endpoint, cursor, CALL_TIMEOUT));
        }

        void save() {
            try {
                file.save();
                failing = false;
            } catch (IOException e) {
                if (!failing) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Cannot save the availability history to {0} ({1}). Check the free space"
                                    + " and the permissions; saving is retried.",
                            path,
                            e);
                }
                failing = true;
            }
        }
    }
}
