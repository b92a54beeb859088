package io.understudy.node.configuration;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.copy.Viewing;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Refuses changes on a node that stands by for cold databases, whichever face they come from.
 *
 * @param activeOf who serves an instance, as this node sees it
 */
public record Consoles(
        NodeConfiguration node,
        List<GroupConfiguration> groups,
        Function<InstanceConfiguration, Optional<NodeName>> activeOf) {

    /**
     * Returns if an instance may be changed here.
     *
     * @throws RefusedException with {@link ErrorCode#STANDBY_VIEWS}
     */
    public void requireChangeable(InstanceName name) throws RefusedException {
        for (GroupConfiguration group : groups) {
            for (InstanceConfiguration i : group.instances()) {
                if (i.name().equals(name)) {
                    refuse(
                            Phrase.of("the-instance", name),
                            Viewing.changesBelongTo(i, node.name(), activeOf.apply(i)));
                }
            }
        }
    }

    /**
     * Returns if every group in force that {@code wanted} would make different may be changed here.
     *
     * @throws RefusedException with {@link ErrorCode#STANDBY_VIEWS}
     */
    public void requireChangeable(List<GroupConfiguration> wanted) throws RefusedException {
        for (GroupConfiguration group : groups) {
            boolean changes =
                    wanted.stream()
                            .anyMatch(w -> w.name().equals(group.name()) && !w.equals(group));
            if (changes) {
                refuse(
                        Phrase.of("the-group", group.name()),
                        Viewing.changesBelongTo(group, node.name(), activeOf));
            }
        }
    }

    private void refuse(Phrase what, Optional<NodeName> active) throws RefusedException {
        if (active.isEmpty()) {
            return;
        }
        String there = active.get() + " (" + address(active.get()) + ")";
        throw new RefusedException(
                ErrorCode.STANDBY_VIEWS,
                Phrase.of("node-stands-by-for", node.name(), what, there),
                Phrase.of("say-or-have-take", there, node.name()));
    }

    private String address(NodeName member) {
        return node.members().stream()
                .filter(m -> m.name().equals(member))
                .map(NodeConfiguration.Member::address)
                .findFirst()
                .orElse("address unknown");
    }
}
