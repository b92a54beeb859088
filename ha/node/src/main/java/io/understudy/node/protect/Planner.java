package io.understudy.node.protect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.core.pairing.PairPlan;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.node.face.ApplyView;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.face.ProtectionPlan;
import io.understudy.node.face.ProtectionPlan.PlanEntry;
import io.understudy.node.face.RefusedException;
import io.understudy.node.pairing.InstalledUnits;
import io.understudy.node.service.ServiceProber;
import io.understudy.node.service.SystemdUnit;
import io.understudy.storage.registry.InstalledServers;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes one plan, on the node that runs the application. It changes nothing. */
final class Planner {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Phrase BY_USER = Phrase.of("protect.by-user");

    /** {@code apply} only warns of these, but the application would stop or stay unprotected. */
    private static final Set<String> BLOCKING =
            Set.of(
                    "notice.HOST_NOT_CHECKED",
                    "notice.ADDRESSES_NOT_CHECKED",
                    "notice.ADDRESSES_NOT_PERMITTED");

    private final ProtectContext context;
    private final ProtectRequest request;
    private final String self;
    private final String version;
    private final Draft draft = new Draft();
    private final List<Sentence> notices = new ArrayList<>();
    private final List<String> memoryTables = new ArrayList<>();
    private String application;

    /**
     * A plan, and what is needed to carry it out.
     *
     * @param before the instance that is extended, or null
     * @param version of the configuration that it builds on
     */
    record Result(
            ProtectionPlan plan,
            ObjectNode group,
            ObjectNode before,
            List<String> memoryTables,
            String version) {}

    /** Returns the commands that install what a node lacks of some packages. */
    interface PackageCheck {
        List<String> missing(NodeName node, List<String> packages) throws IOException;
    }

    Planner(ProtectContext context, ProtectRequest request) {
        this.context = context;
        this.request = request;
        this.self = context.node().name().value();
        this.version = context.configurations().version();
        this.application = Objects.requireNonNullElse(request.application(), "").strip();
    }

    /** Examines this host, and returns the instance that the application has to join. */
    Optional<InstanceConfiguration> discover() throws IOException, InterruptedException {
        List<InstalledServer> servers =
                new ArrayList<>(InstalledServers.below(Path.of("/var/lib")));
        context.instances()
                .filter(one -> one.concerns(context.node().name()))
                .flatMap(one -> one.databases().stream())
                .forEach(
                        one ->
                                one.adoption()
                                        .ifPresent(
                                                adopted ->
                                                        servers.add(
                                                                new InstalledServer(
                                                                        ConfigSyntax.of(
                                                                                one.engine()),
                                                                        adopted.directory(),
                                                                        one.port()))));
        Discovery discovery =
                new Discovery(context.systemctl(), servers, context.node().address(), draft);
        try {
            identify(discovery);
            override(discovery);
            discovery.observe(request.database() == null);
        } catch (PhrasedIOException e) {
            draft.refuse("application", Phrase.cause(e));
        }
        return context.instances()
                .filter(one -> one.concerns(context.node().name()) && draft.sharesWith(one))
                .findFirst()
                .or(
                        () ->
                                context.instances()
                                        .filter(one -> one.name().value().equals(request.name()))
                                        .findFirst());
    }

    private void identify(Discovery discovery) throws IOException, InterruptedException {
        Map<String, Path> profiles = Profiles.ofHost().list();
        if (request.command() != null) {
            application = Objects.requireNonNullElse(request.name(), "application");
            draft.addService(
                    GroupTrees.object()
                            .put("name", application)
                            .put("kind", "process")
                            .set("start", GroupTrees.json(request.command())),
                    BY_USER);
            draft.warn("protect.stop-process", self);
            return;
        }
        context.systemctl().requireRunning(LIMIT);
        if (profiles.containsKey(application)) {
            discovery.fromProfile(application, Profiles.read(profiles.get(application)));
            return;
        }
        String name = application.replaceFirst("(\\.service)?$", ".service");
        if (!name.matches("\\w[\\w:.\\\\-]*(@[\\w:.\\\\-]+)?\\.service")
                || context.systemctl().show(name, LIMIT).get("LoadState").equals("not-found")) {
            throw new PhrasedIOException(
                    "protect.unknown", application, self, String.join(", ", profiles.keySet()));
        }
        SystemdUnit unit =
                context.systemctl().show(context.systemctl().show(name, LIMIT).get("Id"), LIMIT);
        if (InstalledUnits.belongsToHost(unit.name())) {
            throw new PhrasedIOException("protect.host-unit", unit.name());
        }
        discovery.fromUnit(unit);
    }

