package io.understudy.ejb.services;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.node.NodeName;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.BundledCommand;
import io.understudy.node.service.PresenceDomain;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers questions about the groups, as one node sees them.
 *
 * @param node the node that is asked
 */
record GroupLayout(NodeConfiguration node, List<GroupConfiguration> groups) {

    /** A built-in service in a group. */
    record Deployment(
            GroupConfiguration group,
            InstanceConfiguration instance,
            ServiceConfiguration service) {

        /** Returns false if it runs from a properties file. */
        boolean managed() {
            return service.start().equals(BundledCommand.of(service.name()));
        }
    }

    /**
     * Finds a service by its start command, or by its name where a script starts it. Of presence in
     * several groups, this is the one with the database.
     */
    Optional<Deployment> find(ServiceType type) {
        return groups.stream()
                .flatMap(group -> in(group, type))
                .min(
                        Comparator.comparing(
                                found ->
                                        type == ServiceType.PRESENCE
                                                && found.instance().databases().isEmpty()));
    }

    /** Returns what {@link #find} does, followed by the further groups of presence. */
    List<Deployment> findAll(ServiceType type) {
        Optional<Deployment> first = find(type);
        Stream<Deployment> further =
                first.filter(any -> type == ServiceType.PRESENCE).stream()
                        .flatMap(one -> PresenceDomain.of(groups, one.group()).groups().stream())
                        .skip(1)
                        .flatMap(group -> in(group, type).limit(1));
        return Stream.concat(first.stream(), further).toList();
    }

    /** Finds a service that runs on this node. */
    Optional<Deployment> findOwn(ServiceType type) {
        return findAll(type).stream()
                .filter(found -> found.instance().concerns(node.name()))
                .findFirst();
    }

    /** Returns the nodes that run a service, in each group the home node first. */
    List<NodeName> nodesOf(ServiceType type) {
        return findAll(type).stream()
                .flatMap(found -> ServiceViews.nodesOf(found.instance()).stream())
                .distinct()
                .toList();
    }

    static Stream<Deployment> in(GroupConfiguration group, ServiceType type) {
        return group.instances().stream()
                .flatMap(
                        instance ->
                                instance.services().stream()
                                        .filter(
                                                service ->
                                                        builtIn(service).equals(Optional.of(type)))
                                        .map(service -> new Deployment(group, instance, service)));
    }

    private static Optional<ServiceType> builtIn(ServiceConfiguration service) {
        return BuiltInServices.commandOf(service)
                .or(() -> Optional.of(service.name()).filter(name -> service.runs() == RunsOn.BOTH))
                .flatMap(ServiceType::named);
    }

    Optional<InstanceConfiguration> instance(String name) {
        return instances().filter(instance -> instance.name().value().equals(name)).findFirst();
    }

    Stream<InstanceConfiguration> instances() {
        return groups.stream().flatMap(group -> group.instances().stream());
    }

    /** Returns the instances that this node can serve. */
    Stream<InstanceConfiguration> ownInstances() {
        return instances().filter(instance -> instance.concerns(node.name()));
    }

    Optional<GroupConfiguration> groupOf(String instance) {
        return instance(instance)
                .flatMap(
                        found ->
                                groups.stream()
                                        .filter(g -> g.instances().contains(found))
                                        .findFirst());
    }

    /** Returns the instance that has an address. */
    Optional<InstanceConfiguration> holderOf(IpAddress address) {
        return instances()
                .filter(
                        instance ->
                                instance.virtualAddresses().stream()
                                        .map(ConfiguredAddress::address)
                                        .anyMatch(address::equals))
                .findFirst();
    }

    /** Returns where an enabled service is. */
    Placement placementOf(ServiceType type, Deployment deployment, StoredService stored) {
        String name = deployment.instance().name().value();
        List<String> homes =
                type == ServiceType.PRESENCE
                        ? deployment.group().instances().stream()
                                .filter(GroupLayout::isUsersHome)
                                .map(instance -> instance.name().value())
                                .toList()
                        : stored.homes().stream()
                                .filter(home -> stored.instance().equals(name))
                                .filter(home -> instance(home).isPresent())
                                .toList();
        return new Placement(name, homes.isEmpty() ? List.of(name) : homes);
    }

    /** Returns the virtual addresses of a placement's homes, as the group file has them. */
    List<String> addresses(Placement placement) {
        return placement.homes().stream()
                .flatMap(home -> instance(home).stream())
                .flatMap(instance -> instance.addresses().stream())
                .toList();
    }

    /** Returns whether clients find an instance by a DNS record or the site's hook. */
    boolean isPublished(String name) {
        return instance(name).filter(found -> found.publish().usesNodeAddress()).isPresent();
    }

    /** Returns the addresses at which clients reach a home, without prefix lengths. */
    List<String> clientAddresses(String home) {
        List<String> virtual =
                instance(home).stream()
                        .flatMap(instance -> instance.virtualAddresses().stream())
                        .map(address -> address.address().toString())
                        .toList();
        // The demo has no virtual address; its active node answers at NETWORK.100.
        return virtual.isEmpty() && sharesHost()
                ? List.of(node.address().replaceFirst("\\d+$", "100"))
                : virtual;
    }

    /** Returns whether the nodes run on one host, and so cannot both listen on all addresses. */
    boolean sharesHost() {
        return node.address().startsWith("127.");
    }

    /** A service uses the first database of its instance, on both nodes. */
    static boolean hasUsableDatabase(InstanceConfiguration instance) {
        return !instance.databases().isEmpty()
                && instance.databases().get(0).adoption().isEmpty()
                && (instance.alone()
                        || instance.databases().get(0).protection()
                                != DatabaseConfiguration.Protection.NONE);
    }

    static boolean isUsersHome(InstanceConfiguration instance) {
        return instance.services().stream()
                .anyMatch(service -> service.kind() == ServiceKind.USERS);
    }

    /** Returns whether an instance runs nothing of the site's own. */
    static boolean hasOnlyBuiltInServices(InstanceConfiguration instance) {
        return instance.services().stream()
                .allMatch(
                        service ->
                                service.kind() == ServiceKind.USERS
                                        || builtIn(service).isPresent());
    }
}
