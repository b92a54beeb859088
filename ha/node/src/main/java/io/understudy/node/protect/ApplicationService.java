package io.understudy.node.protect;

import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.face.Applications;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.FileRecovery;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.face.ProtectionPlan;
import io.understudy.node.face.ProtectionPlan.PlanEntry;
import io.understudy.node.face.ProtectionProgress;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Passes each request about an application to the node that has to act. */
public final class ApplicationService implements Applications {

    private static final PeerEndpoint<Request, Reply> CALL =
            PeerEndpoint.nodeCall("/application", Request.class, Reply.class);
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration SHORT_LIMIT = Duration.ofSeconds(10);

    enum Action {
        PLAN,
        PROTECT,
        UNPROTECT,
        PROGRESS,
        RECOVER_FILES,
        RESTART,
        CREATE_PATHS
    }

    /** On the wire. */
    record Request(
            Action action,
            String instance,
            ProtectRequest protect,
            String by,
            List<PathTemplate> paths) {
        Request(Action action, String instance, ProtectRequest protect, String by) {
            this(action, instance, protect, by, null);
        }
    }

    /** On the wire: the field that fits the action, or a refusal. */
    record Reply(
            ProtectionPlan plan, ProtectionProgress progress, FileRecovery files, Refusal refusal) {
        static Reply of(ProtectionProgress progress) {
            return new Reply(null, progress, null, null);
        }
    }

    /** On the wire. */
    record Refusal(ErrorCode code, Phrase message, Phrase next) {}

    private final ProtectContext context;
    private final NodeName self;
    private final ProtectionWorkflow workflow;
    private final FileRecoveries files;

    /** Answers the other nodes, and resumes what a restart has interrupted. */
    public ApplicationService(ProtectContext context, PeerServer server, AlarmChecks checks) {
        this.context = context;
        this.self = context.node().name();
        this.workflow = new ProtectionWorkflow(context);
        this.files = new FileRecoveries(context, server);
        server.handle(
                CALL,
                request -> {
                    try {
                        return on(self, request.body());
                    } catch (RefusedException e) {
                        return new Reply(
                                null, null, null, new Refusal(e.code(), e.message(), e.next()));
                    }
                });
        context.hosts().register(Planner.MISSING_PACKAGES, Planner::missing);
        context.hosts().register(MirrorPlanner.HOST, any -> MirrorPlanner.examine(context.data()));
        checks.register(
                "protection",
                Duration.ofSeconds(1),
                () -> {
                    workflow.advance();
                    return List.of();
                });
    }

    @Override
    public List<String> profiles() throws RefusedException {
        try {
            return List.copyOf(Profiles.ofHost().list().keySet());
        } catch (IOException e) {
            throw failure(self, e);
        }
    }

    @Override
    public ProtectionPlan plan(ProtectRequest request) throws RefusedException {
        return on(home(request), new Request(Action.PLAN, null, request, null)).plan();
    }

    @Override
    public ProtectionProgress protect(ProtectRequest request, String by) throws RefusedException {
        return on(home(request), new Request(Action.PROTECT, null, request, by)).progress();
    }

    @Override
    public ProtectionProgress unprotect(InstanceName instance, String by) throws RefusedException {
        context.groups().requireChangeable(instance);
        return on(
                        context.owner(context.instance(instance.value())),
                        new Request(Action.UNPROTECT, instance.value(), null, by))
                .progress();
    }

    @Override
    public ProtectionProgress progress(String instance, String node) throws RefusedException {
        return on(member(node), new Request(Action.PROGRESS, instance, null, null)).progress();
    }

    @Override
    public FileRecovery recoverFiles(InstanceName instance) throws RefusedException {
        return on(
                        context.active(context.instance(instance.value())),
                        new Request(Action.RECOVER_FILES, instance.value(), null, null))
                .files();
    }