    private void override(Discovery discovery) {
        if (request.probe() != null) {
            draft.setProbe(GroupTrees.json(request.probe()), BY_USER);
        }
        if (request.database() != null) {
            ObjectNode chosen = (ObjectNode) GroupTrees.json(request.database());
            draft.instance.remove("databases");
            draft.entries.removeIf(one -> one.kind().equals("database"));
            if (!chosen.isEmpty()) {
                String directory = chosen.path("adopt").asText().replaceFirst("/+$", "");
                Optional<ObjectNode> known =
                        discovery.servers().stream()
                                .filter(one -> one.directory().equals(directory))
                                .map(Draft::database)
                                .findFirst();
                if (known.isPresent() || chosen.has("engine")) {
                    draft.addDatabase(
                            known.orElse(GroupTrees.object().put("name", "db"))
                                    .setAll(chosen.put("adopt", directory)),
                            BY_USER);
                } else {
                    draft.refuse("database", Phrase.of("protect.no-server", directory));
                }
            }
        }
        if (request.files() != null) {
            draft.removePaths(path -> !request.files().contains(path));
        }
        for (String path :
                Stream.concat(listed(request.files()), listed(request.extraFiles())).toList()) {
            if (!path.startsWith("/") || discovery.overlapsDatabase(path)) {
                draft.refuse("files", Phrase.of("protect.bad-path", path));
            } else {
                draft.addPath(path, BY_USER);
            }
        }
        listed(request.jobs()).forEach(job -> draft.addText("jobs", job, BY_USER));
    }

    private static Stream<String> listed(List<String> values) {
        return Stream.ofNullable(values).flatMap(List::stream).map(String::valueOf);
    }

    /** Builds the group file, and checks it on both hosts. */
    Result plan(Optional<InstanceConfiguration> joined, PackageCheck packages)
            throws RefusedException, InterruptedException {
        ObjectNode group =
                joined.flatMap(one -> context.groupOf(one.name().value()))
                        .map(GroupTrees::of)
                        .orElseGet(this::group);
        String backup =
                group.path("nodes")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(one -> !one.equals(self))
                        .findFirst()
                        .orElse("");
        String name =
                joined.map(one -> one.name().value())
                        .orElse(
                                Objects.requireNonNullElse(
                                        request.name(), Draft.nameOf(application)));
        boolean found = !draft.entries.isEmpty();
        if (request.address() != null) {
            draft.instance.putArray("addresses").add(request.address());
            draft.entries.add(new PlanEntry("address", request.address(), BY_USER));
        } else if (found && joined.isEmpty()) {
            draft.warn("protect.no-address");
        }
        ObjectNode before = GroupTrees.find(group.path("instances"), "name", name).orElse(null);
        if (joined.isPresent()) {
            draft.warn("protect.joins", name);
            if (request.name() != null && !request.name().equals(name)) {
                draft.refuse("name", Phrase.of("protect.must-join", name));
            }
        } else if (context.groupOf(name).isPresent()) {
            draft.refuse("name", Phrase.of("protect.name-taken", name));
            found = false;
        }
        ObjectNode instance =
                before != null
                        ? draft.addedTo(before, Draft.nameOf(application))
                        : GroupTrees.object()
                                .put("name", name)
                                .put("home", self)
                                .setAll(draft.instance);
        ObjectNode changed = GroupTrees.with(group, instance);
        String document = YamlDocument.write(GroupTrees.plain(changed));
        if (backup.isEmpty()) {
            draft.refuse("home", Phrase.of("protect.no-standby", self));
        } else {
            checkHosts(backup, packages);
            if (found) {
                checkDocument(document, name);
                checkProbes();
            }
        }
        if (!draft.units().isEmpty()) {
            draft.warn("protect.restarts", String.join(", ", draft.units()), self, backup);
        }
        if (!draft.values("service").isEmpty() && draft.values("probe").isEmpty()) {
            draft.warn("protect.no-probe");
        }
        if (!draft.values("files").isEmpty()) {
            draft.warn("protect.files-lag");
        }
        String digest =
                UUID.nameUUIDFromBytes((version + self + document).getBytes(UTF_8)).toString();
        return new Result(
                new ProtectionPlan(
                        name,
                        self,
                        backup,
                        draft.entries,
                        List.copyOf(draft.warnings),
                        List.copyOf(draft.obstacles),
                        notices,
                        document,
                        digest),
                changed,
                before,
                memoryTables,
                version);
    }

