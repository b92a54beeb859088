package io.understudy.ejb.services;

import static io.understudy.ejb.services.SettingValues.invalid;

import io.understudy.core.capacity.ConnectionBudget;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.HostCheck.HostFacts;
import io.understudy.ejb.services.PlacementRules.Choice;
import io.understudy.ejb.services.ServiceManagement.ChangeOptions;
import io.understudy.ejb.services.ServiceManagement.EnableRequest;
import io.understudy.ejb.services.ServicePeers.Subject;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ApplyView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Groups;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.presence.settings.PresenceKeys;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One change of one service. Everything is checked first. Then the settings are stored, the nodes
 * write their files, and the group is applied. Only the last step starts anything, so an
 * interrupted change leaves unused settings at most, which the next attempt finds.
 */
final class ChangeWorkflow {

    private final NodeAccess node;
    private final Groups groups;
    private final ServiceRepository repository;
    private final ServicePeers peers;
    private final ServiceType type;
    private final ChangeOptions options;
    private final String groupVersion;
    private final GroupLayout layout;
    private final Snapshot snapshot;
    private final StoredService before;
    private final Optional<Deployment> deployment;
    private final List<Phrase> changes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    ChangeWorkflow(
            NodeAccess node,
            Groups groups,
            ServiceRepository repository,
            ServicePeers peers,
            ServiceType type,
            ChangeOptions options)
            throws RefusedException {
        this.node = node;
        this.groups = groups;
        this.repository = repository;
        this.peers = peers;
        this.type = type;
        this.options = options;
        // Read before the groups, so that a change in between makes the apply fail.
        this.groupVersion = node.configuration().version();
        this.layout = new GroupLayout(node.node(), node.groups());
        this.snapshot = repository.read();
        this.before = snapshot.of(type);
        this.deployment = layout.find(type);
    }