    @Override
    public NodeName restartStandby(InstanceName name) throws RefusedException {
        InstanceConfiguration instance = context.instance(name.value());
        if (instance.databases().isEmpty()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("protect.no-database", name),
                    Phrase.of("files.see-status"));
        }
        NodeName standby = instance.peerOf(context.active(instance));
        on(standby, new Request(Action.RESTART, name.value(), null, null));
        return standby;
    }

    /** An instance is extended where it is active. */
    private NodeName home(ProtectRequest request) throws RefusedException {
        Optional<InstanceConfiguration> extended = request.extendedInstance(context.instances());
        return extended.isPresent() ? context.active(extended.get()) : member(request.home());
    }

    private NodeName member(String name) throws RefusedException {
        return name == null
                ? self
                : context.peering().node().members().stream()
                        .map(NodeConfiguration.Member::name)
                        .filter(one -> one.value().equals(name))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.REFUSED,
                                                Phrase.of("node-no-member-cluster", name),
                                                Phrase.of("files.see-status")));
    }

    private Reply on(NodeName node, Request request) throws RefusedException {
        try {
            Reply reply =
                    node.equals(self)
                            ? here(request)
                            : context.peering()
                                    .client()
                                    .ask(
                                            node,
                                            CALL,
                                            request,
                                            request.action() == Action.PROGRESS
                                                    ? SHORT_LIMIT
                                                    : LIMIT);
            if (reply.refusal() != null) {
                throw new RefusedException(
                        reply.refusal().code(), reply.refusal().message(), reply.refusal().next());
            }
            return reply;
        } catch (InvalidConfigurationException e) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.join(
                                    e.problems().stream()
                                            .map(
                                                    one ->
                                                            Phrase.of(
                                                                    "problem",
                                                                    one.field(),
                                                                    one.problem(),
                                                                    one.mend()))
                                            .toList())
                            .orElseThrow(),
                    Phrase.of("protect.plan-again"));
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw failure(node, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException(ErrorCode.NOT_READY, Phrase.of("node-stopping", node));
        }
    }

    private static RefusedException failure(NodeName node, Exception cause) {
        return new RefusedException(
                ErrorCode.OUTCOME_UNKNOWN,
                Phrase.of("on-node", node, Trouble.describe(cause)).asSentence(),
                Phrase.of("files.see-status"));
    }

    private Reply here(Request request)
            throws IOException,
                    RefusedException,
                    InvalidConfigurationException,
                    InterruptedException,
                    ExecutionException,
                    TimeoutException {
        return switch (request.action()) {
            case PLAN, PROTECT -> planHere(request);
            case UNPROTECT ->
                    Reply.of(
                            workflow.unprotect(context.instance(request.instance()), request.by()));
            case PROGRESS ->
                    Reply.of(
                            workflow.progress(request.instance())
                                    .orElseThrow(
                                            () ->
                                                    new RefusedException(
                                                            ErrorCode.NOT_FOUND,
                                                            Phrase.of(
                                                                    "protect.no-progress",
                                                                    self,
                                                                    request.instance()),
                                                            Phrase.of("files.see-status"))));
            case RECOVER_FILES ->
                    new Reply(
                            null, null, files.recover(context.instance(request.instance())), null);
            case CREATE_PATHS -> {
                for (PathTemplate path : request.paths()) {
                    path.create();
                }
                yield Reply.of(null);
            }
            case RESTART -> {
                context.recoveries()
                        .restart(InstanceName.of(request.instance()), () -> null)
                        .toCompletableFuture()
                        .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                yield Reply.of(null);
            }
        };
    }

    private Reply planHere(Request request)
            throws IOException,
                    RefusedException,
                    InvalidConfigurationException,
                    InterruptedException {
        Planner planner = new Planner(context, request.protect());
        Optional<InstanceConfiguration> joined = planner.discover();
        NodeName active = joined.isPresent() ? context.active(joined.get()) : self;
        if (!active.equals(self)) {
            // Otherwise the data of another node than the user's would be kept.
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("protect.active-elsewhere", joined.get().name(), active),
                    Phrase.of("protect.active-elsewhere.next", joined.get().name(), active));
        }
        Planner.Result result = planner.plan(joined);
        ProtectionPlan plan = result.plan();
        if (request.action() == Action.PLAN) {
            return new Reply(plan, null, null, null);
        }
        Optional<Phrase> obstacle =
                Phrase.join(plan.obstacles().stream().map(PlanEntry::reason).toList())
                        .or(
                                () ->
                                        Optional.ofNullable(request.protect().confirmed())
                                                .filter(seen -> !seen.equals(plan.digest()))
                                                .map(any -> Phrase.of("protect.plan-changed")));
        if (obstacle.isPresent()) {
            throw new RefusedException(
                    ErrorCode.REFUSED, obstacle.get(), Phrase.of("protect.plan-again"));
        }
        if (result.createsPaths()) {
            List<String> paths =
                    plan.entries().stream()
                            .filter(one -> Set.of("files", "mirror").contains(one.kind()))
                            .map(PlanEntry::value)
                            .filter(path -> path.startsWith("/"))
                            .toList();
            on(
                    NodeName.of(plan.backup()),
                    new Request(Action.CREATE_PATHS, null, null, null, PathTemplate.of(paths)));
        }
        return Reply.of(workflow.protect(result, request.by()));
    }
}
