package io.understudy.node.operate;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Addressee;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Settings;
import io.understudy.core.view.FileSyncView;
import io.understudy.core.view.OperationView;
import io.understudy.core.view.SetAsideView;
import io.understudy.node.face.Actions;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.OperatorCommand;
import io.understudy.node.face.RefusedException;
import io.understudy.node.history.Happenings;
import io.understudy.node.publish.PublishChecks;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Maintenance;
import io.understudy.node.recovery.Operations;
import io.understudy.node.recovery.OrderedFailover;
import io.understudy.node.recovery.Recoveries;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Operators' requests: to the node that must act, whichever node was asked. */
public final class Requests implements Actions {

    private static final System.Logger LOG = System.getLogger(Requests.class.getName());
    private static final PeerEndpoint<Asked, OperationView> OPERATE =
            PeerEndpoint.call("/operate", Asked.class, OperationView.class);
    private static final PeerEndpoint<Name, Found> TRY_AGAIN =
            PeerEndpoint.call("/try-again", Name.class, Found.class);
    private static final PeerEndpoint<Id, Found> OPERATION =
            PeerEndpoint.call("/operation", Id.class, Found.class);
    private static final Duration LIMIT = Duration.ofMillis(900);
    private static final int REMEMBERED = 200;

    /** On the wire. */
    record Asked(String kind, String instance, boolean acceptLoss, String by, String comment) {}

    /** On the wire: an instance's name. */
    record Name(String instance) {}

    /** On the wire: an operation's id, and the language to tell it in. */
    record Id(String id, String language) {

        Locale locale() {
            return Locale.forLanguageTag(language);
        }
    }

    /** On the wire: an operation, if it is known there. */
    record Found(OperationView operation) {}

    private final NodeConfiguration node;
    private final Recoveries recoveries;
    private final Maintenance maintenance;
    private final Operations operations;
    private final Happenings happenings;
    private final PeerClient client;
    private final PublishChecks publishing;
    private final SetAsideRequests setAside;
    private final FileSyncRequests fileSync;
    private final Map<String, NodeName> elsewhere = new LinkedHashMap<>();

    public Requests(
            NodeConfiguration node,
            Recoveries recoveries,
            Maintenance maintenance,
            Operations operations,
            Happenings happenings,
            PublishChecks publishing,
            PeerServer server,
            PeerClient client) {
        this.node = node;
        this.recoveries = recoveries;
        this.maintenance = maintenance;
        this.operations = operations;
        this.happenings = happenings;
        this.client = client;
        this.publishing = publishing;
        this.fileSync = new FileSyncRequests(recoveries, server, client);
        this.setAside =
                new SetAsideRequests(
                        new SetAsideCopies(node.name(), recoveries.databaseDirectory()),
                        instance ->
                                recoveries
                                        .loop(instance)
                                        .map(InstanceLoop::settings)
                                        .filter(settings -> !settings.alone())
                                        .map(Settings::peer),
                        server,
                        client);
        server.handle(OPERATE, request -> here(request.body()));
        server.handle(
                OPERATION,
                request -> {
                    Id asked = request.body();
                    return new Found(operations.view(asked.id(), asked.locale()).orElse(null));
                });
        server.handle(
                TRY_AGAIN,
                request -> {
                    InstanceName instance = InstanceName.of(request.body().instance());
                    recoveries.loop(instance).ifPresent(Requests::tryAgain);
                    return new Found(null);
                });
    }

    @Override
    public OperationView submit(OperatorCommand command) throws RefusedException {
        InstanceLoop loop = loop(command.instance());
        Asked asked =
                new Asked(
                        command.kind().name(),
                        command.instance().value(),
                        command.acceptLoss(),
                        command.by(),
                        command.comment());
        maintenance.check(command.instance());
        if (command.kind() == OperatorAction.RECOVER) {
            return recover(loop, asked);
        }
        Optional<NodeName> target = plannedTarget(command, loop);
        if (target.isPresent()) {
            publishing.requireReachable(command.instance(), target.get());
            Optional<Phrase> obstacle = loop.parts().obstacleOn(target.get());
            if (obstacle.isPresent()) {
                throw new RefusedException(
                        ErrorCode.PEER_NOT_READY,
                        obstacle.get(),
                        Phrase.of("survey.not-ready.next"));
            }
        }
        Optional<NodeName> other = mustActElsewhere(command.kind(), loop);
        return other.isPresent() ? forward(other.get(), asked) : here(asked);
    }

    /** Returns where a command would move an instance that is being served. */
    private Optional<NodeName> plannedTarget(OperatorCommand command, InstanceLoop loop) {
        Settings settings = loop.settings();
        boolean served =
                loop.active()
                        ? !loop.situation().failed()
                        : loop.situation()
                                .peer()
                                .filter(peer -> peer.phase() == Phase.ACTIVE && !peer.failed())
                                .isPresent();
        NodeName standby = loop.active() ? settings.peer() : node.name();
        OperatorAction towards =
                standby.equals(settings.home()) ? OperatorAction.FALLBACK : OperatorAction.FAILOVER;
        return Optional.of(standby)
                .filter(
                        any ->
                                served
                                        && !command.acceptLoss()
                                        && (command.kind() == OperatorAction.SWITCHOVER
                                                || command.kind() == towards));
    }

