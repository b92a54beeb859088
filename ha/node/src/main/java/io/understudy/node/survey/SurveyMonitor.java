package io.understudy.node.survey;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.node.container.ContainerMonitor;
import io.understudy.node.service.HostChecks;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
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

    private static final Duration CALL_LIMIT = Duration.ofSeconds(8);
    private static final PeerEndpoint<Request, Reply> SURVEY =
            PeerEndpoint.nodeCall("/service/survey", Request.class, Reply.class);

    /** On the wire; {@code fresh} has the host surveyed first. */
    record Request(String instance, boolean fresh) {}

    /** On the wire; each is null if there is none. */
    record Reply(HostSurvey survey, Phrase obstacle) {}

    private record Taken(HostSurvey survey, InstanceConfiguration of, long nanos) {}

    private final Supplier<NodeConfiguration> node;
    private final HostSurveyor surveyor;
    private final ContainerMonitor containers;
    private final PeerClient client;
    private final LongSupplier nanos;
    private final Map<InstanceName, Taken> latest = new ConcurrentHashMap<>();

    /** Answers the other nodes from now on. */
    public SurveyMonitor(
            Supplier<NodeConfiguration> node,
            HostChecks host,
            ContainerMonitor containers,
            PeerServer server,
            PeerClient client,
            LongSupplier nanos) {
        this.node = node;
        this.surveyor = new HostSurveyor(host);
        this.containers = containers;
        this.client = client;
        this.nanos = nanos;
        server.handle(SURVEY, request -> answer(request.body()));
    }

    public ContainerMonitor containers() {
        return containers;
    }

    private Optional<HostSurvey> of(InstanceConfiguration instance) {
        return Optional.ofNullable(latest.get(instance.name()))
                .filter(taken -> taken.of().equals(instance))
                .map(Taken::survey);
    }

    private void refresh(InstanceConfiguration instance) throws IOException, InterruptedException {
        latest.put(
                instance.name(), new Taken(surveyor.survey(instance), instance, nanos.getAsLong()));
    }

    private Reply answer(Request request) {
        for (InstanceConfiguration instance : containers.instances()) {
            if (instance.name().value().equals(request.instance())) {
                try {
                    if (request.fresh()) {
                        refresh(instance);
                        containers.refresh();
                    }
                } catch (IOException e) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "the previous survey of this host stays in force",
                            e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                return new Reply(
                        of(instance).orElse(null),
                        facts(instance, false).stream()
                                .flatMap(one -> one.problem().stream())
                                .findFirst()
                                .orElse(null));
            }
        }
        return new Reply(null, null);
    }

    private Optional<Reply> ask(NodeName target, InstanceConfiguration instance, boolean fresh) {
        Request request = new Request(instance.name().value(), fresh);
        return target.equals(node.get().name())
                ? Optional.of(answer(request))
                : client.tryAsk(target, SURVEY, request, CALL_LIMIT);
    }

    /**
     * Surveys a node now, and returns why it could not run the instance. If it does not answer, its
     * last survey decides later.
     */
    public Optional<Phrase> obstacleOn(NodeName target, InstanceConfiguration instance) {
        return HostSurveyor.ownServices(instance).isEmpty()
                ? Optional.empty()
                : ask(target, instance, true)
                        .map(Reply::obstacle)
                        .map(why -> Phrase.of("survey.not-ready", target, instance.name(), why));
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

    /** Surveys this host if that is due, and returns the faults of an instance. */
    public List<Fault> check(InstanceConfiguration instance, NodeName active)
            throws IOException, InterruptedException {
        if (of(instance)
                        .filter(last -> last.blocking().isEmpty() && last.missing().isEmpty())
                        .isEmpty()
                || nanos.getAsLong() - latest.get(instance.name()).nanos() > MAX_AGE.toNanos()) {
            refresh(instance);
        }
        HostSurvey own = latest.get(instance.name()).survey();
        String self = node.get().name().value();
        String name = instance.name().value();
        List<Fault> faults = new ArrayList<>();
        Phrase.list(Stream.concat(own.blocking().stream(), own.missing().stream()).toList())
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
                                                .onNode(self)));
        if (!instance.alone() && !(own.files().isEmpty() && own.packages().isEmpty())) {
            differences(instance, active, own).ifPresent(faults::add);
        }
        return faults;
    }

    private Optional<Fault> differences(
            InstanceConfiguration instance, NodeName active, HostSurvey own) {
        NodeName self = node.get().name();
        String address =
                node.get().members().stream()
                        .filter(one -> one.name().equals(active))
                        .map(NodeConfiguration.Member::address)
                        .findFirst()
                        .orElse(active.value());
        HostDifferences hosts =
                new HostDifferences(active.value(), address, instance.peerOf(active).value());
        return ask(instance.peerOf(self), instance, false)
                .map(Reply::survey)
                .filter(other -> other.configuration() == own.configuration())
                .flatMap(
                        other ->
                                active.equals(self)
                                        ? hosts.between(instance.name().value(), own, other)
                                        : hosts.between(instance.name().value(), other, own));
    }
}
