package io.understudy.node.protect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.host.packages.Packages;
import io.understudy.node.face.ApplyView;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.face.ProtectionPlan;
import io.understudy.node.face.ProtectionPlan.PlanEntry;
import io.understudy.node.face.RefusedException;
import io.understudy.node.hostcheck.HostAnswers;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.node.paths.UsedPaths;
import io.understudy.node.survey.HostDifferences;
import io.understudy.node.survey.HostDifferences.Difference;
import io.understudy.storage.registry.TableConversion;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes one plan, on the node that runs the application. It changes nothing. */
final class Planner {

    /** Asks which of some packages a host lacks. */
    static final HostCheck<Names, Names> MISSING_PACKAGES =
            new HostCheck<>("packages", Names.class, Names.class);

    private static final Phrase BY_USER = Phrase.of("protect.by-user");

    /** On the wire. */
    record Names(List<String> names) {}

    private final ProtectContext context;
    private final ProtectRequest request;
    private final String self;
    private final String version;
    private final Draft draft = new Draft();
    private final List<Sentence> notices = new ArrayList<>();
    private final List<TableConversion> conversions = new ArrayList<>();
    private final String application;
    private final List<String> missingOnStandby = new ArrayList<>();

    /**
     * A plan, and what is needed to carry it out.
     *
     * @param before the instance that is extended, or null
     * @param createsPaths whether the standby lacks some of the replicated paths
     * @param version of the configuration that it builds on
     */
    record Result(
            ProtectionPlan plan,
            ObjectNode group,
            ObjectNode before,
            List<TableConversion> conversions,
            boolean createsPaths,
            String version) {}

    Planner(ProtectContext context, ProtectRequest request) {
        this.context = context;
        this.request = request;
        this.self = context.node().name().value();
        this.version = context.configurations().version();
        this.application = request.label();
    }

    /** Examines this host, and returns the instance that the application has to join. */
    Optional<InstanceConfiguration> discover() throws IOException, InterruptedException {
        return new Discovery(context, request, draft).run();
    }

    /** Answers {@link #MISSING_PACKAGES} for this host. */
    static Names missing(Names packages) throws IOException {
        Set<String> installed = Packages.versions(packages.names()).keySet();
        return new Names(
                packages.names().stream().filter(one -> !installed.contains(one)).toList());
    }

