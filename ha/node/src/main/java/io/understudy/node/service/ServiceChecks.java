package io.understudy.node.service;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.node.NodeName;
import io.understudy.node.container.ContainerSurvey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks every node that is to serve an instance what its host lacks for it, over the peer protocol:
 * a unit, an agent, a program that is missing on the standby shows otherwise when it is needed.
 */
public record ServiceChecks(NodeName self, HostChecks host, PeerServer server, PeerClient client) {

    private static final PeerEndpoint<Asked, Told> CHECK =
            PeerEndpoint.call("/service/lacks", Asked.class, Told.class);
    private static final Duration LIMIT = Duration.ofSeconds(8);

    /** On the wire: group files. */
    record Asked(String groups) {}

    /** On the wire. */
    record Told(
            List<HostChecks.Lack> lacks,
            List<HostChecks.Unfreezable> unfreezable,
            List<HostChecks.UnguardedContainer> containers,
            List<ContainerSurvey> surveys) {}

    /**
     * What was found.
     *
     * @param lacks by node, this one first
     * @param notAsked nodes that did not answer in time
     */
    public record Findings(
            Map<NodeName, List<HostChecks.Lack>> lacks,
            Map<NodeName, List<HostChecks.Unfreezable>> unfreezable,
            Set<HostChecks.UnguardedContainer> containers,
            Map<NodeName, List<ContainerSurvey>> surveys,
            Set<NodeName> notAsked) {}

    /** Answers for this host from now on. */
    public ServiceChecks {
        server.handle(CHECK, request -> own(request.body().groups()));
    }

    private Told own(String groups) {
        return own(
                YamlDocument.groups(groups, ValidationContext.unknown()).value().orElse(List.of()));
    }

    private Told own(List<GroupConfiguration> groups) {
        List<InstanceConfiguration> here =
                groups.stream()
                        .flatMap(g -> g.instances().stream())
                        .filter(i -> i.concerns(self))
                        .toList();
        return new Told(
                here.stream().flatMap(i -> host.lacks(i).stream()).toList(),
                here.stream().flatMap(i -> host.unfreezable(i).stream()).toList(),
                here.stream().flatMap(i -> host.unguardedContainers(i).stream()).toList(),
                host.containers(self, here));
    }

    /**
     * Has the nodes look at their hosts, all at once; blocks for as long as this one takes, and 8 s
     * at most for the others.
     *
     * @param groups as they are to be
     */
    public Findings check(List<GroupConfiguration> groups) {
        String text = YamlDocument.write(groups.stream().map(GroupFile::toTree).toList());
        Map<NodeName, CompletionStage<Told>> asked = new LinkedHashMap<>();
        boolean here = false;
        for (NodeName node : nodes(groups)) {
            if (node.equals(self)) {
                here = true;
            } else {
                asked.put(node, client.call(node, CHECK, new Asked(text), LIMIT));
            }
        }
        Findings found =
                new Findings(
                        new LinkedHashMap<>(),
                        new LinkedHashMap<>(),
                        new LinkedHashSet<>(),
                        new LinkedHashMap<>(),
                        new TreeSet<>());
        if (here) {
            add(found, self, own(groups));
        }
        asked.forEach(
                (node, answer) ->
                        PeerClient.answered(node, answer, LIMIT.plusMillis(500))
                                .ifPresentOrElse(
                                        told -> add(found, node, told),
                                        () -> found.notAsked().add(node)));
        return found;
    }

    private static void add(Findings found, NodeName node, Told told) {
        List<ContainerSurvey> surveys = told.surveys();
        List<HostChecks.Lack> lacks = new ArrayList<>(told.lacks());
        for (ContainerSurvey survey : surveys) {
            String field = survey.instance() + ".services[" + survey.service() + "]";
            survey.obstacles(found.surveys())
                    .forEach(why -> lacks.add(new HostChecks.Lack(field, why)));
        }
        found.lacks().put(node, lacks);
        found.surveys().put(node, surveys);
        found.unfreezable().put(node, told.unfreezable());
        found.containers().addAll(told.containers());
    }

    private static Set<NodeName> nodes(List<GroupConfiguration> groups) {
        return groups.stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> !i.services().isEmpty() || i.hasReplicatedData())
                .flatMap(i -> Stream.of(i.home(), i.backup()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
