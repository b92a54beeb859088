package io.understudy.node.service;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.files.DirectoryKeys;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.host.file.AccountDatabase;
import io.understudy.host.process.LeaseGate;
import io.understudy.node.container.ContainerInspector;
import io.understudy.node.container.ContainerSurvey;
import io.understudy.os.process.Account;
import io.understudy.storage.mirror.MirrorImages;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What this host lacks to serve an instance: programs, units, agents, parameters, an account. */
public record HostChecks(Children children, Path data) {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    /**
     * What could not run here.
     *
     * @param field where in the group file: the instance, a dot, and what of it
     * @param why cause, object and next step
     */
    public record Lack(String field, Phrase why) {}

    /** Returns what is lacking, in the order of the services; blocks some seconds at most each. */
    public List<Lack> lacks(InstanceConfiguration instance) {
        List<Lack> all = new ArrayList<>();
        for (ServiceConfiguration service : instance.services()) {
            String field = instance.name() + ".services[" + service.name() + "]";
            try {
                unguardedContainer(service).ifPresent(why -> all.add(new Lack(field, why)));
                check(instance, service).forEach(why -> all.add(new Lack(field, why)));
            } catch (IOException e) {
                all.add(new Lack(field, Phrase.cause(e)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        if (!instance.databases().isEmpty()) {
            try {
                Account.unprivileged();
            } catch (IOException e) {
                all.add(new Lack(instance.name() + ".databases", Phrase.cause(e)));
            }
        }
        try {
            missingJobs(instance).forEach(why -> all.add(new Lack(instance.name() + ".jobs", why)));
        } catch (IOException e) {
            all.add(new Lack(instance.name() + ".jobs", Phrase.cause(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        instance.mirror()
                .flatMap(any -> MirrorImages.obstacle(data))
                .ifPresent(why -> all.add(new Lack(instance.name() + ".mirror", why)));
        for (DirectoryConfiguration directory : instance.directories()) {
            check(directory).ifPresent(why -> all.add(new Lack(instance.name() + ".files", why)));
        }
        return all;
    }

    /**
     * Returns what is certainly missing for a service. Unlike {@link #lacks}, it runs no agent.
     *
     * @throws IOException if that cannot be found out now
     */
    public Optional<Phrase> missing(InstanceConfiguration instance, ServiceConfiguration service)
            throws IOException, InterruptedException {
        try {
            new ServiceCommands(instance.name(), instance.home(), data, children, List::of)
                    .requirePrograms(service);
            if (service.kind() == ServiceKind.OCF) {
                OcfAgent.of(service.runBy().orElseThrow()).require();
            }
        } catch (IOException absent) {
            return Optional.of(Phrase.cause(absent));
        }
        return service.kind() == ServiceKind.SYSTEMD
                ? missing(instance, show(service.runBy().orElseThrow()))
                : Optional.empty();
    }

    public SystemdUnit show(String unit) throws IOException, InterruptedException {
        return new Systemctl(children, data).show(unit, LIMIT);
    }

    private static Optional<Phrase> missing(InstanceConfiguration instance, SystemdUnit unit) {
        return unit.unfit()
                .or(
                        () ->
                                unit.programs().stream()
                                        .filter(
                                                program ->
                                                        !Files.isExecutable(Path.of(program))
                                                                && !comesWith(instance, program))
                                        .findFirst()
                                        .map(
                                                program ->
                                                        Phrase.of(
                                                                "survey.no-program",
                                                                program,
                                                                unit.name())))
                .or(() -> missingAccount(unit, "User", AccountDatabase.USERS, "useradd"))
                .or(() -> missingAccount(unit, "Group", AccountDatabase.GROUPS, "groupadd"));
    }

    /** Returns whether a program may be replicated, or be mounted at the start. */
    private static boolean comesWith(InstanceConfiguration instance, String program) {
        boolean mayMount =
                !instance.hooks().isEmpty()
                        || instance.services().stream()
                                .anyMatch(one -> one.kind() == ServiceKind.OCF);
        return (mayMount && !program.startsWith("/usr/"))
                || instance.directories().stream()
                        .anyMatch(one -> Path.of(program).startsWith(one.path()));
    }

    private static Optional<Phrase> missingAccount(
            SystemdUnit unit, String property, AccountDatabase accounts, String tool) {
        String name = unit.get(property);
        return name.matches("[0-9]*")
                        || unit.get("DynamicUser").equals("yes")
                        || accounts.id(name).isPresent()
                ? Optional.empty()
                : Optional.of(Phrase.of("survey.no-account", name, unit.name(), tool));
    }

    /** Returns why jobs of the instance would not run here. */
    public List<Phrase> missingJobs(InstanceConfiguration instance)
            throws IOException, InterruptedException {
        List<Phrase> all = new ArrayList<>();
        for (String name : instance.unitJobs()) {
            SystemdUnit job = show(name);
            SystemdUnit service = show(job.triggered());
            job.unfit()
                    .or(() -> missing(instance, service))
                    .or(
                            () ->
                                    Optional.of(Phrase.of("jobs.timer-off", name))
                                            .filter(
                                                    any ->
                                                            name.endsWith(".timer")
                                                                    && !job.serves()))
                    .ifPresent(all::add);
        }
        for (String job : instance.cronJobs()) {
            if (!Files.exists(CronGate.content(job))) {
                all.add(Phrase.of("jobs.no-file", job));
            } else if (CronGate.lines(job).stream().anyMatch(line -> line.startsWith("@reboot"))) {
                all.add(Phrase.of("jobs.at-reboot", job));
            }
        }
        return all;
    }

    /**
     * Why this host kills an instance that is meant to be frozen.
     *
     * @param unit has a watchdog; null if the host has no freezer
     */
    public record Unfreezable(String instance, String unit) {}

    /** Returns what keeps this host from freezing the instance. */
    public List<Unfreezable> unfreezable(InstanceConfiguration instance) {
        String name = instance.name().value();
        if (!instance.freezes() || children.guard().leases().isEmpty()) {
            return List.of();
        }
        if (!children.canFreeze()) {
            return List.of(new Unfreezable(name, null));
        }
        return instance.running(RunsOn.ACTIVE).services().stream()
                .filter(service -> service.kind() == ServiceKind.SYSTEMD)
                .map(service -> service.runBy().orElseThrow())
                .filter(this::hasWatchdog)
                .map(unit -> new Unfreezable(name, unit))
                .toList();
    }

    private boolean hasWatchdog(String unit) {
        try {
            return new Systemctl(children, data).show(unit, LIMIT).hasWatchdog();
        } catch (IOException reportedAsALack) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Surveys the container services of these instances; blocks some seconds at most each. */
    List<ContainerSurvey> containers(NodeName self, List<InstanceConfiguration> instances) {
        ContainerInspector inspector = new ContainerInspector(self, children, data, LIMIT);
        List<ContainerSurvey> all = new ArrayList<>();
        try {
            for (InstanceConfiguration instance : instances) {
                all.addAll(inspector.survey(instance));
            }
            inspector.syncImages();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return all;
    }

    /** Says so if a service of the active node starts a container that would outlive the lease. */
    public Optional<Phrase> unguardedContainer(ServiceConfiguration service)
            throws IOException, InterruptedException {
        Optional<String> engine =
                switch (service.kind()) {
                    case PROCESS -> ContainerCommands.engine(String.join(" ", service.start()));
                    case SYSTEMD ->
                            LeaseGate.systemdRuns()
                                    ? ContainerCommands.engine(
                                            show(service.runBy().orElseThrow()).commandLines())
                                    : Optional.empty();
                    case OCF -> ContainerCommands.engineOfAgent(service.runBy().orElseThrow());
                    case PROBE, USERS, CONTAINER -> Optional.empty();
                };
        return engine.filter(any -> service.runs() == RunsOn.ACTIVE)
                .map(name -> Phrase.of("container.unguarded", service.name(), name));
    }

    /** A directory within the data directory is created at its first use. */
    private Optional<Phrase> check(DirectoryConfiguration directory) {
        if (!directory.path().startsWith("/")) {
            return Optional.empty();
        }
        try {
            Path root = Path.of(directory.path()).toRealPath();
            Path own = data.toRealPath();
            if (own.startsWith(root)
                    || (root.startsWith(own)
                            && DirectoryKeys.belongsToNode(own.relativize(root).toString()))) {
                return Optional.of(Phrase.of("files.data-directory", directory.path()));
            }
            if (Files.isDirectory(root)
                    || Files.isRegularFile(Path.of(directory.path()), LinkOption.NOFOLLOW_LINKS)) {
                return Optional.empty();
            }
            return Optional.of(Phrase.of("files.not-regular", directory.path()));
        } catch (NoSuchFileException missing) {
            // Reported below.
        } catch (IOException | InvalidPathException e) {
            return Optional.of(
                    Phrase.of("heard.files-failed", directory.path(), Trouble.describe(e)));
        }
        return Optional.of(Phrase.of("files.missing", ShellWord.of(directory.path())));
    }

    private List<Phrase> check(InstanceConfiguration instance, ServiceConfiguration service)
            throws IOException, InterruptedException {
        ServiceCommands commands =
                new ServiceCommands(instance.name(), instance.home(), data, children, List::of);
        commands.requirePrograms(service);
        return switch (service.kind()) {
            case PROCESS, PROBE, USERS, CONTAINER -> List.of();
            case SYSTEMD -> {
                Systemctl systemctl = new Systemctl(children, data);
                systemctl.requireRunning(LIMIT);
                SystemdUnit unit = systemctl.show(service.runBy().orElseThrow(), LIMIT);
                yield missing(instance, unit).stream().toList();
            }
            case OCF -> agent(commands, service);
        };
    }

    private static List<Phrase> agent(ServiceCommands commands, ServiceConfiguration service)
            throws IOException, InterruptedException {
        OcfAgent agent = OcfAgent.of(service.runBy().orElseThrow());
        agent.require();
        OcfMetadata metadata = commands.metadata(agent, LIMIT);
        List<Phrase> wrong = metadata.problems(agent.name(), service.parameters());
        return wrong.isEmpty()
                ? commands.validate(service, agent, metadata, Epoch.NONE, LIMIT).stream().toList()
                : wrong;
    }
}
