package io.understudy.node.service;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.storage.adoption.Inspection;
import io.understudy.storage.adoption.ServerSurvey;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Has both nodes inspect a site's database server before it is adopted or gets a new standby. */
public record AdoptionChecks(
        NodeName self, Children children, PeerServer server, PeerClient client) {

    private static final PeerEndpoint<Request, Answer> INSPECT =
            PeerEndpoint.call("/database/inspect", Request.class, Answer.class);
    private static final Duration LIMIT = Duration.ofSeconds(12);

    /** On the wire: a group file, the instance in it, and the node that has its data. */
    record Request(String group, String instance, String source) {}

    /** On the wire, in the order of the instance's adopted databases. */
    record Answer(List<ServerSurvey> surveys) {}

    /**
     * What was found.
     *
     * @param problems what prevents the adoption
     * @param notices what is outside the guarantee, and the space that is needed
     */
    public record Findings(List<Problem> problems, List<Notice> notices) {}

    /** Something that an operator should know about a node. */
    public record Notice(NodeName node, Phrase text) {}

    /** Answers for this host from now on. */
    public AdoptionChecks {
        server.handle(INSPECT, request -> inspect(request.body(), self, children));
    }

    /** Checks the instances that are new in {@code wanted} or have a new node; blocks for them. */
    public Findings check(List<GroupConfiguration> wanted, List<GroupConfiguration> before) {
        Findings findings = new Findings(new ArrayList<>(), new ArrayList<>());
        for (GroupConfiguration group : wanted) {
            for (InstanceConfiguration instance : group.instances()) {
                Optional<InstanceConfiguration> old = find(before, instance.name().value());
                boolean known =
                        old.filter(
                                        one ->
                                                one.concerns(instance.home())
                                                        && one.concerns(instance.backup()))
                                .isPresent();
                if (!known
                        && instance.databases().stream()
                                .anyMatch(one -> one.adoption().isPresent())) {
                    NodeName source = old.orElse(instance).home();
                    String text = YamlDocument.write(GroupFile.toTree(group));
                    check(
                            new Request(text, instance.name().value(), source.value()),
                            instance,
                            findings);
                }
            }
        }
        return findings;
    }

    private void check(Request request, InstanceConfiguration instance, Findings findings) {
        NodeName source = NodeName.of(request.source());
        NodeName standby = instance.peerOf(source);
        Map<NodeName, CompletionStage<Answer>> asked = new HashMap<>();
        List<NodeName> nodes = Stream.of(source, standby).distinct().toList();
        nodes.stream()
                .filter(node -> !node.equals(self))
                .forEach(node -> asked.put(node, client.call(node, INSPECT, request, LIMIT)));
        Optional<Answer> own =
                nodes.contains(self)
                        ? Optional.of(inspect(request, self, children))
                        : Optional.empty();
        Map<NodeName, Answer> answers = new LinkedHashMap<>();
        for (NodeName node : nodes) {
            Optional<Answer> answer =
                    node.equals(self)
                            ? own
                            : PeerClient.answered(node, asked.get(node), LIMIT.plusSeconds(1));
            if (answer.isEmpty()) {
                findings.problems()
                        .add(
                                new Problem(
                                        instance.name() + ".databases",
                                        Phrase.of("adopt.not-asked", node),
                                        Phrase.of("adopt.not-asked.next")));
                return;
            }
            answers.put(node, answer.get());
        }
        List<ServerSurvey> origins = answers.get(source).surveys();
        answers.forEach(
                (node, answer) -> {
                    for (int i = 0; i < origins.size(); i++) {
                        add(node, answer.surveys().get(i), origins.get(i), findings);
                    }
                });
    }

    private static void add(
            NodeName node, ServerSurvey survey, ServerSurvey origin, Findings findings) {
        List<Phrase> problems = new ArrayList<>(survey.problems());
        if (!survey.source() && !survey.version().isEmpty() && !origin.version().isEmpty()) {
            problems.addAll(survey.problemsAsStandbyOf(origin));
        }
        for (Phrase why : problems) {
            findings.problems()
                    .add(
                            new Problem(
                                    survey.field(),
                                    Phrase.of("on-node", node, why),
                                    Phrase.of("mend-on", node)));
        }
        survey.notices(origin).forEach(what -> findings.notices().add(new Notice(node, what)));
    }

    private static Answer inspect(Request request, NodeName self, Children children) {
        List<GroupConfiguration> groups =
                YamlDocument.groups(request.group(), ValidationContext.unknown()).orThrow();
        boolean source = request.source().equals(self.value());
        List<ServerSurvey> surveys = new ArrayList<>();
        try {
            for (DatabaseConfiguration database :
                    find(groups, request.instance()).orElseThrow().databases()) {
                if (database.adoption().isPresent()) {
                    surveys.add(
                            Inspection.survey(
                                    request.instance() + ".databases[" + database.name() + "]",
                                    database,
                                    source,
                                    children,
                                    StorageEngines.of(database)));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the node is stopping", e);
        }
        return new Answer(surveys);
    }

    private static Optional<InstanceConfiguration> find(
            List<GroupConfiguration> groups, String name) {
        return groups.stream()
                .flatMap(group -> group.instances().stream())
                .filter(instance -> instance.name().value().equals(name))
                .findFirst();
    }
}
