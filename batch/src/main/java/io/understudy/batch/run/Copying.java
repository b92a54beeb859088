package io.understudy.batch.run;

import io.understudy.batch.run.Jobs.Job;
import io.understudy.batch.set.SetFolder;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Schedules the runs of this node: starts the jobs of each database in turn, records their
 * failures, and resumes interrupted runs. The steps are the subclasses of {@link CopyBatchlet}.
 */
public final class Copying {

    private static final System.Logger LOG = System.getLogger(Copying.class.getName());

    private final NodeAccess node;
    private final Places places;
    private final Runs runs;
    private final Jobs jobs;
    private final BackupWork backup;
    private final RestoreWork restore;
    private final Sending sending;
    private final Executor threads;
    private final Map<String, Map<String, String>> told = new ConcurrentHashMap<>();

    /**
     * @param threads of the container: jobs are started on them
     */
    Copying(
            NodeAccess node,
            Places places,
            Runs runs,
            Jobs jobs,
            BackupWork backup,
            RestoreWork restore,
            Sending sending,
            Executor threads) {
        this.node = node;
        this.places = places;
        this.runs = runs;
        this.jobs = jobs;
        this.backup = backup;
        this.restore = restore;
        this.sending = sending;
        this.threads = threads;
    }

    /** Keeps a run and begins with it. */
    void begin(CopyRun run) throws IOException {
        runs.keep(run);
        threads.execute(this::goOn);
    }

    /**
     * Begins the parts whose turn it is, and ends runs whose parts have. To be called every second.
     */
    synchronized void goOn() {
        for (CopyRun run : runs.all()) {
            if (run.ended()) {
                continue;
            }
            run.parts().forEach(RunPart::look);
            for (RunPart part : run.parts()) {
                if (mayBegin(run, part)) {
                    begin(run, part);
                }
            }
            if (run.parts().stream().allMatch(RunPart::ended)) {
                run.end(node.wall().instant());
                runs.note(run);
            }
        }
    }

    /** So many databases begin at a time as the plan says, and each in one place only. */
    private boolean mayBegin(CopyRun run, RunPart part) {
        if (!part.due()) {
            return false;
        }
        List<RunPart> parts =
                runs.of(run.instance()).stream()
                        .filter(r -> !r.ended())
                        .flatMap(r -> r.parts().stream())
                        .toList();
        // Two restores of a database would load into the same place beside it.
        boolean atWork =
                parts.stream().anyMatch(p -> p.database().equals(part.database()) && p.begun());
        long busy =
                parts.stream().filter(p -> !p.ended() && p.step() != RunPart.Step.WAITING).count();
        int most =
                places.instance(run.instance())
                        .flatMap(InstanceConfiguration::copies)
                        .map(CopyPlan::parallel)
                        .orElse(1);
        return !atWork && busy < most && !jobs.running(run, part);
    }

    /**
     * A job may end without a word of its steps, as when the batch runtime cannot make one: its
     * part begins again. To be called now and then.
     */
    void lookAfterJobs() {
        jobs.abandonEnded(runs.all());
        for (CopyRun run : runs.all()) {
            for (RunPart part : run.ended() ? List.<RunPart>of() : run.parts()) {
                if (part.begun() && jobs.ended(run, part)) {
                    part.again(
                            RunFailure.of(
                                    Phrase.of("heard.copy-batch"), Phrase.of("heard.do-itself")));
                }
            }
        }
    }

    private void begin(CopyRun run, RunPart part) {
        Optional<Cold> cold = places.find(run.instance(), part.database());
        if (cold.isEmpty()) {
            part.stopped(Phrase.of("heard.copy-unnamed"), Phrase.of("heard.do-nothing"));
            return;
        }
        try {
            switch (run.request().kind()) {
                case BACKUP -> beginBackup(run, part, cold.get());
                case RESTORE -> start(Job.RESTORE, run, part);
                case DRILL -> start(Job.VERIFY, run, part);
                case BACK -> beginBack(run, part, cold.get());
            }
        } catch (Exception e) {
            fail(cold.get(), part, e);
        }
        runs.note(run);
    }

    /** Done once only: a second time would undo it. Others do not wait for it. */
    private void beginBack(CopyRun run, RunPart part, Cold cold) throws IOException {
        if (part.cut()) {
            part.stopped(Phrase.of("heard.copy-cut-swap"), Phrase.of("heard.do-live"));
            return;
        }
        part.enter(RunPart.Step.SWAPPING);
        runs.keep(run);
        threads.execute(() -> back(run, part, cold));
    }

