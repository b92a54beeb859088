package io.understudy.node.service;

import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.host.process.Child;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.process.Launch;
import io.understudy.host.process.LogFile;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.replica.DatabaseAccess;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Runs what the services of an instance consist of: their start, stop and probe commands. */
record ServiceCommands(
        InstanceName instance,
        NodeName node,
        Path data,
        Children children,
        Supplier<List<DatabaseAccess>> databases,
        String nodePorts) {

    private static final System.Logger LOG = System.getLogger(ServiceCommands.class.getName());

    /** For commands that listen on no port. */
    ServiceCommands(
            InstanceName instance,
            NodeName node,
            Path data,
            Children children,
            Supplier<List<DatabaseAccess>> databases) {
        this(instance, node, data, children, databases, "");
    }

    Child start(ServiceConfiguration service, Epoch epoch)
            throws IOException, InterruptedException {
        return children.start(
                instance,
                "service." + service.name(),
                launch(service, service.start(), epoch),
                kind(service));
    }

    /** Starts the client of a container engine, without the container's variables. */
    Child startEngine(ServiceConfiguration service, List<String> command)
            throws IOException, InterruptedException {
        return children.start(
                instance,
                "service." + service.name(),
                new Launch(
                        title(service),
                        command,
                        Map.of(),
                        true,
                        data,
                        log(service),
                        Optional.empty()),
                ChildKind.LEASED);
    }

    /** Returns the password files that {@link #environment} names. */
    List<Path> passwordFiles() {
        return databases.get().stream().flatMap(one -> one.passwordFile().stream()).toList();
    }

    /** One that runs on both nodes needs no lease. */
    private static ChildKind kind(ServiceConfiguration service) {
        return service.runs() == RunsOn.BOTH ? ChildKind.BOUND : ChildKind.LEASED;
    }

    /** Returns where services on both nodes find what changes while they run. */
    StateFile state() {
        return new StateFile(stateFile());
    }

    private Path stateFile() {
        return data.toAbsolutePath().resolve("run").resolve("state-of-" + instance);
    }

    /**
     * Returns where a built-in service writes the port of its health endpoint. Every service on
     * both nodes gets one, as a script may start a built-in service.
     */
    Optional<Path> healthFile(ServiceConfiguration service) {
        return service.runs() == RunsOn.BOTH || BuiltInServices.isStartedBy(service)
                ? Optional.of(BuiltInCheck.endpointFile(data, instance, service.name()))
                : Optional.empty();
    }

    /** Runs a probe's command. */
    CommandResult probe(
            ServiceConfiguration service, List<String> command, Epoch epoch, Duration limit)
            throws IOException, InterruptedException {
        return children.run(
                instance,
                "probe." + service.name(),
                kind(service),
                launch(service, command, epoch),
                limit);
    }

    /** The guard holds what lives in {@code group} to the lease from now on. */
    void hold(ControlGroup group) throws IOException, InterruptedException {
        children.hold(instance, group);
    }

    /** Nothing lives in {@code group} any more. */
    void letGo(ControlGroup group) {
        children.guard().ungroup(group.name());
    }

    /** Returns the name under which an agent knows the service; unique on a host. */
    String resource(ServiceConfiguration service) {
        return instance + "_" + service.name();
    }

    /** Asks an agent about itself. */
    OcfMetadata metadata(OcfAgent agent, Duration limit) throws IOException, InterruptedException {
        CommandResult result =
                children.run(
                        new Launch(
                                agent.name(),
                                List.of(agent.file().toString(), "meta-data"),
                                agent.environment("meta", Map.of()),
                                true,
                                data,
                                data.resolve("logs").resolve("agents.log"),
                                Optional.empty()),
                        "",
                        limit);
        try {
            return OcfMetadata.read(result.output());
        } catch (IOException e) {
            throw new PhrasedIOException(
                    result.timedOut()
                            ? Phrase.of("agent-late", agent.name(), limit.toSeconds())
                            : Phrase.of("agent-undescribed", agent.name(), e));
        }
    }

    /**
     * Has an agent look at its parameters and at this host, if it offers that.
     *
     * @param limit at most; the agent's own if that is shorter
     * @return why it could not work so, in the agent's own words; empty if it could
     */
    Optional<Phrase> validate(
            ServiceConfiguration service,
            OcfAgent agent,
            OcfMetadata metadata,
            Epoch epoch,
            Duration limit)
            throws IOException, InterruptedException {
        String action = "validate-all";
        if (!metadata.actions().contains(action)) {
            return Optional.empty();
        }
        Duration own = metadata.timeout(action);
        Duration shorter = own.compareTo(limit) < 0 ? own : limit;
        CommandResult result =
                runLogged(
                        service,
                        List.of(agent.file().toString(), action),
                        Optional.empty(),
                        agent.environment(
                                service, resource(service), action, shorter, Duration.ZERO),
                        epoch,
                        shorter);
        boolean refused =
                OcfCode.GENERIC.is(result)
                        || OcfCode.refuses(result) && !OcfCode.UNIMPLEMENTED.is(result);
        return result.timedOut() || refused
                ? Optional.of(OcfCode.said(agent, action, result, shorter))
                : Optional.empty();
    }

    /**
     * @throws IOException if a program that the service names is not on this host
     */
    void requirePrograms(ServiceConfiguration service) throws IOException {
        List<List<String>> all = new ArrayList<>(List.of(service.start(), service.stop()));
        if (service.probe() instanceof Probe.Command command) {
            all.add(command.command());
        }
        for (List<String> command : all) {
            if (!command.isEmpty()) {
                Spawner.requireProgram(launch(service, command, Epoch.NONE));
            }
        }
    }

    /**
     * Runs an action and keeps what it said in the service's log. It may go on without the lease:
     * what an agent does to stop a service has to be done also then.
     *
     * @param daemons where the daemons live that it starts; empty: it starts none
     */
    CommandResult runLogged(
            ServiceConfiguration service,
            List<String> command,
            Optional<ControlGroup> daemons,
            Map<String, String> environment,
            Epoch epoch,
            Duration limit)
            throws IOException, InterruptedException {
        Launch plain = launch(service, command, epoch);
        Map<String, String> all = new TreeMap<>(plain.environment());
        all.putAll(environment);
        Launch launch =
                new Launch(plain.name(), command, all, true, data, plain.log(), Optional.empty());
        String key = "agent." + service.name();
        CommandResult result =
                daemons.isPresent()
                        ? children.runIn(daemons.get(), launch, limit)
                        : children.run(instance, key, ChildKind.BOUND, launch, limit);
        if (!result.output().isBlank()) {
            append(plain.log(), result.output());
        }
        return result;
    }

    /** A full disk must not turn an action's success into a failure. */
    private static void append(Path log, String output) {
        try {
            Files.createDirectories(log.getParent());
            Files.writeString(log, output, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot write {0}: {1}", log, e.toString());
        }
    }

    /** Runs the stop command, if there is one, and waits for the process to obey. */
    void askToStop(ServiceConfiguration service, Child child, Epoch epoch, Duration limit)
            throws InterruptedException {
        if (service.stop().isEmpty()) {
            return;
        }
        long begun = System.nanoTime();
        try {
            // Part of it may go on in the background, to the same end.
            children.runAndKeep(
                    instance, stopKey(service), launch(service, service.stop(), epoch), limit);
            child.awaitEnd(limit.minusNanos(System.nanoTime() - begun));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the stop command of service ''{0}'' did not run ({1}); it gets SIGTERM",
                    service.name(),
                    e.getMessage());
        }
    }

    /** Ends what a stop command left in the background, now that the service is stopped. */
    void endStop(ServiceConfiguration service) {
        children.endKept(instance, stopKey(service));
    }

    private static String stopKey(ServiceConfiguration service) {
        return "stop." + service.name();
    }

    void rotateLog(ServiceConfiguration service) {
        try {
            LogFile.rotate(log(service));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the log of service ''{0}'' cannot be rotated ({1}); free space in the data"
                            + " directory",
                    service.name(),
                    e.getMessage());
        }
    }

    /** Returns the variables that a service gets. */
    Map<String, String> environment(ServiceConfiguration service, Epoch epoch) {
        Map<String, String> environment =
                new TreeMap<>(DatabaseAccess.environment(databases.get()));
        environment.put("UNDERSTUDY_INSTANCE", instance.value());
        environment.put("UNDERSTUDY_NODE", node.value());
        environment.put("UNDERSTUDY_EPOCH", epoch.toString());
        if (service.runs() == RunsOn.BOTH) {
            environment.put("UNDERSTUDY_STATE_FILE", stateFile().toString());
            environment.put(NodePorts.VARIABLE, nodePorts);
        }
        healthFile(service)
                .ifPresent(file -> environment.put("UNDERSTUDY_HEALTH_FILE", file.toString()));
        environment.putAll(service.environment());
        return environment;
    }

    private String title(ServiceConfiguration service) {
        return "service " + service.name() + " of instance " + instance;
    }

    private Launch launch(ServiceConfiguration service, List<String> command, Epoch epoch) {
        Map<String, String> environment = environment(service, epoch);
        return new Launch(
                title(service),
                BundledCommand.resolve(command, environment),
                environment,
                true,
                data,
                log(service),
                Optional.empty());
    }

    private Path log(ServiceConfiguration service) {
        return ServiceLog.file(data, instance, service.name());
    }
}