    List<String> changes() {
        return changes.stream().map(change -> change.in(options.locale())).toList();
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    void enable(EnableRequest request, DataKeys keys)
            throws InvalidConfigurationException, RefusedException {
        PlacementRules rules = new PlacementRules(type, layout, snapshot);
        Optional<NamedGroup> named = NamedGroup.of(type, request, layout, knownNodes());
        if (named.isPresent() && deployment.isPresent() && !isFirstGroup(named.get().name())) {
            addGroup(new FurtherGroupRules(rules, named.get()), request);
            return;
        }
        Choice choice = rules.choose(request);
        if (named.isPresent()) {
            named.get().requireOwn(choice.placement().homes(), layout);
        }
        if (deployment.isPresent() && !deployment.get().managed()) {
            if (!request.settings().isEmpty() || !choice.newAddresses().isEmpty()) {
                throw notManaged();
            }
            warn(Phrase.of("services.not-managed", type.id()));
            return;
        }
        StoredService wanted = withSettings(request.settings()).at(choice.placement());
        boolean keyGiven = request.settings().containsKey(type.keySetting());
        if (keyGiven) {
            wanted = wanted.withExternal(null);
        } else if (wanted.external() != null && !request.settings().isEmpty()) {
            throw notManaged();
        }
        if (wanted.external() == null
                && type == ServiceType.PRESENCE
                && !wanted.settings().containsKey(PresenceKeys.DOMAIN.key())) {
            throw invalid(
                    PresenceKeys.DOMAIN.key(),
                    Phrase.of("missing"),
                    Phrase.of("services.domain.next"));
        }
        Optional<GroupConfiguration> group = group(choice.placement());
        List<NodeName> nodes =
                named.isPresent()
                        ? named.get().nodes()
                        : group.isPresent() ? group.get().nodes() : firstPair();
        boolean complete = deployment.isPresent() && choice.newAddresses().isEmpty();
        if (complete && wanted.equals(before) && before.settings().containsKey(type.keySetting())) {
            return;
        }
        List<HostFacts> hosts = hosts(nodes);
        GroupEditor editor =
                named.map(NamedGroup::editor)
                        .or(() -> group.map(GroupEditor::new))
                        .orElseGet(() -> new GroupEditor(node.node().clusterName(), nodes));
        editor.add(type, choice, wanted.external(), databasePort(hosts));
        changes.addAll(editor.changes());
        if (deployment.isEmpty()) {
            layout.instance(wanted.instance()).ifPresent(this::warnOfFewConnections);
        }
        if (!before.instance().isEmpty()
                && layout.instance(before.instance()).isPresent()
                && !before.instance().equals(wanted.instance())) {
            warn(Phrase.of("services.data-elsewhere", before.instance()));
        }
        if (wanted.external() == null) {
            wanted = withDefaults(wanted, hosts, keys);
        } else {
            warn(Phrase.of("services.not-managed", type.id()));
        }
        carryOut(wanted, withPresentNodes(nodes), changedText(editor));
    }

    private boolean isFirstGroup(String name) {
        return deployment.filter(found -> found.group().name().equals(name)).isPresent();
    }

    private List<NodeName> withPresentNodes(List<NodeName> nodes) {
        return Stream.concat(nodes.stream(), layout.nodesOf(type).stream()).distinct().toList();
    }

    private static Optional<String> changedText(GroupEditor editor) {
        return editor.changes().isEmpty() ? Optional.empty() : Optional.of(editor.text());
    }

    /** Adds a group to the chat domain. */
    private void addGroup(FurtherGroupRules rules, EnableRequest request)
            throws InvalidConfigurationException, RefusedException {
        if (!layout.findAll(type).stream().allMatch(Deployment::managed)) {
            throw notManaged();
        }
        GroupEditor editor = rules.group().editor();
        editor.joinPresence(rules.choose(request));
        StoredService wanted = withSettings(request.settings());
        if (editor.changes().isEmpty() && wanted.equals(before)) {
            return;
        }
        List<NodeName> nodes = withPresentNodes(rules.group().nodes());
        changes.addAll(editor.changes());
        carryOut(withCertificate(wanted), nodes, changedText(editor));
    }

    /** A service uses the first database of its instance. */
    private void warnOfFewConnections(InstanceConfiguration instance) {
        if (instance.databases().isEmpty()) {
            return;
        }
        String database = instance.databases().get(0).name();
        long enabled =
                Stream.of(ServiceType.values())
                        .flatMap(other -> layout.find(other).stream())
                        .filter(other -> other.instance().name().equals(instance.name()))
                        .count();
        Optional<ConnectionBudget.Peak> peak = node.connectionPeak(instance.name(), database);
        int missing = peak.map(found -> ConnectionBudget.shortfall(found, (int) enabled)).orElse(0);
        if (missing > 0) {
            warn(
                    Phrase.of(
                            "capacity.little-room",
                            database,
                            peak.get().limit(),
                            peak.get().used(),
                            ConnectionBudget.PER_SERVICE,
                            missing));
        }
    }

    void configure(Map<String, String> settings, Optional<String> version)
            throws InvalidConfigurationException, RefusedException {
        if (!deployment.map(Deployment::managed).orElse(before.external() == null)) {
            throw notManaged();
        }
        if (version.isPresent() && !version.get().equals(before.revision())) {
            throw ServiceRepository.conflict();
        }
        StoredService wanted = withSettings(settings);
        if (wanted.equals(before)) {
            return;
        }
        if (deployment.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("services.disabled", type.id()),
                    Phrase.of("services.disabled.next", type.id()));
        }
        List<NodeName> nodes = layout.nodesOf(type);
        hosts(nodes);
        carryOut(withCertificate(wanted), nodes, Optional.empty());
    }

    void disable(Optional<String> group) throws InvalidConfigurationException, RefusedException {
        List<GroupEditor> editors = new ArrayList<>();
        StoredService wanted = before;
        for (Deployment found : toDisable(group)) {
            GroupEditor editor = new GroupEditor(found.group());
            Map<String, Object> entry =
                    editor.remove(type, found.instance().name().value(), found.service().name());
            editors.add(editor);
            changes.addAll(editor.changes());
            if (isFirstGroup(found.group().name())) {
                warn(Phrase.of("services.data-kept", found.instance().name(), type.id()));
                wanted =
                        before.at(layout.placementOf(type, found, before))
                                .withExternal(found.managed() ? null : entry);
            } else {
                warn(Phrase.of("presence.group.leaves", found.group().name()));
            }
        }
        if (editors.isEmpty()) {
            return;
        }
        apply(GroupEditor.text(editors), true);
        if (!options.dryRun()) {
            save(wanted);
            apply(GroupEditor.text(editors), false);
        }
    }

