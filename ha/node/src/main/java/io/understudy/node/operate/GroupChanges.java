package io.understudy.node.operate;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.group.PairShape;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.node.configuration.ConfigurationHistory;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.configuration.Configurations.Origin;
import io.understudy.node.configuration.Consoles;
import io.understudy.node.face.ApplyView;
import io.understudy.node.face.ConfigurationDiff;
import io.understudy.node.face.ConfigurationRevision;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.FormerConfiguration;
import io.understudy.node.face.GroupTree;
import io.understudy.node.face.Groups;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ShapeView;
import io.understudy.node.history.Happenings;
import io.understudy.node.status.ClusterViews;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The groups in force, and changes of them: as a whole, or of a group's nodes with its data kept.
 */
public record GroupChanges(
        NodeConfiguration node,
        Configurations configurations,
        ConfigurationHistory history,
        ClusterViews views,
        Happenings happenings)
        implements Groups {

    @Override
    public ConfigurationView configuration() {
        return configurations.view();
    }

    @Override
    public Object written(String document) throws InvalidConfigurationException {
        Checked<YamlDocument> read = YamlDocument.parse(document);
        if (!read.isGood()) {
            throw new InvalidConfigurationException(read.problems());
        }
        return read.orThrow().tree();
    }

    @Override
    public GroupTree tree(String name) throws RefusedException {
        // The version first: if another one comes meanwhile, the change is refused, not misled.
        String version = configurations.version();
        return new GroupTree(version, GroupFile.toTree(group(name)));
    }

    @Override
    public List<FormerConfiguration> formerConfigurations() {
        return configurations.former();
    }

    @Override
    public boolean knows(InstanceName instance) {
        return groupOf(instance).isPresent();
    }

    @Override
    public Optional<Timers> timers(InstanceName instance) {
        return groupOf(instance).map(GroupConfiguration::timers);
    }

    private Optional<GroupConfiguration> groupOf(InstanceName instance) {
        return configurations.groups().stream()
                .filter(g -> g.instances().stream().anyMatch(i -> i.name().equals(instance)))
                .findFirst();
    }

    @Override
    public void requireChangeable(InstanceName instance) throws RefusedException {
        consoles().requireChangeable(instance);
    }

    private Consoles consoles() {
        return new Consoles(node, configurations.groups(), views::active);
    }

    @Override
    public ApplyView apply(
            String document, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        return applyFrom(Origin.FILE, document, by, dryRun, expectedVersion);
    }

    @Override
    public ApplyView applyServiceChange(
            String document, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        return applyFrom(Origin.SERVICE_CHANGE, document, by, dryRun, expectedVersion);
    }

    /** As {@link #apply}, but a node of the groups that cannot be checked prevents the change. */
    public ApplyView applyProtection(
            String document, String by, boolean dryRun, String expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        return applyFrom(Origin.PROTECTION, document, by, dryRun, Optional.of(expectedVersion));
    }

    @Override
    public ApplyView rollBack(
            String version, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        return applyFrom(Origin.ROLLBACK, history.document(version), by, dryRun, expectedVersion);
    }

    @Override
    public List<ConfigurationRevision> revisions() {
        return history.list();
    }

    @Override
    public ConfigurationDiff diff(Optional<String> from, String to) throws RefusedException {
        return history.diff(from, to);
    }

    private ApplyView applyFrom(
            Origin origin,
            String document,
            String by,
            boolean dryRun,
            Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        ApplyView view =
                configurations.apply(document, origin, by, dryRun, expectedVersion, consoles());
        if (view.applied()) {
            happenings.configured(view.version(), by);
        }
        return view;
    }

    @Override
    public ShapeView unpair(String name, Optional<NodeName> wanted, String by)
            throws RefusedException, InvalidConfigurationException {
        GroupConfiguration group = group(name);
        if (group.alone()) {
            throw new RefusedException(
                    ErrorCode.ALREADY_THERE,
                    Phrase.of("group-stands-alone-already", name, group.nodes().get(0)));
        }
        NodeName keep = wanted.isPresent() ? wanted.get() : serving(group);
        if (!group.nodes().contains(keep)) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("node-none-group", keep, name),
                    Phrase.of("keep-one-of", names(group)));
        }
        for (InstanceConfiguration instance : group.instances()) {
            Optional<NodeName> active = views.active(instance);
            if (!active.equals(Optional.of(keep))) {
                throw notServed(instance.name(), active, keep);
            }
        }
        ShapeView view = change(group, PairShape.unpaired(group, keep), by);
        happenings.unpaired(name, keep, by);
        return view;
    }

    private NodeName serving(GroupConfiguration group) throws RefusedException {
        Set<Optional<NodeName>> active =
                group.instances().stream().map(views::active).collect(Collectors.toSet());
        if (active.size() != 1 || active.contains(Optional.empty())) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("instances-group-are-not", group.name()),
                    Phrase.of("bring-them-node-that"));
        }
        return active.iterator().next().orElseThrow();
    }

    private static RefusedException notServed(
            InstanceName instance, Optional<NodeName> active, NodeName keep) {
        String by = active.map(NodeName::value).orElse("nobody");
        return new RefusedException(
                ErrorCode.WRONG_STATE,
                Phrase.of("instance-served-by-not", instance, by, keep),
                active.isEmpty()
                        ? Phrase.of("bring-up-on", keep)
                        : Phrase.of("move-first", instance));
    }

    @Override
    public ShapeView pair(String name, NodeName joining, boolean home, String by)
            throws RefusedException, InvalidConfigurationException {
        GroupConfiguration group = group(name);
        if (group.nodes().contains(joining)) {
            throw new RefusedException(
                    ErrorCode.ALREADY_THERE, Phrase.of("node-in-group-already", joining, name));
        }
        if (!group.alone()) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("group-pair", name, names(group)),
                    Phrase.of("first-understudy-unpair-keep", name));
        }
        Optional<ClusterView.Member> member =
                views.view().members().stream()
                        .filter(m -> m.name().equals(joining.value()))
                        .findFirst();
        if (member.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("node-no-member-cluster", joining),
                    Phrase.of("name-one-clustermembers-that"));
        }
        String contact = member.get().contact();
        if (!contact.equals("SELF") && !contact.equals("HEARD")) {
            throw new RefusedException(
                    ErrorCode.PEER_NOT_READY,
                    Phrase.of("node-not-heard", joining),
                    Phrase.of("start-or-mend-network-repeat"));
        }
        ShapeView view = change(group, PairShape.paired(group, joining, home), by);
        happenings.paired(name, joining, by);
        return view;
    }

    private ShapeView change(GroupConfiguration before, GroupConfiguration after, String by)
            throws RefusedException, InvalidConfigurationException {
        ApplyView applied = configurations.reshape(before, after, by);
        happenings.configured(applied.version(), by);
        return new ShapeView(
                after.name(),
                after.nodes().stream().map(NodeName::value).toList(),
                applied.version(),
                applied.told(Messages.in(Locale.ENGLISH)).differences());
    }

    private GroupConfiguration group(String name) throws RefusedException {
        return configurations.groups().stream()
                .filter(g -> g.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.UNKNOWN_GROUP,
                                        Phrase.of("there-no-group", name)));
    }

    private static String names(GroupConfiguration group) {
        return group.nodes().stream().map(NodeName::value).collect(Collectors.joining(" and "));
    }
}
