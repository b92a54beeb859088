package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.ClusterView;
import io.understudy.json.Json;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.face.ProtectionProgress;
import io.understudy.node.face.ProtectionProgress.ProtectionStage;
import io.understudy.node.face.RefusedException;
import io.understudy.node.instance.PendingChange;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.UnitGate;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.mirror.MirrorReplica;
import io.understudy.storage.registry.TableConversion;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Carries out a plan, or ends a protection, on the node that runs the application. New services are
 * not critical until they run, so that a failed start moves nothing and can be undone here.
 */
final class ProtectionWorkflow {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(90);

    private final ProtectContext context;
    private final Map<String, ProtectionProgress> progress = new ConcurrentHashMap<>();

    /** When this process first saw an instance in a state. */
    private final Map<List<String>, Long> since = new HashMap<>();

    ProtectionWorkflow(ProtectContext context) {
        this.context = context;
    }

    Optional<ProtectionProgress> progress(String instance) {
        return Optional.ofNullable(progress.get(instance));
    }

    synchronized ProtectionProgress protect(Planner.Result planned, String by)
            throws IOException, RefusedException, InvalidConfigurationException {
        String name = planned.plan().name();
        requireIdle(name);
        ObjectNode group = planned.group().deepCopy();
        JsonNode known =
                Objects.requireNonNullElse(planned.before(), GroupTrees.object()).path("services");
        List<JsonNode> added =
                instanceIn(group, name).path("services").valueStream().skip(known.size()).toList();
        PendingChange change =
                new PendingChange(
                        name,
                        ProtectionStage.STARTING,
                        Objects.toString(planned.before(), null),
                        texts(added.stream(), "name"),
                        texts(added.stream().filter(Draft::isCritical), "name"),
                        texts(added.stream(), "unit"),
                        by,
                        null);
        added.forEach(service -> ((ObjectNode) service).put("critical", false));
        for (TableConversion tables : planned.conversions()) {
            require("ALTER TABLE", tables.command().run(COMMAND_LIMIT));
        }
        return begin(
                change,
                () ->
                        context.groups()
                                .applyProtection(
                                        YamlDocument.write(GroupTrees.plain(group)),
                                        by,
                                        false,
                                        planned.version()));
    }

