package io.understudy.node.service;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.node.hostcheck.Findings;
import io.understudy.storage.adoption.Inspection;
import io.understudy.storage.adoption.ServerSurvey;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Inspects a site's database server on both nodes, before it is adopted or gets a new standby. */
public record AdoptionChecks(NodeName self, Children children) {

    /** Returns the node with the data for each adopting instance that is new or has a new node. */
    public static Map<String, NodeName> sources(
            List<InstanceConfiguration> wanted, List<InstanceConfiguration> before) {
        Map<String, NodeName> sources = new LinkedHashMap<>();
        for (InstanceConfiguration instance : wanted) {
            Optional<InstanceConfiguration> old =
                    before.stream().filter(one -> one.name().equals(instance.name())).findFirst();
            boolean known =
                    old.filter(
                                    one ->
                                            one.concerns(instance.home())
                                                    && one.concerns(instance.backup()))
                            .isPresent();
            if (!known
                    && instance.databases().stream().anyMatch(one -> one.adoption().isPresent())) {
                sources.put(instance.name().value(), old.orElse(instance).home());
            }
        }
        return sources;
    }

    /** Surveys this host's servers for those instances that have a source. */
    public List<ServerSurvey> collect(
            List<InstanceConfiguration> here, Map<String, NodeName> sources)
            throws InterruptedException {
        List<ServerSurvey> surveys = new ArrayList<>();
        for (InstanceConfiguration instance : here) {
            NodeName source = sources.get(instance.name().value());
            for (DatabaseConfiguration database : instance.databases()) {
                if (source != null && database.adoption().isPresent()) {
                    surveys.add(
                            Inspection.survey(
                                    instance.name() + ".databases[" + database.name() + "]",
                                    database,
                                    source.equals(self),
                                    children,
                                    StorageEngines.of(database)));
                }
            }
        }
        return surveys;
    }

    /** Compares each server with the one that has the data. */
    public static void evaluate(Map<NodeName, List<ServerSurvey>> hosts, Findings findings) {
        for (ServerSurvey origin :
                hosts.values().stream()
                        .flatMap(List::stream)
                        .filter(ServerSurvey::source)
                        .toList()) {
            hosts.forEach(
                    (node, surveys) ->
                            surveys.stream()
                                    .filter(survey -> survey.field().equals(origin.field()))
                                    .forEach(survey -> evaluate(node, survey, origin, findings)));
        }
    }

    private static void evaluate(
            NodeName node, ServerSurvey survey, ServerSurvey origin, Findings findings) {
        List<Phrase> problems = new ArrayList<>(survey.problems());
        if (!survey.source() && !survey.version().isEmpty() && !origin.version().isEmpty()) {
            problems.addAll(survey.problemsAsStandbyOf(origin));
        }
        problems.forEach(why -> findings.refuse(survey.field(), node, why));
        survey.notices(origin)
                .forEach(
                        what ->
                                findings.note(
                                        "ADOPTION", Map.of("node", node.value(), "problem", what)));
    }
}
