package io.understudy.node.publish;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.PublishCheckView;
import io.understudy.core.view.PublishCheckView.PublishCheck;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Publishing;
import io.understudy.node.face.RefusedException;
import io.understudy.node.hostcheck.Findings;
import io.understudy.node.hostcheck.HostAnswers;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tests on both nodes of an instance whether they could publish it. */
public final class PublishChecks implements Publishing {

    private static final HostCheck<Request, Facts> CHECK =
            new HostCheck<>("publishing", Request.class, Facts.class);

    private final Publishers publishers;
    private final Supplier<List<GroupConfiguration>> inForce;
    private final HostCheckRunner hosts;

    /** On the wire: an instance in force. With a lease, expiry is checked too. */
    record Request(InstanceName instance, Long leaseMillis) {}

    /** On the wire. */
    public record Facts(InstanceName instance, List<PublishCheck> checks) {}

    /** Answers for this node from now on. */
    public PublishChecks(
            Publishers publishers,
            Supplier<List<GroupConfiguration>> inForce,
            HostCheckRunner hosts) {
        this.publishers = publishers;
        this.inForce = inForce;
        this.hosts = hosts;
        hosts.register(
                CHECK,
                request ->
                        collect(
                                find(inForce.get(), request.instance())
                                        .orElseThrow(
                                                () ->
                                                        new PhrasedIOException(
                                                                "there-no-instance",
                                                                request.instance())),
                                request.leaseMillis()));
    }

    @Override
    public PublishCheckView check(InstanceName name) throws RefusedException {
        for (GroupConfiguration group : inForce.get()) {
            Optional<InstanceConfiguration> instance =
                    find(List.of(group), name).filter(found -> !found.publish().isEmpty());
            if (instance.isPresent()) {
                List<PublishCheck> checks =
                        check(instance.get(), group.timers().lease().toMillis());
                boolean ready = checks.stream().allMatch(check -> check.problem() == null);
                return new PublishCheckView(name.value(), ready, checks);
            }
        }
        throw new RefusedException(
                ErrorCode.NOT_FOUND,
                Phrase.of("publish.nothing", name),
                Phrase.of("publish.nothing.next"));
    }

    /** Refuses a proposed instance that a node could not publish. */
    public static void evaluate(Map<NodeName, List<Facts>> hosts, Findings findings) {
        for (Facts facts : hosts.values().stream().flatMap(List::stream).toList()) {
            for (PublishCheck check : facts.checks()) {
                if (check.problem() != null) {
                    findings.problems()
                            .add(
                                    new Problem(
                                            facts.instance() + ".publish." + check.method(),
                                            Phrase.of(
                                                    "on-node",
                                                    check.node(),
                                                    check.problem().asClause()),
                                            check.next().asClause()));
                }
            }
        }
    }

    /** Refuses a move to a node on which one of the methods fails at all of its targets. */
    public void requireReachable(InstanceName name, NodeName target) throws RefusedException {
        for (GroupConfiguration group : inForce.get()) {
            Map<String, List<PublishCheck>> byMethod =
                    find(List.of(group), name)
                            .filter(instance -> !instance.publish().isEmpty())
                            .stream()
                            .flatMap(instance -> check(instance, null).stream())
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

    /**
     * Returns whether an instance's {@code publish} section or nodes change. Other instances are
     * left to the alarms, so that a name server that is away blocks no unrelated change.
     */
    public static boolean isChanged(InstanceConfiguration now, List<GroupConfiguration> before) {
        return !now.publish().isEmpty()
                && find(before, now.name())
                        .filter(old -> old.publish().equals(now.publish()))
                        .filter(old -> old.concerns(now.home()) && old.concerns(now.backup()))
                        .isEmpty();
    }

    private List<PublishCheck> check(InstanceConfiguration instance, Long leaseMillis) {
        List<NodeName> nodes = Stream.of(instance.home(), instance.backup()).distinct().toList();
        HostAnswers<Facts> answers =
                hosts.ask(CHECK, nodes, new Request(instance.name(), leaseMillis));
        return nodes.stream()
                .flatMap(
                        node ->
                                answers
                                        .of(node)
                                        .map(Facts::checks)
                                        .orElseGet(() -> List.of(silent(node)))
                                        .stream())
                .toList();
    }

    private static PublishCheck silent(NodeName node) {
        return new PublishCheck(
                node.value(),
                null,
                null,
                Phrase.of("publish.node-silent", node),
                Phrase.of("publish.node-silent.next", node));
    }

    /** Runs the checks of all publishers at once. Each limits its own time. */
    public Facts collect(InstanceConfiguration instance, Long leaseMillis) {
        List<CompletableFuture<PublishCheck>> running =
                publishers.of(instance).stream()
                        .map(
                                publisher ->
                                        CompletableFuture.supplyAsync(
                                                () -> run(publisher, leaseMillis),
                                                publishers.threads()))
                        .toList();
        return new Facts(instance.name(), running.stream().map(CompletableFuture::join).toList());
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
