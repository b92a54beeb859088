package io.understudy.node.configuration;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.address.AddressChecks;
import io.understudy.node.hostcheck.Findings;
import io.understudy.node.hostcheck.HostAnswers;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.publish.PublishChecks;
import io.understudy.node.service.AdoptionChecks;
import io.understudy.node.service.ServiceChecks;
import io.understudy.storage.adoption.ServerSurvey;
import io.understudy.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Has every node read a proposed configuration, and examine its host for it. */
public record ProposalCheck(
        NodeName self,
        HostCheckRunner hosts,
        ServiceChecks services,
        AddressChecks addresses,
        AdoptionChecks adoptions,
        PublishChecks publishing,
        Function<NodeName, Optional<String>> releases) {

    static final HostCheck<Proposal, Facts> CHECK =
            new HostCheck<>("proposal", Proposal.class, Facts.class);

    /**
     * On the wire.
     *
     * @param document all groups as they are to be
     * @param instances those of the groups that are being applied
     * @param sources see {@link AdoptionChecks#sources}
     * @param published the instances whose publishing changes
     */
    record Proposal(
            String document,
            List<InstanceName> instances,
            Map<String, NodeName> sources,
            List<InstanceName> published) {}

    /**
     * On the wire.
     *
     * @param unreadable what this release cannot read; its node would ignore the whole document
     */
    record Facts(
            List<Problem> unreadable,
            ServiceChecks.Facts services,
            AddressChecks.Facts addresses,
            List<ServerSurvey> servers,
            List<PublishChecks.Facts> publishing) {}

    /** Answers for this host from now on. */
    public void register() {
        hosts.register(CHECK, this::collect);
        hosts.register(AddressChecks.INTERFACES, nothing -> addresses.collect());
    }

    private Facts collect(Proposal proposal) throws InterruptedException {
        Checked<List<GroupConfiguration>> read =
                YamlDocument.groups(proposal.document(), ValidationContext.unknown());
        List<InstanceConfiguration> here =
                instancesOf(read.value().orElse(List.of())).stream()
                        .filter(
                                one ->
                                        one.concerns(self)
                                                && proposal.instances().contains(one.name()))
                        .toList();
        return new Facts(
                read.problems(),
                services.collect(here),
                addresses.collect(),
                adoptions.collect(here, proposal.sources()),
                here.stream()
                        .filter(one -> proposal.published().contains(one.name()))
                        .map(one -> publishing.collect(one, null))
                        .toList());
    }

    /**
     * Checks the groups that are being applied.
     *
     * @param strict whether a node that is silent or may not change addresses prevents the change
     */
    Findings check(
            List<GroupConfiguration> wanted, List<GroupConfiguration> before, boolean strict) {
        List<GroupConfiguration> after = GroupFile.merge(before, wanted);
        List<InstanceConfiguration> instances = instancesOf(wanted);
        Map<String, NodeName> sources = AdoptionChecks.sources(instances, instancesOf(before));
        HostAnswers<Facts> answers =
                hosts.ask(
                        CHECK,
                        after.stream()
                                .flatMap(group -> group.nodes().stream())
                                .sorted(Comparator.comparing(node -> !node.equals(self)))
                                .toList(),
                        new Proposal(
                                YamlDocument.write(after.stream().map(GroupFile::toTree).toList()),
                                instances.stream().map(InstanceConfiguration::name).toList(),
                                sources,
                                instances.stream()
                                        .filter(one -> PublishChecks.isChanged(one, before))
                                        .map(InstanceConfiguration::name)
                                        .toList()));
        Findings findings = new Findings();
        answers.facts()
                .forEach(
                        (node, facts) ->
                                facts.unreadable()
                                        .forEach(
                                                one ->
                                                        findings.problems()
                                                                .add(unreadable(node, one))));
        ServiceChecks.evaluate(answers.part(Facts::services), findings);
        AdoptionChecks.evaluate(answers.part(Facts::servers), findings);
        AddressChecks.evaluate(wanted, before, answers.part(Facts::addresses), strict, findings);
        PublishChecks.evaluate(answers.part(Facts::publishing), findings);
        answers.silent()
                .forEach(
                        (node, why) -> {
                            List<InstanceConfiguration> there =
                                    instances.stream().filter(one -> one.concerns(node)).toList();
                            Optional<String> release =
                                    releases.apply(node)
                                            .filter(one -> !one.equals(ProductVersion.current()));
                            if (release.isPresent() && !after.equals(before)) {
                                findings.problems()
                                        .add(
                                                new Problem(
                                                        "",
                                                        Phrase.of(
                                                                "host-check.other-release",
                                                                node,
                                                                release.get()),
                                                        Phrase.of(
                                                                "host-check.other-release.next")));
                            } else if (there.stream()
                                    .anyMatch(
                                            one ->
                                                    strict
                                                            || sources.containsKey(
                                                                    one.name().value()))) {
                                findings.problems()
                                        .add(
                                                new Problem(
                                                        "",
                                                        Phrase.of(
                                                                "host-check.silent",
                                                                node,
                                                                why.asClause()),
                                                        Phrase.of("host-check.silent.next", node)));
                            } else if (!there.isEmpty()) {
                                findings.note("HOST_NOT_CHECKED", Map.of("node", node.value()));
                            }
                        });
        return findings;
    }

    private static Problem unreadable(NodeName node, Problem problem) {
        return new Problem(
                problem.field(),
                Phrase.of("on-node", node, problem.problem()),
                Phrase.of("feature.older-release.next", node));
    }

    private static List<InstanceConfiguration> instancesOf(List<GroupConfiguration> groups) {
        return groups.stream().flatMap(group -> group.instances().stream()).toList();
    }
}
