package io.understudy.node.survey;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.node.container.ContainerMonitor;
import io.understudy.node.container.ContainerSurvey;
import io.understudy.node.hostcheck.HostAnswers;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.paths.PathMonitor;
import io.understudy.node.paths.UsedPaths;
import io.understudy.node.service.HostChecks;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the latest survey of this host, with its containers, and compares it with the other node's.
 * Thread-safe.
 */
public final class SurveyMonitor {

    private static final System.Logger LOG = System.getLogger(SurveyMonitor.class.getName());

    /**
     * Compares so often. A host that lacks something is surveyed as often, to be ready again soon.
     */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** With the interval, this makes a survey every minute. */
    private static final Duration MAX_AGE = Duration.ofSeconds(50);

    private static final HostCheck<Request, Reply> SURVEY =
            new HostCheck<>("survey", Request.class, Reply.class);
    private static final HostCheck<Proposal, HostSurvey> PROPOSAL =
            new HostCheck<>("survey-proposal", Proposal.class, HostSurvey.class);

    /**
     * On the wire.
     *
     * @param observed by instance, what the asking host compares beside the configured paths
     * @param fresh has the host surveyed first
     */
    record Request(Map<String, Set<String>> observed, boolean fresh) {}

    /** On the wire, by instance. */
    record Reply(Map<String, Result> instances) {}

    /**
     * On the wire; each is null if there is none.
     *
     * @param unreplicated the alarm about data that only this host has
     */
    record Result(HostSurvey survey, Phrase obstacle, Phrase unreplicated) {}

    /** On the wire: an instance of a group file that is not in force. */
    record Proposal(String group, InstanceName instance, Set<String> observed) {}

    private record Taken(HostSurvey survey, InstanceConfiguration of, long nanos) {}

    private final Supplier<NodeConfiguration> node;
    private final HostSurveyor surveyor;
    private final ContainerMonitor containers;
    private final PathMonitor paths;
    private final HostCheckRunner hosts;
    private final LongSupplier nanos;
    private final Map<InstanceName, Taken> latest = new ConcurrentHashMap<>();

    /** Answers the other nodes from now on. */
    public SurveyMonitor(
            Supplier<NodeConfiguration> node,
            HostChecks host,
            ContainerMonitor containers,
            PathMonitor paths,
            HostCheckRunner hosts,
            LongSupplier nanos) {
        this.node = node;
        this.surveyor = new HostSurveyor(host);
        this.containers = containers;
        this.paths = paths;
        this.hosts = hosts;
        this.nanos = nanos;
        hosts.register(SURVEY, this::answer);
        hosts.register(
                PROPOSAL, proposal -> surveyor.survey(instanceOf(proposal), proposal.observed()));
    }

    public ContainerMonitor containers() {
        return containers;
    }

    public PathMonitor paths() {
        return paths;
    }

    private Optional<HostSurvey> of(InstanceConfiguration instance) {
        return Optional.ofNullable(latest.get(instance.name()))
                .filter(taken -> taken.of().equals(instance))
                .map(Taken::survey);
    }

    private Set<String> observed(InstanceConfiguration instance) {
        return paths.unaccounted(instance).compared();
    }

    private void refresh(InstanceConfiguration instance) throws IOException, InterruptedException {
        latest.put(
                instance.name(),
                new Taken(
                        surveyor.survey(instance, observed(instance)),
                        instance,
                        nanos.getAsLong()));
    }

    private Reply answer(Request request) throws InterruptedException {
        Map<String, Result> results = new HashMap<>();
        for (InstanceConfiguration instance : containers.instances()) {
            Set<String> observed = request.observed().get(instance.name().value());
            if (observed != null) {
                paths.compareToo(instance.name(), observed);
                if (request.fresh()) {
                    surveyNow(instance);
                }
                results.put(
                        instance.name().value(),
                        new Result(
                                of(instance).orElse(null),
                                facts(instance, false).stream()
                                        .flatMap(one -> one.problem().stream())
                                        .findFirst()
                                        .orElse(null),
                                unreplicated(instance).stream()
                                        .map(fault -> Phrase.of("pair", fault.what(), fault.next()))
                                        .findFirst()
                                        .orElse(null)));
            }
        }
        return new Reply(results);
    }

