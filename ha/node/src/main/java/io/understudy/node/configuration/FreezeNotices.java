package io.understudy.node.configuration;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.node.hostcheck.Findings;
import java.util.List;
import java.util.Map;

/** Names the instances that are killed at the end of their lease without having asked for it. */
final class FreezeNotices {

    private FreezeNotices() {}

    static List<Sentence> of(List<GroupConfiguration> groups) {
        return groups.stream()
                .flatMap(group -> group.instances().stream())
                .filter(instance -> !instance.freezes() && instance.onLeaseLoss().isEmpty())
                .map(
                        instance ->
                                Findings.notice(
                                        "KILLED_FOR_AGENT",
                                        Map.of("instance", instance.name().value())))
                .toList();
    }
}
