package io.understudy.node.service;

import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.host.load.HostLoad;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Starts services, looks at them and ends them: what blocks, on workers. The runner settles what
 * came of it.
 */
record ServiceWork(
        ServiceRunner runner,
        InstanceName instance,
        Executor workers,
        ServiceBodies bodies,
        LongSupplier nanos) {

    private static final System.Logger LOG = System.getLogger(ServiceWork.class.getName());

    /** Begins a step that {@link SupervisedService#next} gave out; never blocks. */
    void begin(SupervisedService service, SupervisedService.Step step, Epoch asOf) {
        long ticket = service.ticket();
        try {
            workers.execute(
                    step == SupervisedService.Step.LAUNCH
                            ? () -> launch(service, ticket, asOf)
                            : () -> probe(service, ticket, asOf));
        } catch (RejectedExecutionException full) {
            service.postponed();
        }
    }

    private void launch(SupervisedService service, long ticket, Epoch asOf) {
        CompletableFuture<Void> launching = service.launching();
        try {
            boolean outdated = service.versions().isOutdated();
            if (outdated) {
                // By its own means: another command, unit or agent would not end it.
                service.body().stop(asOf, Duration.ZERO);
            }
            if (!runner.after(service, ticket, now -> renewed(service, outdated))) {
                return;
            }
            service.body().start(asOf);
            if (!runner.after(service, ticket, service::launched)) {
                service.body().kill();
            }
        } catch (IOException | RuntimeException e) {
            Phrase why = Phrase.cause(e);
            runner.after(service, ticket, now -> service.launchFailed(why, now));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            runner.after(
                    service,
                    ticket,
                    now -> service.launchFailed(Phrase.of("service.start-interrupted"), now));
        } finally {
            launching.complete(null);
        }
    }

    private static void renewed(SupervisedService service, boolean outdated) {
        if (outdated) {
            service.versions().replaced();
        }
    }

    private void probe(SupervisedService service, long ticket, Epoch asOf) {
        try {
            ProbeResult result = look(service, asOf);
            runner.after(service, ticket, now -> service.probed(result, now));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            runner.after(service, ticket, now -> service.postponed());
        }
    }

    /** By the word of its kind, then by its probe; blocks within the limits of both. */
    private ProbeResult look(SupervisedService service, Epoch asOf) throws InterruptedException {
        ServiceConfiguration configuration = service.configuration();
        ServiceCommands commands = bodies.commands();
        Duration limit = HostLoad.THIS_HOST.extend(service.versions().timers().probeLimit());
        try {
            commands.rotateLog(configuration);
            ProbeResult own = service.body().look(asOf, limit);
            if (!own.good() || service.hasJustAnswered(nanos.getAsLong())) {
                return own;
            }
            ProbeResult configured =
                    configuration.probe() instanceof Probe.Jdbc query
                            ? bodies.jdbc().ask(query, limit)
                            : ServiceProber.ask(
                                    configuration.probe(),
                                    (command, most) ->
                                            commands.probe(configuration, command, asOf, most),
                                    limit);
            if (configured.good()) {
                service.answered(nanos.getAsLong());
                // The first result may carry a warning.
                return own;
            }
            ProbeResult cause = service.body().lookClosely(limit);
            return cause.good() ? configured : cause;
        } catch (RuntimeException e) {
            return ProbeResult.bad(Phrase.of("heard.probe-not-run", e));
        }
    }

    /** Sends SIGKILL to all; takes milliseconds. */
    static void kill(List<SupervisedService> services) {
        for (SupervisedService service : services) {
            try {
                service.body().kill();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Like {@link #endAll}, on a worker, unless that takes milliseconds only. */
    void endSoon(List<SupervisedService> services, CompletableFuture<Void> done, Duration limit) {
        boolean outside = services.stream().anyMatch(s -> s.versions().kind().isOutside());
        if (limit.isZero() && !outside) {
            endAll(services, done, limit);
            return;
        }
        try {
            workers.execute(() -> endAll(services, done, limit));
        } catch (RejectedExecutionException full) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "no worker is free to stop instance {0} in order; its services are killed",
                    instance);
            kill(services);
            endAll(services, done, Duration.ZERO);
        }
    }

    /**
     * Ends all in reverse order.
     *
     * @param done fails with the first that could not be ended, after all others were
     * @param limit for all together that have none of their own; zero: by force
     */
    void endAll(List<SupervisedService> services, CompletableFuture<Void> done, Duration limit) {
        Duration left = limit;
        Optional<Exception> first = Optional.empty();
        for (int i = services.size() - 1; i >= 0; i--) {
            Duration own = limit.isZero() ? Duration.ZERO : services.get(i).ownStopLimit();
            long began = nanos.getAsLong();
            try {
                end(services.get(i), own.compareTo(left) > 0 ? own : left);
            } catch (IOException | RuntimeException e) {
                first = first.isPresent() ? first : Optional.of(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                done.completeExceptionally(e);
                return;
            }
            if (own.isZero()) {
                left = Duration.ofNanos(Math.max(0, left.toNanos() - (nanos.getAsLong() - began)));
            }
        }
        first.ifPresentOrElse(done::completeExceptionally, () -> done.complete(null));
    }

    private void end(SupervisedService service, Duration limit)
            throws IOException, InterruptedException {
        boolean working = !service.ownStopLimit().isZero();
        try {
            service.body().stop(runner.epochNow(), limit);
            service.body().killedAtStop().filter(any -> working).ifPresent(runner::killed);
            runner.changed(service, SupervisedService::stopped);
        } catch (IOException e) {
            runner.changed(service, s -> s.notStopped(Phrase.cause(e)));
            throw e;
        }
    }

    /**
     * Ends one by itself, on a worker.
     *
     * @param begun completes when no start of it is in progress
     * @param ended what it is when nothing of it runs any more
     * @return completes when nothing of it runs; fails if it could not be ended
     */
    CompletableFuture<Void> endAlone(
            SupervisedService service,
            CompletableFuture<Void> begun,
            Duration limit,
            Consumer<SupervisedService> ended) {
        long ticket = service.ticket();
        // Unless its instance was stopped meanwhile.
        Consumer<Consumer<SupervisedService>> settle =
                change -> runner.after(service, ticket, now -> change.accept(service));
        CompletableFuture<Void> done = new CompletableFuture<>();
        Runnable end =
                () -> {
                    try {
                        Duration own = service.ownStopLimit();
                        service.body()
                                .stop(runner.epochNow(), own.compareTo(limit) > 0 ? own : limit);
                        settle.accept(ended);
                        done.complete(null);
                    } catch (IOException | RuntimeException e) {
                        settle.accept(s -> s.notStopped(Phrase.cause(e)));
                        done.completeExceptionally(e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        done.completeExceptionally(e);
                    }
                };
        begun.whenComplete(
                (launched, problem) -> {
                    try {
                        workers.execute(end);
                    } catch (RejectedExecutionException full) {
                        settle.accept(SupervisedService::postponed);
                        done.completeExceptionally(full);
                    }
                });
        return done;
    }
}
