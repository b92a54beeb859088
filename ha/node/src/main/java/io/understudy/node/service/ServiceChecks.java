package io.understudy.node.service;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.node.container.ContainerSurvey;
import io.understudy.node.hostcheck.Findings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the units, agents, programs and images that a host lacks for proposed instances. */
public record ServiceChecks(NodeName self, HostChecks host) {

    /** On the wire. */
    public record Facts(
            List<HostChecks.Lack> lacks,
            List<HostChecks.Unfreezable> unfreezable,
            List<ContainerSurvey> containers) {}

    /** Examines this host for the instances that are to run on it. */
    public Facts collect(List<InstanceConfiguration> here) {
        return new Facts(
                here.stream().flatMap(i -> host.lacks(i).stream()).toList(),
                here.stream().flatMap(i -> host.unfreezable(i).stream()).toList(),
                host.containers(self, here));
    }

    public static void evaluate(Map<NodeName, Facts> hosts, Findings findings) {
        Map<NodeName, List<ContainerSurvey>> earlier = new LinkedHashMap<>();
        hosts.forEach(
                (node, facts) -> {
                    facts.lacks().forEach(lack -> findings.refuse(lack.field(), node, lack.why()));
                    facts.unfreezable().forEach(one -> note(node.value(), one, findings));
                    for (ContainerSurvey survey : facts.containers()) {
                        String field = survey.instance() + ".services[" + survey.service() + "]";
                        survey.obstacles(earlier).forEach(why -> findings.refuse(field, node, why));
                    }
                    earlier.put(node, facts.containers());
                });
    }

    private static void note(String node, HostChecks.Unfreezable why, Findings findings) {
        if (why.unit() == null) {
            findings.note(
                    "KILLED_WITHOUT_FREEZER", Map.of("node", node, "instance", why.instance()));
        } else {
            findings.note(
                    "KILLED_FOR_WATCHDOG",
                    Map.of("node", node, "instance", why.instance(), "unit", why.unit()));
        }
    }
}
