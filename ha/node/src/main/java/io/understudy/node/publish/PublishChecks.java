package io.understudy.node.publish;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.PublishCheckView;
import io.understudy.core.view.PublishCheckView.PublishCheck;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.Publishing;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tests on both nodes of an instance whether they could publish it. */
public final class PublishChecks implements Publishing {

    private static final PeerEndpoint<Request, Response> CHECK =
            PeerEndpoint.nodeCall("/publish/check", Request.class, Response.class);

    /** Longer than the slowest publisher's check. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final Publishers publishers;
    private final Supplier<List<GroupConfiguration>> inForce;
    private final PeerClient client;

    /**
     * On the wire: a group file, and which of its instances to check. With a lease, expiry is
     * checked too.
     */
    record Request(String group, String instance, Long leaseMillis) {}

    /** On the wire. */
    record Response(List<PublishCheck> checks) {}

    /** Answers for this node from now on. */
    public PublishChecks(
            Publishers publishers,
            Supplier<List<GroupConfiguration>> inForce,
            PeerServer server,
            PeerClient client) {
        this.publishers = publishers;
        this.inForce = inForce;
        this.client = client;
        server.handle(CHECK, request -> answer(request.body()));
    }

    private Response answer(Request request) {
        List<GroupConfiguration> groups =
                YamlDocument.groups(request.group(), ValidationContext.unknown()).orThrow();
        return new Response(
                join(
                        startHere(
                                find(groups, InstanceName.of(request.instance())).orElseThrow(),
                                request.leaseMillis())));
    }

    @Override
    public PublishCheckView check(InstanceName name) throws RefusedException {
        for (GroupConfiguration group : inForce.get()) {
            Optional<InstanceConfiguration> instance =
                    find(List.of(group), name).filter(found -> !found.publish().isEmpty());
            if (instance.isPresent()) {
                List<PublishCheck> checks =
                        check(group, instance.get(), group.timers().lease().toMillis());
                boolean ready = checks.stream().allMatch(check -> check.problem() == null);
                return new PublishCheckView(name.value(), ready, checks);
            }
        }
        throw new RefusedException(
                ErrorCode.NOT_FOUND,
                Phrase.of("publish.nothing", name),
                Phrase.of("publish.nothing.next"));
    }

    /**
     * Checks the instances whose {@code publish} section or nodes change. Others are left to the
     * alarms, so that a name server that is away blocks no unrelated change.
     *
     * @return the nodes that did not answer
     * @throws InvalidConfigurationException at the first instance that a node cannot publish
     */
    public Set<NodeName> requireReady(
            List<GroupConfiguration> wanted, List<GroupConfiguration> before)
            throws InvalidConfigurationException {
        Set<NodeName> silent = new TreeSet<>();
        for (GroupConfiguration group : wanted) {
            for (InstanceConfiguration instance : group.instances()) {
                if (!instance.publish().isEmpty() && isChanged(instance, before)) {
                    requireReady(instance, check(group, instance, null), silent);
                }
            }
        }
        return silent;
    }

