package io.understudy.ejb.services;

import static io.understudy.ejb.services.SettingValues.invalid;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.node.NodeName;
import io.understudy.ejb.services.ServiceManagement.EnableRequest;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The group that a request names for presence.
 *
 * @param existing empty if it is to be created
 */
record NamedGroup(String name, List<NodeName> nodes, Optional<GroupConfiguration> existing) {

    static final String GROUP = "group";

    private static final String NODES = "nodes";

    /**
     * Checks the request's group and nodes.
     *
     * @param known the cluster's nodes
     * @return empty if it names neither
     */
    static Optional<NamedGroup> of(
            ServiceType type, EnableRequest request, GroupLayout layout, List<NodeName> known)
            throws InvalidConfigurationException {
        String name = request.group() == null ? "" : request.group().strip();
        List<String> given =
                request.nodes().stream().map(String::valueOf).map(String::strip).toList();
        if (name.isEmpty() && given.isEmpty()) {
            return Optional.empty();
        }
        if (type != ServiceType.PRESENCE) {
            throw invalid(
                    GROUP, Phrase.of("presence.group.only"), Phrase.of("presence.group.omit"));
        }
        if (!ConfigSyntax.isName(name)) {
            Phrase problem =
                    name.isEmpty() ? Phrase.of("missing") : Phrase.of("services.bad-instance");
            throw invalid(GROUP, problem, Phrase.of("services.correct"));
        }
        Optional<GroupConfiguration> existing =
                layout.groups().stream().filter(group -> group.name().equals(name)).findFirst();
        if (existing.isPresent()) {
            List<String> own = names(existing.get().nodes());
            if (!given.isEmpty() && !Set.copyOf(given).equals(Set.copyOf(own))) {
                throw invalid(
                        NODES,
                        Phrase.of("presence.group.other-nodes", name, String.join(", ", own)),
                        Phrase.of("presence.group.omit"));
            }
            return Optional.of(new NamedGroup(name, existing.get().nodes(), existing));
        }
        if (given.isEmpty()
                || given.size() > 2
                || Set.copyOf(given).size() < given.size()
                || !names(known).containsAll(given)) {
            throw invalid(
                    NODES,
                    Phrase.of("presence.group.needs-nodes", name),
                    Phrase.of("presence.group.needs-nodes.next", String.join(", ", names(known))));
        }
        return Optional.of(
                new NamedGroup(name, given.stream().map(NodeName::of).toList(), existing));
    }

    private static List<String> names(List<NodeName> nodes) {
        return nodes.stream().map(NodeName::value).toList();
    }

    /** Refuses instances that are in another group. */
    void requireOwn(List<String> instances, GroupLayout layout)
            throws InvalidConfigurationException {
        for (String instance : instances) {
            Optional<String> other =
                    layout.groupOf(instance)
                            .map(GroupConfiguration::name)
                            .filter(one -> !one.equals(name));
            if (other.isPresent()) {
                throw invalid(
                        GROUP,
                        Phrase.of("presence.group.elsewhere", instance, other.get()),
                        Phrase.of("presence.group.elsewhere.next"));
            }
        }
    }

    GroupEditor editor() {
        return existing.map(GroupEditor::new).orElseGet(() -> new GroupEditor(name, nodes));
    }
}
