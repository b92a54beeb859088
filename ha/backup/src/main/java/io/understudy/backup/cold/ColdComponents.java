package io.understudy.backup.cold;

import io.understudy.backup.preflight.Preflight;
import io.understudy.backup.run.JobPlatform;
import io.understudy.backup.run.RunRepository;
import io.understudy.backup.transfer.SetArrivals;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Everything that cold copies of a node are made of; made when the first instance with cold
 * databases comes into force, so that other nodes have no thread and no file of it.
 *
 * @param closed what is closed in the end, the newest first
 */
record ColdComponents(
        Places places,
        RunScheduler scheduler,
        ReceivedSets arrivals,
        CopyViews views,
        CopyMemory memory,
        ColdSchedule schedule,
        Comparisons comparisons,
        ResourceStack closed)
        implements AutoCloseable {

    /**
     * Begins to take sets in and finds out what a kill has left.
     *
     * @throws IOException if a directory cannot be had; the message names it
     */
    static ColdComponents open(NodeAccess node, JobPlatform jobs) throws IOException {
        ResourceStack closed = new ResourceStack();
        try {
            Path directory = node.data().resolve("copies");
            DurableFile.makeDirectories(directory.resolve("runs"));
            Places places = new Places(node);
            RunRepository runs = new RunRepository(directory.resolve("runs"), node.nanos());
            LiveRecord record = new LiveRecord(directory.resolve("live"));
            RestoreWork restore = new RestoreWork(node, places, record);
            Sending sending = new Sending(node, places);
            closed.add(sending);
            CopyViews views = new CopyViews(node, places, restore, record);
            CopyMemory memory = new CopyMemory(node, views, runs);
            Outcomes outcomes = new Outcomes(node, places, views, record);
            BackupWork backup = new BackupWork(node, places, outcomes);
            RunScheduler scheduler =
                    new RunScheduler(node, places, runs, jobs, backup, restore, sending);
            ReceivedSets arrivals =
                    new ReceivedSets(node, places, scheduler, restore, record, jobs.threads());
            LastCopyReceiver lastCopies = new LastCopyReceiver(node, scheduler, record);
            ColdSchedule schedule = new ColdSchedule(node, places, scheduler, views, lastCopies);
            Preflight preflight = new Preflight(node, places, node.node().peerPort());
            closed.add(preflight);
            Comparisons comparisons = new Comparisons(node, preflight);
            closed.add(comparisons);
            arrivals.forgetCut();
            closed.add(new SetArrivals(node.server(), arrivals));
            node.useForMoves(new LastCopySender(node, places, scheduler, views, record));
            node.useForSplits(new SplitDumps(node, places, restore));
            return new ColdComponents(
                    places, scheduler, arrivals, views, memory, schedule, comparisons, closed);

        } catch (IOException | RuntimeException e) {
            closed.close();
            throw e;
        }
    }

    @Override
    public void close() {
        closed.close();
    }
}
