package io.understudy.backup.cold;

import io.understudy.backup.run.Job;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.run.JobPlatform;
import io.understudy.backup.run.JobRunner;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.run.RunRepository;
import io.understudy.backup.set.SetFolder;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.JobHandle;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Queues the cold-standby runs of this node, starts one job for each of their databases, and
 * records how its steps end. The job XML decides which steps run.
 */
public final class RunScheduler {
    private static final System.Logger LOG = System.getLogger(RunScheduler.class.getName());

    /** A method of {@link ColdTask}. */
    public interface Step {
        void run(ColdTask task) throws Exception;
    }

    private final NodeAccess node;
    private final Places places;
    private final RunRepository runs;
    private final JobRunner jobs;
    private final BackupWork backup;
    private final RestoreWork restore;
    private final Sending sending;
    private final Map<String, Map<String, ?>> told = new ConcurrentHashMap<>();

    RunScheduler(
            NodeAccess node,
            Places places,
            RunRepository runs,
            JobPlatform jobs,
            BackupWork backup,
            RestoreWork restore,
            Sending sending) {
        this.node = node;
        this.places = places;
        this.runs = runs;
        this.jobs = new JobRunner(node, jobs, runs);
        this.backup = backup;
        this.restore = restore;
        this.sending = sending;
    }

    /** Stores a run and queues it. */
    void begin(Run run) throws IOException {
        runs.keep(run);
        jobs.platform().threads().execute(this::goOn);
    }

    /**
     * Begins the parts whose turn it is, and ends runs whose parts have. To be called every second.
     */
    synchronized void goOn() {
        for (Run run : runs.all()) {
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
    private boolean mayBegin(Run run, RunPart part) {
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
        return !atWork && busy < most && !jobs.isRunning(run, part);
    }

    /** Room that is not made now is made with the next set: no copy fails for it. */
    void tidy(Cold cold, SetFolder folder) {
        try {
            backup.tidy(cold, folder);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "old sets of " + cold + " could not go", e);
        }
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

    RunRepository runs() {
        return runs;
    }

    /** Returns whether a run of an instance is under way that an operator or the schedule began. */
    boolean busy(InstanceName instance) {
        return runs.of(instance).stream()
                .anyMatch(r -> !r.ended() && !r.request().by().equals(Run.ARRIVED));
    }

    /**
     * Retries a part whose jobs have ended without a result, as when the runtime cannot create a
     * step.
     */
    void lookAfterJobs() {
        jobs.cleanUp(
                (run, part) ->
                        part.again(
                                new Failure(
                                        Phrase.of("heard.copy-batch"),
                                        Phrase.of("heard.do-itself"))));
    }

    private void begin(Run run, RunPart part) {
        Optional<Cold> cold = places.find(run.instance(), part.database());
        if (cold.isEmpty()) {
            part.stopped(Phrase.of("heard.copy-unnamed"), Phrase.of("heard.do-nothing"));
            return;
        }
        Job job =
                switch (run.request().kind()) {
                    case BACKUP -> Job.BACKUP;
                    case RESTORE -> Job.RESTORE;
                    case DRILL -> Job.VERIFY;
                    case BACK -> Job.ROLLBACK;
                };
        try {
            if (job != Job.BACKUP || hasSource(task(run.key(part)))) {
                part.enter(RunPart.Step.PREPARING);
                launch(job, run, part);
            }
        } catch (IOException | RuntimeException e) {
            fail(cold.get(), part, e);
        }
        runs.note(run);
    }

    /** A backup waits while no node is active, and ends if the other one is. */
    private boolean hasSource(ColdTask task) throws IOException {
        InstanceName instance = task.run().instance();
        if (node.serves(instance) || task.run().servicesStopped() || task.dumped()) {
            return true;
        }
        node.active(instance)
                .filter(active -> !active.equals(node.node().name()))
                .ifPresent(
                        active ->
                                task.part()
                                        .stopped(
                                                Phrase.of(
                                                        "heard.copy-serves-other",
                                                        active,
                                                        instance),
                                                Phrase.of("heard.do-none-here", active)));
        return false;
    }

    void launch(Job job, Run run, RunPart part) {
        jobs.start(job, run, part);
    }

    /** Resolves the parameters of a job. */
    public ColdTask task(JobKey key) {
        Run run = runs.run(key.run()).orElseThrow();
        Cold cold =
                places.find(run.instance(), key.database())
                        .orElseThrow(
                                () -> new IllegalStateException("no database " + key.database()));
        return new ColdTask(this, node, places, run, run.part(key.database()).orElseThrow(), cold);
    }

    /**
     * Runs a step on the calling thread, publishes its progress and records its failure.
     *
     * @param kind under which name the cluster lists it
     * @param exclusive whether it must wait while another node runs it for the same database
     */
    public void execute(ColdTask task, String kind, boolean exclusive, Step step) throws Exception {
        if (task.part().ended()) {
            return;
        }
        String subject = task.run().instance() + "/" + task.part().database();
        try {
            JobHandle entry =
                    exclusive
                            ? jobs.tryLock(kind, subject, task.part())
                                    .orElseThrow(() -> new BackupLockedException(subject))
                            : jobs.track(kind, subject, task.part());
            try (entry) {
                step.run(task);
            }
        } catch (Exception e) {
            fail(task.cold(), task.part(), e);
            throw e;
        } finally {
            runs.note(task.run());
            jobs.platform().threads().execute(this::goOn);
        }
    }

    /** Records a failed step: its database is retried, stopped or failed. */
    void fail(Cold cold, RunPart part, Exception e) {
        Failure failure = Failure.of(e);
        if (part.ended()) {
            // The other job of this part has reported the cause.
            return;
        }
        if (part.stopping()) {
            stopped(part);
        } else if (ReceivedSets.cut(e)) {
            part.stopped(Phrase.of("heard.copy-incoming"), Phrase.of("heard.do-back"));
        } else if (e instanceof BackupLockedException || sending.passes(e)) {
            part.again(failure);
        } else {
            LOG.log(System.Logger.Level.WARNING, "copying " + cold + " failed", e);
            String code =
                    part.step() == RunPart.Step.DRILLING
                            ? "COPY_DRILL_FAILED"
                            : e instanceof BackupRefusedException ? "COPY_REFUSED" : "COPY_FAILED";
            part.failureCode(code);
            part.failed(failure);
            Map<String, ?> details = Map.of("set", part.set().orElse("-"), "why", failure.cause());
            // A backup that is retried and fails as before is reported once.
            if (!details.equals(told.put(cold.toString(), details))) {
                cold.tell(node, "ALARM", code, details);
            }
        }
    }

    private static void stopped(RunPart part) {
        part.stopped(Phrase.of("heard.copy-operator"), Phrase.of("heard.do-suits"));
    }

    /** Makes a running step end soon. */
    public void interrupt(JobKey key) {
        runs.run(key.run()).flatMap(run -> run.part(key.database())).ifPresent(RunPart::stop);
    }

    /** Cancels a run. */
    void stop(Run run) {
        for (RunPart part : run.parts()) {
            jobs.stop(run, part);
            if (part.step() == RunPart.Step.WAITING) {
                stopped(part);
            }
        }
        jobs.platform().threads().execute(this::goOn);
    }

    /** As {@link #stop}, without waiting for the batch runtime. */
    void stopSoon(Run run) {
        jobs.platform().threads().execute(() -> stop(run));
    }
}