    synchronized ProtectionProgress unprotect(InstanceConfiguration instance, String by)
            throws IOException, RefusedException, InvalidConfigurationException {
        String name = instance.name().value();
        if (instance.services().stream()
                        .anyMatch(
                                one ->
                                        one.kind() == ServiceKind.USERS
                                                || BuiltInServices.commandOf(one).isPresent())
                || GroupTrees.isPlaceholder(
                        instanceIn(GroupTrees.of(context.groupOf(name).orElseThrow()), name))) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("protect.not-an-application", name),
                    Phrase.of("protect.not-an-application.next"));
        }
        List<String> units = new ArrayList<>(instance.units());
        List<String> idle =
                services(name)
                        .filter(one -> one.byHand() && !one.condition().equals("RUNNING"))
                        .map(ClusterView.Service::name)
                        .toList();
        instance.services().stream()
                .filter(one -> idle.contains(one.name()))
                .forEach(one -> one.runBy().ifPresent(units::remove));
        PendingChange change =
                new PendingChange(
                        name,
                        ProtectionStage.RELEASING,
                        null,
                        List.of(),
                        List.of(),
                        units,
                        by,
                        null);
        return begin(change, () -> revert(change));
    }

    private interface Step {
        void run() throws IOException, RefusedException, InvalidConfigurationException;
    }

    private ProtectionProgress begin(PendingChange change, Step first)
            throws IOException, RefusedException, InvalidConfigurationException {
        change.save(context.data());
        try {
            first.run();
        } catch (RefusedException | InvalidConfigurationException e) {
            if (!(e instanceof RefusedException refused
                    && refused.code() == ErrorCode.OUTCOME_UNKNOWN)) {
                change.delete(context.data());
            }
            throw e;
        }
        return report(change, change.stage(), null);
    }

    private void requireIdle(String name) throws IOException, RefusedException {
        if (PendingChange.all(context.data()).stream()
                .anyMatch(one -> one.instance().equals(name))) {
            throw new RefusedException(
                    ErrorCode.OPERATION_UNDER_WAY,
                    Phrase.of("protect.under-way", name),
                    Phrase.of("files.see-status"));
        }
    }

    /** Takes the next step of each change. To be called every second. */
    synchronized void advance() throws IOException, InterruptedException {
        for (PendingChange change : PendingChange.all(context.data())) {
            report(change, change.stage(), change.problem());
            if (isMovingData(change.instance())) {
                since.keySet().removeIf(key -> key.get(0).equals(change.instance()));
                continue;
            }
            boolean overdue = lasts(change, change.stage().name(), LIMIT);
            try {
                if (change.stage() == ProtectionStage.STARTING) {
                    watchStart(change, overdue);
                } else {
                    release(change, overdue);
                }
            } catch (RefusedException | InvalidConfigurationException e) {
                // Usually there is no quorum for a moment.
                if (overdue) {
                    end(
                            change,
                            ProtectionStage.FAILED,
                            Phrase.of("protect.stuck", change.instance(), e));
                }
            }
        }
    }

    /**
     * Returns whether directories enter or leave its mirror, which takes as long as they are large.
     */
    private boolean isMovingData(String name) {
        InstanceName instance = InstanceName.of(name);
        Optional<InstanceConfiguration> wanted =
                context.instances().filter(one -> one.name().equals(instance)).findFirst();
        return context.recoveries()
                .loop(instance)
                .map(InstanceLoop::parts)
                .filter(
                        parts ->
                                wanted.filter(one -> !one.mirrorsLike(parts.instance())).isPresent()
                                        || parts.mirror()
                                                .filter(MirrorReplica::isMovingIn)
                                                .isPresent())
                .isPresent();
    }

    private boolean lasts(PendingChange change, String state, Duration limit) {
        long now = context.nanos().getAsLong();
        return now - since.computeIfAbsent(List.of(change.instance(), state), any -> now)
                > limit.toNanos();
    }

    private Optional<ClusterView.Instance> view(String name) {
        return context.views().view(InstanceName.of(name)).groups().stream()
                .flatMap(group -> group.instances().stream())
                .findFirst();
    }

    /** Returns the services on the active node, or else on this one. */
    private Stream<ClusterView.Service> services(String name) {
        return view(name).stream()
                .flatMap(
                        one ->
                                one.services().stream()
                                        .filter(
                                                service ->
                                                        service.node()
                                                                .equals(
                                                                        Objects.requireNonNullElse(
                                                                                one.active(),
                                                                                context.node()
                                                                                        .name()
                                                                                        .value()))));
    }

    private void watchStart(PendingChange change, boolean overdue)
            throws IOException,
                    InterruptedException,
                    RefusedException,
                    InvalidConfigurationException {
        InstanceConfiguration instance = context.instance(change.instance());
        List<ClusterView.Service> added =
                services(change.instance())
                        .filter(one -> change.services().contains(one.name()))
                        .toList();
        List<ClusterView.Service> waiting =
                added.stream()
                        .filter(one -> !one.condition().equals("RUNNING") && !one.byHand())
                        .toList();
        if (context.views().active(instance).isPresent()
                && added.size() == change.services().size()
                && waiting.isEmpty()) {
            // A unit counts as running as soon as it has started, also in a crash loop.
            int endings = added.stream().mapToInt(ClusterView.Service::endings).sum();
            if (lasts(change, "running " + endings, Duration.ofSeconds(endings == 0 ? 2 : 15))) {
                complete(change);
            }
            return;
        }
        // Before the limit at which the whole instance would fail.
        Duration limit =
                context.groups()
                        .timers(instance.name())
                        .orElseThrow()
                        .startLimit()
                        .multipliedBy(3)
                        .dividedBy(4)
                        .plus(
                                context.recoveries()
                                        .loop(instance.name())
                                        .map(loop -> loop.parts().runner().unitStartTime())
                                        .orElse(Duration.ZERO));
        boolean late =
                added.stream().anyMatch(one -> !one.condition().equals("STOPPED"))
                        && lasts(change, "services", limit);
        boolean failed =
                context.recoveries()
                        .loop(instance.name())
                        .filter(loop -> loop.situation().failed())
                        .isPresent();
        if (overdue
                || late
                || failed
                || waiting.stream().anyMatch(one -> one.condition().equals("FAILED"))) {
            Phrase why =
                    Stream.concat(
                                    waiting.stream().map(ClusterView.Service::problem),
                                    view(change.instance()).stream()
                                            .flatMap(one -> one.databases().stream())
                                            .map(ClusterView.Database::problem))
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(Phrase.of("protect.see-events"));
            if (context.owner(instance).equals(context.node().name())) {
                change.undone(why).save(context.data());
            } else {
                end(
                        change,
                        ProtectionStage.FAILED,
                        Phrase.of("protect.stuck", change.instance(), why));
            }
        }
    }

    private void complete(PendingChange change)
            throws IOException,
                    InterruptedException,
                    RefusedException,
                    InvalidConfigurationException {
        edit(
                change,
                group -> {
                    JsonNode services = instanceIn(group, change.instance()).path("services");
                    change.critical()
                            .forEach(
                                    name ->
                                            GroupTrees.find(services, "name", name)
                                                    .ifPresent(one -> one.put("critical", true)));
                    return group;
                });
        // The start has shown what the application really uses.
        Planner planner = new Planner(context, ProtectRequest.extending(change.instance()));
        planner.discover();
        Optional<Phrase> uncovered =
                planner.uncovered()
                        .map(paths -> Phrase.of("protect.incomplete", change.instance(), paths));
        end(
                change,
                uncovered.isPresent() ? ProtectionStage.INCOMPLETE : ProtectionStage.PROTECTED,
                uncovered.orElse(null));
    }

    private void revert(PendingChange change)
            throws IOException, RefusedException, InvalidConfigurationException {
        ObjectNode before =
                change.before() == null
                        ? null
                        : (ObjectNode) Json.LENIENT.readTree(change.before());
        edit(
                change,
                group ->
                        before == null
                                ? GroupTrees.without(group, change.instance())
                                : GroupTrees.with(group, before));
    }

    /** Skips the checks of the hosts, which must not hold up these steps. */
    private void edit(PendingChange change, UnaryOperator<ObjectNode> editor)
            throws RefusedException, InvalidConfigurationException {
        Optional<GroupConfiguration> seen = context.groupOf(change.instance());
        if (seen.isPresent()) {
            GroupConfiguration wanted =
                    GroupFile.read(
                                    GroupTrees.plain(editor.apply(GroupTrees.of(seen.get()))),
                                    ValidationContext.unknown())
                            .orThrow()
                            .get(0);
            if (!wanted.equals(seen.get())) {
                context.events()
                        .configured(
                                context.configurations()
                                        .reshape(seen.get(), wanted, change.by())
                                        .version(),
                                change.by());
            }
        }
    }

    private void release(PendingChange change, boolean overdue)
            throws IOException,
                    InterruptedException,
                    RefusedException,
                    InvalidConfigurationException {
        if (context.groupOf(change.instance()).isPresent()
                && !context.owner(context.instance(change.instance()))
                        .equals(context.node().name())) {
            // It has moved while this node was down.
            end(
                    change,
                    ProtectionStage.FAILED,
                    Phrase.of("protect.stuck", change.instance(), Phrase.of("protect.see-events")));
            return;
        }
        revert(change);
        InstanceName name = InstanceName.of(change.instance());
        boolean stopped =
                change.before() == null
                        ? context.recoveries().isGone(name)
                                && !Files.exists(
                                        context.data()
                                                .resolve(UnitGate.DIRECTORY)
                                                .resolve(name.value()))
                        : services(change.instance())
                                .noneMatch(one -> change.services().contains(one.name()));
        if ((!stopped && !overdue) || isMovingData(change.instance())) {
            return;
        }
        try {
            if (!change.units().isEmpty()) {
                context.systemctl().run(List.of("daemon-reload"), COMMAND_LIMIT);
            }
            for (String unit : change.units()) {
                context.systemctl().run(List.of("reset-failed", unit), COMMAND_LIMIT);
                context.systemctl().run(List.of("start", unit), COMMAND_LIMIT);
            }
            for (String unit : change.units()) {
                if (!UnitDiscovery.isInUse(context.systemctl().show(unit, COMMAND_LIMIT))) {
                    throw new PhrasedIOException("protect.not-running", unit);
                }
            }
        } catch (IOException e) {
            end(
                    change,
                    ProtectionStage.FAILED,
                    Phrase.of("protect.released-but-down", change.instance(), Phrase.cause(e)));
            return;
        }
        if (change.problem() == null) {
            end(change, ProtectionStage.RELEASED, null);
        } else {
            end(
                    change,
                    ProtectionStage.FAILED,
                    Phrase.of("protect.undone", context.node().name(), change.problem()));
        }
    }

    private void end(PendingChange change, ProtectionStage stage, Phrase problem)
            throws IOException {
        change.delete(context.data());
        since.keySet().removeIf(key -> key.get(0).equals(change.instance()));
        if (stage == ProtectionStage.FAILED) {
            context.events()
                    .append(
                            Optional.of(InstanceName.of(change.instance())),
                            "PROTECTION_FAILED",
                            "WARNING",
                            Map.of("node", context.node().name().value(), "why", problem));
        }
        report(change, stage, problem);
    }

    private ProtectionProgress report(PendingChange change, ProtectionStage stage, Phrase problem) {
        ProtectionProgress now =
                new ProtectionProgress(stage, context.node().name().value(), problem);
        progress.put(change.instance(), now);
        return now;
    }

    private static ObjectNode instanceIn(ObjectNode group, String name) {
        return GroupTrees.find(group.path("instances"), "name", name).orElseThrow();
    }

    private static List<String> texts(Stream<JsonNode> entries, String key) {
        return entries.filter(one -> one.has(key)).map(one -> one.path(key).asText()).toList();
    }

    private static void require(String what, CommandResult result) throws IOException {
        if (!result.succeeded()) {
            throw new PhrasedIOException("storage.command-failed", what, result.lastLine());
        }
    }
}