    private List<Deployment> toDisable(Optional<String> group) throws RefusedException {
        List<Deployment> all = layout.findAll(type);
        if (group.isEmpty()) {
            return all;
        }
        if (layout.groups().stream().noneMatch(one -> one.name().equals(group.get()))) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND, Phrase.of("there-no-group", group.get()));
        }
        if (isFirstGroup(group.get()) && all.size() > 1) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("presence.group.first", group.get()),
                    Phrase.of("presence.group.first.next"));
        }
        return all.stream().filter(one -> one.group().name().equals(group.get())).toList();
    }

    private void carryOut(StoredService wanted, List<NodeName> nodes, Optional<String> group)
            throws InvalidConfigurationException, RefusedException {
        describeSettings(wanted);
        repository.checkSize(snapshot, type, wanted);
        if (group.isPresent()) {
            apply(group.get(), true).notices().stream()
                    .map(
                            notice ->
                                    Messages.in(options.locale())
                                            .text(notice.key(), notice.values()))
                    .forEach(warnings::add);
        }
        Subject subject = new Subject(type, wanted, group.orElse(null));
        List<NodeName> withFiles = wanted.external() == null ? nodes : List.of();
        Set<Problem> problems = new LinkedHashSet<>();
        // One after the other: nodes on one host would find each other's trial sockets.
        for (NodeName target : withFiles) {
            problems.addAll(peers.check(target, subject));
        }
        if (!problems.isEmpty()) {
            throw new InvalidConfigurationException(List.copyOf(problems));
        }
        if (options.dryRun()) {
            return;
        }
        save(wanted);
        if (group.isPresent()) {
            for (NodeName target : withFiles) {
                peers.prepare(target, subject);
            }
            apply(group.get(), false);
        }
    }

    private void save(StoredService wanted) throws RefusedException {
        if (!wanted.equals(before)) {
            repository.save(snapshot, type, wanted, options.by());
        }
    }

    private ApplyView apply(String group, boolean dryRun)
            throws InvalidConfigurationException, RefusedException {
        try {
            return groups.applyServiceChange(
                    group, options.by(), dryRun, Optional.of(groupVersion));
        } catch (InvalidConfigurationException e) {
            throw new InvalidConfigurationException(
                    e.problems().stream().map(ChangeWorkflow::ofRequest).toList());
        }
    }

    /** The caller has not seen the group file, so its line numbers would not help. */
    private static Problem ofRequest(Problem problem) {
        String field =
                problem.field().contains("addresses")
                        ? "addresses"
                        : problem.field().replaceFirst(" \\(line \\d+\\)$", "");
        return new Problem(field, problem.problem(), problem.mend());
    }

    private StoredService withSettings(Map<String, String> changed)
            throws InvalidConfigurationException {
        Map<String, String> merged = SettingValues.merge(type, before.settings(), changed);
        String key = before.settings().get(type.keySetting());
        String newKey = merged.get(type.keySetting());
        boolean removed = newKey == null && changed.containsKey(type.keySetting());
        if (removed || (key != null && deployment.isPresent() && !key.equals(newKey))) {
            throw invalid(
                    type.keySetting(),
                    Phrase.of("services.key-fixed"),
                    Phrase.of("services.give-key", type.id()));
        }
        if (type == ServiceType.RADIUS) {
            checkEapCertificate(merged, changed.keySet());
        }
        List<Problem> problems =
                UploadedPem.check(type, merged, changed.keySet(), node.wall().instant());
        if (!problems.isEmpty()) {
            throw new InvalidConfigurationException(problems);
        }
        return before.withSettings(merged);
    }

    /** Whoever uploads a certificate wants it used, so that turns PEAP on. */
    private static void checkEapCertificate(Map<String, String> merged, Set<String> changed)
            throws InvalidConfigurationException {
        String certificate = "radius.certificate-file";
        if (!merged.containsKey(certificate) && merged.containsKey("radius.certificate-key-file")) {
            throw invalid(certificate, Phrase.of("missing"), Phrase.of("services.upload-pem"));
        }
        if (changed.contains(certificate)
                && merged.containsKey(certificate)
                && !changed.contains(FormSettings.PEAP)) {
            merged.put(FormSettings.PEAP, "on");
        }
    }

    private StoredService withDefaults(StoredService service, List<HostFacts> hosts, DataKeys keys)
            throws RefusedException {
        StoredService completed = service;
        if (!completed.settings().containsKey(type.keySetting())) {
            completed =
                    completed.withSetting(type.keySetting(), keys.keyFor(type, layout, snapshot));
        }
        if (type == ServiceType.RADIUS
                && before.settings().isEmpty()
                && !service.settings().containsKey(FormSettings.PEAP)
                && hosts.stream().allMatch(HostFacts::freeRadius)) {
            completed = completed.withSetting(FormSettings.PEAP, "on");
        }
        return withCertificate(completed);
    }

    private StoredService withCertificate(StoredService service) {
        return ServiceCertificates.ensure(
                type, service, node.node().clusterName(), node.wall().instant());
    }

    private void describeSettings(StoredService wanted) {
        Set<String> keys = new TreeSet<>(before.settings().keySet());
        keys.addAll(wanted.settings().keySet());
        for (String key : keys) {
            String value = wanted.settings().get(key);
            if (value == null) {
                changes.add(Phrase.of("services.change.unset", key));
            } else if (!value.equals(before.settings().get(key))) {
                boolean shown =
                        FormSettings.find(type, key).filter(s -> !s.isUploaded()).isPresent();
                changes.add(
                        shown
                                ? Phrase.of("services.change.set", key, value)
                                : Phrase.of("services.change.file", key));
            }
        }
        if (!Objects.equals(wanted.identity(), before.identity())) {
            changes.add(Phrase.of("services.change.certificate", wanted.identity().name()));
        }
        if (deployment.isPresent() && !wanted.revision().equals(before.revision())) {
            warn(Phrase.of("services.restarts", type.id()));
        }
    }

    /** Asks each node, which also shows that it is there and runs a release that can take part. */
    private List<HostFacts> hosts(List<NodeName> nodes) throws RefusedException {
        List<HostFacts> hosts = new ArrayList<>();
        for (NodeName target : nodes) {
            hosts.add(peers.facts(target));
        }
        return hosts;
    }

    private int databasePort(List<HostFacts> hosts) throws RefusedException {
        List<Integer> free = new ArrayList<>(hosts.get(0).databasePorts());
        hosts.forEach(host -> free.retainAll(host.databasePorts()));
        layout.instances()
                .flatMap(instance -> instance.databases().stream())
                .map(DatabaseConfiguration::port)
                .forEach(free::remove);
        if (free.isEmpty()) {
            throw new RefusedException(ErrorCode.REFUSED, Phrase.of("services.no-database-port"));
        }
        return free.get(0);
    }

    private Optional<GroupConfiguration> group(Placement placement) {
        return layout.groupOf(placement.instance())
                .or(() -> layout.groupOf(placement.homes().get(0)))
                .or(
                        () ->
                                layout.groups().stream()
                                        .filter(g -> g.nodes().contains(node.node().name()))
                                        .findFirst());
    }

    /** Returns the nodes of a cluster without a group, the primary first. */
    private List<NodeName> firstPair() throws RefusedException {
        if (knownNodes().size() < 2) {
            // A member that was never heard may be the second node: it must not be left out.
            hosts(List.copyOf(node.others().keySet()));
        }
        List<NodeName> nodes = knownNodes();
        if (nodes.size() > 2 || !layout.groups().isEmpty()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("services.no-pair", node.node().name()),
                    Phrase.of("services.no-pair.next"));
        }
        return nodes;
    }

    private List<NodeName> knownNodes() {
        return node.view().members().stream()
                .filter(member -> !"WITNESS".equals(member.role()) && !member.removed())
                .sorted(
                        Comparator.comparing(
                                (ClusterView.Member member) -> !"PRIMARY".equals(member.role())))
                .map(member -> NodeName.of(member.name()))
                .toList();
    }

    private RefusedException notManaged() {
        return new RefusedException(
                ErrorCode.WRONG_STATE,
                Phrase.of("services.not-managed", type.id()),
                Phrase.of("services.not-managed.next", type.id()));
    }

    private void warn(Phrase warning) {
        warnings.add(warning.in(options.locale()));
    }
}
