package io.understudy.node.service;

import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.ContainerRuntime;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.lease.Epoch;
import io.understudy.core.service.ServiceEnd;
import io.understudy.core.timing.Timers;
import io.understudy.host.process.Child;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.ControlGroup;
import io.understudy.node.container.ContainerEngine;
import io.understudy.node.container.ContainerInspector;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProcessId;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A container of Podman or Docker. The engine's client runs in the foreground, in one control group
 * with the container, which the guard knows before the start. Only a start needs the engine to
 * answer: the container is watched, stopped and killed through the kernel.
 */
final class ContainerBody implements ServiceBody {

    private static final System.Logger LOG = System.getLogger(ContainerBody.class.getName());

    private static final Duration ENGINE_LIMIT = Duration.ofSeconds(15);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(1);

    /** For the client to log the last output and remove the container. */
    private static final Duration CLEANUP_LIMIT = Duration.ofSeconds(1);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration SETTLE = Duration.ofMillis(100);
    private static final int MAX_SLICE_NAME = 200;

    /** The container's main process. */
    private record Main(ProcessId process, String stopSignal) {}

    private final ServiceConfiguration service;
    private final ContainerConfiguration container;
    private final ServiceCommands commands;
    private final Timers timers;
    private final ControlGroup usualGroup;
    private final ContainerEngine engine;
    private final ContainerLaunch launch;
    private volatile Optional<ControlGroup> group = Optional.empty();
    private volatile Optional<Child> client = Optional.empty();
    private volatile Optional<Main> main = Optional.empty();
    private volatile Runnable told = () -> {};

    /**
     * @param usualGroup outside the node's own, which has processes and so cannot pass controllers
     *     such as {@code memory} on to a container
     */
    ContainerBody(
            ServiceConfiguration service,
            ServiceCommands commands,
            Timers timers,
            ControlGroup usualGroup) {
        this.service = service;
        this.container = service.container().orElseThrow();
        this.commands = commands;
        this.timers = timers;
        this.usualGroup = usualGroup;
        this.engine =
                new ContainerEngine(
                        container.runtime(),
                        (command, limit) ->
                                commands.children()
                                        .run(
                                                commands.instance(),
                                                engineKey(),
                                                ChildKind.BOUND,
                                                command,
                                                limit),
                        ENGINE_LIMIT);
        String name =
                ContainerEngine.containerName(commands.node(), commands.instance(), service.name());
        this.launch =
                new ContainerLaunch(
                        container,
                        name,
                        commands.data().toAbsolutePath().resolve("run").resolve(name));
    }

    private String engineKey() {
        return "engine." + service.name();
    }

    @Override
    public void start(Epoch asOf) throws IOException, InterruptedException {
        end();
        ContainerInspector.requireHost(container);
        boolean slice = container.runtime() == ContainerRuntime.DOCKER && engine.usesSystemd();
        ControlGroup held = slice ? slice() : usualGroup;
        group = Optional.of(held);
        requireEmpty(held);
        held.make();
        commands.hold(held);
        removePrevious();
        Child started =
                commands.startEngine(
                        service,
                        launch.prepare(
                                held,
                                commands.environment(service, asOf),
                                commands.passwordFiles()));
        client = Optional.of(started);
        started.over().whenComplete((nothing, error) -> clientEnded(started, held));
        try {
            awaitContainer(started, held);
        } catch (IOException e) {
            kill();
            throw e;
        } finally {
            Files.deleteIfExists(launch.startToken());
            DurableFile.syncDirectory(launch.directory());
        }
    }

    /** Docker's systemd driver takes only a slice as the parent. A dash would nest it. */
    private ControlGroup slice() {
        String name = launch.name().replaceAll("\\W", "_");
        return new ControlGroup(
                ControlGroup.mount()
                        .orElseThrow()
                        .resolve(
                                "%s_%x.slice"
                                        .formatted(
                                                name.substring(
                                                        0, Math.min(name.length(), MAX_SLICE_NAME)),
                                                usualGroup.name().hashCode())));
    }

