package io.understudy.batch.run;

import io.understudy.batch.preflight.Preflight;
import io.understudy.batch.transfer.SetArrivals;
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * Everything that cold copies of a node are made of; made when the first instance with cold
 * databases comes into force, so that other nodes have no thread and no file of it.
 *
 * @param closed what is closed in the end, the newest first
 */
record CopyParts(
        Places places,
        Copying copying,
        ReceivedSets arrivals,
        CopyViews views,
        CopyMemory memory,
        Rounds rounds,
        Comparisons comparisons,
        PreflightSchedule preflightSchedule,
        Deque<AutoCloseable> closed)
        implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(CopyParts.class.getName());

    /**
     * Begins to take sets in and finds out what a kill has left.
     *
     * @param threads of the container
     * @throws IOException if a directory cannot be had; the message names it
     */
    static CopyParts open(NodeAccess node, Executor threads) throws IOException {
        Deque<AutoCloseable> closed = new ArrayDeque<>();
        try {
            Path directory = node.data().resolve("copies");
            Places places = new Places(node);
            Runs runs = new Runs(directory.resolve("runs"), node.nanos());
            LiveRecord record = new LiveRecord(directory.resolve("live"));
            RestoreWork restore = new RestoreWork(node, places, record);
            Sending sending = new Sending(node, places);
            closed.push(sending);
            CopyViews views = new CopyViews(node, places, restore, record);
            CopyMemory memory = new CopyMemory(node, views, runs);
            Outcomes outcomes = new Outcomes(node, places, views, record);
            BackupWork backup = new BackupWork(node, places, outcomes);
            Copying copying =
                    new Copying(node, places, runs, new Jobs(), backup, restore, sending, threads);
            ReceivedSets arrivals =
                    new ReceivedSets(node, places, copying, restore, record, threads);
            LastCopyReceiver lastCopies = new LastCopyReceiver(node, copying, record);
            Rounds rounds = new Rounds(node, places, copying, views, lastCopies);
            Preflight preflight = new Preflight(node, places, node.node().peerPort());
            closed.push(preflight);
            Comparisons comparisons = new Comparisons(preflight);
            arrivals.forgetCut();
            closed.push(new SetArrivals(node.server(), arrivals));
            node.useForMoves(new LastCopySender(node, places, copying, views, record));
            node.useForSplits(new SplitDumps(node, places, restore));
            return new CopyParts(
                    places,
                    copying,
                    arrivals,
                    views,
                    memory,
                    rounds,
                    comparisons,
                    new PreflightSchedule(node.nanos()),
                    closed);
        } catch (IOException | RuntimeException e) {
            close(closed);
            throw e;
        }
    }

    @Override
    public void close() {
        close(closed);
    }

    private static void close(Deque<AutoCloseable> parts) {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                LOG.log(System.Logger.Level.WARNING, "a part did not end in good order", e);
            }
        }
    }
}
