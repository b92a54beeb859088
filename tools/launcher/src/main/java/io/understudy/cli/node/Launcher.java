package io.understudy.cli.node;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.archive.ClassArchive;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cli.remote.StartCommand;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.votes.RenewalSender;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.host.address.HostAddresses;
import io.understudy.host.guard.BootClock;
import io.understudy.host.guard.Guard;
import io.understudy.host.guard.GuardSocket;
import io.understudy.host.guard.Registry;
import io.understudy.host.guard.SuspendMonitor;
import io.understudy.host.log.QueuedHandler;
import io.understudy.host.log.QueuedOutput;
import io.understudy.host.port.HostGate;
import io.understudy.host.port.HostPorts;
import io.understudy.host.port.PortGate;
import io.understudy.host.process.LeaseGate;
import io.understudy.host.systemd.OwnUnit;
import io.understudy.host.systemd.ServiceManager;
import io.understudy.host.systemd.SleepInhibitor;
import io.understudy.os.files.ReleaseCache;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import io.understudy.storage.postgresql.tools.HostPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a node or a witness in the foreground until a signal ends it: holds the data directory,
 * clears what an earlier run left, opens the guard, supervises the server process.
 */
final class Launcher {

    private static final System.Logger LOG = System.getLogger(Launcher.class.getName());
    private static final long CLEAR_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Duration POLITE = Duration.ofSeconds(15);

    private final Console console;
    private final QueuedOutput output;
    private final Distribution distribution;
    private final ResourceStack open = new ResourceStack();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean failed;

    /**
     * @param console where it tells how it goes
     * @param distribution what it runs
     */
    Launcher(Console console, Distribution distribution) {
        // A stalled journal or terminal must not delay a kill, a restart or a stop.
        QueuedHandler.install();
        this.output = new QueuedOutput(console.out());
        this.console =
                new Console(
                        output.stream(),
                        console.err(),
                        console.messages(),
                        console.environment(),
                        console.terminal());
        this.distribution = distribution;
    }

    /**
     * How a node is run.
     *
     * @param handOver whether a stop hands the instances to the peer
     * @param ofDemo whether a demo started it: it ends with the demo, which also says where it is
     * @param recover whether its data directory replaces one that is lost
     */
    record Manner(boolean handOver, boolean ofDemo, boolean recover) {}

