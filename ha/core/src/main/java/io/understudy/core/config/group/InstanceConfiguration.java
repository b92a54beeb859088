package io.understudy.core.config.group;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.config.publish.Publication;
import io.understudy.core.config.service.Hook;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.config.service.ServiceOrder;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An instance: the services, databases and addresses that fail over together.
 *
 * @param name unique in the cluster
 * @param home the preferred node
 * @param backup the standby node; equal to {@code home} for a standalone instance
 * @param addresses virtual addresses, in the syntax of {@link ConfiguredAddress}; the routed ones
 *     of {@code publish} come last
 * @param services in start order
 * @param databases managed databases in start order; they start before the services. Cold databases
 *     are not included, because Understudy does not start them
 * @param ports ports that other hosts can reach only on the active node
 * @param hooks at most one for each moment
 * @param copies the backup plan, if any
 * @param files the replicated directories
 * @param onLeaseLoss as written; see {@link #freezes}
 * @param publish how clients in other subnets are directed to it
 * @param jobs the timers, sockets, path units and cron files that run only on the active node
 * @param compare the paths that should be equal on both hosts
 * @param local the paths of which each host keeps its own
 * @param mirror the directories that are mirrored synchronously
 */
public record InstanceConfiguration(
        InstanceName name,
        NodeName home,
        NodeName backup,
        List<String> addresses,
        List<ServiceConfiguration> services,
        List<DatabaseConfiguration> databases,
        List<Integer> ports,
        List<Hook> hooks,
        Optional<CopyPlan> copies,
        List<DirectoryConfiguration> files,
        Optional<LeaseLoss> onLeaseLoss,
        Publication publish,
        DuringMove duringMove,
        List<String> jobs,
        List<String> compare,
        List<String> local,
        Optional<MirrorConfiguration> mirror) {

    /** Creates an instance with the defaults for the remaining keys. */
    public InstanceConfiguration(
            InstanceName name,
            NodeName home,
            NodeName backup,
            List<String> addresses,
            List<ServiceConfiguration> services,
            List<DatabaseConfiguration> databases,
            List<Integer> ports,
            List<Hook> hooks,
            Optional<CopyPlan> copies,
            List<DirectoryConfiguration> files) {
        this(
                name,
                home,
                backup,
                addresses,
                services,
                databases,
                ports,
                hooks,
                copies,
                files,
                Optional.empty(),
                Publication.NONE,
                DuringMove.HOLD,
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    public InstanceConfiguration {
        addresses = List.copyOf(addresses);
        services = List.copyOf(services);
        databases = List.copyOf(databases);
        ports = List.copyOf(ports);
        hooks = List.copyOf(hooks);
        files = List.copyOf(files);
        jobs = List.copyOf(jobs);
        compare = List.copyOf(compare);
        local = List.copyOf(local);
    }

    /** Returns the units of its systemd services, in start order. */
    public List<String> units() {
        return ServiceOrder.of(services).stream()
                .filter(service -> service.kind() == ServiceKind.SYSTEMD)
                .map(service -> service.runBy().orElseThrow())
                .toList();
    }

    /** Returns the jobs that are units: timers, sockets and paths. */
    public List<String> unitJobs() {
        return jobs.stream().filter(job -> !job.startsWith("/")).toList();
    }

    public List<String> mirroredPaths() {
        return mirror.map(MirrorConfiguration::paths).orElse(List.of());
    }

    /** Returns whether a running mirror can go on with the other's settings. */
    public boolean mirrorsLike(InstanceConfiguration other) {
        return Set.copyOf(mirroredPaths()).equals(Set.copyOf(other.mirroredPaths()))
                && mirror.map(MirrorConfiguration::port)
                        .equals(other.mirror.map(MirrorConfiguration::port));
    }

    /** Returns the copied directories, and the mirrored ones as if they were copied. */
    public List<DirectoryConfiguration> directories() {
        return Stream.concat(
                        files.stream(),
                        mirroredPaths().stream()
                                .map(
                                        path ->
                                                new DirectoryConfiguration(
                                                        path, Duration.ZERO, List.of())))
                .toList();
    }

    /** Returns the copied and mirrored paths outside the node's data directory. */
    public List<String> absoluteFiles() {
        return directories().stream()
                .map(DirectoryConfiguration::path)
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    /** Returns the names of what is replicated write by write: its mirror and its databases. */
    public List<String> replicas() {
        return Stream.concat(
                        mirror.map(any -> MirrorConfiguration.NAME).stream(),
                        databases.stream().map(DatabaseConfiguration::name))
                .toList();
    }

    public List<String> cronJobs() {
        return jobs.stream().filter(job -> job.startsWith("/")).toList();
    }

    /** Returns whether only a node with current data may serve it. */
    public boolean hasReplicatedData() {
        return !databases.isEmpty() || !files.isEmpty() || mirror.isPresent();
    }

    /**
     * Returns whether it is frozen when its lease runs out. By default it is not if a resource
     * agent or an {@code after-stop} hook may have to end something that freezing does not reach.
     */
    public boolean freezes() {
        return onLeaseLoss
                .map(LeaseLoss.FREEZE::equals)
                .orElseGet(
                        () ->
                                services.stream().noneMatch(s -> s.kind() == ServiceKind.OCF)
                                        && hooks.stream()
                                                .noneMatch(
                                                        h -> h.moment() == Hook.Moment.AFTER_STOP));
    }

    /** Returns the parsed {@link #addresses}. */
    public List<ConfiguredAddress> virtualAddresses() {
        return addresses.stream().map(a -> ConfiguredAddress.parse(a).orElseThrow()).toList();
    }

    /** Returns the {@link #addresses} that are not routed, but found by ARP in their subnet. */
    public List<String> subnetAddresses() {
        return addresses.subList(0, addresses.size() - publish.routedAddresses().size());
    }

    /** Returns the key of the group file that holds the virtual address with this index. */
    public String addressKey(int index) {
        int routed = index - subnetAddresses().size();
        return routed < 0 ? "addresses[" + index + "]" : "publish.routed.addresses[" + routed + "]";
    }

    /** Returns whether clients connect to it at another address than a fixed node's. */
    public boolean hasClientAddress() {
        return !addresses.isEmpty() || !publish.isEmpty();
    }

    /** Returns a copy with only the services that have this placement. */
    public InstanceConfiguration running(RunsOn where) {
        return new InstanceConfiguration(
                name,
                home,
                backup,
                addresses,
                services.stream().filter(s -> s.runs() == where).toList(),
                databases,
                ports,
                hooks,
                copies,
                files,
                onLeaseLoss,
                publish,
                duringMove,
                jobs,
                compare,
                local,
                mirror);
    }

    /** Returns whether the instance is standalone. */
    public boolean alone() {
        return home.equals(backup);
    }

    /** Returns a copy on another pair; with the same node twice it is standalone. */
    public InstanceConfiguration on(NodeName newHome, NodeName newBackup) {
        // Validation would reject an interface of a node that has left the pair.
        Set<NodeName> pair = Set.copyOf(List.of(newHome, newBackup));
        List<String> left = virtualAddresses().stream().map(a -> a.on(pair).toString()).toList();
        return new InstanceConfiguration(
                name,
                newHome,
                newBackup,
                left,
                services,
                databases,
                ports,
                hooks,
                copies,
                files,
                onLeaseLoss,
                publish.on(pair),
                duringMove,
                jobs,
                compare,
                local,
                mirror);
    }

    /** Returns the other node of the pair; the same one where there is no other. */
    public NodeName peerOf(NodeName node) {
        return node.equals(home) ? backup : home;
    }

    /** Returns whether {@code node} is one of the pair. */
    public boolean concerns(NodeName node) {
        return node.equals(home) || node.equals(backup);
    }

    /** Returns the {@link #replicas}, and {@code files:} with each copied path. */
    public List<String> replicatedStores() {
        return Stream.concat(
                        replicas().stream(),
                        files.stream().map(one -> DirectoryConfiguration.STORE_PREFIX + one.path()))
                .toList();
    }
}