    /** Returns the loop that takes requests for an instance on this node. */
    InstanceLoop loop(InstanceName instance) throws RefusedException {
        if (recoveries.stopping()) {
            throw new RefusedException(
                    ErrorCode.NOT_READY, Phrase.of("node-stopping", node.name()));
        }
        Optional<InstanceLoop> loop = recoveries.loop(instance);
        if (loop.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.UNKNOWN_INSTANCE,
                    Phrase.of("instance-has-no-place", instance, node.name()),
                    Phrase.of("ask-one-nodes-its"));
        }
        return loop.get();
    }

    /** Starts a failover to this node, which has just taken the casting vote. */
    OperationView failOverHere(InstanceLoop loop, OperatorCommand command, Executor timer) {
        happenings.asked(
                command.instance(), command.kind().name(), command.by(), command.comment());
        return OrderedFailover.start(operations, loop, command, timer);
    }

    /**
     * Failed mode is both nodes': the one that must act answers, and the other one is told to try
     * again as well, so that it counts as able. That it cannot be told keeps nothing back.
     *
     * <p>The one that acts is asked first: once it hears that the other is able again, there is
     * nothing to recover for it, and it would refuse what has just been done.
     */
    private OperationView recover(InstanceLoop loop, Asked asked) throws RefusedException {
        NodeName peer = loop.settings().peer();
        if (mustActElsewhere(OperatorAction.RECOVER, loop).isPresent()) {
            try {
                return forward(peer, asked);
            } finally {
                tryAgain(loop);
            }
        }
        OperationView begun = here(asked);
        if (loop.situation().contact() == Contact.HEARD) {
            client.call(peer, TRY_AGAIN, new Name(asked.instance()), LIMIT)
                    .exceptionally(
                            error -> {
                                LOG.log(
                                        System.Logger.Level.WARNING,
                                        "{0} could not be asked to recover: {1}",
                                        peer,
                                        error.getMessage());
                                return null;
                            });
        }
        return begun;
    }

    private static void tryAgain(InstanceLoop loop) {
        loop.post(new Event.TryAgain());
    }

    private static Optional<NodeName> mustActElsewhere(OperatorAction action, InstanceLoop loop) {
        NodeName peer = loop.settings().peer();
        return Optional.of(Addressee.of(action, loop.settings(), loop.situation()))
                .filter(node -> node.equals(peer) && !loop.settings().alone());
    }

    private OperationView here(Asked asked) {
        InstanceName instance = InstanceName.of(asked.instance());
        happenings.asked(instance, asked.kind(), asked.by(), asked.comment());
        String id = operations.begin(asked.kind(), asked.instance(), asked.by());
        OperatorAction action = OperatorAction.valueOf(asked.kind());
        InstanceLoop loop = recoveries.loop(instance).orElseThrow();
        loop.post(new Event.Operator(id, action, asked.acceptLoss()));
        return operations.view(id, Locale.ENGLISH).orElseThrow();
    }

    private OperationView forward(NodeName peer, Asked asked) throws RefusedException {
        OperationView view = call(peer, OPERATE, asked);
        synchronized (elsewhere) {
            elsewhere.put(view.id(), peer);
            if (elsewhere.size() > REMEMBERED) {
                elsewhere.remove(elsewhere.keySet().iterator().next());
            }
        }
        return view;
    }

    @Override
    public void stopNode(boolean handOver, String by) {
        recoveries.stop(handOver, by);
    }

    @Override
    public void stopForShutdown(String by) {
        recoveries.stopForShutdown(by);
    }

    @Override
    public SetAsideView setAsideCopies(InstanceName instance) throws RefusedException {
        return setAside.list(instance);
    }

    @Override
    public SetAsideView.SetAsideCopy dropSetAside(InstanceName instance, String id)
            throws RefusedException {
        return setAside.drop(instance, id);
    }

    @Override
    public FileSyncView syncFiles(InstanceName instance) throws RefusedException {
        return fileSync.start(loop(instance));
    }

    @Override
    public Optional<OperationView> operation(String id, Locale locale) {
        NodeName peer;
        synchronized (elsewhere) {
            peer = elsewhere.get(id);
        }
        if (peer == null) {
            return operations.view(id, locale);
        }
        try {
            return Optional.ofNullable(
                    call(peer, OPERATION, new Id(id, locale.toLanguageTag())).operation());
        } catch (RefusedException unknown) {
            // The node that took it does not answer: neither done nor failed.
            return Optional.of(
                    OperationView.of(
                            id,
                            "",
                            "",
                            "RUNNING",
                            unknown.code().name(),
                            List.of(),
                            unknown.message(),
                            unknown.next(),
                            locale));
        }
    }

    private <T, R> R call(NodeName peer, PeerEndpoint<T, R> endpoint, T body)
            throws RefusedException {
        try {
            return client.call(peer, endpoint, body, LIMIT)
                    .toCompletableFuture()
                    .get(LIMIT.toMillis() + 200, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    Phrase.of("node-did-not-answer", peer, Trouble.describe(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN, Phrase.of("asking-was-cut-short", peer));
        }
    }
}
