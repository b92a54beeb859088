package io.understudy.ejb.services;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.ejb.services.HostCheck.HostFacts;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.service.BuiltInCheck;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs an operation on any node: directly on this one, over the members' TLS on another. Requests
 * are also encrypted with the nodes' key, so a witness cannot send one.
 */
final class ServicePeers {

    // Each request is an encrypted Subject.
    private static final PeerEndpoint<String, NodeStatus> STATUS =
            PeerEndpoint.call("/built-in/status", String.class, NodeStatus.class);
    private static final PeerEndpoint<String, HostFacts> HOST =
            PeerEndpoint.call("/built-in/host", String.class, HostFacts.class);
    private static final PeerEndpoint<String, Findings> CHECK =
            PeerEndpoint.call("/built-in/check", String.class, Findings.class);
    private static final PeerEndpoint<String, Boolean> PREPARE =
            PeerEndpoint.call("/built-in/prepare", String.class, Boolean.class);
    private static final PeerEndpoint<String, BuiltInCheck.Result> TEST =
            PeerEndpoint.call("/built-in/test", String.class, BuiltInCheck.Result.class);

    private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

    /** A node that has just joined or restarted needs this long until it answers. */
    private static final Duration START_GRACE = Duration.ofSeconds(15);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final NodeAccess node;
    private final ClusterCipher cipher;
    private final ServiceSupervisor supervisor;
    private final Operation<NodeStatus> status;
    private final Operation<HostFacts> facts;
    private final Operation<Findings> check;
    private final Operation<Boolean> prepare;
    private final Operation<BuiltInCheck.Result> test;

    /**
     * What an operation is about; the wire format. Each part may be null.
     *
     * @param service its settings as they will be
     * @param group the file of its group as it will be
     */
    record Subject(ServiceType type, StoredService service, String group) {

        static final Subject NONE = new Subject(null, null, null);
    }

    /** The wire format. */
    record Findings(List<Problem> problems) {}

    private interface Handler<R> {
        R handle(Subject subject) throws IOException;
    }

    private record Operation<R>(PeerEndpoint<String, R> endpoint, Handler<R> handler) {}

    ServicePeers(NodeAccess node, ClusterCipher cipher) {
        this.node = node;
        this.cipher = cipher;
        this.supervisor = new ServiceSupervisor(node, this::status);
        HostCheck host = new HostCheck(node.node(), node.data());
        status = new Operation<>(STATUS, s -> supervisor.status());
        facts = new Operation<>(HOST, s -> host.facts());
        check =
                new Operation<>(
                        CHECK,
                        s ->
                                new Findings(
                                        host.problems(
                                                s.type(),
                                                s.service(),
                                                planned(s),
                                                supervisor.isPresent(s.type()))));
        prepare = new Operation<>(PREPARE, this::prepareHere);
        test = new Operation<>(TEST, this::testHere);
    }

    ServiceSupervisor supervisor() {
        return supervisor;
    }

    /** Answers the other nodes from now on. */
    void serve() {
        List.of(status, check, prepare, test, facts).forEach(this::serve);
    }

    private <R> void serve(Operation<R> operation) {
        node.server()
                .handle(
                        operation.endpoint(),
                        request -> operation.handler().handle(decrypt(request.body())));
    }

    private Subject decrypt(String request) throws IOException, PeerRefusal {
        Optional<String> json = cipher.decrypt(request);
        if (json.isEmpty()) {
            throw new PeerRefusal(Phrase.of("peer.other-secrets"));
        }
        return PeerJson.read(json.get().getBytes(StandardCharsets.UTF_8), Subject.class);
    }

    private GroupLayout planned(Subject subject) {
        return new GroupLayout(
                node.node(),
                subject.group() == null
                        ? node.groups()
                        : GroupFile.merge(
                                node.groups(),
                                YamlDocument.groups(subject.group(), ValidationContext.unknown())
                                        .orThrow()));
    }

    private boolean prepareHere(Subject subject) throws IOException {
        supervisor.prepare(subject.type(), subject.service(), planned(subject));
        return true;
    }

    private BuiltInCheck.Result testHere(Subject subject) {
        return planned(subject)
                .findOwn(subject.type())
                .map(
                        found ->
                                BuiltInCheck.run(
                                        node.data(),
                                        found.instance().name(),
                                        found.service().name()))
                .orElseGet(
                        () -> new BuiltInCheck.Result(false, Phrase.of("heard.health-starting")));
    }

    /** Returns a node's status; empty if it does not answer. */
    Optional<NodeStatus> status(NodeName target) {
        try {
            return Optional.of(call(target, status, Subject.NONE, STATUS_LIMIT));
        } catch (RefusedException unreachable) {
            return Optional.empty();
        }
    }

    /** Returns what a host offers. Waits for a node that may be starting. */
    HostFacts facts(NodeName target) throws RefusedException {
        long deadline = node.nanos().getAsLong() + START_GRACE.toNanos();
        while (true) {
            try {
                return call(target, facts, Subject.NONE, CALL_LIMIT);
            } catch (RefusedException e) {
                if (node.nanos().getAsLong() - deadline > 0
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    /** Returns what would keep the service from working on a node. */
    List<Problem> check(NodeName target, Subject subject) throws RefusedException {
        return call(target, check, subject, CALL_LIMIT).problems();
    }

    /** Has a node write the files of a service that is about to be enabled. */
    void prepare(NodeName target, Subject subject) throws RefusedException {
        call(target, prepare, subject, CALL_LIMIT);
    }

    /** Has the service on a node answer a real request. */
    BuiltInCheck.Result test(NodeName target, ServiceType type) {
        try {
            return call(target, test, new Subject(type, null, null), CALL_LIMIT);
        } catch (RefusedException e) {
            return new BuiltInCheck.Result(false, e.message());
        }
    }

    private <R> R call(NodeName target, Operation<R> operation, Subject subject, Duration limit)
            throws RefusedException {
        try {
            if (target.equals(node.node().name())) {
                return operation.handler().handle(subject);
            }
            if (!node.others().getOrDefault(target, false)) {
                throw away(target);
            }
            String request =
                    cipher.encrypt(new String(PeerJson.write(subject), StandardCharsets.UTF_8));
            return node.client()
                    .call(target, operation.endpoint(), request, limit)
                    .toCompletableFuture()
                    .get(limit.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw PeerException.isUnknown(e.getCause(), operation.endpoint())
                    ? new RefusedException(
                            ErrorCode.PEER_NOT_READY,
                            Phrase.of("services.node-starting", target),
                            Phrase.of("services.node-starting.next", target))
                    : failed(target, e.getCause());
        } catch (IOException e) {
            throw failed(target, e);
        } catch (TimeoutException e) {
            throw away(target);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw away(target);
        }
    }

    private static RefusedException away(NodeName target) {
        return new RefusedException(
                ErrorCode.PEER_NOT_READY,
                Phrase.of("services.node-away", target),
                Phrase.of("services.node-away.next", target));
    }

    private static RefusedException failed(NodeName target, Throwable cause) {
        return new RefusedException(
                ErrorCode.PEER_NOT_READY,
                Phrase.of("services.node-failed", target, cause),
                Phrase.of("services.node-failed.next", target));
    }
}
