package io.understudy.node.configuration;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.node.service.HostChecks;
import io.understudy.node.service.ServiceChecks;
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
                                Configurations.notice(
                                        "KILLED_FOR_AGENT",
                                        Map.of("instance", instance.name().value())))
                .toList();
    }

    static List<Sentence> of(ServiceChecks.Findings hosts) {
        return hosts.unfreezable().entrySet().stream()
                .flatMap(
                        host -> host.getValue().stream().map(one -> of(host.getKey().value(), one)))
                .toList();
    }

    private static Sentence of(String node, HostChecks.Unfreezable why) {
        return why.unit() == null
                ? Configurations.notice(
                        "KILLED_WITHOUT_FREEZER", Map.of("node", node, "instance", why.instance()))
                : Configurations.notice(
                        "KILLED_FOR_WATCHDOG",
                        Map.of("node", node, "instance", why.instance(), "unit", why.unit()));
    }
}