    /**
     * Returns this node's group, or a new one. Beside a standalone group, a second one would
     * prevent its pairing.
     */
    private ObjectNode group() {
        List<GroupConfiguration> groups = context.configurations().groups();
        Predicate<NodeName> wanted =
                node -> request.backup() == null || request.backup().equals(node.value());
        Optional<GroupConfiguration> own =
                groups.stream()
                        .filter(
                                one ->
                                        one.nodes().contains(context.node().name())
                                                && (one.alone()
                                                        || one.nodes().stream().anyMatch(wanted)))
                        .findFirst();
        if (own.isPresent()) {
            return GroupTrees.of(own.get());
        }
        List<String> others =
                context.views().view().members().stream()
                        .filter(
                                one ->
                                        !"WITNESS".equals(one.role())
                                                && !one.removed()
                                                && !one.name().equals(self)
                                                && wanted.test(NodeName.of(one.name())))
                        .map(ClusterView.Member::name)
                        .toList();
        String name =
                IntStream.iterate(1, n -> n + 1)
                        .mapToObj(n -> context.node().clusterName() + (n == 1 ? "" : "-" + n))
                        .filter(free -> groups.stream().noneMatch(one -> one.name().equals(free)))
                        .findFirst()
                        .orElseThrow();
        boolean clear =
                others.size() == 1
                        && groups.stream()
                                .noneMatch(
                                        one ->
                                                one.nodes()
                                                        .equals(
                                                                List.of(
                                                                        NodeName.of(
                                                                                others.get(0)))));
        return GroupTrees.newGroup(name, self, clear ? others.get(0) : self);
    }

    private void checkHosts(String backup, PackageCheck packages) {
        try {
            for (String node : List.of(self, backup)) {
                packages.missing(NodeName.of(node), draft.packages)
                        .forEach(
                                command ->
                                        draft.refuse(
                                                "application",
                                                Phrase.of("protect.no-package", node, command)));
            }
            if (request.address() != null
                    && context
                            .pairing()
                            .compare(
                                    new PairPlan(
                                            null,
                                            null,
                                            self,
                                            backup,
                                            request.address(),
                                            null,
                                            null,
                                            null,
                                            null,
                                            null,
                                            null))
                            .rows()
                            .stream()
                            .anyMatch(
                                    row ->
                                            row.what().equals("address")
                                                    && !row.level().equals("FITS"))) {
                draft.refuse("address", Phrase.of("protect.address-in-use", request.address()));
            }
        } catch (IOException | RefusedException | InvalidConfigurationException e) {
            draft.refuse("home", Phrase.of("protect.not-checked", backup));
        }
    }

    private void checkDocument(String document, String name) throws RefusedException {
        try {
            ApplyView view = context.groups().apply(document, "", true, Optional.of(version));
            notices.addAll(view.notices());
            if (view.differences().isEmpty()) {
                draft.refuse("protected", Phrase.of("protect.already", application, name));
            }
        } catch (InvalidConfigurationException e) {
            notices.addAll(e.notices());
            e.problems().forEach(this::refuse);
        }
        notices.stream()
                .filter(one -> BLOCKING.contains(one.key()))
                .forEach(
                        one ->
                                draft.refuse(
                                        "home",
                                        Phrase.of(
                                                "protect.not-checked", one.values().get("node"))));
    }

    private void refuse(Problem problem) {
        List<String> tables =
                problem.problem()
                        .find("adopt.memory-tables")
                        .map(found -> List.of(found.values().get(0).toString().split(", ")))
                        .orElse(List.of());
        if (!tables.isEmpty()
                && tables.stream()
                        .allMatch(table -> table.matches(draft.memorySchema + "\\.\\w+"))) {
            memoryTables.addAll(tables);
            draft.warn("protect.converts", String.join(", ", tables));
            return;
        }
        String key = problem.field().replaceFirst(".*instances\\[[^]]*]\\.", "");
        String field =
                Stream.of("probe", "address", "files", "database", "jobs")
                        .filter(one -> ("." + key).contains("." + one))
                        .findFirst()
                        .orElse(key.matches("(.*\\.)?(name|home)") ? "name" : "application");
        // A host's finding contains its own next step.
        draft.refuse(
                field,
                problem.mend().key().equals("mend-on")
                        ? problem.problem()
                        : Phrase.of("problem", key, problem.problem(), problem.mend()));
    }

    /** Runs the health checks of what is running already. */
    private void checkProbes() throws InterruptedException {
        for (JsonNode service : draft.instance.path("services")) {
            ObjectNode group = GroupTrees.newGroup("check", "alpha", "beta");
            group.putArray("instances")
                    .addObject()
                    .put("name", "check")
                    .putArray("services")
                    .addObject()
                    .put("name", "check")
                    .put("kind", "probe")
                    .set("probe", service.get("probe"));
            for (GroupConfiguration read :
                    GroupFile.read(GroupTrees.plain(group), ValidationContext.unknown())
                            .value()
                            .filter(any -> service.has("unit"))
                            .orElse(List.of())) {
                ServiceProber.failure(read.instances().get(0).services().get(0).probe(), LIMIT)
                        .ifPresent(
                                why ->
                                        draft.refuse(
                                                "probe",
                                                Phrase.of("protect.probe-fails", self, why)));
            }
        }
    }
}