    private void surveyNow(InstanceConfiguration instance) throws InterruptedException {
        try {
            paths.scan(instance, true);
            refresh(instance);
            containers.refresh();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the previous survey of this host stays in force",
                    e);
        }
    }

    private List<Fault> unreplicated(InstanceConfiguration instance) {
        return Stream.concat(
                        paths.faults(instance, node.get().name()).stream(),
                        unreplicatedVolumes(instance).stream())
                .toList();
    }

    /** Returns an alarm for each writable volume that a failover would leave behind. */
    private List<Fault> unreplicatedVolumes(InstanceConfiguration instance) {
        List<Fault> faults = new ArrayList<>();
        for (ContainerSurvey survey : containers.running(instance)) {
            survey.unreplicated().stream()
                    .filter(path -> !instance.alone() && !UsedPaths.isAccountedFor(path, instance))
                    .forEach(
                            path ->
                                    faults.add(
                                            PathMonitor.notReplicated(
                                                    instance,
                                                    node.get().name(),
                                                    path,
                                                    Phrase.of(
                                                            "protect.by-volume",
                                                            survey.service()))));
        }
        return faults;
    }

    private static InstanceConfiguration instanceOf(Proposal proposal) throws IOException {
        return YamlDocument.groups(proposal.group(), ValidationContext.unknown()).value().stream()
                .flatMap(List::stream)
                .flatMap(group -> group.instances().stream())
                .filter(one -> one.name().equals(proposal.instance()))
                .findFirst()
                .orElseThrow(
                        () -> new PhrasedIOException("there-no-instance", proposal.instance()));
    }

    /**
     * Surveys both nodes now, and returns why a move to one of them would fail or leave data
     * behind. If that node does not answer, its last survey decides later.
     */
    public Optional<Phrase> obstacleOn(NodeName target, InstanceConfiguration instance) {
        if (HostSurveyor.ownServices(instance).isEmpty()) {
            return Optional.empty();
        }
        String name = instance.name().value();
        Map<NodeName, Result> results =
                hosts.ask(
                                SURVEY,
                                List.of(target, instance.peerOf(target)),
                                new Request(Map.of(name, Set.of()), true))
                        .part(reply -> reply.instances().get(name));
        return Optional.ofNullable(results.get(target))
                .map(Result::obstacle)
                .map(why -> Phrase.of("survey.not-ready", target, instance.name(), why))
                .or(
                        () ->
                                Optional.ofNullable(results.get(instance.peerOf(target)))
                                        .map(Result::unreplicated));
    }

    /**
     * Compares this host with the standby for an instance that is only proposed.
     *
     * @param observed the files and accounts that it uses beside the configured paths
     * @throws IOException if a host cannot be surveyed
     */
    public List<HostDifferences.Difference> compare(
            String group, InstanceName instance, Set<String> observed, NodeName standby)
            throws IOException {
        NodeName self = node.get().name();
        HostAnswers<HostSurvey> answers =
                hosts.ask(
                        PROPOSAL, List.of(self, standby), new Proposal(group, instance, observed));
        answers.requireAll();
        return differences(self, standby)
                .between(answers.facts().get(self), answers.facts().get(standby));
    }

    /**
     * Returns failed checks that keep this node from taking over. Never blocks.
     *
     * @param serving whether the services were started here; they then need not move
     */
    public List<ServiceFacts> facts(InstanceConfiguration instance, boolean serving) {
        List<ServiceFacts> all = new ArrayList<>(containers.facts(instance, serving));
        of(instance)
                .filter(any -> !serving)
                .flatMap(survey -> Phrase.list(survey.blocking()))
                .ifPresent(
                        why ->
                                all.add(
                                        new ServiceFacts(
                                                ServiceFacts.APPLICATION,
                                                true,
                                                ServiceCondition.FAILED,
                                                0,
                                                Optional.empty(),
                                                Optional.of(why))));
        return all;
    }

    /** Returns the services that need a restart to run their installed program. */
    public List<String> replaced(InstanceConfiguration instance) {
        return of(instance).map(HostSurvey::replaced).orElse(List.of());
    }

    /**
     * Surveys this host where that is due, and returns the faults of its instances.
     *
     * @param instances each with the node that serves it
     * @param online whether another node can be asked
     */
    public List<Fault> check(
            Map<InstanceConfiguration, NodeName> instances, Predicate<NodeName> online)
            throws IOException, InterruptedException {
        NodeName self = node.get().name();
        List<Fault> faults = new ArrayList<>();
        Map<NodeName, Map<String, Set<String>>> questions = new HashMap<>();
        Map<InstanceConfiguration, HostSurvey> own = new HashMap<>();
        for (InstanceConfiguration instance : instances.keySet()) {
            HostSurvey survey = current(instance);
            String name = instance.name().value();
            Phrase.list(
                            Stream.concat(survey.blocking().stream(), survey.missing().stream())
                                    .toList())
                    .ifPresent(
                            why ->
                                    faults.add(
                                            Fault.of(
                                                            "APPLICATION_NOT_READY",
                                                            Severity.WARNING,
                                                            name,
                                                            self,
                                                            why)
                                                    .inInstance(name)
                                                    .onNode(self.value())));
            faults.addAll(unreplicatedVolumes(instance));
            boolean comparable =
                    !(survey.files().isEmpty()
                            && survey.packages().isEmpty()
                            && survey.accounts().isEmpty());
            if (!instance.alone() && comparable && online.test(instance.peerOf(self))) {
                own.put(instance, survey);
                questions
                        .computeIfAbsent(instance.peerOf(self), any -> new HashMap<>())
                        .put(name, observed(instance));
            }
        }
        Map<String, Result> others = new HashMap<>();
        questions.forEach(
                (peer, observed) ->
                        hosts.ask(SURVEY, List.of(peer), new Request(observed, false))
                                .of(peer)
                                .ifPresent(reply -> others.putAll(reply.instances())));
        own.forEach(
                (instance, survey) ->
                        Optional.ofNullable(others.get(instance.name().value()))
                                .map(Result::survey)
                                .filter(other -> other.configuration() == survey.configuration())
                                .flatMap(
                                        other ->
                                                alarm(
                                                        instance,
                                                        instances.get(instance),
                                                        survey,
                                                        other))
                                .ifPresent(faults::add));
        return faults;
    }

    private HostSurvey current(InstanceConfiguration instance)
            throws IOException, InterruptedException {
        boolean valid =
                of(instance)
                        .filter(last -> last.blocking().isEmpty() && last.missing().isEmpty())
                        .filter(
                                last ->
                                        last.configuration()
                                                == HostSurveyor.digest(
                                                        instance, observed(instance)))
                        .isPresent();
        if (!valid || nanos.getAsLong() - latest.get(instance.name()).nanos() > MAX_AGE.toNanos()) {
            refresh(instance);
        }
        return latest.get(instance.name()).survey();
    }

    private Optional<Fault> alarm(
            InstanceConfiguration instance, NodeName active, HostSurvey own, HostSurvey other) {
        HostDifferences pair = differences(active, instance.peerOf(active));
        return pair.alarm(
                instance.name().value(),
                active.equals(node.get().name())
                        ? pair.between(own, other)
                        : pair.between(other, own));
    }

    private HostDifferences differences(NodeName active, NodeName standby) {
        String address =
                node.get().members().stream()
                        .filter(one -> one.name().equals(active))
                        .map(NodeConfiguration.Member::address)
                        .findFirst()
                        .orElse(active.value());
        return new HostDifferences(active.value(), address, standby.value());
    }
}
