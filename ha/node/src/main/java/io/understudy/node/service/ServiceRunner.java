package io.understudy.node.service;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.host.process.StopMode;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Runs the services of one instance on this node: starts them in order, watches and restarts them,
 * stops them in reverse order. It owns no thread: the timer and the workers are shared by all
 * instances. No method blocks, except {@link #stopAll} with {@link StopMode#KILL}, which takes
 * milliseconds. Safe for use by several threads.
 */
public final class ServiceRunner implements AutoCloseable {

    /** How often services are looked at that do not tell of their end, or are not all well. */
    public static final Duration TICK = Duration.ofMillis(50);

    private final InstanceName instance;
    private final ServiceSet services;
    private final ServiceWork work;
    private final Ticks ticks;
    private final Ticks.Look look = this::tick;
    private boolean endsAreTold;
    private final LongSupplier nanos;
    private final Consumer<ServiceFacts> changes;
    private final Object lock = new Object();

    private final List<Phrase> killed = new CopyOnWriteArrayList<>();

    private boolean wanted;
    private boolean frozen;
    private boolean closed;
    private Epoch epoch = Epoch.NONE;
    private CompletableFuture<Void> starting = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> stopping = CompletableFuture.completedFuture(null);

    /**
     * Does nothing yet.
     *
     * @param ticks one beat for all instances; what is done with it here never blocks
     * @param workers a bounded pool for all instances; its tasks here block, each within a limit
     * @param changes hears every change of condition, in their order; {@code FAILED} of a critical
     *     service is the wish to move the instance. Called while the runner is locked: must neither
     *     block nor call the runner back
     */
    public ServiceRunner(
            InstanceConfiguration instance,
            Timers timers,
            ServiceBodies bodies,
            Ticks ticks,
            Executor workers,
            LongSupplier nanos,
            Consumer<ServiceFacts> changes) {
        this.instance = instance.name();
        this.services = new ServiceSet(bodies, timers);
        this.ticks = ticks;
        this.work = new ServiceWork(this, instance.name(), workers, bodies, nanos);
        this.nanos = nanos;
        this.changes = changes;
        configure(instance, timers);
    }

    /**
     * Looks after the services as configured from now on, without interrupting any that stays: what
     * only another start can change of it holds from its next start on, and {@link #waiting} names
     * it until then. Where services are to run, one that is new is started, and one that is no
     * longer there is ended before that.
     */
    public void configure(InstanceConfiguration newer, Timers newTimers) {
        synchronized (lock) {
            List<SupervisedService> former =
                    services.configure(newer.services(), newTimers, nanos.getAsLong());
            endsAreTold = services.tellEnds(() -> ticks.soon(look));
            for (SupervisedService service : wanted ? former : List.<SupervisedService>of()) {
                stopAlone(service, SupervisedService::stopped);
            }
            advance();
            ticks.soon(look);
        }
    }

    /** Returns the names of services that run as they were configured when they were started. */
    public List<String> waiting() {
        synchronized (lock) {
            return services.waiting();
        }
    }

    /**
     * Starts all services in order; each waits until those it comes after work. Idempotent:
     * services that run already go on running, also when {@code asOf} is newer; a critical one that
     * has failed is tried anew. A stop in progress is finished first.
     *
     * @param asOf the tenure for which they are started; an older one than before is refused
     * @return completes when all work; fails when a critical one has failed, the start was refused,
     *     or the services were stopped meanwhile
     */
    public CompletionStage<Void> startAll(Epoch asOf) {
        synchronized (lock) {
            if (closed || asOf.isBefore(epoch)) {
                Phrase why =
                        closed
                                ? Phrase.of("service.node-stopping")
                                : Phrase.of("service.newer-epoch", epoch);
                return CompletableFuture.failedFuture(
                        new IllegalStateException(
                                "services of instance %s are not started for epoch %s: %s"
                                        .formatted(instance, asOf, why)));
            }
            epoch = asOf;
            if (!wanted) {
                wanted = true;
                starting = new CompletableFuture<>();
                CompletableFuture<Void> begun = starting;
                stopping.whenComplete((done, problem) -> begin(begun));
            } else if (frozen) {
                frozen = false;
                advance();
                ticks.soon(look);
            } else if (starting.isDone()
                    && services.present().stream()
                            .anyMatch(SupervisedService::hasFailedCritically)) {
                services.present().forEach(SupervisedService::again);
                starting = new CompletableFuture<>();
                advance();
                ticks.soon(look);
            }
            return starting.minimalCompletionStage();
        }
    }

    /**
     * Stops all services. Idempotent; a {@link StopMode#KILL} overtakes an orderly stop in
     * progress.
     *
     * @return completes when no process of theirs runs; fails if one could not be ended; what
     *     depends on it must not block
     */
    public CompletionStage<Void> stopAll(StopMode mode) {
        boolean already;
        CompletableFuture<Void> cut;
        CompletableFuture<Void> done;
        CompletableFuture<Void> launched;
        List<SupervisedService> all;
        synchronized (lock) {
            already = !stopping.isDone();
            if (!already) {
                stopping = new CompletableFuture<>();
                killed.clear();
            }
            wanted = false;
            frozen = false;
            ticks.end(look);
            cut = starting;
            done = stopping;
            all = services.all();
            launched =
                    CompletableFuture.allOf(
                            all.stream()
                                    .map(SupervisedService::quiesce)
                                    .toArray(CompletableFuture[]::new));
        }
        cut.completeExceptionally(
                new IllegalStateException("services of instance " + instance + " are stopped"));
        if (mode == StopMode.KILL) {
            ServiceWork.kill(all);
        }
        if (!already) {
            Duration limit = mode == StopMode.KILL ? Duration.ZERO : services.timers().stopLimit();
            launched.whenComplete((begun, problem) -> work.endSoon(all, done, limit));
        }
        return done.minimalCompletionStage();
    }

    /**
     * Stops probing and restarting, because the guard freezes the services; until {@link #startAll}
     * or {@link #stopAll}.
     *
     * @return false if they must be killed instead
     */
    public boolean freeze() throws InterruptedException {
        synchronized (lock) {
            frozen = true;
            for (SupervisedService service : services.all()) {
                if (!service.canFreeze()) {
                    return false;
                }
                service.frozen();
            }
            return wanted;
        }
    }

    /** The services run again; {@link #startAll} completes when they have passed their probes. */
    public void thawed() {
        synchronized (lock) {
            services.all().forEach(service -> service.thawed(nanos.getAsLong()));
            if (starting.isDone()) {
                starting = new CompletableFuture<>();
            }
        }
    }

    /** While {@code hold}, what runs is watched and not restarted: somebody works on it. */
    public void handsOff(boolean hold) {
        synchronized (lock) {
            services.handsOff(hold);
        }
        ticks.soon(look);
    }

    /**
     * Takes the other node's report. A service that fails here as it did there leaves the instance
     * where its other services work.
     */
    public void setPeerServices(boolean peerFailed, List<ClusterView.Service> reported) {
        if (!peerFailed) {
            return;
        }
        synchronized (lock) {
            for (ClusterView.Service one : reported) {
                if (one.lastEnding() != null) {
                    services.named(one.name())
                            .ifPresent(
                                    own ->
                                            own.failedOnPeer(
                                                    one.lastEnding(),
                                                    nanos.getAsLong(),
                                                    () -> othersWork(own)));
                }
            }
        }
    }

    private boolean othersWork(SupervisedService failed) {
        return services.present().stream()
                .anyMatch(
                        one ->
                                !one.equals(failed)
                                        && one.isCritical()
                                        && one.versions().kind().isStarted()
                                        && one.condition() == ServiceCondition.RUNNING);
    }

    /** Returns the time that the working units claim for an orderly stop, in all. */
    public Duration ownStopLimits() {
        return services.all().stream()
                .map(SupervisedService::ownStopLimit)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns how long systemd has taken for the last start of each unit, in all. */
    public Duration unitStartTime() {
        synchronized (lock) {
            return services.present().stream()
                    .map(one -> one.unitStartTime(nanos.getAsLong()))
                    .reduce(Duration.ZERO, Duration::plus);
        }
    }

    void killed(Phrase why) {
        killed.add(why);
    }

    /** Names the working units that the last {@link #stopAll} had to kill. */
    public Optional<Phrase> killedAtStop() {
        return Phrase.list(List.copyOf(killed));
    }

    /**
     * Returns the services that are not critical, and that somebody keeps stopped through systemd.
     */
    public List<String> stoppedOutside(Duration least) {
        synchronized (lock) {
            return services.present().stream()
                    .filter(
                            one ->
                                    !one.isCritical()
                                            && one.isStoppedOutside(nanos.getAsLong(), least))
                    .map(SupervisedService::name)
                    .toList();
        }
    }

    /** Returns what is known of each service, in order. */
    public List<ServiceFacts> facts() {
        synchronized (lock) {
            return services.facts(nanos.getAsLong());
        }
    }

    /** Returns the services; for questions that need no lock. */
    List<SupervisedService> supervised() {
        return services.all();
    }

    /** Returns the configuration of the service named {@code name}. */
    public Optional<ServiceConfiguration> service(String name) {
        return services.named(name).map(SupervisedService::configuration);
    }

    /**
     * Starts a service by hand; its condition tells how it gets on. Returns false if the services
     * are not to run here, or there is none of that name.
     */
    public boolean startByHand(String name) {
        synchronized (lock) {
            if (!wanted || services.named(name).isEmpty()) {
                return false;
            }
            changed(services.named(name).get(), SupervisedService::startByHand);
            advance();
            ticks.soon(look);
            return true;
        }
    }

    /**
     * Stops one service by hand, until it is started by hand or with its instance.
     *
     * @return completes when nothing of it runs; fails if it could not be stopped
     */
    public CompletionStage<Void> stopByHand(String name) {
        return endByHand(name, SupervisedService::stoppedByHand);
    }

    /**
     * Stops one service by hand and starts it again, as it is configured now; that is no failure.
     * Its condition tells how it gets on.
     *
     * @return completes when nothing of the former run is left; fails if it could not be stopped
     */
    public CompletionStage<Void> restartByHand(String name) {
        return endByHand(name, SupervisedService::stoppedForRestart);
    }

    private CompletionStage<Void> endByHand(String name, Consumer<SupervisedService> ended) {
        synchronized (lock) {
            if (!wanted || services.named(name).isEmpty()) {
                return CompletableFuture.failedFuture(
                        new IllegalStateException(
                                "service '" + name + "' is not to run here at present"));
            }
            return stopAlone(services.named(name).get(), ended).minimalCompletionStage();
        }
    }

    private CompletableFuture<Void> stopAlone(
            SupervisedService service, Consumer<SupervisedService> ended) {
        CompletableFuture<Void> begun = service.beginManualStop();
        CompletableFuture<Void> done =
                work.endAlone(service, begun, services.timers().stopLimit(), ended);
        ticks.soon(look);
        return done;
    }

    /** Kills what runs and refuses further starts. */
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
        }
        stopAll(StopMode.KILL);
    }

    private void begin(CompletableFuture<Void> begun) {
        synchronized (lock) {
            if (!wanted || starting != begun) {
                return;
            }
            try {
                ticks.begin(look);
            } catch (RejectedExecutionException e) {
                begun.completeExceptionally(e);
            }
        }
    }

    private long tick() {
        synchronized (lock) {
            long rest = services.settledFor(nanos.getAsLong());
            if (rest <= 0 || !starting.isDone()) {
                advance();
            }
            return endsAreTold ? rest : 0;
        }
    }

    private void advance() {
        if (!wanted || frozen) {
            return;
        }
        boolean room = !services.makesRoom();
        Set<String> waiting = new HashSet<>();
        boolean excused =
                services.present().stream().anyMatch(one -> one.excusesOthers(nanos.getAsLong()));
        for (SupervisedService service : services.present()) {
            service.excuse(excused);
            ServiceCondition before = service.condition();
            boolean mayStart =
                    room && services.after(service).stream().noneMatch(waiting::contains);
            SupervisedService.Step step = service.next(nanos.getAsLong(), mayStart);
            report(service, before);
            if (step != SupervisedService.Step.NOTHING) {
                work.begin(service, step, epoch);
            }
            if (!mayStart || !service.letsOthersStart()) {
                waiting.add(service.name());
            }
        }
        settleStart();
    }

    private void settleStart() {
        if (starting.isDone()) {
            return;
        }
        Optional<SupervisedService> failed =
                services.present().stream()
                        .filter(SupervisedService::hasFailedCritically)
                        .findFirst();
        if (failed.isPresent()) {
            starting.completeExceptionally(
                    new PhrasedIOException(
                            failed.get()
                                    .facts(nanos.getAsLong())
                                    .problem()
                                    .orElse(Phrase.of("service.one-failed"))));
        } else if (services.present().stream().allMatch(SupervisedService::letsOthersStart)) {
            starting.complete(null);
        }
    }

    private void report(SupervisedService service, ServiceCondition before) {
        if (service.condition() != before) {
            changes.accept(service.facts(nanos.getAsLong()));
        }
    }

    /**
     * Applies a worker's result.
     *
     * @param change gets the monotonic clock
     * @return false if the step was voided meanwhile: then nothing is changed
     */
    boolean after(SupervisedService service, long ticket, LongConsumer change) {
        synchronized (lock) {
            if (ticket != service.ticket()) {
                return false;
            }
            ServiceCondition before = service.condition();
            change.accept(nanos.getAsLong());
            report(service, before);
            advance();
            ticks.soon(look, service.startsIn(nanos.getAsLong()));
            return true;
        }
    }

    Epoch epochNow() {
        synchronized (lock) {
            return epoch;
        }
    }

    /** Changes a service's state and reports it. */
    void changed(SupervisedService service, Consumer<SupervisedService> change) {
        synchronized (lock) {
            ServiceCondition before = service.condition();
            change.accept(service);
            report(service, before);
        }
    }
}