    private void back(CopyRun run, RunPart part, Cold cold) {
        try {
            restore.back(cold);
            if (cold.database().engine().replaces()) {
                cold.tell(node, "WARNING", "COPY_BACK", Map.of());
            } else {
                cold.tell(node, "INFO", "COPY_UNPACKED_BACK", Map.of());
            }
            part.done();
        } catch (Exception e) {
            fail(cold, part, e);
        }
        stepEnded(run);
    }

    /** After a restart what was dumped is sent; what was being dumped is dumped anew. */
    private void beginBackup(CopyRun run, RunPart part, Cold cold) throws IOException {
        CopyTask task = new CopyTask(node, places, run, part, cold);
        if (task.hasStandby() && task.dumped()) {
            start(Job.SEND, run, part);
        } else if (node.serves(cold.instance()) || run.servicesStopped()) {
            start(Job.BACKUP, run, part);
        } else {
            Optional<NodeName> active =
                    node.active(cold.instance()).filter(a -> !a.equals(node.node().name()));
            // While nobody serves this node may be about to.
            if (active.isPresent()) {
                part.stopped(
                        Phrase.of("heard.copy-serves-other", active.get(), cold.instance()),
                        Phrase.of("heard.do-none-here", active.get()));
            }
        }
    }

    private void start(Job job, CopyRun run, RunPart part) {
        part.enter(RunPart.Step.PREPARING);
        jobs.start(job, run, part);
    }

    /** Resolves the parameters of a job. */
    CopyTask task(String runId, String database) {
        CopyRun run = runs.run(runId).orElseThrow();
        RunPart part = run.part(database).orElseThrow();
        Cold cold =
                places.find(run.instance(), database)
                        .orElseThrow(() -> new IllegalStateException("no database " + database));
        return new CopyTask(node, places, run, part, cold);
    }

    /** Keeps how far a run is; the next part, or the run's end, does not wait for the beat. */
    void stepEnded(CopyRun run) {
        runs.note(run);
        threads.execute(this::goOn);
    }

    /** Starts the transfer, which follows the set while it is written. */
    void dumpStarted(CopyTask task) {
        runs.note(task.run());
        if (task.hasStandby()) {
            jobs.start(Job.SEND, task.run(), task.part());
        }
    }

    /** Records a failed step: its database is retried, stopped or failed. */
    void fail(Cold cold, RunPart part, Exception e) {
        RunFailure trouble = RunFailure.of(e);
        if (part.ended()) {
            // The other job of this part has told why.
            return;
        }
        if (part.stopping()) {
            part.stopped(Phrase.of("heard.copy-operator"), Phrase.of("heard.do-suits"));
            return;
        }
        if (ReceivedSets.cut(e)) {
            part.stopped(Phrase.of("heard.copy-incoming"), Phrase.of("heard.do-back"));
            return;
        }
        if (e instanceof BackupLockedException locked) {
            part.again(locked.failure());
            return;
        }
        if (sending.passes(e)) {
            part.again(trouble);
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "copying " + cold + " failed", e);
        String code = RunFailure.code(part.step(), e);
        part.failed(trouble.what(), trouble.next());
        Map<String, String> details = Map.of("set", part.set().orElse("-"), "why", trouble.what());
        // A copy that is tried again by itself and fails as before is told once.
        if (!details.equals(told.put(cold.toString(), details))) {
            cold.tell(node, "ALARM", code, details);
        }
    }

    /** Room that is not made now is made with the next set: no copy fails for it. */
    void tidy(Cold cold, SetFolder folder) {
        try {
            backup.tidy(cold, folder);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "old sets of " + cold + " could not go", e);
        }
    }

    /** Makes a step that runs end soon. */
    void interrupt(String runId, String database) {
        runs.run(runId).flatMap(r -> r.part(database)).ifPresent(RunPart::stop);
    }

    /** Ends a run by an operator's word. */
    void stop(CopyRun run) {
        for (RunPart part : run.parts()) {
            part.stop();
            for (Job job : Job.values()) {
                jobs.stop(job, run, part);
            }
            if (part.step() == RunPart.Step.WAITING) {
                part.stopped(Phrase.of("heard.copy-operator"), Phrase.of("heard.do-suits"));
            }
        }
        threads.execute(this::goOn);
    }

    /** As {@link #stop}, from a thread that is not the container's. */
    void stopSoon(CopyRun run) {
        threads.execute(() -> stop(run));
    }

    BackupWork backup() {
        return backup;
    }

    RestoreWork restore() {
        return restore;
    }

    Sending sending() {
        return sending;
    }

    Runs runs() {
        return runs;
    }

    /** Returns whether a run of an instance is under way that an operator or the schedule began. */
    boolean busy(InstanceName instance) {
        return runs.of(instance).stream()
                .anyMatch(r -> !r.ended() && !r.request().by().equals(ReceivedSets.ARRIVED));
    }
}
