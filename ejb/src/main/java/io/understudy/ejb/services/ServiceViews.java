package io.understudy.ejb.services;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.NodeStatus.ProcessStatus;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.ejb.services.ServiceView.ServiceNode;
import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.ejb.services.SettingsView.SettingField;
import io.understudy.node.access.NodeAccess;
import io.understudy.part.settings.Setting;
import io.understudy.presence.settings.PresenceKeys;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the views for one request. Each node is asked at most once. */
final class ServiceViews {

    private final NodeAccess node;
    private final ServicePeers peers;
    private final Snapshot stored;
    private final GroupLayout layout;
    private final Locale locale;
    private final Map<NodeName, Optional<NodeStatus>> statuses = new HashMap<>();

    ServiceViews(NodeAccess node, ServicePeers peers, Snapshot stored, Locale locale) {
        this.node = node;
        this.peers = peers;
        this.stored = stored;
        this.layout = new GroupLayout(node.node(), node.groups());
        this.locale = locale;
    }

    /** Returns the nodes of an instance, home first. */
    static List<NodeName> nodesOf(InstanceConfiguration instance) {
        return Stream.of(instance.home(), instance.backup()).distinct().toList();
    }

    ServiceView service(ServiceType type) {
        StoredService service = stored.of(type);
        Optional<Deployment> deployment = layout.find(type);
        PlacementRules rules = new PlacementRules(type, layout, stored);
        Optional<Placement> placement = rules.current();
        boolean managed = isManaged(type);
        List<Deployment> all = layout.findAll(type);
        List<Placement> placements =
                all.stream().map(found -> layout.placementOf(type, found, service)).toList();
        List<ClusterView.Instance> instances =
                placements.stream().flatMap(one -> instances(one).stream()).toList();
        List<ServiceNode> nodes =
                Stream.concat(
                                all.stream().flatMap(found -> nodes(type, found).stream()),
                                stopping(type).stream())
                        .map(one -> isStarting(instances) ? stillStarting(one) : one)
                        .toList();
        return new ServiceView(
                type.id(),
                deployment.isEmpty() ? ServiceState.DISABLED : state(nodes, instances),
                deployment.isPresent(),
                managed,
                placement.map(Placement::instance).orElse(null),
                (all.isEmpty() ? placement.stream() : placements.stream())
                        .flatMap(one -> layout.addresses(one).stream())
                        .toList(),
                rules.lacksAddress(placement),
                layout.ownInstances().filter(rules::canBeHome).map(i -> i.name().value()).toList(),
                nodes,
                isRedundant(instances),
                managed && service.identity() != null,
                ServiceCertificates.expiry(type, service)
                        .filter(end -> managed)
                        .map(Instant::toString)
                        .orElse(null),
                deployment.map(found -> found.service().name()).orElse(null));
    }

    /** A presence group of one node does not count against the pairs beside it. */
    private static boolean isRedundant(List<ClusterView.Instance> instances) {
        List<ClusterView.Instance> paired =
                instances.stream().filter(i -> !i.home().equals(i.backup())).toList();
        return !paired.isEmpty() && paired.stream().allMatch(ClusterView.Instance::promotable);
    }

    private static boolean isStarting(List<ClusterView.Instance> instances) {
        return instances.stream().anyMatch(i -> i.holder() != null && i.active() == null);
    }

    /** A service cannot work before its instance has started its database. */
    private static ServiceNode stillStarting(ServiceNode one) {
        return one.state() == ServiceState.FAILED
                ? new ServiceNode(one.node(), ServiceState.STARTING, one.detail())
                : one;
    }

    private boolean isManaged(ServiceType type) {
        return layout.find(type)
                .map(Deployment::managed)
                .orElse(stored.of(type).external() == null);
    }

    private List<ClusterView.Instance> instances(Placement placement) {
        return node.view().groups().stream()
                .flatMap(group -> group.instances().stream())
                .filter(
                        i ->
                                i.name().equals(placement.instance())
                                        || placement.homes().contains(i.name()))
                .toList();
    }

    /** An unreachable node does not make a service fail that the other one provides. */
    private static ServiceState state(
            List<ServiceNode> nodes, List<ClusterView.Instance> instances) {
        List<ServiceState> states = nodes.stream().map(ServiceNode::state).toList();
        if (states.contains(ServiceState.FAILED)
                || states.stream().allMatch(ServiceState.UNREACHABLE::equals)) {
            return ServiceState.FAILED;
        }
        boolean served =
                !instances.isEmpty() && instances.stream().allMatch(i -> i.active() != null);
        return served
                        && !states.contains(ServiceState.STARTING)
                        && !states.contains(ServiceState.STOPPING)
                ? ServiceState.RUNNING
                : ServiceState.STARTING;
    }

    private List<ServiceNode> nodes(ServiceType type, Deployment deployment) {
        return nodesOf(deployment.instance()).stream()
                .map(name -> node(type, deployment, name))
                .toList();
    }