    /** Builds the group file, and checks it on both hosts. */
    Result plan(Optional<InstanceConfiguration> joined)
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
        boolean found =
                joined.isPresent()
                        || !draft.values("service").isEmpty()
                        || !draft.values("database").isEmpty();
        if (request.address() != null) {
            draft.instance.putArray("addresses").add(request.address());
            draft.entries.add(new PlanEntry("address", request.address(), BY_USER));
        } else if (found && joined.isEmpty()) {
            draft.warn("protect.no-address");
        }
        ObjectNode before = GroupTrees.find(group.path("instances"), "name", name).orElse(null);
        if (joined.isPresent()) {
            if (!name.equals(application)) {
                draft.warn("protect.joins", name);
            }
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
        draft.exclude(instance);
        MirrorPlanner mirror = new MirrorPlanner(context, draft);
        boolean mirrors = false;
        try {
            mirror.arrange(instance);
            mirrors = backup.isEmpty() || mirror.check(instance, NodeName.of(backup));
        } catch (IOException e) {
            draft.refuse("home", Phrase.cause(e));
        }
        ObjectNode changed = GroupTrees.with(group, instance);
        String document = YamlDocument.write(GroupTrees.plain(changed));
        if (backup.isEmpty()) {
            draft.refuse("home", Phrase.of("protect.no-standby", self));
        } else if (checkHosts(NodeName.of(backup)) && found && mirrors) {
            if (checkDocument(document, name, backup)) {
                compareHosts(document, name, NodeName.of(backup));
            }
            checkProbes();
        }
        if (!missingOnStandby.isEmpty()) {
            draft.warn("protect.creates", backup, String.join(", ", missingOnStandby));
        }
        if (!draft.units().isEmpty()) {
            draft.warn("protect.restarts", String.join(", ", draft.units()), self, backup);
        }
        if (!draft.values("service").isEmpty()
                && draft.values("probe").stream().allMatch(probe -> probe.matches("tcp: [^,]*"))) {
            draft.warn("protect.no-probe");
        }
        if (!mirror.added().containsAll(draft.values("files"))) {
            draft.warn("protect.files-lag");
        }
        String digest =
                UUID.nameUUIDFromBytes((version + self + document).getBytes(UTF_8)).toString();
        return new Result(
                new ProtectionPlan(
                        name,
                        self,
                        backup,
                        entries(mirror.added()),
                        List.copyOf(draft.warnings),
                        List.copyOf(draft.obstacles),
                        notices,
                        document,
                        YamlDocument.write(GroupTrees.plain(draft.asProfile(mirror.added()))),
                        digest),
                changed,
                before,
                conversions,
                !missingOnStandby.isEmpty(),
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

    /** Returns the plan's entries, with the kind {@code mirror} for these paths. */
    private List<PlanEntry> entries(List<String> mirrored) {
        Stream<PlanEntry> converted =
                mirrored.stream()
                        .filter(path -> !draft.values("files").contains(path))
                        .map(path -> new PlanEntry("mirror", path, BY_USER));
        return Stream.concat(
                        draft.entries.stream()
                                .map(
                                        one ->
                                                one.kind().equals("files")
                                                                && mirrored.contains(one.value())
                                                        ? new PlanEntry(
                                                                "mirror", one.value(), one.reason())
                                                        : one),
                        converted)
                .toList();
    }

    /** Returns false if a host cannot be asked, which makes further checks pointless. */
    private boolean checkHosts(NodeName backup) {
        HostAnswers<Names> missing =
                context.hosts()
                        .ask(
                                MISSING_PACKAGES,
                                List.of(context.node().name(), backup),
                                new Names(List.copyOf(draft.packages)));
        missing.facts()
                .forEach(
                        (node, packages) -> {
                            if (!packages.names().isEmpty()) {
                                draft.refuse(
                                        "application",
                                        Phrase.of(
                                                "protect.no-package",
                                                node,
                                                Packages.installCommand(
                                                        String.join(" ", packages.names()), "")));
                            }
                        });
        try {
            missing.requireAll();
        } catch (IOException e) {
            draft.refuse("home", Phrase.cause(e));
            return false;
        }
        if (request.address() != null && context.pairing().isInUse(request.address(), backup)) {
            draft.refuse("address", Phrase.of("protect.address-in-use", request.address()));
        }
        return true;
    }

    /** Returns whether the group file can be read, and changes something. */
    private boolean checkDocument(String document, String name, String backup)
            throws RefusedException {
        try {
            ApplyView view = context.groups().applyProtection(document, "", true, version);
            notices.addAll(view.notices());
            if (view.differences().isEmpty() && draft.obstacles.isEmpty()) {
                draft.refuse("protected", Phrase.of("protect.already", application, name));
            }
            return !view.differences().isEmpty();
        } catch (InvalidConfigurationException e) {
            notices.addAll(e.notices());
            for (Problem problem : e.problems()) {
                Optional<Phrase> missing = problem.problem().find("files.missing");
                if (missing.isPresent()
                        && problem.problem().values().get(0).toString().equals(backup)) {
                    missingOnStandby.add(missing.get().values().get(0).toString());
                } else {
                    refuse(problem);
                }
            }
            return YamlDocument.groups(document, ValidationContext.unknown()).isGood();
        }
    }

    /** Compared paths must be equal before the application is called protected. */
    private void compareHosts(String document, String name, NodeName backup) {
        try {
            Map<Boolean, List<Difference>> bySeriousness =
                    context
                            .surveys()
                            .compare(
                                    document,
                                    InstanceName.of(name),
                                    UsedPaths.owners(draft.values("files")),
                                    backup)
                            .stream()
                            .collect(
                                    Collectors.partitioningBy(
                                            one -> one.serious() && !draft.units().isEmpty()));
            HostDifferences.fixes(bySeriousness.get(true))
                    .ifPresent(
                            fixes ->
                                    draft.refuse(
                                            "application",
                                            Phrase.of(
                                                    "protect.hosts-differ",
                                                    backup,
                                                    HostDifferences.names(bySeriousness.get(true)),
                                                    fixes)));
            HostDifferences.fixes(bySeriousness.get(false))
                    .ifPresent(
                            fixes ->
                                    draft.warn(
                                            "protect.hosts-differ",
                                            backup,
                                            HostDifferences.names(bySeriousness.get(false)),
                                            fixes));
        } catch (IOException e) {
            draft.refuse("home", Phrase.cause(e));
        }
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
            conversions.add(TableConversion.MEMORY);
            draft.warn("protect.converts", String.join(", ", tables));
            return;
        }
        Optional<Phrase> myIsam = problem.problem().find("adopt.myisam-tables");
        if (myIsam.isPresent()) {
            conversions.add(TableConversion.MYISAM);
            draft.warn("protect.converts", myIsam.get().values().get(0));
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
                        : Phrase.of(
                                "problem",
                                key.isEmpty() ? application : key,
                                problem.problem(),
                                problem.mend()));
    }

    /** Runs the health checks of what is running already. */
    private void checkProbes() throws InterruptedException {
        for (JsonNode service : draft.instance.path("services")) {
            if (service.has("unit") && service.has("probe")) {
                ProbeDiscovery.failure(service.get("probe"))
                        .ifPresent(
                                why ->
                                        draft.refuse(
                                                "probe",
                                                Phrase.of("protect.probe-fails", self, why)));
            }
        }
    }

    /** Returns the paths that {@link #discover} would add or has to ask about, as one sentence. */
    Optional<Phrase> uncovered() {
        Stream<Phrase> paths =
                draft.entries.stream()
                        .filter(one -> one.kind().equals("files"))
                        .map(one -> Phrase.of("protect.uncovered", one.value(), one.reason()));
        return Phrase.join(
                Stream.concat(paths, draft.obstacles.stream().map(PlanEntry::reason)).toList());
    }
}
