package io.understudy.node.protect;

import io.understudy.cluster.member.Peering;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.node.history.Happenings;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.operate.GroupChanges;
import io.understudy.node.pairing.PairDesk;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.service.Systemctl;
import io.understudy.node.status.ClusterViews;
import io.understudy.node.survey.SurveyMonitor;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The parts of a node that protecting an application uses. */
public record ProtectContext(
        NodeConfiguration node,
        Path data,
        Children children,
        Peering peering,
        Configurations configurations,
        GroupChanges groups,
        PairDesk pairing,
        HostCheckRunner hosts,
        SurveyMonitor surveys,
        ClusterViews views,
        Recoveries recoveries,
        Happenings events,
        Clock wall,
        LongSupplier nanos) {

    Systemctl systemctl() {
        return new Systemctl(children, data);
    }

    Stream<InstanceConfiguration> instances() {
        return configurations.groups().stream().flatMap(group -> group.instances().stream());
    }

    InstanceConfiguration instance(String name) throws RefusedException {
        return instances()
                .filter(one -> one.name().value().equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.UNKNOWN_INSTANCE,
                                        Phrase.of("there-no-instance", name)));
    }

    Optional<GroupConfiguration> groupOf(String instance) {
        return configurations.groups().stream()
                .filter(
                        group ->
                                group.instances().stream()
                                        .anyMatch(one -> one.name().value().equals(instance)))
                .findFirst();
    }

    NodeName active(InstanceConfiguration instance) throws RefusedException {
        return views.active(instance)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.WRONG_STATE,
                                        Phrase.of("files.not-served", instance.name()),
                                        Phrase.of("files.see-status")));
    }

    /** Returns the node that has the instance's newest data, even if it is down there. */
    NodeName owner(InstanceConfiguration instance) throws RefusedException {
        Optional<NodeName> active = views.active(instance);
        if (active.isPresent()) {
            return active.get();
        }
        return MajorityWait.confirmed(peering.ledger().read(instance.name()), Duration.ofSeconds(5))
                .map(
                        entry ->
                                entry.inSync().size() == 1
                                        ? entry.inSync().iterator().next()
                                        : entry.writer())
                .filter(instance::concerns)
                .orElse(instance.home());
    }
}
