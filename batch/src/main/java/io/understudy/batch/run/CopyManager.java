package io.understudy.batch.run;

import io.understudy.batch.control.CopyControl;
import io.understudy.batch.control.CopyRequest;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.PreflightView;
import io.understudy.ejb.RunningNode;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Local;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The cold copies of this node: begins with the application and ends with it, looks at the clock
 * every second once an instance has cold databases, and is what the faces ask.
 */
@Singleton
@Startup
@DependsOn("RecoveryManager")
@Local(CopyControl.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class CopyManager implements CopyControl {

    private static final System.Logger LOG = System.getLogger(CopyManager.class.getName());

    /** Beats between two looks at jobs, and at the sets on disk, which takes longer. */
    private static final int JOBS_EVERY = 5;

    private static final int SETS_EVERY = 15;

    @EJB private RunningNode source;

    @Inject private CopyRuntime runtime;

    /** The container's threads: the batch runtime can be called on them. */
    @Resource private ManagedScheduledExecutorService threads;

    @Resource private ContextService contexts;

    private Executor executor;

    /** A preflight takes minutes, and the container has one thread for all that is begun there. */
    private final ExecutorService preflights = Threads.blocking("understudy-preflight", 1);

    private ScheduledFuture<?> beat;
    private boolean ended;
    private volatile CopyParts parts;
    private String trouble = "";
    private int beats;

    /** Waits for an instance with cold databases, if there is a node. */
    @PostConstruct
    void start() {
        // Jobs find their steps only in the application's own context, which threads of the
        // transfer and of the configuration do not have to hand on.
        Executor inContext =
                contexts.createContextualProxy((Executor) Runnable::run, Executor.class);
        executor = task -> threads.execute(() -> inContext.execute(task));
        source.access()
                .ifPresent(
                        node -> {
                            node.whenConfigured(() -> configured(node));
                            beginBeat(node);
                        });
    }

    private void configured(NodeAccess node) {
        CopyParts present = parts;
        if (present != null) {
            present.rounds().configured();
        }
        try {
            executor.execute(() -> beginBeat(node));
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "configured while the application ends", e);
        }
    }

    /** A node without cold databases does not wake for them. */
    private synchronized void beginBeat(NodeAccess node) {
        if (beat == null && !ended && needed(node)) {
            beat = threads.scheduleWithFixedDelay(() -> look(node), 2, 1, TimeUnit.SECONDS);
        }
    }

    /** Ends what is under way; it goes on when the node is back. */
    @PreDestroy
    void end() {
        endBeat();
        preflights.shutdownNow();
        runtime.close();
        CopyParts present = parts;
        if (present != null) {
            present.close();
        }
    }

    private synchronized void endBeat() {
        ended = true;
        if (beat != null) {
            beat.cancel(false);
        }
    }

    private void look(NodeAccess node) {
        try {
            if (parts == null && !open(node)) {
                return;
            }
            CopyParts present = parts;
            present.rounds().look();
            present.copying().goOn();
            if (beats % JOBS_EVERY == 0) {
                present.copying().lookAfterJobs();
            }
            if (beats % SETS_EVERY == 0) {
                present.arrivals().look();
                compare(node, present);
            }
            beats++;
        } catch (RuntimeException e) {
            // The executor would not call again.
            LOG.log(System.Logger.Level.ERROR, "the periodic backup check failed", e);
        }
    }

    /** The node that serves compares the two every day. */
    private void compare(NodeAccess node, CopyParts present) {
        for (InstanceConfiguration instance : present.places().instances()) {
            if (present.preflightSchedule()
                    .claimRun(instance.name(), node.serves(instance.name()))) {
                preflights.execute(() -> present.comparisons().look(instance));
            }
        }
    }

    private static boolean needed(NodeAccess node) {
        return node.groups().stream()
                .flatMap(g -> g.instances().stream())
                .anyMatch(i -> i.copies().isPresent() && i.concerns(node.node().name()));
    }

    private synchronized boolean open(NodeAccess node) {
        if (parts != null) {
            return true;
        }
        if (ended || !needed(node)) {
            return false;
        }
        try {
            CopyParts made = CopyParts.open(node, executor);
            runtime.open(made.copying());
            parts = made;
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

    private CopyParts present() throws RefusedException {
        if (parts == null) {
            // Who asks as soon as the configuration is in force does not have to wait for a beat.
            source.access().ifPresent(this::open);
        }
        CopyParts present = parts;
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

    private static InstanceConfiguration cold(CopyParts present, InstanceName instance)
            throws RefusedException {
        Phrase unknown = Phrase.of("not-copied-here", instance);
        return present.places()
                .instance(instance)
                .orElseThrow(() -> new RefusedException(ErrorCode.UNKNOWN_INSTANCE, unknown));
    }

    @Override
    public CopiesView copies(InstanceName instance) throws RefusedException {
        CopyParts present = present();
        return new Overview(source.access().orElseThrow(), present).of(cold(present, instance));
    }

    @Override
    public CopyRunView begin(CopyRequest request) throws RefusedException {
        CopyParts present = present();
        InstanceConfiguration instance = cold(present, request.instance());
        CopyRun run =
                new RunRequests(source.access().orElseThrow(), present).accept(instance, request);
        try {
            present.copying().begin(run);
            asked(request.instance(), request.kind().name(), request.by(), run);
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.INTERNAL_ERROR,
                    Phrase.of("run-cannot-be-written", e.getMessage()),
                    Phrase.of("look-at-data-directorys"));
        }
        return run.view();
    }

    /** Whatever an operator does stands in the event log. */
    private void asked(InstanceName instance, String operation, String by, CopyRun run) {
        String databases =
                run.parts().stream().map(RunPart::database).collect(Collectors.joining(" "));
        Map<String, String> details =
                Map.of("by", by, "operation", operation, "comment", databases);
        NodeAccess node = source.access().orElseThrow();
        node.tell(Optional.of(instance), "INFO", "OPERATOR_REQUEST", details);
    }

    private CopyRun known(InstanceName instance, String id) throws RefusedException {
        Phrase unknown = Phrase.of("no-run-of", id, instance);
        return present()
                .copying()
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
        CopyRun run = known(instance, id);
        if (run.ended()) {
            throw new RefusedException(ErrorCode.ALREADY_THERE, Phrase.of("run-has-ended", id));
        }
        present().copying().stop(run);
        asked(instance, "STOP_RUN", by, run);
        return run.view();
    }

    @Override
    public List<CopySetView> sets(InstanceName instance) throws RefusedException {
        CopyParts present = present();
        cold(present, instance);
        return present.views().sets(instance);
    }

    @Override
    public CopyHistoryView history(InstanceName instance) throws RefusedException {
        CopyParts present = present();
        return present.memory().of(cold(present, instance));
    }

    @Override
    public PreflightView preflight(InstanceName instance, boolean anew) throws RefusedException {
        CopyParts present = present();
        InstanceConfiguration cold = cold(present, instance);
        Optional<PreflightView> known = present.comparisons().of(instance);
        return anew
                ? present.comparisons().look(cold)
                : known.orElse(new PreflightView(instance.value(), null, false, List.of()));
    }
}