    private ServiceNode node(ServiceType type, Deployment deployment, NodeName name) {
        Optional<NodeStatus> status = status(name);
        if (status.isEmpty()) {
            return node(name, ServiceState.UNREACHABLE, Phrase.of("services.node-away", name));
        }
        ProcessStatus process = status.get().services().get(type.id());
        if (process == null || process.state() == ServiceState.STOPPING) {
            return new ServiceNode(name.value(), ServiceState.STARTING, "");
        }
        if (process.stoppedByHand()) {
            return node(
                    name,
                    ServiceState.FAILED,
                    Phrase.of(
                            "services.stopped-by-hand",
                            deployment.instance().name(),
                            deployment.service().name(),
                            name));
        }
        if (deployment.managed() && !stored.of(type).settings().containsKey(type.keySetting())) {
            return node(name, ServiceState.FAILED, Phrase.of("services.no-settings", type.id()));
        }
        boolean outdated =
                deployment.managed() && !process.revision().equals(stored.of(type).revision());
        if (outdated && process.state() == ServiceState.RUNNING) {
            return node(name, ServiceState.STARTING, Phrase.of("services.restart-pending"));
        }
        return new ServiceNode(name.value(), process.state(), process.problem().in(locale));
    }

    private ServiceNode node(NodeName name, ServiceState state, Phrase detail) {
        return new ServiceNode(name.value(), state, detail.in(locale));
    }

    /** Returns the nodes that still run a service which was removed from their group. */
    private List<ServiceNode> stopping(ServiceType type) {
        String former = stored.of(type).instance();
        List<NodeName> configured =
                layout.groups().stream()
                        .flatMap(group -> GroupLayout.in(group, type))
                        .flatMap(found -> nodesOf(found.instance()).stream())
                        .toList();
        return layout.instances()
                .filter(
                        instance ->
                                instance.name().value().equals(former)
                                        || (type == ServiceType.PRESENCE && !former.isEmpty()))
                .flatMap(instance -> nodesOf(instance).stream())
                .distinct()
                .filter(name -> !configured.contains(name))
                .filter(
                        name ->
                                status(name)
                                        .filter(s -> s.services().containsKey(type.id()))
                                        .isPresent())
                .map(name -> new ServiceNode(name.value(), ServiceState.STOPPING, ""))
                .toList();
    }

    private Optional<NodeStatus> status(NodeName name) {
        return statuses.computeIfAbsent(name, peers::status);
    }

    SettingsView settings(ServiceType type) {
        StoredService service = stored.of(type);
        Stream<Setting> extraFiles =
                service.settings().keySet().stream()
                        .filter(key -> key.startsWith(FormSettings.EXTRA_FILE))
                        .flatMap(key -> FormSettings.find(type, key).stream());
        List<String> sections = FormSettings.of(type).stream().map(Setting::section).toList();
        return new SettingsView(
                type.id(),
                service.revision(),
                isManaged(type),
                Stream.concat(FormSettings.of(type).stream(), extraFiles)
                        .sorted(
                                Comparator.comparingInt(
                                        setting -> sections.indexOf(setting.section())))
                        .map(setting -> field(setting, service.settings().get(setting.key())))
                        .toList());
    }

    private SettingField field(Setting setting, String value) {
        Messages texts = Messages.in(locale);
        String label = setting.key().startsWith(FormSettings.EXTRA_FILE) ? "file" : setting.key();
        return new SettingField(
                setting.key(),
                setting.section(),
                texts.text("services.section." + setting.section()),
                texts.text("services.setting." + label),
                FormSettings.fieldType(setting),
                setting.choices(),
                setting.defaultValue(),
                setting.isUploaded() ? null : value,
                value != null,
                setting.key().equals(PresenceKeys.DOMAIN.key()),
                setting.isPrivileged());
    }

    /** Returns what to do with a service that has just been enabled. */
    List<String> nextSteps(ServiceType type) {
        StoredService service = stored.of(type);
        String address =
                new PlacementRules(type, layout, stored)
                        .current().stream()
                                .flatMap(placement -> placement.homes().stream())
                                .flatMap(home -> layout.clientAddresses(home).stream())
                                .findFirst()
                                .orElse(node.node().address());
        String port = service.settings().get("radius.auth-port");
        String server = port == null ? address : IpAddress.beforePort(address) + ":" + port;
        List<Phrase> steps =
                switch (type) {
                    case RADIUS ->
                            List.of(
                                    Phrase.of("services.next.client"),
                                    Phrase.of("services.next.user"),
                                    Phrase.of("services.next.radtest", server),
                                    ServiceFiles.usesPeap(service)
                                            ? Phrase.of("services.next.authority", type.id())
                                            : Phrase.of("services.next.peap"));
                    case DEVICES -> List.of(Phrase.of("services.next.devices"));
                    case LICENCES ->
                            List.of(
                                    Phrase.of("services.next.licences"),
                                    Phrase.of("services.next.authority", type.id()));
                    case PRESENCE ->
                            List.of(
                                    Phrase.of("services.next.chat-user"),
                                    Phrase.of("services.next.authority", type.id()));
                };
        return steps.stream().map(step -> step.in(locale)).toList();
    }
}
