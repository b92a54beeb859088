package io.understudy.backup.cold;

import io.understudy.backup.api.CopyControl;
import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.catalog.SetCatalog;
import io.understudy.backup.run.JobPlatform;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.SetFolder;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.PreflightView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.task.ScheduledTask;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cold-standby backups of one node. Nothing is opened until an instance has such databases. */
public final class ColdBackupService implements CopyControl, SetCatalog, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ColdBackupService.class.getName());

    /** Beats between two looks at jobs, and at the sets on disk, which takes longer. */
    private static final int JOBS_EVERY = 5;

    private static final int SETS_EVERY = 15;

    private final NodeAccess node;
    private final JobPlatform jobs;

    private boolean ended;
    private volatile ColdComponents parts;
    private String trouble = "";
    private int beats;

    public ColdBackupService(NodeAccess node, JobPlatform jobs) {
        this.node = node;
        this.jobs = jobs;
        node.tasks().register(this::tasks);
    }

    private List<ScheduledTask> tasks() {
        ColdComponents present = parts;
        return present == null
                ? List.of()
                : Stream.concat(
                                present.schedule().tasks().stream(),
                                present.comparisons().tasks(present.places().instances()).stream())
                        .toList();
    }

    /** Returns what runs the steps of the jobs. */
    public RunScheduler scheduler() {
        return Objects.requireNonNull(parts, "cold-standby backups are not running").scheduler();
    }

    /** Ends what is under way; it is resumed when the node is back. */
    @Override
    public synchronized void close() {
        ended = true;

        Optional.ofNullable(parts).ifPresent(ColdComponents::close);
        parts = null;
    }

    /** Does the periodic work; to be called every second while {@link #isNeeded}. */
    public void tick() {
        ColdComponents present = parts != null || open() ? parts : null;
        if (present == null) {
            return;
        }
        present.schedule().look();
        present.scheduler().goOn();
        if (beats % JOBS_EVERY == 0) {
            present.scheduler().lookAfterJobs();
        }
        if (beats % SETS_EVERY == 0) {
            present.arrivals().look();
        }
        beats++;
    }

    /**
     * Returns the current faults; throws if the backups cannot start or their state is unreadable.
     */
    public List<Fault> faults() throws IOException, RefusedException {
        return isNeeded() ? new ColdFaults(node, present()).find() : List.of();
    }

    /** Returns whether an instance of this node has cold databases. */
    public boolean isNeeded() {
        return node.groups().stream()
                .flatMap(g -> g.instances().stream())
                .anyMatch(i -> i.copies().isPresent() && i.concerns(node.node().name()));
    }

    private synchronized boolean open() {
        if (parts != null) {
            return true;
        }
        if (ended || !isNeeded()) {
            return false;
        }
        try {
            parts = ColdComponents.open(node, jobs);
            return true;
        } catch (IOException e) {
            if (!trouble.equals(e.getMessage())) {
                trouble = String.valueOf(e.getMessage());
                LOG.log(
                        System.Logger.Level.ERROR,
                        "cold-standby backups cannot start: " + trouble,
                        e);
            }
            return false;
        }
    }

    private ColdComponents present() throws RefusedException {
        if (parts == null) {
            // Who asks as soon as the configuration is in force does not have to wait for a beat.
            open();
        }
        ColdComponents present = parts;
        if (present == null) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    trouble.isEmpty()
                            ? Phrase.of("nothing-copied-here")
                            : Phrase.of("copies-cannot-begin", trouble),
                    trouble.isEmpty()
                            ? Phrase.of("write-cold-and-apply")
                            : Phrase.of("mend-tried-again"));
        }
        return present;
    }

    private static InstanceConfiguration cold(ColdComponents present, InstanceName instance)
            throws RefusedException {
        Phrase unknown = Phrase.of("not-copied-here", instance);
        return present.places()
                .instance(instance)
                .orElseThrow(() -> new RefusedException(ErrorCode.UNKNOWN_INSTANCE, unknown));
    }

    @Override
    public CopiesView copies(InstanceName instance) throws RefusedException {
        ColdComponents present = present();
        return new Overview(node, present).of(cold(present, instance));
    }

    @Override
    public CopyRunView begin(CopyRequest request) throws RefusedException {
        ColdComponents present = present();
        InstanceConfiguration instance = cold(present, request.instance());
        Run run = new RunRequests(node, present).accept(instance, request);
        try {
            present.scheduler().begin(run);
            asked(request.instance(), request.kind().name(), request.by(), run);
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.INTERNAL_ERROR,
                    Phrase.of("run-cannot-be-written", e),
                    Phrase.of("look-at-data-directorys"));
        }
        return run.view();
    }

    /** Whatever an operator does stands in the event log. */
    private void asked(InstanceName instance, String operation, String by, Run run) {
        String databases =
                run.parts().stream().map(RunPart::database).collect(Collectors.joining(" "));
        Map<String, String> details =
                Map.of("by", by, "operation", operation, "comment", databases);

        node.tell(Optional.of(instance), "INFO", "OPERATOR_REQUEST", details);
    }

    private Run known(InstanceName instance, String id) throws RefusedException {
        Phrase unknown = Phrase.of("no-run-of", id, instance);
        return present()
                .scheduler()
                .runs()
                .run(id)
                .filter(r -> r.instance().equals(instance))
                .orElseThrow(() -> new RefusedException(ErrorCode.UNKNOWN_OPERATION, unknown));
    }

    @Override
    public CopyRunView run(InstanceName instance, String id) throws RefusedException {
        return known(instance, id).view();
    }

    @Override
    public CopyRunView stop(InstanceName instance, String id, String by) throws RefusedException {
        Run run = known(instance, id);
        if (run.ended()) {
            throw new RefusedException(ErrorCode.ALREADY_THERE, Phrase.of("run-has-ended", id));
        }
        present().scheduler().stop(run);
        asked(instance, "STOP_RUN", by, run);
        return run.view();
    }

    @Override
    public List<CopySetView> sets(InstanceName instance) throws RefusedException {
        ColdComponents present = present();
        cold(present, instance);
        return present.views().sets(instance);
    }

    @Override
    public CopyHistoryView history(InstanceName instance) throws RefusedException {
        ColdComponents present = present();
        return present.memory().of(cold(present, instance));
    }

    @Override
    public PreflightView preflight(InstanceName instance, boolean anew) throws RefusedException {
        ColdComponents present = present();
        InstanceConfiguration cold = cold(present, instance);
        Optional<PreflightView> known = present.comparisons().of(instance);
        return anew
                ? present.comparisons().look(cold)
                : known.orElse(new PreflightView(instance.value(), null, false, List.of()));
    }

    @Override
    public List<StoredSet> setsOf(InstanceName instance, String database)
            throws IOException, RefusedException {
        ColdComponents present = present();
        CopyPlan plan = cold(present, instance).copies().orElseThrow();
        List<StoredSet> sets = new ArrayList<>();
        for (SetFolder folder :
                List.of(present.places().backups(plan), present.places().restores(plan))) {
            folder.sets(instance, database).forEach(set -> sets.add(new StoredSet(folder, set)));
        }
        return sets;
    }
}