    /** Docker refuses while it is removing the killed container itself. */
    private void removePrevious() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timers.startLimit().toNanos();
        while (true) {
            try {
                engine.remove(launch.name());
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0 || !e.getMessage().contains("in progress")) {
                    throw e;
                }
                TimeUnit.NANOSECONDS.sleep(SETTLE.toNanos());
            }
        }
    }

    /** Returns when the container runs in {@code held}, or the client has ended. */
    private void awaitContainer(Child started, ControlGroup held)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timers.startLimit().toNanos();
        while (!started.awaitEnd(POLL)) {
            Optional<ContainerEngine.Container> found = engine.container(launch.name());
            Optional<ProcessId> process = found.flatMap(one -> ProcessId.of(one.pid()));
            if (process.isPresent()) {
                if (!held.processes().contains(process.get().pid()) && process.get().isAlive()) {
                    engine.remove(launch.name());
                    throw new PhrasedIOException(
                            "container.escaped", container.runtime().program(), held.directory());
                }
                main = Optional.of(new Main(process.get(), found.get().stopSignal()));
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new PhrasedIOException(
                        "container.engine-late",
                        container.runtime().program() + " run",
                        timers.startLimit().toSeconds());
            }
        }
    }

    /** A container outlives a client that was killed or has lost its daemon. */
    private void clientEnded(Child ended, ControlGroup held) {
        synchronized (this) {
            if (client.equals(Optional.of(ended))) {
                held.signal();
            }
        }
        told.run();
    }

    @Override
    public boolean tellEnd(Runnable listener) {
        told = listener;
        return true;
    }

    @Override
    public Optional<Phrase> ended() {
        Optional<Child> now = client;
        return now.isEmpty()
                ? Optional.of(Phrase.of("heard.process-gone"))
                : now.filter(Child::isOver).map(over -> ServiceEnd.said(over.exitStatus()));
    }

    /** The client does not notice the container's end while Docker's daemon hangs. */
    @Override
    public ProbeResult look(Epoch asOf, Duration limit) {
        if (processes().stream().anyMatch(ControlGroup::isFrozen)) {
            return ProbeResult.bad(
                    Phrase.of("container.paused", container.runtime().program(), launch.name()));
        }
        return processes().isEmpty()
                ? ProbeResult.bad(Phrase.of("service.processes-gone"))
                : ProbeResult.GOOD;
    }

    @Override
    public void stop(Epoch asOf, Duration limit) throws IOException, InterruptedException {
        Optional<Main> running = main.filter(one -> one.process().isAlive());
        if (running.isPresent() && !limit.isZero()) {
            askToStop(running.get(), limit);
        }
        end();
        try {
            launch.clear();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot delete " + launch.directory(), e);
        }
    }

    private void askToStop(Main running, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            running.process().signal(running.stopSignal());
        } catch (IOException e) {
            running.process().terminate();
        }
        while (running.process().isAlive() && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        Optional<Child> now = client;
        if (now.isPresent()) {
            now.get()
                    .awaitEnd(
                            Duration.ofNanos(
                                    Math.min(
                                            deadline - System.nanoTime(),
                                            CLEANUP_LIMIT.toNanos())));
        }
    }

    /** Kills all of it, and gives the control group up. */
    private void end() throws IOException, InterruptedException {
        kill();
        synchronized (this) {
            client = Optional.empty();
        }
        main = Optional.empty();
        if (group.isPresent()) {
            requireEmpty(group.get());
            commands.letGo(group.get());
            group = Optional.empty();
        }
    }

    private void requireEmpty(ControlGroup held) throws IOException, InterruptedException {
        if (!held.kill(KILL_LIMIT)) {
            throw new PhrasedIOException(
                    "service.processes-alive", held.processes(), service.name());
        }
        held.removeSubgroups();
    }

    @Override
    public void kill() throws InterruptedException {
        commands.children().endKept(commands.instance(), engineKey());
        group.ifPresent(ControlGroup::signal);
        Optional<Child> now = client;
        if (now.isPresent()) {
            now.get().kill();
        }
    }

    @Override
    public List<Long> processes() {
        return main.map(Main::process).filter(ProcessId::isAlive).map(ProcessId::pid).stream()
                .toList();
    }

    @Override
    public Duration settle() {
        return SETTLE;
    }
}