    /**
     * Runs a node; returns the exit code when it has been stopped.
     *
     * @param payara the Payara Server to run it on, or null for the distribution's Payara Micro
     */
    int runNode(Path file, Path dataDirectory, Manner manner, Path payara) {
        NodeSetup setup = read(file, dataDirectory, false);
        try {
            DataDirectory data =
                    open.add(DataDirectory.open(setup.data(), setup.node().name(), console));
            Registry registry = clear(data, setup);
            Ports.check(setup.node(), console);
            checkPostgres(setup, console);
            Admittance.check(setup, manner.recover(), console);
            Archives archives = new Archives(distribution, setup.data());
            AppServer server =
                    payara == null
                            ? new PayaraMicro(setup, distribution, data, archives.server())
                            : PayaraServer.open(payara, setup, distribution, data, console);
            PortGate ports = HostPorts.open(setup.node().name().value(), System::nanoTime);
            BootClock bootClock = new BootClock();
            Guard guard = new Guard(System::nanoTime, bootClock::suspendedNanos, registry, ports);
            // Closed after the guard: a refused connection tells peers that nothing runs here.
            open.add(GuardPort.open(setup, guard));
            open.add(guard);
            open.add(new SuspendMonitor(guard, bootClock, sleepInhibitor(setup, manner)));
            GuardSocket socket =
                    open.add(
                            new GuardSocket(
                                    guard, data.run().resolve("guard.sock"), System::nanoTime));
            sendRenewals(setup, guard, socket);
            if (!manner.ofDemo()) {
                Endpoints.Entry entry = new Endpoints.Entry(setup.url(), data.tokenFile());
                open.add(Endpoints.of(console.environment()).announce(entry));
                StartCommand.remember(entry, console.environment());
            }
            NodeRole role = new NodeRole(setup, server, data, guard, manner.handOver(), console);
            List<ClassArchive> own = payara == null ? List.of(archives.server()) : List.of();
            open.add(archives.make(setup, data, guard::hasConnected, own));
            return supervise(role, manner, guard::hasConnected, guard::isEnforcing, setup);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "node.failed", setup.node().name(), e);
        } finally {
            closeAll();
        }
    }

    /** A demo leaves its laptop free to sleep. */
    private Consumer<Boolean> sleepInhibitor(NodeSetup setup, Manner manner) {
        if (manner.ofDemo()) {
            return serving -> {};
        }
        String why = console.messages().text("node.inhibits-sleep", setup.node().name());
        return new SleepInhibitor(why, console.environment(), System::nanoTime)::hold;
    }

    /** A node that ran without this port before an upgrade still starts. */
    private void sendRenewals(NodeSetup setup, Guard guard, GuardSocket socket) {
        RenewalSender.Source source =
                new RenewalSender.Source(guard::renewalDue, guard::nextRenewal, guard::renewed);
        try {
            socket.renewBy(
                    open.add(new RenewalSender(setup.node(), Secret.load(setup.secret()), source))
                            ::ordered);
        } catch (IOException e) {
            socket.cannotRenew(String.valueOf(e.getMessage()));
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} Until then, a pause of the server can cost its leases.",
                    e.getMessage());
        }
    }

    /** Runs a witness; returns the exit code when it has been stopped. */
    int runWitness(Path file, Path dataDirectory, Manner manner) {
        NodeSetup setup = read(file, dataDirectory, true);
        try {
            DataDirectory data =
                    open.add(DataDirectory.open(setup.data(), setup.node().name(), console));
            Registry registry = clear(data, setup);
            Ports.check(setup.node(), console);
            Admittance.check(setup, manner.recover(), console);
            Archives archives = new Archives(distribution, setup.data());
            ClassArchive own = archives.witness();
            WitnessRole role = new WitnessRole(setup, distribution, data, registry, own, console);
            BooleanSupplier ready = () -> Ports.answers(setup.node());
            open.add(archives.make(setup, data, ready, List.of(own)));
            return supervise(role, manner, ready, () -> true, setup);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "node.failed", setup.node().name(), e);
        } finally {
            closeAll();
        }
    }

    /**
     * Ends what an earlier run of a member left on this host: its processes and its addresses.
     *
     * @throws io.understudy.cli.Failure if the member runs: its data directory is held
     */
    int clear(Path file, Path dataDirectory) {
        NodeSetup setup = NodeSetup.read(file, dataDirectory, console);
        try {
            DataDirectory data =
                    open.add(DataDirectory.open(setup.data(), setup.node().name(), console));
            clear(data, setup);
            console.say("node.clear", setup.node().name());
            return ExitCode.DONE;
        } finally {
            closeAll();
        }
    }

    private NodeSetup read(Path file, Path dataDirectory, boolean witness) {
        NodeSetup setup = NodeSetup.read(file, dataDirectory, console);
        boolean isWitness = setup.node().role() == NodeConfiguration.Role.WITNESS;
        if (isWitness != witness) {
            throw console.failure(
                    ExitCode.FAILED, isWitness ? "node.is-witness" : "witness.is-node", file);
        }
        return setup;
    }

    private Registry clear(DataDirectory data, NodeSetup setup) {
        Registry registry = new Registry(data.run().resolve("processes"));
        try {
            int found = registry.clearRemnants(CLEAR_NANOS);
            HostAddresses.clear(registry.addressRemnants());
            HostGate.clear();
            LeaseGate.announce();
            HostPorts.clear(setup.node().name().value());
            if (found > 0) {
                console.say("node.cleared", found);
            }
            return registry;
        } catch (IllegalStateException e) {
            throw console.failure(ExitCode.FAILED, "node.remnants", e.getMessage());
        }
    }

    private int supervise(
            Supervisor.Role role,
            Manner manner,
            BooleanSupplier ready,
            BooleanSupplier going,
            NodeSetup setup)
            throws IOException {
        Supervisor supervisor =
                new Supervisor(
                        role,
                        () ->
                                ReleaseCache.ofThisProcess(console.environment())
                                        .filter(ReleaseCache::isOnTrial)
                                        .isPresent());
        ServiceManager manager = open.add(ServiceManager.of(console.environment()));
        manager.watch(ready, going, console.messages().text("node.ready", setup.node().name()));
        Thread hook = Threads.create("stop", () -> stop(supervisor, manager));
        Runtime.getRuntime().addShutdownHook(hook);
        if (manner.ofDemo()) {
            endWithParent();
        }
        try {
            if (supervisor.run()) {
                console.say("node.stopped-on-request", setup.node().name());
                OwnUnit.preventRestart(console.environment());
            }
            return ExitCode.DONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failed = true;
            return ExitCode.FAILED;
        } catch (IOException | RuntimeException | Error e) {
            failed = true;
            throw e;
        }
    }

    /** Runs in the hook that SIGTERM and SIGINT start; the virtual machine ends when it returns. */
    private void stop(Supervisor supervisor, ServiceManager manager) {
        manager.stopping();
        try {
            supervisor.stop(POLITE);
            closed.await(10, TimeUnit.SECONDS);
            console.say("node.stopped");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        output.drain();
        QueuedHandler.drain();
        // Without this the exit status would be that of the signal, 143, for an orderly stop.
        // The hook also runs after a failure, which systemd must see to start the node again.
        Runtime.getRuntime().halt(failed ? ExitCode.FAILED : ExitCode.DONE);
    }

    /** The demo holds the other end of standard input; its end, however it came, is our end. */
    private static void endWithParent() {
        Thread watch =
                Threads.create(
                        "parent",
                        () -> {
                            try {
                                while (System.in.read() >= 0) {
                                    continue;
                                }
                            } catch (IOException e) {
                                LOG.log(System.Logger.Level.DEBUG, "the parent is gone", e);
                            }
                            System.exit(ExitCode.DONE);
                        });
        watch.start();
    }

    private void closeAll() {
        open.close();
        closed.countDown();
        output.drain();
    }

    /**
     * Runs the program that the node file names, as the account that will.
     *
     * @throws Failure naming what is wrong with it and what to do
     */
    private static void checkPostgres(NodeSetup setup, Console console) {
        Optional<Problem> problem = setup.node().postgresqlDirectory().flatMap(HostPostgres::look);
        if (problem.isPresent()) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text("node.file.wrong", setup.file()),
                    console.messages().text("node.file.wrong.next"),
                    List.of(problem.get().in(console.messages().locale())));
        }
    }
}
