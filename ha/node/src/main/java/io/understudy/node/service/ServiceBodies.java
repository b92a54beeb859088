package io.understudy.node.service;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.host.child.Children;
import io.understudy.host.process.ControlGroup;
import io.understudy.storage.replica.DatabaseAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Makes what the services of an instance consist of, by their kinds. */
public final class ServiceBodies {

    /** Where control groups are looked for on a host that has none: then nothing starts in them. */
    private static final Path NO_MOUNT = Path.of("/sys/fs/cgroup");

    private final InstanceName instance;
    private final NodeName node;
    private final Path data;
    private final ServiceCommands commands;
    private final StateFile state;
    private final Systemctl systemctl;
    private final UnitGate gate;
    private final JdbcProber jdbc;
    private final PresenceCalls presence;
    private final BuiltInServices builtIn = new BuiltInServices();

    /**
     * Starts nothing.
     *
     * @param data the data directory: logs go to {@code logs/}, services start in it
     * @param databases asked at each start of a service: how it reaches its databases
     */
    public ServiceBodies(
            InstanceName instance,
            NodeConfiguration node,
            Path data,
            Children children,
            JdbcProber jdbc,
            Supplier<List<DatabaseAccess>> databases) {
        this(
                new ServiceCommands(
                        instance, node.name(), data, children, databases, NodePorts.of(node)),
                jdbc);
    }

    ServiceBodies(ServiceCommands commands, JdbcProber jdbc) {
        this.instance = commands.instance();
        this.node = commands.node();
        this.data = commands.data();
        this.commands = commands;
        this.state = commands.state();
        this.systemctl = new Systemctl(commands.children(), data);
        this.gate = new UnitGate(instance, node, commands.children(), data);
        this.jdbc = jdbc;
        this.presence = new PresenceCalls(data);
    }

    /**
     * Names the domain whose homes the presence server is told; before the first start, and at each
     * change.
     */
    public void belongTo(PresenceDomain domain) {
        presence.belongTo(domain, instance);
    }

    /** Returns the file that tells services on both nodes who serves. */
    public StateFile state() {
        return state;
    }

    /** Returns what the two nodes compare of their built-in services. */
    public BuiltInServices builtIn() {
        return builtIn;
    }

    public UnitGate gate() {
        return gate;
    }

    ServiceCommands commands() {
        return commands;
    }

    JdbcProber jdbc() {
        return jdbc;
    }

    ServiceBody of(ServiceConfiguration service, Timers timers) {
        return switch (service.kind()) {
            case PROCESS -> process(service, timers);
            case SYSTEMD -> new SystemdBody(service, commands, timers, systemctl, mount(), gate);
            case OCF ->
                    new OcfBody(
                            service,
                            commands,
                            timers,
                            OcfAgent.of(service.runBy().orElseThrow()),
                            group(service));
            case PROBE -> new WatchedBody();
            case USERS -> new UsersBody(instance, service.interval(), presence);
            case CONTAINER -> new ContainerBody(service, commands, timers, group(service));
        };
    }

    private ServiceBody process(ServiceConfiguration service, Timers timers) {
        ServiceBody process = new ProcessBody(service, commands);
        return commands.healthFile(service)
                .map(HealthClient::new)
                .<ServiceBody>map(
                        client ->
                                new BuiltInBody(
                                        service,
                                        process,
                                        client,
                                        builtIn,
                                        timers,
                                        System::nanoTime))
                .orElse(process);
    }

    static Path mount() {
        return ControlGroup.mount().orElse(NO_MOUNT);
    }

    private ControlGroup group(ServiceConfiguration service) {
        return ControlGroup.ofService(node, data, instance + "~" + service.name());
    }
}