    private static void requireReady(
            InstanceConfiguration instance, List<PublishCheck> checks, Set<NodeName> silent)
            throws InvalidConfigurationException {
        List<Problem> problems = new ArrayList<>();
        for (PublishCheck check : checks) {
            if (check.method() == null) {
                silent.add(NodeName.of(check.node()));
            } else if (check.problem() != null) {
                problems.add(
                        new Problem(
                                instance.name() + ".publish." + check.method(),
                                Phrase.of("on-node", check.node(), check.problem().asClause()),
                                check.next().asClause()));
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidConfigurationException(problems);
        }
    }

    /** Refuses a move to a node on which one of the methods fails at all of its targets. */
    public void requireReachable(InstanceName name, NodeName target) throws RefusedException {
        for (GroupConfiguration group : inForce.get()) {
            Map<String, List<PublishCheck>> byMethod =
                    find(List.of(group), name)
                            .filter(instance -> !instance.publish().isEmpty())
                            .stream()
                            .flatMap(instance -> check(group, instance, null).stream())
                            .filter(
                                    check ->
                                            check.method() != null
                                                    && check.node().equals(target.value()))
                            .collect(Collectors.groupingBy(PublishCheck::method));
            for (List<PublishCheck> checks : byMethod.values()) {
                if (checks.stream().allMatch(check -> check.problem() != null)) {
                    throw new RefusedException(
                            ErrorCode.PEER_NOT_READY,
                            Phrase.of(
                                    "publish.move-refused", name, target, checks.get(0).problem()),
                            checks.get(0).next());
                }
            }
        }
    }

    /** Returns a fault for each instance whose route to this node would outlast a failover. */
    public List<Fault> slowWithdrawals() {
        NodeName self = publishers.node().name();
        return inForce.get().stream()
                .flatMap(
                        group ->
                                group.instances().stream()
                                        .filter(
                                                instance ->
                                                        instance.concerns(self)
                                                                && !instance.alone())
                                        .flatMap(
                                                instance ->
                                                        slowWithdrawal(
                                                                instance, group.timers().lease())
                                                                .stream()))
                .toList();
    }

    private Optional<Fault> slowWithdrawal(InstanceConfiguration instance, Duration lease) {
        String node = publishers.node().name().value();
        try {
            for (Publisher publisher : publishers.of(instance)) {
                publisher.checkExpiry(lease);
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    Fault.of(
                                    "ROUTE_OUTLASTS_LEASE",
                                    Severity.WARNING,
                                    node,
                                    instance.name(),
                                    Phrase.cause(e),
                                    Failure.of(e).next())
                            .inInstance(instance.name().value())
                            .onNode(node));
        }
    }

    private static boolean isChanged(InstanceConfiguration now, List<GroupConfiguration> before) {
        return find(before, now.name())
                .filter(old -> old.publish().equals(now.publish()))
                .filter(old -> old.concerns(now.home()) && old.concerns(now.backup()))
                .isEmpty();
    }

    private List<PublishCheck> check(
            GroupConfiguration group, InstanceConfiguration instance, Long leaseMillis) {
        NodeName self = publishers.node().name();
        List<CompletableFuture<PublishCheck>> own =
                instance.concerns(self) ? startHere(instance, leaseMillis) : List.of();
        Request request =
                new Request(
                        YamlDocument.write(GroupFile.toTree(group)),
                        instance.name().value(),
                        leaseMillis);
        return Stream.of(instance.home(), instance.backup())
                .distinct()
                .flatMap(node -> (node.equals(self) ? join(own) : ask(node, request)).stream())
                .toList();
    }

    private List<PublishCheck> ask(NodeName node, Request request) {
        return client.tryAsk(node, CHECK, request, LIMIT)
                .map(Response::checks)
                .orElseGet(
                        () ->
                                List.of(
                                        new PublishCheck(
                                                node.value(),
                                                null,
                                                null,
                                                Phrase.of("publish.node-silent", node),
                                                Phrase.of("publish.node-silent.next", node))));
    }

    private List<CompletableFuture<PublishCheck>> startHere(
            InstanceConfiguration instance, Long leaseMillis) {
        return publishers.of(instance).stream()
                .map(
                        publisher ->
                                CompletableFuture.supplyAsync(
                                        () -> run(publisher, leaseMillis), publishers.threads()))
                .toList();
    }

    /** Each publisher limits its own time. */
    private static List<PublishCheck> join(List<CompletableFuture<PublishCheck>> checks) {
        return checks.stream().map(CompletableFuture::join).toList();
    }

    private PublishCheck run(Publisher publisher, Long leaseMillis) {
        Exception failure = null;
        try {
            publisher.checkPrerequisites();
            if (leaseMillis != null) {
                publisher.checkExpiry(Duration.ofMillis(leaseMillis));
            }
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = e;
        }
        return new PublishCheck(
                publishers.node().name().value(),
                publisher.method(),
                publisher.target(),
                failure == null ? null : Phrase.cause(failure),
                failure == null ? null : Failure.of(failure).next());
    }

    private static Optional<InstanceConfiguration> find(
            List<GroupConfiguration> groups, InstanceName name) {
        return groups.stream()
                .flatMap(group -> group.instances().stream())
                .filter(instance -> instance.name().equals(name))
                .findFirst();
    }
}
